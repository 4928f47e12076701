// A cache of what each league shows to whom.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "messages/league/privacy/publication.hpp"
#include "messages/league/privacy/rules_lease.hpp"
#include "nodes/front/client/read_client.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace touchline::front {

/// Leagues whose rules are cached.
inline constexpr std::size_t max_shown_leagues = 1'024;

/// How long other facts about a league are cached, such as the leagues that it is joined with.
inline constexpr int64_t shown_memory_ms = 2'000;

/// How long `shown_leagues::known` waits for the rules, in milliseconds.
inline constexpr int64_t shown_patience_ms = 2'000;

/// What a pyramid shows as long as nobody knows what: nothing to others.
const publication& shown_to_own();

/// Hides people's names and free text, as when the rules about them are unknown.
void withhold_people(publication& rules);

/// Told what a pyramid shows, or why nobody knows.
using disclosure_callback = std::function<void(tl::expected<publication, problem>)>;

/// Callers share one read of a league's rules for the length of its lease. Thread safe.
class shown_leagues {
public:
  /// Sends a read, and calls back once, on any thread.
  using reader
    = std::function<void(const message_info&, read_client::shared_message, read_client::callback)>;

  shown_leagues(reader read, const actors::clock& time) : read_{std::move(read)}, time_{time} {}

  /// At the level `replica` the rules can be stale. See `publication::covers_until_ms`.
  shown_leagues(read_client& client, consistency level, const actors::clock& time);

  /// `done` is called at once or later, on any thread.
  void ask(const std::string& pyramid, disclosure_callback done);

  /// The same, or the strictest rules if they cannot be read in time. Blocks.
  publication known(const std::string& pyramid);

  /// The next caller gets the rules as they are now, even if an earlier read is still under way.
  void forget(const std::string& pyramid);

private:
  /// One read of a league's rules. Guarded by `mutex_`.
  struct lease {
    int64_t until_ms = 0;
    /// Null until the read has finished.
    std::shared_ptr<const publication> rules;
    std::vector<disclosure_callback> waiting;
  };

  void fetch(const std::string& pyramid, disclosure_callback done);
  void fetch_people(const std::string& pyramid, const Disclosure& disclosure,
                    disclosure_callback done);
  void fetch_youth(const std::string& pyramid, publication shown, disclosure_callback done);
  void finish(lease& read, const tl::expected<publication, problem>& result);

  const reader read_;
  const actors::clock& time_;
  std::mutex mutex_;
  actors::recent_table<std::shared_ptr<lease>> leases_{max_shown_leagues};
  /// For leagues that did not answer `known`: the time until which it does not wait for them again.
  actors::recent_table<int64_t> silent_until_ms_{max_shown_leagues};
};

} // namespace touchline::front
