#include "server/site/league_search.hpp"

#include "league/names/team_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <cstring>
#include <map>
#include <set>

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
    leagues_.search([this](search_index& index) { search_in(index); });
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

  void search_in(search_index& index) {
    for (const auto& key : leagues_.own_leagues())
      if (const auto own = leagues_.find(key)) {
        add_league(own);
        add_teams_and_members(own);
      }
    index.find_leagues(words_, leagues_.audiences(), after_,
                       [this](const shared_league& x, const std::string& position) {
                         add_league(x);
                         return !is_after_page(position);
                       });
    index.find_teams(words_, leagues_.audiences(),
                     [this](const shared_league& x, const std::string& position) {
                       if (is_after_page(position))
                         return false;
                       add_teams_and_members(x);
                       return true;
                     });
  }

  hit hit_in(const shared_league& x) {
    const auto joined = x->shown_as() == x->pyramid ? nullptr : leagues_.find(x->shown_as());
    return {x, joined ? joined : x};
  }

  void add_league(const shared_league& x) {
    if (x->divisions.empty()
        || !std::ranges::all_of(words_, std::bind_front(has_word, std::cref(x->words))))
      return;
    if (const auto found = hit_in(x); found.shown == x)
      keep(search_order(*x), found);
  }

  void add_teams_and_members(const shared_league& x) {
    add_teams(x);
    for (const auto& key : x->related)
      if (const auto member = leagues_.find(key))
        add_teams(member);
  }

  void add_teams(const shared_league& x) {
    if (!searched_.insert(x->pyramid).second)
      return;
    auto found = hit_in(x);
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
        keep(search_order(*x, team), found);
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
  /// The leagues whose teams have been searched.
  std::set<std::string> searched_;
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
