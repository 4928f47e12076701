// The devices that follow a league's teams, and their queued alerts. Address: push/PYRAMID.
#pragma once

#include "actors/league/push/push_queue.pb.h"
#include "messages/league/push/push.hpp"
#include "messages/league/push/push_links.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <string_view>

namespace touchline::actors {

/// The context "push". Each mailing has either one open call of push.send, or a timer for a retry.
struct push_queue {
  static constexpr std::string_view kind = "push";
  using state = PushState;
  using event = PushEvent;
  using messages
    = message_list<PushSubscribe, PushUnsubscribe, PushCarry, PushAdopt, PushNote, PushBatchGet>;
  using calls = message_list<PushSend>;

  /// The first subscriber makes the league's seasons report their changes.
  static decided<event> decide(const state&, const PushSubscribe&, const header&);
  static decided<event> decide(const state&, const PushUnsubscribe&, const header&);

  /// The subscribers also stay here, in case the rollover is undone.
  static decided<event> decide(const state&, const PushCarry&, const header&);
  static decided<event> decide(const state&, const PushAdopt&, const header&);

  /// Gathers the changes to followed teams. A match keeps its state before the first of them.
  static decided<event> decide(const state&, const PushNote&, const header&);
  static decided<event> decide(const state&, const PushBatchGet&, const header&);
  static decided<event> decide(const state&, const replied<PushSend>&, const header&);
  static decided<event> decide(const state&, const timer_fired&, const header&);

  static void apply(state&, const event&);

private:
  static constexpr const char* sweep_timer = "sweep";

  /// Null if there is none.
  static const PushDevice* find_device(const state&, const std::string& id);

  /// Removes the devices that were not renewed, and turns alerts off if none is left.
  static decision<event> sweep(const state&, const header&);
};

} // namespace touchline::actors
