#include "server/site/pages/competition_pages.hpp"

#include "actors/league/cups/cup_view.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clashes.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/site/pages/match_html.hpp"
#include "server/site/pages/table_html.hpp"

#include <algorithm>
#include <tuple>

namespace touchline::pages {

namespace {

/// "Sunday League" of "Sunday League 2026/27": imported seasons have the season in their name.
std::string without_season(const std::string& name) {
  constexpr size_t digits_of_year = 4;
  const auto space = name.rfind(' ');
  const auto last = space == std::string::npos ? std::string{} : name.substr(space + 1);
  const auto is_digit = [](char x) { return x >= '0' && x <= '9'; };
  if (last.size() < digits_of_year + 3
      || (last[digits_of_year] != '/' && last[digits_of_year] != '-')
      || std::ranges::count_if(last, is_digit) != static_cast<ptrdiff_t>(last.size()) - 1)
    return name;
  return name.substr(0, space);
}

phrase table_title(bool is_cup) {
  return phrase("page.table", "{cup, select, true {Rounds} other {Table}}", {{"cup", is_cup}});
}

phrase fixtures_title() {
  return phrase("page.fixtures", "Fixtures and results");
}

/// The parts that all of a season's pages have. `Season` is a LeagueTable or a FixtureList.
template <class Season>
page frame_of(page_league league, const Season& season, bool is_cup, const language& words) {
  const auto name = without_season(season.league_name());
  if (league.name.empty())
    league.name = name;
  const bool names_league = name.find(league.name) != std::string::npos;
  return {.title
          = dotted({league::season_title(name, season.season()), names_league ? "" : league.name}),
          .menu = {{season_page(season, "table"), words.text_of(table_title(is_cup))},
                   {season_page(season, "fixtures"), words.text_of(fixtures_title())}},
          .league = std::move(league)};
}

/// Writes the pages that are made of a fixture list.
class season_writer {
public:
  season_writer(const season_material& season, const language& words)
    : season_{season},
      list_{season.list},
      words_{words},
      name_{without_season(list_.league_name())},
      cup_{list_.rules().cup() ? actors::whole_cup(list_) : Cup{}} {
    for (const auto& ground : season.grounds.grounds())
      for (const auto& team : ground.teams())
        home_grounds_[team] = &ground;
  }

  page frame() const {
    auto out = frame_of(season_.league, list_, list_.rules().cup(), words_);
    if (!season_.has_results)
      out.menu = {{season_page(list_, "fixtures"), title()}};
    return out;
  }

  page rounds(const std::string& name) const;
  page fixtures(const std::string& round, const page_query& query) const;
  std::optional<page> match(const std::string& number) const;
  std::optional<page> team(const std::string& key) const;

private:
  std::string title() const {
    return words_.text_of(season_.has_results ? fixtures_title()
                                              : phrase("page.fixtures-only", "Fixtures"));
  }

  /// The name of a match's round as addresses have it, and as people read it.
  std::pair<std::string, std::string> round_of(const Fixture& x) const {
    if (x.stage() == 0 || std::cmp_greater(x.stage(), cup_.stages_size()))
      return {x.round(), x.round()};
    const auto& stage = cup_.stages(static_cast<int>(x.stage()) - 1);
    return {stage.name(), words_.text_of(phrase::restored(stage.name(), stage.phrase()))};
  }

  shown_match shown(const Fixture& x) const {
    const auto& grounds = season_.grounds.grounds();
    const auto home = home_grounds_.find(team_id(season_.league.pyramid, list_.league(), x.home()));
    const auto* ground
      = server::ground_of(grounds, list_, x, home == home_grounds_.end() ? nullptr : home->second);
    return {.fixture = x,
            .path = season_page(list_, "match", std::to_string(x.number())),
            .home = team_name_in(list_.teams(), x.home()),
            .away = team_name_in(list_.teams(), x.away()),
            .outcome = special_outcome(x, list_.rules()),
            .venue = venue_text(x, ground ? ground->name() : ""),
            .address = ground ? ground->address() : ""};
  }

