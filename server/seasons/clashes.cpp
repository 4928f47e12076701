#include "server/seasons/clashes.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/referee_manager/referee_manager.hpp"
#include "league/files/file_errors.hpp"
#include "league/names/team_names.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/closures.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>

namespace touchline::server {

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
  /// Its teams are meant to play several matches a day.
  bool is_short = false;

  scheduling::booking on(scheduling::date day) const { return {day, start, minutes}; }
  uint32_t end() const { return start ? *start + minutes : UINT32_MAX; }
};

/// If most teams of a list play several matches a day, as at a festival, the usual time between
/// two kick-offs on a pitch, or else of a team. A match cannot last longer than that.
std::optional<uint32_t> festival_minutes(const FixtureList& list) {
  using day_of = std::pair<std::string, std::string_view>;
  std::map<day_of, std::set<uint32_t>> teams;
  std::map<day_of, std::set<uint32_t>> pitches;
  for (const auto& x : list.fixtures())
    if (const auto start = actors::minutes_after_midnight(x.time()); start && takes_place(x)) {
      teams[{x.home(), x.date()}].insert(*start);
      teams[{x.away(), x.date()}].insert(*start);
      if (!x.ground().empty() || !x.pitch().empty())
        pitches[{x.ground() + '/' + x.pitch(), x.date()}].insert(*start);
    }
  const auto busy = std::ranges::count_if(teams, [](auto& x) { return x.second.size() > 1; });
  if (busy < 3 || 2 * busy <= std::ssize(teams))
    return std::nullopt;
  std::vector<uint32_t> gaps;
  for (const auto* days : {&pitches, &teams})
    if (gaps.empty())
      for (const auto& [day, starts] : *days)
        std::transform(std::next(starts.begin()), starts.end(), starts.begin(),
                       std::back_inserter(gaps), std::minus{});
  std::ranges::sort(gaps);
  return gaps[(gaps.size() - 1) / 2];
}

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

/// The matches that are in play together with more than there is room for, by kick-off time.
/// `capacity` gives the room at the end of a match, because it can only shrink during a day.
booked_matches over_capacity(booked_matches all,
                             const std::function<size_t(const booked_match&)>& capacity) {
  auto by_end = all;
  std::ranges::stable_sort(by_end, std::greater{}, &booked_match::end);
  booked_matches running;
  std::set<const booked_match*> crowded;
  for (const auto* ending : by_end) {
    std::erase_if(running, [ending](const booked_match* x) { return x->start >= ending->end(); });
    running.push_back(ending);
    if (running.size() > capacity(*ending))
      crowded.insert(running.begin(), running.end());
  }
  std::erase_if(all, [&crowded](const booked_match* x) { return !crowded.contains(x); });
  std::ranges::stable_sort(all, {}, &booked_match::start);
  return all;
}

booked_matches overlapping(booked_matches all) {
  return over_capacity(std::move(all), [](const booked_match&) { return size_t{1}; });
}

class clash_finder {
public:
  explicit clash_finder(const LeagueSeason& season) : season_{season}, closures_{season} {
    for (const auto& division : season.divisions()) {
      const auto* tournament = tournament_of(division.list());
      const auto festival = tournament ? std::nullopt : festival_minutes(division.list());
      const auto minutes
        = tournament ? tournament->match_minutes()
                     : std::min(match_minutes(season.calendar()), festival.value_or(UINT32_MAX));
      for (const auto& x : division.list().fixtures())
        if (takes_place(x))
          by_date_[x.date()].push_back({&division, &x, ground_of(season, division, x),
                                        actors::minutes_after_midnight(x.time()), minutes,
                                        tournament, tournament != nullptr || festival});
      for (const auto& x : division.referees())
        if (!x.account().empty() && x.state() != REFUSED)
          referees_[{&division, x.number()}] = &x;
    }
  }

  std::vector<Clash> find() && {
    for (const auto& [date, matches] : by_date_) {
      check_teams(matches);
      if (const auto day = actors::parse_date(date))
        check_grounds(*day, matches);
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
        if (&matches[i] != &x && !overlapping({&x, &matches[i]}).empty())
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

  std::string id_of(const LeagueSeason::Entry& division, const std::string& team) const {
    return team_id(season_.league().pyramid(), division.division().league(), team);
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

  void add_closed(const phrase& subject, scheduling::closing_time closing,
                  const booked_matches& matches) {
    const auto open = without_results(matches);
    add(GROUND_CLOSED, subject, open);
    if (open.empty() || closing.value_or(0) == 0)
      return;
    auto& clash = found_.back();
    set_sentence(clash, phrase("clash.ground-closed-from",
                               "{ground} is closed from {time} on {date, date}: {matches, list}.",
                               {{"ground", subject},
                                {"time", timetable::time_text(closing.value_or(0))},
                                {"date", clash.date()},
                                {"matches", matches_in_words(clash)}}));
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
        return x->is_short && x->division == first->division;
      });
      if (own.size() > 1)
        add(TEAM_CLASH, team_name_in(first->division->list().teams(), *key),
            is_one_tournament ? overlapping(own) : own);
    }
  }

