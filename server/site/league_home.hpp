// A league's home page as data, for GET /v1/pyramids/{pyramid}/home and for server-rendered HTML.
#pragma once

#include "messages/league/site/home.pb.h"
#include "server/shared/gateway/league_services.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <string>

namespace touchline::server {

/// Notices on a home page, and the bytes of text after which each is shortened.
inline constexpr int max_home_notices = 3;
inline constexpr std::size_t max_home_notice_bytes = 280;
/// With more divisions than this, each table or group has only its top rows.
inline constexpr int max_whole_home_tables = 2;
inline constexpr int top_home_rows = 3;

/// Callers who may wait for home pages. One more is refused with UNAVAILABLE.
inline constexpr std::size_t max_waiting_homes = 4'096;

struct home_material;

/// Callers who wait for the same league share one read. Thread safe.
class league_homes {
public:
  using callback = std::function<void(tl::expected<LeagueHome, http_problem>)>;

  /// The arguments must outlive it, and the gateway must close before it is destroyed. Entities
  /// are read at `level`.
  league_homes(league_services& services, front::consistency level, publications& published)
    : services_{services},
      level_{level},
      published_{published},
      reads_{services.base.pools.visitors.add_queue(
        level == front::consistency::replica ? "replica-homes" : "homes", max_waiting_homes)} {}

  /// Calls `done` at once or later, on any thread, with what `who` may see; `Grant{}` is a visitor.
  /// The problem is NOT_FOUND for a league that does not exist or was removed, and for a key that
  /// is not a league's. It is UNAUTHENTICATED or FORBIDDEN for a private league. As everywhere, a
  /// server without public reads does not tell visitors which of the private keys are in use.
  void find(const std::string& pyramid, const Grant& who, callback done);

private:
  struct caller {
    Grant who;
    callback done;
  };

  void answer_callers(const std::string& pyramid);
  tl::expected<LeagueHome, http_problem> filter(const std::string& pyramid, const Grant& who,
                                                const home_material& material);

  league_services& services_;
  const front::consistency level_;
  publications& published_;
  front::job_queue& reads_;
  std::mutex mutex_;
  /// By league, until its read begins.
  std::map<std::string, std::vector<caller>> waiting_;
};

} // namespace touchline::server
