#include "server/site/league_search.hpp"

#include "league/names/team_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstring>
#include <map>

namespace touchline::server {

namespace {

/// One page of one search. Each word of the search must begin a word of a name.
class directory_search {
public:
  directory_search(directory_reader& leagues, const SearchRequest& request)
    : leagues_{leagues},
      after_{request.after()} {
    for (const auto& word : league::name_words(request.q()))
      words_.push_back('-' + word);
  }

  tl::expected<SearchResults, refusal> run() {
    // Every league is needed, and updating the whole view is quicker than one league at a time.
    if (const auto updated = leagues_.views().find(league_view, {}); !updated)
      return tl::unexpected{updated.error()};
    leagues_.each({}, [this](const shared_league& x) {
      if (!x->divisions.empty())
        search_league(x);
      return true;
    });
    if (const auto& failure = leagues_.failure())
      return tl::unexpected{*failure};
    SearchResults out;
    if (hits_.size() > search_page_size) {
      hits_.erase(std::prev(hits_.end()));
      out.set_next(hits_.rbegin()->first);
    }
    for (const auto& [order, x] : hits_)
      if (const auto added = add_result(x, out); !added)
        return tl::unexpected{added.error()};
    return out;
  }

private:
  using shared_league = directory_reader::shared_league;

  struct hit {
    /// The clubs of a joined league are kept by the league that it has joined.
    bool shows_club() const { return shown->pyramid == own->shown_as(); }

    shared_league own;
    /// The league that it has joined, if the caller may read that; else its own.
    shared_league shown;
    /// Null for the league itself.
    const listed_team* team = nullptr;
  };

  static bool has_word(const std::string& words, const std::string& word) {
    return std::strstr(words.c_str(), word.c_str()) != nullptr;
  }

  void search_league(const shared_league& x) {
    const auto joined = x->shown_as() == x->pyramid ? nullptr : leagues_.find(x->shown_as());
    hit found{x, joined ? joined : x};
    if (!joined && std::ranges::all_of(words_, std::bind_front(has_word, std::cref(x->words))))
      keep(fmt::format("league{},{}", x->words, x->pyramid), found);
    const auto is_in_league = [&](const std::string& word) {
      return has_word(x->team_text, word) || has_word(found.shown->words, word)
             || std::ranges::any_of(x->divisions,
                                    [&word](const auto& y) { return has_word(y.words, word); });
    };
    if (words_.empty() || !std::ranges::all_of(words_, is_in_league))
      return;
    std::string order;
    for (const auto& team : x->teams) {
      found.team = &team;
      order.assign("team").append(x->text(team.words, team.club_words));
      if (!is_after_page(order) && matches_team(found))
        keep(fmt::format("{},{},{},{}", order, x->words, x->pyramid, x->text(team.key, team.end)),
             found);
    }
  }

  /// The division and the league can narrow the search, but do not find a team on their own.
  bool matches_team(const hit& x) const {
    const auto& division = x.own->divisions[x.team->division];
    const auto names
      = x.own->text(x.team->words, x.shows_club() ? x.team->key : x.team->club_words);
    bool is_named = false;
    for (const auto& word : words_) {
      if (names.find(word) != std::string_view::npos)
        is_named = true;
      else if (!has_word(division.words, word) && !has_word(x.shown->words, word))
        return false;
    }
    return is_named && leagues_.may_list(division);
  }

  bool is_after_page(const std::string& order) const {
    return hits_.size() > search_page_size && order > hits_.rbegin()->first;
  }

  /// `order` is unique, and sorts leagues before teams, and both by name: a comma sorts before a
  /// hyphen, and both before every letter and digit. It is also the cursor.
  void keep(std::string order, const hit& x) {
    if (order <= after_ || is_after_page(order))
      return;
    hits_.emplace(std::move(order), x);
    if (hits_.size() > search_page_size + 1)
      hits_.erase(std::prev(hits_.end()));
  }

  tl::expected<void, refusal> add_result(const hit& x, SearchResults& to) {
    SearchResult out;
    out.set_pyramid(x.own->pyramid);
    out.set_name(x.own->name);
    if (x.team) {
      out.set_team(std::string{x.own->text(x.team->key, x.team->end)});
      const auto& keeper = x.own->shown_as();
      auto& views = leagues_.views();
      const auto team = views.find(league_view, {out.pyramid(), "team", out.team()});
      const auto club
        = views.find(league_view, {keeper, "club", team_id(keeper, out.pyramid(), out.team())});
      if (!team || !club)
        return tl::unexpected{team ? club.error() : team.error()};
      // It has left during the search.
      if (!*team)
        return {};
      out.set_name(team->value_or(LeagueRow{}).team().name());
      if (x.shows_club())
        out.set_club_name(club->value_or(LeagueRow{}).club().name());
      out.set_division_name(x.own->divisions[x.team->division].name);
      out.set_pyramid_name(x.shown->name);
    }
    *to.add_results() = std::move(out);
    return {};
  }

  directory_reader& leagues_;
  const std::string after_;
  std::vector<std::string> words_;
  /// One more than a page, to tell whether there is another.
  std::map<std::string, hit> hits_;
};

} // namespace

tl::expected<SearchResults, http_problem> search_leagues(league_directory& directory,
                                                         front::consistency level,
                                                         const SearchRequest& request,
                                                         const Grant& who) {
  if (count_code_points(request.q()).value_or(SIZE_MAX) > max_search_code_points)
    return tl::unexpected{
      problem_of(INVALID_ARGUMENT,
                 phrase("route.search-too-long",
                        "A search can have at most {limit} characters. Enter fewer words.",
                        {{"limit", max_search_code_points}}),
                 "q")};
  directory_reader leagues{directory, level, who};
  return directory_search{leagues, request}.run().map_error(
    [](const refusal& why) { return problem_of(why); });
}

} // namespace touchline::server
