// What each pyramid shows to whom, as its rules say: asked for once, and again after a while.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "messages/league/privacy/publication.hpp"
#include "nodes/front/client/read_client.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

namespace touchline::front {

/// Pyramids whose rules are remembered, and for how many milliseconds.
inline constexpr std::size_t max_shown_leagues = 1'024;
inline constexpr int64_t shown_memory_ms = 2'000;

/// How long whoever has to know waits for the first answer, in milliseconds.
inline constexpr int64_t shown_patience_ms = 2'000;

/// What a pyramid shows as long as nobody knows what: nothing to others.
const publication& shown_to_own();

/// Hides people's names and free text, as when the rules about them are unknown.
void withhold_people(publication& rules);

/// Told what a pyramid shows, or why nobody knows.
using disclosure_callback = std::function<void(tl::expected<publication, problem>)>;

/// Thread safe.
class shown_leagues {
public:
  /// At the level `replica` the rules can be stale. See `publication::covers_until_ms`.
  shown_leagues(read_client& client, consistency level, const actors::clock& time)
    : client_{client},
      level_{level},
      time_{time} {}

  /// `done` is called at once or later, on any thread.
  void ask(const std::string& pyramid, disclosure_callback done);

  /// What was known last; asks again when that is long ago. Waits for the first answer, and for
  /// the first after a pause: not for the threads that bring it.
  publication known(const std::string& pyramid);

  /// The next caller gets the rules as they are now.
  void forget(const std::string& pyramid);

private:
  struct remembered {
    publication shown;
    int64_t until_ms = 0;
    /// When `known` may ask again.
    int64_t next_ms = 0;
  };

  void fetch(const std::string& pyramid, disclosure_callback done);
  void fetch_people(const std::string& pyramid, const Disclosure& disclosure,
                    disclosure_callback done);
  void fetch_youth(const std::string& pyramid, publication shown, disclosure_callback done);
  void remember(const std::string& pyramid, const publication& shown);

  read_client& client_;
  const consistency level_;
  const actors::clock& time_;
  std::mutex mutex_;
  actors::recent_table<remembered> known_{max_shown_leagues};
};

} // namespace touchline::front