  static scheduling::index pitch_of(const booked_match& x) {
    return pitch_at(*x.ground, x.division->list(), *x.match);
  }

  static std::string pitch_title(const Ground& ground, const std::string& pitch) {
    return std::string{ground.name()}.append(", ").append(pitch);
  }

  /// The name of a match's pitch as its ground or tournament has it; empty for any or a missing
  /// one.
  static std::string pitch_name(const booked_match& x) {
    const auto pitch = pitch_of(x);
    if (pitch < scheduling::missing_pitch)
      return x.ground->pitches(static_cast<int>(pitch));
    return x.tournament ? x.match->pitch() : std::string{};
  }

  void check_missing_pitch(const booked_match& x) {
    if (x.match->has_score() || pitch_of(x) != scheduling::missing_pitch)
      return;
    add(GROUND_CLOSED, pitch_title(*x.ground, x.match->pitch()), {&x});
    set_sentence(found_.back(),
                 phrase("clash.unknown-pitch",
                        "{ground} has no pitch called \"{pitch}\". Check the pitch for {match}.",
                        {{"ground", x.ground->name()},
                         {"pitch", x.match->pitch()},
                         {"match", match_title(x.division->list().teams(), *x.match)}}));
  }

  /// Reports the matches on closed pitches of an open ground, and returns the others.
  booked_matches check_closed_pitches(const Ground& ground, scheduling::date day,
                                      const booked_matches& matches) {
    const auto& site = closures_.of(ground);
    booked_matches others;
    std::map<std::string, booked_matches> closed;
    for (const auto* x : matches) {
      const auto is_out
        = !site.is_closed(x->on(day)) && site.is_pitch_closed(pitch_of(*x), x->on(day));
      (is_out ? closed[pitch_name(*x)] : others).push_back(x);
    }
    for (const auto& [pitch, own] : closed)
      add_closed(pitch_title(ground, pitch), site.pitch_closing(pitch_of(*own.front()), day), own);
    return others;
  }

  void check_pitches(const Ground& ground, scheduling::date day, const booked_matches& matches) {
    size_t marked_out = 0;
    std::map<std::string, booked_matches> by_pitch;
    for (const auto* x : matches) {
      // A tournament may mark out more, smaller pitches than the ground usually has.
      if (x->tournament)
        marked_out = std::max(marked_out, static_cast<size_t>(x->tournament->pitches_size()));
      if (const auto name = pitch_name(*x); !name.empty())
        by_pitch[name].push_back(x);
      check_missing_pitch(*x);
    }
    const auto crowded = over_capacity(matches, [&](const booked_match& x) {
      return std::max<size_t>(marked_out, closures_.of(ground).capacity(x.on(day)));
    });
    add(PITCH_CLASH, ground.name(), crowded);
    const std::set<const booked_match*> reported{crowded.begin(), crowded.end()};
    for (const auto& [pitch, own] : by_pitch)
      if (const auto both = overlapping(own);
          !std::ranges::all_of(both, [&reported](const auto* x) { return reported.contains(x); }))
        add(PITCH_CLASH, pitch_title(ground, pitch), both);
  }

  void check_ground(const Ground& ground, scheduling::date day, booked_matches matches) {
    const auto& site = closures_.of(ground);
    check_pitches(ground, day, check_closed_pitches(ground, day, matches));
    std::erase_if(matches, [&](const booked_match* x) { return !site.is_closed(x->on(day)); });
    add_closed(ground.name(), site.closing(day), matches);
  }

  void check_grounds(scheduling::date day, const std::vector<booked_match>& matches) {
    std::map<std::string, booked_matches> by_ground;
    std::map<std::string, booked_matches> by_home_team;
    for (const auto& x : matches)
      if (x.ground)
        by_ground[x.ground->ground_id()].push_back(&x);
      else if (x.match->ground().empty() && !x.tournament
               && closures_.at_home(*x.division, x.match->home()).is_closed(x.on(day)))
        by_home_team[id_of(*x.division, x.match->home())].push_back(&x);
    for (const auto& [id, own] : by_ground)
      check_ground(*own.front()->ground, day, own);
    for (const auto& [id, own] : by_home_team) {
      const auto& first = *own.front();
      add_closed(
        phrase("clash.ground-of", "The ground of {team}",
               {{"team", team_name_in(first.division->list().teams(), first.match->home())}}),
        closures_.at_home(*first.division, first.match->home()).closing(day), own);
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
      add(REFEREE_CLASH, referee.first, overlapping(referee.second));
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
  ground_closures closures_;
  std::map<std::string, std::vector<booked_match>> by_date_;
  std::map<std::pair<const LeagueSeason::Entry*, uint32_t>, const Appointment*> referees_;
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

std::vector<Clash> find_clashes(const LeagueSeason& season) {
  return clash_finder{season}.find();
}

Matchday find_matchday(const LeagueSeason& season, const std::string& date) {
  return clash_finder{season}.matchday(date);
}

} // namespace touchline::server
