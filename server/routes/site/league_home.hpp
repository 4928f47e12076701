// A league's home page as data, for GET /v1/pyramids/{pyramid}/home and for server-rendered HTML.
#pragma once

#include "messages/league/site/home.pb.h"
#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/access/publications.hpp"
#include "server/routes/access/store_lookup.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

namespace touchline::front {

/// Notices on a home page, and the bytes of text after which each is shortened.
inline constexpr int max_home_notices = 3;
inline constexpr std::size_t max_home_notice_bytes = 280;
/// With more divisions than this, each table or group has only its top rows.
inline constexpr int max_whole_home_tables = 2;
inline constexpr int top_home_rows = 3;

struct home_material;

/// Callers who wait for the same league share one read. Thread safe.
class league_homes {
public:
  using callback = std::function<void(tl::expected<LeagueHome, problem>)>;

  /// The arguments must outlive it. Entities are read at `level`, and the store through `access`.
  league_homes(gateway& runtime, nodes::league_access& access, consistency level,
               publications& published);
  league_homes(const league_homes&) = delete;
  league_homes& operator=(const league_homes&) = delete;
  ~league_homes() { close(); }

  /// Finishes the reads that wait. Later ones fail at once.
  void close() { thread_.jobs.close(); }

  /// Calls `done` at once or later, on any thread, with what `who` may see; `Grant{}` is a visitor.
  /// The problem is NOT_FOUND for a league that does not exist or was removed, and for a key that
  /// is not a league's. It is UNAUTHENTICATED or FORBIDDEN for a private league. As everywhere, a
  /// server without public reads does not tell visitors which of the private keys are in use.
  void find(const std::string& pyramid, const Grant& who, callback done);

private:
  using shared_material = std::shared_ptr<const home_material>;

  void filter(const std::string& pyramid, const Grant& who, shared_material material,
              callback done);

  gateway& runtime_;
  publications& published_;
  lookup_thread thread_;
  store_lookup<shared_material> materials_;
};

} // namespace touchline::front
