// Finds leagues and teams by name, for GET /v1/search, server-rendered HTML and the sitemap.
#pragma once

#include "messages/home.pb.h"
#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/directory_reader.hpp"
#include "server/routes/publications.hpp"
#include "server/routes/store_lookup.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace touchline::front {

/// Results on one page of a search.
inline constexpr std::size_t search_page_size = 25;
/// The longest search, in Unicode code points.
inline constexpr std::size_t max_search_code_points = 100;
/// Names are reused for so many milliseconds, and for as long again while they are refreshed.
inline constexpr int64_t directory_cache_ms = 2'000;

/// Keeps the names in memory. It knows only leagues that have a season. Thread safe; callbacks are
/// called at once or later, on any thread.
class league_directory {
public:
  using search_callback = std::function<void(tl::expected<SearchResults, problem>)>;
  using league_entries = std::vector<std::shared_ptr<const directory_league>>;

  /// The arguments must outlive it.
  league_directory(gateway& runtime, publications& published);
  league_directory(const league_directory&) = delete;
  league_directory& operator=(const league_directory&) = delete;
  ~league_directory() { close(); }

  /// Finishes the searches that wait. Later ones get the names that were read last.
  void close() { thread_.jobs.close(); }

  /// One page of what `who` may read; `Grant{}` is a visitor. Each league on it is checked against
  /// its present rules.
  void search(const SearchRequest& request, const Grant& who, search_callback done);

  /// The leagues that visitors may read, by key, with their competitions and teams. A change of
  /// their rules at another gateway can take twice `directory_cache_ms` to show.
  void list_public(std::function<void(tl::expected<league_entries, problem>)> done);

  /// The next caller gets the names as they are now.
  void forget();

private:
  using shared_snapshot = std::shared_ptr<const directory_snapshot>;

  gateway& runtime_;
  publications& published_;
  /// Used on `thread_` only.
  directory_reader reader_;
  lookup_thread thread_;
  store_lookup<shared_snapshot> snapshots_;
};

} // namespace touchline::front
