#include "server/routes/site/league_search.hpp"

#include "league/names/team_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <optional>
#include <ranges>

namespace touchline::front {

namespace {

/// A word that leads to at most this many entries is rare: they are all checked and sorted.
constexpr std::size_t max_entries_of_rare_word = 512;

/// The elements of a map whose keys start with `prefix`. No word contains the byte 0xff.
template <class Map>
auto words_starting_with(const Map& map, const std::string& prefix) {
  return std::ranges::subrange{map.lower_bound(prefix), map.lower_bound(prefix + '\xff')}
         | std::views::values;
}

/// One page of one search. Each word of the search must begin a word of a name.
class directory_search {
public:
  directory_search(const league_directory& directory, const SearchRequest& request,
                   const league_rights& rights)
    : directory_{directory},
      rights_{rights},
      after_{request.after()} {
    for (auto& word : league::name_words(request.q()))
      words_.insert(std::move(word));
    for (std::size_t i = 0; i < rights.audiences.size(); ++i)
      if (rights.audiences.at(i))
        indexes_.push_back(&directory.words().at(i));
  }

  SearchResults run() {
    if (!std::ranges::any_of(words_, [this](const auto& x) { return try_rare_word(x); }))
      merge_in_order();
    for (const auto& key : rights_.own)
      if (const auto* league = directory_.find(key, rights_)) {
        consider(league->self);
        for (const auto& team : league->teams)
          consider(team);
      }
    SearchResults out;
    for (const auto* x : hits_ | std::views::take(search_page_size)) {
      *out.add_results() = result_of(*x);
      out.set_next(x->order);
    }
    if (hits_.size() <= search_page_size)
      out.clear_next();
    return out;
  }

private:
  using entries = word_index::entries;

  /// Considers every entry that a word leads to, unless there are too many.
  bool try_rare_word(const std::string& word) {
    std::vector<const directory_entry*> found;
    const auto fits
      = [&found](std::size_t more) { return found.size() + more <= max_entries_of_rare_word; };
    for (const auto* index : indexes_) {
      for (const auto& named : words_starting_with(index->names, word)) {
        if (!fits(named.size()))
          return false;
        found.insert(found.end(), named.begin(), named.end());
      }
      for (const auto& leagues : words_starting_with(index->contexts, word))
        for (const auto* league : leagues) {
          if (!fits(league->teams.size() + 1))
            return false;
          found.push_back(&league->self);
          for (const auto& team : league->teams)
            found.push_back(&team);
        }
    }
    for (const auto* x : found)
      consider(*x);
    return true;
  }

  /// Considers the entries that any of the words names, in order, until the page is full.
  void merge_in_order() {
    std::vector<std::pair<entries::const_iterator, entries::const_iterator>> heap;
    const auto add = [&](const entries& all) {
      if (const auto first = all.upper_bound(after_); first != all.end())
        heap.emplace_back(first, all.end());
    };
    for (const auto* index : indexes_) {
      if (words_.empty())
        add(index->leagues);
      for (const auto& word : words_)
        std::ranges::for_each(words_starting_with(index->names, word), add);
    }
    const auto is_later
      = [](const auto& x, const auto& y) { return (*x.first)->order > (*y.first)->order; };
    std::ranges::make_heap(heap, is_later);
    while (!heap.empty() && hits_.size() <= search_page_size) {
      std::ranges::pop_heap(heap, is_later);
      auto& [next, end] = heap.back();
      consider(**next);
      if (++next == end)
        heap.pop_back();
      else
        std::ranges::push_heap(heap, is_later);
    }
  }

  void consider(const directory_entry& x) {
    const bool is_listed
      = x.team.empty()
        || rights_.may_list(x.league->pyramid, x.league->competitions[x.competition].choice);
    if (x.order > after_ && is_listed && matches(x))
      hits_.insert(&x);
  }

  /// The league that an entry's league has joined, if the caller may read that; else its own.
  const directory_league& shown_league(const directory_entry& x) const {
    const auto* joined = directory_.find(x.league->joined_to, rights_);
    return joined ? *joined : *x.league;
  }

  /// The clubs of a joined league are kept by the league that it has joined.
  bool shows_club(const directory_entry& x) const {
    return x.league->joined_to.empty() || &shown_league(x) != x.league;
  }

  /// The division and the league can narrow the search, but do not find a team on their own.
  bool matches(const directory_entry& x) const {
    const auto& shown = shown_league(x);
    bool is_named = false;
    for (const auto& word : words_) {
      const auto is_in = [begin = ' ' + word](const std::string& words) {
        return words.find(begin) != std::string::npos;
      };
      if (is_in(x.words) || (is_in(x.club_words) && shows_club(x)))
        is_named = true;
      else if (x.team.empty()
               || (!is_in(x.league->competitions[x.competition].words) && !is_in(shown.self.words)))
        return false;
    }
    return x.team.empty() ? &shown == x.league : is_named;
  }

  SearchResult result_of(const directory_entry& x) const {
    SearchResult out;
    out.set_pyramid(x.league->pyramid);
    out.set_name(x.name);
    if (x.team.empty())
      return out;
    out.set_team(x.team);
    if (shows_club(x))
      out.set_club_name(x.club);
    out.set_division_name(x.league->competitions[x.competition].name);
    out.set_pyramid_name(shown_league(x).self.name);
    return out;
  }

  const league_directory& directory_;
  const league_rights& rights_;
  const std::string after_;
  std::set<std::string> words_;
  /// Those of the audiences that the caller is part of.
  std::vector<const word_index*> indexes_;
  entries hits_;
};

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void search_leagues(const league_sources& from, bool has_public_reads, const SearchRequest& request,
                    const Grant& who,
                    const std::function<void(tl::expected<SearchResults, problem>)>& done) {
  if (count_code_points(request.q()).value_or(SIZE_MAX) > max_search_code_points)
    return done(tl::unexpected{
      wrong(INVALID_ARGUMENT,
            phrase("route.search-too-long",
                   "A search can have at most {limit} characters. Enter fewer words.",
                   {{"limit", max_search_code_points}}),
            "q")});
  from.models.ask(
    [&directory = from.directory, request, rights = league_rights{who, has_public_reads}, done] {
      if (!directory.refresh_leagues())
        return false;
      done(directory_search{directory, request, rights}.run());
      return true;
    },
    [done](const problem& why) { done(tl::unexpected{why}); });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::front