  /// By date and time, with undated matches last.
  template <class Wanted>
  std::vector<shown_match> select(Wanted is_wanted) const {
    std::vector<shown_match> out;
    for (const auto& x : list_.fixtures())
      if (!actors::is_superseded(x) && is_wanted(x))
        out.push_back(shown(x));
    std::ranges::stable_sort(out, {}, [](const shown_match& x) {
      return std::tuple{x.fixture.date().empty(), x.fixture.date(), x.fixture.time()};
    });
    return out;
  }

  html round_links() const;

  const season_material& season_;
  const FixtureList& list_;
  const language& words_;
  std::string name_;
  Cup cup_;
  /// By the team's id.
  std::map<std::string, const Ground*> home_grounds_;
};

/// The last results, followed by the next matches.
std::vector<shown_match> around_today(std::vector<shown_match> all) {
  std::erase_if(all, [](const shown_match& x) { return is_void(x.fixture); });
  const auto open
    = std::ranges::stable_partition(all, [](const shown_match& x) { return is_played(x.fixture); });
  const auto played = all.size() - open.size();
  const auto kept
    = std::min(played, max_in_description - std::min(open.size(), max_in_description / 2));
  all.erase(all.begin(), all.begin() + static_cast<ptrdiff_t>(played - kept));
  return all;
}

html no_fixtures(const language& words) {
  return classed("p", "notice empty",
                 {words.text_of(phrase("page.no-fixtures", "There are no fixtures yet."))});
}

/// A cup's group tables and matches, round by round.
page season_writer::rounds(const std::string& name) const {
  auto out = frame();
  out.path = season_page(list_, name);
  out.content = heading(name_, words_.text_of(table_title(true)));
  const auto winner = winners_text(team_name_in(list_.teams(), cup_.winner()), words_);
  if (!cup_.winner().empty())
    out.content += classed("p", "card", {element("strong", {}, {winner})});
  for (const auto& stage : cup_.stages()) {
    const auto matches = select([&stage](const Fixture& x) { return x.stage() == stage.stage(); });
    if (matches.empty())
      continue;
    LeagueTable groups;
    groups.set_league(list_.league());
    groups.set_season(list_.season());
    groups.set_results(static_cast<uint32_t>(
      std::ranges::count_if(matches, [](const shown_match& x) { return x.fixture.has_score(); })));
    for (const auto& group : stage.groups())
      for (auto row : group.table()) {
        row.set_group(group.name());
        *groups.add_rows() = std::move(row);
      }
    auto content = groups.rows().empty() ? html{} : table_html(groups, words_);
    content += match_list(matches, words_);
    // The matches of one round for places have different names.
    out.content += card(stage.section() == PLACES
                          ? words_.text_of(phrase::restored(stage.name(), stage.phrase()))
                          : round_of(matches.front().fixture).second,
                        content);
  }
  const auto all = select([](const Fixture&) { return true; });
  if (all.empty())
    out.content += no_fixtures(words_);
  out.description
    = dotted({cup_.winner().empty() ? "" : winner, matches_summary(around_today(all), words_)});
  return out;
}

html season_writer::round_links() const {
  std::vector<std::string> seen;
  html links;
  for (const auto& x : list_.fixtures()) {
    const auto [key, name] = round_of(x);
    if (key.empty() || std::ranges::count(seen, key) > 0)
      continue;
    seen.push_back(key);
    links += link(season_page(list_, "fixtures", key), name);
  }
  links += link(season_page(list_, "fixtures") + "?all=1", all_matches_text(words_));
  return card(words_.text_of(phrase("page.other-rounds", "Other rounds")),
              classed("p", "served-links", {links}));
}

page season_writer::fixtures(const std::string& round, const page_query& query) const {
  auto out = frame();
  const auto& all = list_.fixtures();
  out.path = season_page(list_, "fixtures");
  out.content = heading(name_, title());
  if (all.empty()) {
    out.content += no_fixtures(words_);
    return out;
  }
  const auto asked = std::ranges::find(all, round, [this](auto& x) { return round_of(x).first; });
  const bool is_asked = !round.empty() && asked != all.end();
  const auto latest = std::ranges::find_if(all.rbegin(), all.rend(), is_played);
  const auto [key, name] = round_of(is_asked ? *asked : latest != all.rend() ? *latest : all[0]);
  const auto team = query.find("team");
  const auto month = query.find("month");
  const bool is_filtered = query.contains("all") || team != query.end() || month != query.end();
  const auto matches = select([&](const Fixture& x) {
    if (team != query.end() && !team->second.empty())
      return x.home() == team->second || x.away() == team->second;
    if (month != query.end())
      return x.date().starts_with(month->second);
    return is_filtered || round_of(x).first == key;
  });
  if (is_asked)
    out.path = season_page(list_, "fixtures", key);
  out.title = dotted({is_asked ? name : title(), out.title});
  out.description = matches_summary(is_asked ? matches : around_today(matches), words_);
  if (!is_filtered && !name.empty())
    out.content += classed("h2", "served-round", {name});
  out.content += matches_by_date(matches, words_);
  out.content += round_links();
  return out;
}

std::optional<page> season_writer::match(const std::string& number) const {
  const auto found = std::ranges::find(list_.fixtures(), number,
                                       [](const Fixture& x) { return std::to_string(x.number()); });
  if (found == list_.fixtures().end())
    return std::nullopt;
  auto out = frame();
  const auto match = shown(*found);
  const auto date = found->date().empty() ? "" : words_.text_of(mail::day_text(*found));
  const auto round = round_of(*found).second;
  out.description = dotted({date, match.venue, round, out.title});
  out.title = match_headline(match, words_);
  out.path = match.path;
  out.structured_data = sports_event(match, list_.rules().time_zone(), out.league);
  html facts;
  for (const auto& text : {date, dotted({match.venue, match.address}), round, found->reason()})
    if (!text.empty())
      facts += element("p", {}, {text});
  facts += classed("p", "served-links",
                   {link(season_page(list_, "team", found->home()), match.home),
                    link(season_page(list_, "team", found->away()), match.away)});
  out.content = heading(name_, out.title);
  out.content += classed("section", "card", {facts});
  return out;
}

std::optional<page> season_writer::team(const std::string& key) const {
  if (std::ranges::count(list_.teams(), key, &TeamRef::team) == 0)
    return std::nullopt;
  auto out = frame();
  const auto& name = team_name_in(list_.teams(), key);
  const auto matches
    = select([&key](const Fixture& x) { return x.home() == key || x.away() == key; });
  out.title = dotted({name, out.title});
  out.description = matches_summary(around_today(matches), words_);
  out.path = season_page(list_, "team", key);
  out.content = heading(name_, name);
  auto list = matches.empty() ? no_fixtures(words_) : match_list(matches, words_);
  list += link(path_of({"v1", "leagues", list_.league(), "seasons", list_.season(), "teams", key,
                        "fixtures.ics"}),
               words_.text_of(phrase("page.calendar", "Download the calendar")), "more");
  out.content += card(title(), list);
  return out;
}

} // namespace

page table_page(const page_league& league, const LeagueTable& table, const language& words) {
  auto out = frame_of(league, table, false, words);
  out.description = table_summary(table);
  out.path = season_page(table, "table");
  out.content = heading(without_season(table.league_name()), words.text_of(table_title(false)));
  out.content
    += classed("div", "columns", {classed("div", "card flush", {table_html(table, words)})});
  return out;
}

std::optional<page> competition_page(const season_material& season, const page_address& where,
                                     const page_query& query, const language& words) {
  const season_writer writer{season, words};
  const bool is_cup = season.list.rules().cup();
  if (where.page == "match")
    return writer.match(where.subject());
  if (where.page == "fixtures")
    return writer.fixtures(where.subject(), query);
  if (is_cup && (where.page == "table" || where.page == "groups"))
    return writer.rounds(where.page);
  const bool is_for_tournament = where.page == "screen" || where.page == "poster";
  if (where.page == "groups" || (is_for_tournament && !is_cup))
    return std::nullopt;
  if (where.page != "team")
    return writer.frame();
  auto out = writer.team(where.subject());
  // The squad and the transfers name players.
  if (out && where.rest.size() > 1)
    out->path.clear();
  return out;
}

} // namespace touchline::pages
