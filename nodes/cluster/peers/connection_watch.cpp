#include "nodes/cluster/peers/connection_watch.hpp"

#include <caf/exit_reason.hpp>
#include <caf/io/basp_broker.hpp>
#include <caf/io/broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>

#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

using std::chrono::milliseconds;
using time_point = caf::actor_clock::time_point;

/// CAF's actor that has all connections. Only its own thread may touch it, which is that of every
/// broker.
caf::io::basp_broker* connections_of(caf::actor_system& system) {
  auto broker = system.middleman().get_named_broker("BASP");
  auto* found = caf::actor_cast<caf::abstract_actor*>(broker);
  if (!found || found->getf(caf::abstract_actor::is_terminated_flag))
    return nullptr;
  return static_cast<caf::io::basp_broker*>(found);
}

class watch_state {
public:
  watch_state(const watch_options& options, time_point now)
    : options_{options},
      last_{now},
      moved_{now} {}

  void look(caf::io::basp_broker& all, caf::execution_unit* host, time_point now,
            const far_ends& ends) {
    all.instance.handle_heartbeat(host);
    // A process that stood still has heard nobody, which says nothing about the others.
    const auto late = std::max(time_point::duration::zero(), now - last_ - interval());
    last_ = now;
    std::vector<caf::io::connection_handle> silent;
    for (auto& [handle, x] : all.ctx) {
      if (x.last_seen == time_point{})
        x.last_seen = now;
      x.last_seen = std::min(now, x.last_seen + late);
      const auto silence = now - x.last_seen;
      if (silence <= milliseconds{options_.silence_ms})
        continue;
      // The context has an id only where this process has called. A program that calls does not
      // know how often this cluster wants a sign of life.
      const auto process = all.instance.tbl().lookup_direct(handle);
      if (x.id || ends.is_node(process)
          || (silence > milliseconds{min_client_silence_ms} && ends.is_known(process))
          || silence > milliseconds{options_.handshake_ms})
        silent.push_back(handle);
    }
    add_speechless(all, now, silent);
    // The word that tells the other ends why goes first.
    constexpr milliseconds last_word{500};
    if (!ends.is_stalled())
      moved_ = now;
    else if (now - moved_ > last_word)
      silent = all.connections();
    for (auto handle : silent) {
      // What waits for it would be kept until the system gives up as well.
      ::shutdown(static_cast<int>(handle.id()), SHUT_RDWR);
      all.connection_cleanup(handle, caf::sec::connection_timeout);
      all.close(handle);
    }
  }

  /// Whoever connects and never says a word has no place among CAF's contexts.
  void add_speechless(const caf::io::basp_broker& all, time_point now,
                      std::vector<caf::io::connection_handle>& out) {
    std::map<caf::io::connection_handle, time_point> still;
    for (auto handle : all.connections())
      if (!all.ctx.contains(handle)) {
        auto known = speechless_.find(handle);
        auto first_seen = known == speechless_.end() ? now : known->second;
        still.emplace(handle, first_seen);
        if (now - first_seen > milliseconds{options_.handshake_ms})
          out.push_back(handle);
      }
    speechless_ = std::move(still);
  }

  /// The next multiple of the interval. Replicas send their heartbeats then too, so both share a
  /// wake-up and a packet.
  time_point next_look(time_point now) const {
    return now - now.time_since_epoch() % interval() + interval();
  }

private:
  milliseconds interval() const { return milliseconds{options_.heartbeat_ms}; }

  watch_options options_;
  time_point last_;
  time_point moved_;
  /// Since when.
  std::map<caf::io::connection_handle, time_point> speechless_;
};

caf::behavior watch(caf::io::broker* self, const watch_options& options,
                    const std::shared_ptr<const far_ends>& ends) {
  auto state = std::make_shared<watch_state>(options, self->clock().now());
  // A tick that stays in the mailbox at the end must not keep its sender alive.
  self->scheduled_anon_send(self, state->next_look(self->clock().now()), caf::tick_atom_v);
  return {[self, state, ends](caf::tick_atom) {
    self->scheduled_anon_send(self, state->next_look(self->clock().now()), caf::tick_atom_v);
    if (auto* all = connections_of(self->system()))
      state->look(*all, self->context(), self->clock().now(), *ends);
  }};
}

} // namespace

connection_watch::connection_watch(caf::actor_system& system, const watch_options& options,
                                   std::shared_ptr<const far_ends> ends)
  : system_{system},
    watch_{system.middleman().spawn_broker<caf::hidden>(watch, options, std::move(ends))} {}

connection_watch::~connection_watch() {
  caf::scoped_actor self{system_, true};
  self->send_exit(watch_, caf::exit_reason::user_shutdown);
  self->wait_for(watch_);
}

} // namespace touchline::cluster
