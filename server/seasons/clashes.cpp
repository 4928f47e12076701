#include "server/seasons/clashes.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/referee_manager/referee_manager.hpp"
#include "league/files/file_errors.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/schedule_phrases.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>

namespace touchline::nodes {

namespace {

/// A match that needs its teams, a pitch and its referee on a date.
struct booked_match {
  const LeagueSeason::Entry* division = nullptr;
  const Fixture* match = nullptr;
  const Ground* ground = nullptr;
  /// Minutes after midnight; nothing for the whole date.
  std::optional<uint32_t> start;
  uint32_t minutes = 0;
  /// Null unless the match is part of a one-day tournament.
  const Tournament* tournament = nullptr;
};

using booked_matches = std::vector<const booked_match*>;

/// Each as "Ash v Bay (Division One, 10:30)".
std::vector<phrase> matches_in_words(const Clash& clash) {
  constexpr int most = 4;
  const auto named = std::min(clash.matches_size(), most);
  std::vector<phrase> out;
  for (int i = 0; i < named; ++i) {
    const auto& x = clash.matches(i);
    auto text = x.home_name();
    text.append(" v ").append(x.away_name());
    text.append(" (").append(x.league_name()).append(x.time().empty() ? "" : ", ");
    text.append(x.time()).append(")");
    out.emplace_back(std::move(text));
  }
  if (named < clash.matches_size())
    out.push_back(league::more_items(static_cast<size_t>(clash.matches_size() - named)));
  return out;
}

phrase clash_sentence(const Clash& clash, const phrase& subject) {
  const auto matches = matches_in_words(clash);
  switch (clash.kind()) {
    case TEAM_CLASH:
      return phrase("clash.team", "{team} have {count} matches on {date, date}: {matches, list}.",
                    {{"team", subject},
                     {"count", clash.matches_size()},
                     {"date", clash.date()},
                     {"matches", matches}});
    case GROUND_CLOSED:
      return phrase("clash.ground-closed", "{ground} is closed on {date, date}: {matches, list}.",
                    {{"ground", subject}, {"date", clash.date()}, {"matches", matches}});
    case DATE_CLOSED:
      return phrase("clash.date-closed",
                    "The calendar allows no matches on {date, date}: {matches, list}.",
                    {{"date", clash.date()}, {"matches", matches}});
    case REFEREE_UNAVAILABLE:
      return phrase("clash.referee-unavailable",
                    "{referee} is unavailable on {date, date}: {matches, list}.",
                    {{"referee", subject}, {"date", clash.date()}, {"matches", matches}});
    default:
      return phrase("clash.double-booked",
                    "{subject} is double-booked on {date, date}: {matches, list}.",
                    {{"subject", subject}, {"date", clash.date()}, {"matches", matches}});
  }
}

/// The matches that are played while more than `capacity` of them are.
booked_matches over_capacity(booked_matches all, size_t capacity) {
  std::ranges::stable_sort(all, {}, &booked_match::start);
  const auto whole_date = static_cast<size_t>(
    std::ranges::count_if(all, [](const booked_match* x) { return !x->start; }));
  if (whole_date > capacity)
    return all;
  std::vector<size_t> running;
  std::set<size_t> crowded;
  for (auto i = whole_date; i < all.size(); ++i) {
    std::erase_if(running, [&](size_t x) {
      return all[x]->start.value_or(0) + all[x]->minutes <= all[i]->start;
    });
    running.push_back(i);
    if (whole_date + running.size() > capacity)
      crowded.insert(running.begin(), running.end());
  }
  booked_matches out;
  for (const auto i : crowded)
    out.push_back(all[i]);
  if (!out.empty())
    out.insert(out.begin(), all.begin(), all.begin() + static_cast<ptrdiff_t>(whole_date));
  return out;
}

class clash_finder {
public:
  explicit clash_finder(const LeagueSeason& season) : season_{season} {
    for (const auto& division : season.divisions()) {
      const auto* tournament = tournament_of(division.list());
      const auto minutes
        = tournament ? tournament->match_minutes() : match_minutes(season.calendar());
      for (const auto& x : division.list().fixtures())
        if (takes_place(x))
          by_date_[x.date()].push_back({&division, &x, ground_of(season, division, x),
                                        minutes_after_midnight(x.time()), minutes, tournament});
      for (const auto& x : division.referees())
        if (!x.account().empty() && x.state() != REFUSED)
          referees_[{&division, x.number()}] = &x;
      for (const auto& x : division.closed())
        add_closures(division, x);
    }
  }

  std::vector<Clash> find() && {
    for (const auto& [date, matches] : by_date_) {
      check_teams(matches);
      check_grounds(date, matches);
      check_referees(date, matches);
      check_calendar(date, matches);
    }
    return std::move(found_);
  }

