// The application of steps.proto. Its entities and workflows keep a log of what happens to them.
#pragma once

#include "steps_messages.hpp"
#include "touchline/testing.hpp"

#include <fmt/format.h>

#include <string>

namespace steps {

/// What another release of the application would do differently.
struct release {
  bool is_fixed = false;
  /// For the script "versions": 2 adds a step, and 3 adds it behind `since`.
  int version = 1;
};

release& current_release();

struct peer {
  static constexpr std::string_view kind = "peer";
  using state = Peer;
  using event = Peer;
  using messages = touchline::message_list<Dial, Ask, Peek>;
  using calls = touchline::message_list<Ask, Peek, Pay, Print>;
  using outcome = touchline::decided<Peer>;

  static outcome decide(const Peer&, const Dial&, const touchline::header&);
  static outcome decide(const Peer&, const Ask&, const touchline::header&);
  static outcome decide(const Peer&, const Peek&, const touchline::header&);
  template <class Message>
  static outcome decide(const Peer&, const touchline::replied<Message>&, const touchline::header&);
  static void apply(Peer&, const Peer&);
};

const touchline::application& steps_application();

Text text_of(const std::string& text);

/// The text of a reply, or the name of a refusal's code.
std::string shown(const tl::expected<Text, touchline::refusal>& result);

/// A cluster of the first release, whose effects succeed. Seed 0 has no faults.
struct world : touchline::testing::simulation {
  explicit world(uint64_t seed = 0);

  std::string log(const std::string& key) { return state<peer>(key).log(); }
  std::string job(const std::string& key = "j") { return status<Text>("job/" + key).text(); }
  std::string problems();
  /// Changes the code, as a restart with another program would.
  void deploy(release next);
};

} // namespace steps
