#include "server/routes/league_directory.hpp"

#include "league/team_names.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "server/routes/readable_leagues.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace touchline::front {

namespace {

/// A league, or a team if `team` is set.
struct search_hit {
  const directory_league* league = nullptr;
  /// The league that it has joined, if the caller may read that; else the same league.
  const directory_league* shown_as = nullptr;
  const directory_team* team = nullptr;

  /// The clubs of a joined league are kept by the league that it has joined.
  bool shows_club() const { return league->joined_to.empty() || shown_as != league; }

  auto order() const {
    return std::tuple<bool, std::string_view, std::string_view, std::string_view, std::string_view>{
      team != nullptr, team ? team->name.words : league->name.words, shown_as->name.words,
      league->pyramid, team ? std::string_view{team->team} : std::string_view{}};
  }
};

/// Each word of a search must begin a word of a name.
class search_words {
public:
  explicit search_words(const std::string& text) {
    for (const auto& word : league::name_words(text))
      words_.insert(' ' + word);
  }

  bool empty() const { return words_.empty(); }

  bool match(const directory_league& league) const {
    return std::ranges::all_of(words_, [&](const auto& x) { return is_in(league.name, x); });
  }

  /// The division and the league can narrow the search, but do not find a team on their own.
  bool match(const search_hit& hit) const {
    bool is_named = false;
    for (const auto& word : words_) {
      if (is_in(hit.team->name, word) || (hit.shows_club() && is_in(hit.team->club, word)))
        is_named = true;
      else if (!is_in(hit.league->competitions[hit.team->competition].name, word)
               && !is_in(hit.shown_as->name, word))
        return false;
    }
    return is_named;
  }

private:
  static bool is_in(const directory_name& name, const std::string& word) {
    return name.words.find(word) != std::string::npos;
  }

  std::set<std::string> words_;
};

std::vector<search_hit> find_search_hits(const directory_snapshot& all, const search_words& words,
                                         const Grant& who, bool has_public_reads) {
  const auto is_readable = [&](const directory_league& x) {
    return may_read(who, x.pyramid, x.disclosure, has_public_reads);
  };
  std::vector<search_hit> out;
  for (const auto& [key, league] : all.leagues) {
    if (!is_readable(*league))
      continue;
    search_hit hit{league.get(), league.get()};
    if (const auto joined = all.leagues.find(league->joined_to);
        joined != all.leagues.end() && is_readable(*joined->second))
      hit.shown_as = joined->second.get();
    else if (words.match(*league))
      out.push_back(hit);
    if (words.empty())
      continue;
    for (const auto& team : league->teams) {
      hit.team = &team;
      if (words.match(hit))
        out.push_back(hit);
    }
  }
  return out;
}

/// Sorts the hits and keeps one page. Returns the offset of the next page, or 0.
uint32_t keep_search_page(std::vector<search_hit>& hits, std::size_t offset) {
  const auto count = hits.size();
  const auto end = std::min(count, offset + search_page_size);
  std::ranges::partial_sort(hits, hits.begin() + static_cast<std::ptrdiff_t>(end), {},
                            &search_hit::order);
  hits.resize(end);
  hits.erase(hits.begin(), hits.begin() + static_cast<std::ptrdiff_t>(std::min(offset, end)));
  return end < count ? static_cast<uint32_t>(end) : 0;
}

SearchResult search_result_of(const search_hit& hit) {
  SearchResult out;
  out.set_pyramid(hit.league->pyramid);
  if (!hit.team) {
    out.set_name(hit.league->name.text);
    return out;
  }
  out.set_team(hit.team->team);
  out.set_name(hit.team->name.text);
  if (hit.shows_club())
    out.set_club_name(hit.team->club.text);
  out.set_division_name(hit.league->competitions[hit.team->competition].name.text);
  out.set_pyramid_name(hit.shown_as->name.text);
  return out;
}

} // namespace

league_directory::league_directory(gateway& runtime, publications& published)
  : runtime_{runtime},
    published_{published},
    reader_{runtime.access},
    snapshots_{thread_, runtime.time, directory_cache_ms,
               [this](const std::string&) { return reader_.read(); }} {}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void league_directory::search(const SearchRequest& request, const Grant& who,
                              search_callback done) {
  if (count_code_points(request.q()).value_or(SIZE_MAX) > max_search_code_points)
    return done(tl::unexpected{
      wrong(INVALID_ARGUMENT,
            phrase("route.search-too-long",
                   "A search can have at most {limit} characters. Enter fewer words.",
                   {{"limit", max_search_code_points}}),
            "q")});
  snapshots_.ask(
    {}, [this, request, who, done = std::move(done)](const std::optional<shared_snapshot>& all) {
      if (!all)
        return done(tl::unexpected{wrong(UNAVAILABLE, records_unavailable())});
      const bool has_public_reads = runtime_.config.public_reads;
      auto hits = find_search_hits(**all, search_words{request.q()}, who, has_public_reads);
      const auto next = keep_search_page(hits, request.offset());
      std::set<std::string> named;
      for (const auto& x : hits)
        named.insert({x.league->pyramid, x.shown_as->pyramid});
      // The hits point into the snapshot, so the callback keeps it alive.
      auto finish = [snapshot = *all, hits = std::move(hits), next,
                     done](const tl::expected<readable_leagues, problem>& readable) {
        if (!readable)
          return done(tl::unexpected{readable.error()});
        SearchResults out;
        for (const auto& x : hits)
          if (readable->contains(x.league->pyramid) && readable->contains(x.shown_as->pyramid))
            *out.add_results() = search_result_of(x);
        out.set_next(next);
        out.set_truncated(snapshot->is_truncated);
        done(std::move(out));
      };
      find_readable_leagues(published_, named, who, has_public_reads, std::move(finish));
    });
}

void league_directory::list_public(
  std::function<void(tl::expected<league_entries, problem>)> done) {
  snapshots_.ask({}, [this, done = std::move(done)](const std::optional<shared_snapshot>& all) {
    if (!all)
      return done(tl::unexpected{wrong(UNAVAILABLE, records_unavailable())});
    league_entries out;
    for (const auto& [key, league] : (*all)->leagues)
      if (may_read({}, key, league->disclosure, runtime_.config.public_reads))
        out.push_back(league);
    done(std::move(out));
  });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void league_directory::forget() {
  snapshots_.forget([](const shared_snapshot&) { return true; });
}

} // namespace touchline::front