  Matchday matchday(const std::string& date) && {
    Matchday out;
    out.set_date(date);
    for (const auto& account : unavailable_on(date))
      out.add_unavailable(account);
    auto& matches = by_date_[date];
    std::ranges::stable_sort(matches, {}, &booked_match::start);
    for (const auto& x : matches) {
      auto& added = *out.add_matches();
      added.set_league(x.division->division().league());
      added.set_number(x.match->number());
      added.set_ground(x.ground ? x.ground->name() : x.match->ground());
      for (size_t i = 0; i < matches.size(); ++i)
        if (&matches[i] != &x && !over_capacity({&x, &matches[i]}, 1).empty())
          added.add_overlaps(static_cast<uint32_t>(i));
    }
    return out;
  }

private:
  std::set<std::string> unavailable_on(const std::string& date) const {
    std::set<std::string> accounts;
    for (const auto& referee : season_.availability())
      if (actors::is_unavailable(referee, date))
        accounts.insert(referee.account());
    return accounts;
  }

  /// A ground by its id, or the unnamed ground of a team.
  std::string site_of(const LeagueSeason::Entry& division, const std::string& team,
                      const std::string& ground_id) const {
    return ground_id.empty() ? "team " + id_of(division, team) : ground_id;
  }

  std::string id_of(const LeagueSeason::Entry& division, const std::string& team) const {
    return team_id(season_.league().pyramid(), division.division().league(), team);
  }

  void add_closures(const LeagueSeason::Entry& division, const ClosedGround& closed) {
    const auto home = division.home_grounds().find(closed.team());
    const auto id = home == division.home_grounds().end() ? std::string{} : home->second;
    for (const auto& days : closed.days()) {
      auto& range = closed_by_clubs_[site_of(division, closed.team(), id)].emplace_back();
      range.set_start(days.from());
      range.set_end(days.to());
    }
  }

  static bool any_covers(const auto& ranges, const std::string& date) {
    return std::ranges::any_of(
      ranges, [&date](const DateRange& x) { return actors::is_in_range(x, date); });
  }

  static booked_matches without_results(booked_matches all) {
    std::erase_if(all, [](const booked_match* x) { return x->match->has_score(); });
    return all;
  }

  void add(ClashKind kind, const phrase& subject, const booked_matches& matches) {
    if (without_results(matches).empty())
      return;
    auto& clash = found_.emplace_back();
    clash.set_kind(kind);
    clash.set_date(matches.front()->match->date());
    clash.set_subject(subject.text());
    for (const auto* x : matches) {
      auto& added = *clash.add_matches();
      added.set_league(x->division->division().league());
      added.set_league_name(x->division->division().name());
      added.set_number(x->match->number());
      added.set_home_name(team_name_in(x->division->list().teams(), x->match->home()));
      added.set_away_name(team_name_in(x->division->list().teams(), x->match->away()));
      added.set_time(x->match->time());
    }
    set_sentence(clash, clash_sentence(clash, subject));
  }

  void check_teams(const std::vector<booked_match>& matches) {
    std::map<std::string, std::pair<const std::string*, booked_matches>> by_team;
    for (const auto& x : matches)
      for (const auto* team : {&x.match->home(), &x.match->away()}) {
        auto& [key, own] = by_team[id_of(*x.division, *team)];
        key = team;
        own.push_back(&x);
      }
    for (const auto& [id, team] : by_team) {
      const auto& [key, own] = team;
      const auto* first = own.front();
      const auto is_one_tournament = std::ranges::all_of(own, [first](const booked_match* x) {
        return x->tournament && x->tournament == first->tournament;
      });
      if (own.size() > 1)
        add(TEAM_CLASH, team_name_in(first->division->list().teams(), *key),
            is_one_tournament ? over_capacity(own, 1) : own);
    }
  }

  void check_pitches(const Ground& ground, const booked_matches& matches) {
    auto pitches = std::max(ground.pitches_size(), 1);
    // A tournament may mark out more, smaller pitches than the ground usually has.
    for (const auto* x : matches)
      if (x->tournament)
        pitches = std::max(pitches, x->tournament->pitches_size());
    const auto crowded = over_capacity(matches, static_cast<size_t>(pitches));
    add(PITCH_CLASH, ground.name(), crowded);
    std::map<std::string, booked_matches> by_pitch;
    for (const auto* x : matches)
      if (const auto pitch = find_pitch(ground, x->match->pitch()))
        by_pitch[ground.pitches(*pitch)].push_back(x);
      else if (x->tournament && !x->match->pitch().empty())
        by_pitch[x->match->pitch()].push_back(x);
    const std::set<const booked_match*> reported{crowded.begin(), crowded.end()};
    for (const auto& [pitch, own] : by_pitch)
      if (const auto both = over_capacity(own, 1);
          !std::ranges::all_of(both, [&reported](const auto* x) { return reported.contains(x); }))
        add(PITCH_CLASH, std::string{ground.name()}.append(", ").append(pitch), both);
  }

  void check_grounds(const std::string& date, const std::vector<booked_match>& matches) {
    std::map<std::string, booked_matches> by_site;
    for (const auto& x : matches)
      if (x.ground || (x.match->ground().empty() && !x.tournament))
        by_site[site_of(*x.division, x.match->home(), x.ground ? x.ground->ground_id() : "")]
          .push_back(&x);
    for (const auto& [site, own] : by_site) {
      const auto& first = *own.front();
      if (first.ground)
        check_pitches(*first.ground, own);
      const auto by_club = closed_by_clubs_.find(site);
      if ((first.ground && any_covers(first.ground->closed(), date))
          || (by_club != closed_by_clubs_.end() && any_covers(by_club->second, date)))
        add(
          GROUND_CLOSED,
          first.ground
            ? phrase{first.ground->name()}
            : phrase("clash.ground-of", "The ground of {team}",
                     {{"team", team_name_in(first.division->list().teams(), first.match->home())}}),
          without_results(own));
    }
  }

  void check_referees(const std::string& date, const std::vector<booked_match>& matches) {
    std::map<std::string, std::pair<phrase, booked_matches>> by_account;
    for (const auto& x : matches)
      if (const auto at = referees_.find({x.division, x.match->number()}); at != referees_.end()) {
        auto& [name, own] = by_account[at->second->account()];
        name = at->second->name().empty() ? phrase("clash.referee", "The referee")
                                          : phrase{at->second->name()};
        own.push_back(&x);
      }
    if (by_account.empty())
      return;
    const auto unavailable = unavailable_on(date);
    for (const auto& [account, referee] : by_account) {
      add(REFEREE_CLASH, referee.first, over_capacity(referee.second, 1));
      if (unavailable.contains(account))
        add(REFEREE_UNAVAILABLE, referee.first, without_results(referee.second));
    }
  }

  void check_calendar(const std::string& date, const std::vector<booked_match>& matches) {
    if (!any_covers(season_.calendar().closed(), date))
      return;
    booked_matches all;
    for (const auto& x : matches)
      all.push_back(&x);
    add(DATE_CLOSED, {}, without_results(all));
  }

  const LeagueSeason& season_;
  std::map<std::string, std::vector<booked_match>> by_date_;
  std::map<std::pair<const LeagueSeason::Entry*, uint32_t>, const Appointment*> referees_;
  std::map<std::string, std::vector<DateRange>> closed_by_clubs_;
  std::vector<Clash> found_;
};

const Ground* ground_with_id(const ground_list& all, const std::string& id) {
  const auto at = std::ranges::find(all, id, &Ground::ground_id);
  return at == all.end() ? nullptr : &*at;
}

const Ground* ground_with_name(const ground_list& all, const std::string& name) {
  auto at = std::ranges::find(all, name, &Ground::name);
  if (at == all.end())
    at = std::ranges::find(all, actors::comparable_name(name),
                           [](const Ground& x) { return actors::comparable_name(x.name()); });
  return at == all.end() ? ground_with_id(all, league::team_key(name)) : &*at;
}

} // namespace

std::optional<uint32_t> minutes_after_midnight(const std::string& time) {
  constexpr uint32_t hour = 60;
  const auto colon = time.find(':');
  uint32_t hours = 0;
  uint32_t minutes = 0;
  if (colon == std::string::npos
      || std::from_chars(time.data(), time.data() + colon, hours).ec != std::errc{}
      || std::from_chars(time.data() + colon + 1, time.data() + time.size(), minutes).ec
           != std::errc{})
    return std::nullopt;
  return hours * hour + minutes;
}

bool takes_place(const Fixture& x) {
  return !x.date().empty() && (x.has_score() ? x.score().award() == BY_GOALS : is_scheduled(x));
}

uint32_t match_minutes(const Calendar& calendar) {
  constexpr uint32_t usual = 120;
  return calendar.match_minutes() == 0 ? usual : calendar.match_minutes();
}

const Tournament* tournament_of(const FixtureList& list) {
  return list.cup().format().has_tournament() ? &list.cup().format().tournament() : nullptr;
}

const Ground* ground_of(const ground_list& grounds, const FixtureList& list, const Fixture& match,
                        const Ground* home_ground) {
  if (const auto* ground
      = match.ground_id().empty() ? nullptr : ground_with_id(grounds, match.ground_id()))
    return ground;
  if (!match.ground().empty())
    return ground_with_name(grounds, match.ground());
  return tournament_of(list) ? nullptr : home_ground;
}

const Ground* ground_of(const LeagueSeason& season, const LeagueSeason::Entry& division,
                        const Fixture& match) {
  const auto home = division.home_grounds().find(match.home());
  const bool has_home = home != division.home_grounds().end();
  return ground_of(season.grounds(), division.list(), match,
                   has_home ? ground_with_id(season.grounds(), home->second) : nullptr);
}

std::optional<int> find_pitch(const Ground& ground, const std::string& name) {
  const auto& all = ground.pitches();
  auto at = std::ranges::find(all, name);
  if (at == all.end() && !name.empty())
    at = std::ranges::find(all, actors::comparable_name(name), actors::comparable_name);
  return at == all.end() ? std::nullopt : std::optional{static_cast<int>(at - all.begin())};
}

std::vector<Clash> find_clashes(const LeagueSeason& season) {
  return clash_finder{season}.find();
}

Matchday find_matchday(const LeagueSeason& season, const std::string& date) {
  return clash_finder{season}.matchday(date);
}

} // namespace touchline::nodes
