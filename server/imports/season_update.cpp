#include "server/imports/season_update.hpp"

#include "actors/old_records.hpp"
#include "actors/season_phrases.hpp"
#include "actors/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "league/file_errors.hpp"
#include "league/files/season_source.hpp"
#include "league/files/team_matching.hpp"
#include "league/team_names.hpp"
#include "server/imports/fixture_matching.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/local_times.hpp"
#include "server/imports/report_phrases.hpp"
#include "server/imports/rules_update.hpp"
#include "server/imports/season_split.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/seasons/season_plan.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using league::season_match;

/// Where a list has a match.
struct place {
  std::string date;
  std::string time;
  std::string round;
  std::string ground;

  friend bool operator==(const place&, const place&) = default;
};

/// Where a match is played as far as the league knows.
place present_place(const Fixture& x) {
  return {x.date(), x.time(), x.round(), x.ground()};
}

place listed_place(const Fixture& x) {
  if (const auto& slot = x.listed_slot(); x.has_listed_slot())
    return {slot.date(), slot.time(), slot.round(), slot.ground()};
  return {x.date().empty() ? x.postponed_from() : x.date(), x.time(), x.round(), x.ground()};
}

/// What a file does not say stays as it is. A round keeps its name: each program has its own.
place place_of(const season_match& x, const place& before) {
  place out = before;
  if (x.date)
    out.date = x.date.to_string();
  if (!x.time.empty())
    out.time = x.time;
  if (before.round.empty())
    out.round = x.round;
  if (!x.ground.empty())
    out.ground = x.ground;
  return out;
}

/// Where a match goes when a file changes its mind: what the league set stays unless that changed.
place with_changes(place present, const place& before, const place& after) {
  if (present.date.empty())
    return before.date == after.date ? present : after;
  for (auto part : {&place::date, &place::time, &place::round, &place::ground})
    if (before.*part != after.*part)
      present.*part = after.*part;
  return present;
}

phrase text_of(const place& x) {
  return reported_place(x.date, x.time, x.ground);
}

/// The same match seen from the other side. Its ground is that of the former home team.
void swap_sides(season_match& match) {
  if (match.awarded_level())
    match.awarded_to = league::award::away;
  league::exchange_sides(match);
  match.ground.clear();
}

class update_planner {
public:
  update_planner(const league::season_file& file, const import_target& target,
                 const known_season& known, const import_choice& choice)
    : file_{file},
      target_{target},
      known_{known},
      choice_{choice} {
    // A season on points per game is over: what was not played will not be.
    if (target.rules.points_per_game)
      std::erase_if(file_.matches, [](auto& x) { return !x.counts(); });
  }

  season_update plan(const std::string& import, const std::string& file_name) {
    out_.league = target_.league;
    out_.season = target_.season;
    out_.league_name = known_.list ? known_.list->league_name() : file_.league;
    out_.report.notes = file_.notes;
    out_.report.left_out = file_.left_out;
    for (auto* record : {&out_.record, &out_.said}) {
      record->set_import(import);
      record->set_file(file_name);
    }
    name_teams();
    if (!out_.report.questions.empty())
      return std::move(out_);
    read_fixtures();
    leave_out_results_without_day();
    describe_season();
    plan_rules(file_, known_, choice_, season_, out_);
    if (!to_local_times(file_.matches, actors::time_zone_of(season_.rules())))
      out_.report.notes.push_back(reported_no_time_zone());
    auto later = take_later_matches();
    find_matches();
    plan_list();
    for (size_t i = 0; i < file_.matches.size(); ++i)
      if (fixture_of_[i] != nullptr)
        plan_result(file_.matches[i], *fixture_of_[i]);
    plan_play_offs();
    annul_drawn_matches();
    tell_later_matches(later);
    for (auto& x : missing_matches(fixtures_, season_))
      out_.report.notes.push_back(phrase(
        "import.missing-match",
        "{match} is missing from the fixture list. The season cannot be completed without it.",
        {{"match", x}}));
    out_.fixtures_before = static_cast<uint32_t>(known_count_);
    out_.fixtures_after = static_cast<uint32_t>(fixtures_.size());
    return std::move(out_);
  }

private:
  // -- teams --------------------------------------------------------------------------------------

  void name_teams() {
    std::vector<league::league_team> teams;
    std::set<std::string> keys;
    if (known_.teams)
      for (auto& x : known_.teams->teams()) {
        teams.push_back({x.team(), x.name(), {x.aliases().begin(), x.aliases().end()}});
        keys.insert(x.team());
      }
    auto matches = league::match_teams(file_.teams, teams, choice_.teams, pairings(teams));
    // A replay asks nobody: in a new season, a club that may be another one is a club of its own.
    if (choice_.own_league && !known_.list && choice_.teams.empty())
      for (auto& x : matches.questions)
        out_.report.notes.push_back(phrase(
          "import.assumed-new-team", "{question} It is treated as a new team.", {{"question", x}}));
    else
      std::tie(out_.report.questions, out_.report.team_questions)
        = std::pair{std::move(matches.questions), std::move(matches.choices)};
    std::set<std::string> members;
    if (known_.list)
      for (auto& x : known_.list->teams())
        members.insert(x.team());
    for (size_t i = 0; i < file_.teams.size(); ++i) {
      auto& team = file_.teams[i];
      if (const auto known = matches.teams[i]) {
        remember(team, teams[*known]);
        team.key = teams[*known].key;
        if (known_.teams->teams(static_cast<int>(*known)).former() && !members.contains(team.key))
          send_create(team.key, teams[*known].name);
      } else {
        create(team, keys);
      }
      if (!members.contains(team.key) && known_.list)
        joining_.push_back(i);
    }
  }

  league::season_pairings pairings(const std::vector<league::league_team>& teams) const {
    league::season_pairings out;
    if (!known_.list)
      return out;
    for (auto& x : file_.matches)
      out.of_file.push_back({x.date.to_string(), x.home, x.away});
    std::map<std::string, size_t> places;
    for (size_t i = 0; i < teams.size(); ++i)
      places[teams[i].key] = i;
    for (auto& x : known_.list->fixtures())
      if (places.contains(x.home()) && places.contains(x.away()))
        out.of_league.push_back({x.date(), places[x.home()], places[x.away()]});
    return out;
  }

  void create(league::season_team& team, std::set<std::string>& keys) {
    const auto key = team.key;
    for (auto copy = 2; !keys.insert(team.key).second; ++copy)
      team.key = key + '-' + std::to_string(copy);
    send_create(team.key, team.name);
    if (!team.aliases.empty())
      add_aliases(team.key, team.aliases);
  }

  void send_create(const std::string& key, const std::string& name) {
    auto& message = out_.teams.emplace_back();
    message.set_team(key);
    message.set_name(name);
    out_.report.new_teams.push_back(name);
  }

  /// The names that the league has not heard yet.
  void remember(const league::season_team& team, const league::league_team& known) {
    std::vector<std::string> fresh;
    auto add = [&](const std::string& name) {
      if (name != known.name && std::ranges::count(known.aliases, name) == 0)
        fresh.push_back(name);
    };
    add(team.name);
    std::ranges::for_each(team.aliases, add);
    if (fresh.empty())
      return;
    for (auto& name : fresh)
      out_.report.other_names.push_back(reported_other_name(name, known.name));
    add_aliases(known.key, fresh);
  }

  void add_aliases(const std::string& team, const std::vector<std::string>& names) {
    auto& message = out_.aliases.emplace_back();
    message.set_team(team);
    for (auto& name : names)
      message.add_add(name);
  }

  void describe_season() {
    auto add = [this](const league::season_team& x) {
      auto& team = *season_.add_teams();
      team.set_team(x.key);
      team.set_name(x.name);
    };
    if (known_.list) {
      season_ = *known_.list;
      for (auto i : joining_)
        add(file_.teams[i]);
    } else {
      *season_.mutable_rules() = to_season_rules(file_, target_.rules);
      std::ranges::for_each(file_.teams, add);
    }
  }

  // -- after a split ------------------------------------------------------------------------------

  bool is_divided() const {
    return season_.rules().has_split() && !season_.rules().groups().empty();
  }

  /// Takes the matches out of the file that wait until the league has divided the season.
  std::vector<season_match> take_later_matches() {
    std::vector<season_match> later;
    if (!season_.rules().has_split() || is_divided())
      return later;
    const auto is_later = [](const season_match& x) { return x.split_part > 0; };
    std::ranges::copy_if(file_.matches, std::back_inserter(later), is_later);
    std::erase_if(file_.matches, is_later);
    return later;
  }

  void tell_later_matches(const std::vector<season_match>& later) {
    for (auto& x : later) {
      out_.goes_on = true;
      out_.report.new_matches.push_back({0, name_of(x), "", text_of(place_of(x, {}))});
      if (x.counts())
        out_.report.results.push_back(
          {0, name_of(x), "", actors::score_phrase(to_result(file_, x).score())});
    }
    for (size_t i = 0; i < file_.matches.size(); ++i)
      if (const auto& x = file_.matches[i]; x.split_part > 0 && fixture_of_[i] != nullptr)
        out_.after_split.push_back(
          {fixture_of_[i]->number(), name_of(x), "", text_of(place_of(x, {}))});
  }

  /// The season would wait for a match that is removed, and does not for one that is annulled.
  void annul_drawn_matches() {
    if (!is_divided())
      return;
    for (const auto* x : drawn_in_vain(file_, std::span{fixtures_}.first(known_count_))) {
      if (std::ranges::count(fixture_of_, x) > 0)
        continue;
      auto& message = out_.results.emplace_back();
      message.set_number(x->number());
      message.set_abandoned(ANNULLED);
      message.set_reason("Not played after the division was split");
      out_.report.called_off.push_back(
        {x->number(), match_title(season_.teams(), *x), x->date(), reported_state(VOID)});
      remember(x->number());
    }
  }

  // -- which match is which -----------------------------------------------------------------------

  void read_fixtures() {
    if (known_.imports)
      for (auto& x : known_.imports->fixtures())
        actors::read_old_fields(fixtures_.emplace_back(x));
    if (known_.imports)
      for (auto& x : known_.imports->said())
        said_[x.number()] = x;
    known_count_ = fixtures_.size();
    // New ones are added to them, and nothing may move.
    fixtures_.reserve(known_count_ + file_.matches.size());
  }

  /// A result without a day is that of the one match which the league has of these hosts and
  /// visitors.
  void leave_out_results_without_day() {
    if (!file_.exported.empty() || (!known_.list && !std::ranges::any_of(file_.matches, has_day)))
      return;
    std::map<std::pair<std::string, std::string>, std::vector<const Fixture*>> hosted;
    for (const auto& x : fixtures_)
      if (is_league_match(x) && x.state() != REMOVED)
        hosted[{x.home(), x.away()}].push_back(&x);
    std::erase_if(file_.matches, [&](const season_match& match) {
      if (match.date || !match.counts())
        return false;
      const auto& known = hosted[teams_of(match)];
      if (known.size() == 1 && !known.front()->date().empty())
        return false;
      const auto why = known.size() > 1 ? phrase("import.undated-result-ambiguous",
                                                 "This result has no date, and the fixture list "
                                                 "has more than one such match. Add the date.")
                                        : phrase("import.undated-result",
                                                 "This result has no date, and the fixture list "
                                                 "has no date for the match. Add the date.");
      const auto where = league::place_phrase(match.place);
      out_.report.left_out.push_back({league::import_code::missing_field,
                                      league::in_file(out_.record.file(), where, why), match.number,
                                      0, where, why});
      return true;
    });
  }

  static bool has_day(const season_match& match) { return static_cast<bool>(match.date); }

  void find_matches() {
    for (auto at : match_fixtures(file_, fixtures_, season_.rules()))
      fixture_of_.push_back(at ? &fixtures_[*at] : nullptr);
    // The league's reversal stands against a file that still has the match as it was listed.
    for (size_t i = 0; i < file_.matches.size(); ++i)
      if (auto& match = file_.matches[i]; is_exchanged(i) && fixture_of_[i]->reversed()) {
        const auto listed = name_of(match);
        swap_sides(match);
        out_.report.notes.push_back(
          phrase("import.reversed", "{listed} has been reversed, so it is imported as {match}.",
                 {{"listed", listed}, {"match", name_of(match)}}));
      }
  }

  std::pair<std::string, std::string> teams_of(const season_match& x) const {
    return {file_.teams[x.home].key, file_.teams[x.away].key};
  }

  std::string name_of(const season_match& x) const {
    return file_.team_name(x.home) + " v " + file_.team_name(x.away);
  }

  // -- the list -----------------------------------------------------------------------------------

  /// A season that was taken for complete goes on when its teams meet more often.
  bool is_over() const { return known_.imports && known_.imports->over() && out_.rules.empty(); }

  /// A list for the fixture manager: it compares the meetings of two teams at one ground in their
  /// order, so that the earlier ones stand before one that is new or elsewhere.
  void plan_list() {
    // Where a result stays at its ground, the return match does too.
    std::set<std::pair<std::string, std::string>> held;
    for (size_t i = 0; i < file_.matches.size(); ++i)
      if (is_exchanged(i) && fixture_of_[i]->has_score()
          && !(choice_.corrections && file_.matches[i].counts()))
        held.insert(std::minmax(fixture_of_[i]->home(), fixture_of_[i]->away()));
    size_t too_late = 0;
    for (size_t i = 0; i < file_.matches.size(); ++i) {
      const auto& match = file_.matches[i];
      if (is_exchanged(i))
        exchange(i, held.contains(std::minmax(fixture_of_[i]->home(), fixture_of_[i]->away())));
      else if (fixture_of_[i] != nullptr)
        plan_place(match, *fixture_of_[i]);
      else if (is_over() && match.split_part == 0)
        ++too_late;
      else
        add(i);
    }
    if (too_late > 0)
      out_.report.notes.push_back(
        phrase("import.season-over",
               "The season's league matches are over, so {count, plural, one {# extra match in the "
               "file is} other {# extra matches in the file are}} skipped.",
               {{"count", too_late}}));
    finish_list();
  }

  bool is_exchanged(size_t index) const {
    return fixture_of_[index] != nullptr
           && fixture_of_[index]->home() != file_.teams[file_.matches[index].home].key;
  }

  /// A file that gives a match another home team replaces it with a new match.
  void exchange(size_t index, bool is_held) {
    const auto& match = file_.matches[index];
    auto& known = *std::exchange(fixture_of_[index], nullptr);
    (is_held ? out_.report.kept : out_.report.called_off)
      .push_back(
        {known.number(), file_.team_name(match.away) + " v " + file_.team_name(match.home),
         known.has_score() ? actors::score_phrase(known.score()) : text_of(present_place(known)),
         phrase("import.other-home-team", "{team} at home",
                {{"team", file_.team_name(match.home)}})});
    if (is_held)
      return;
    remember(known.number());
    if (known.has_score())
      out_.withdrawn.emplace_back().set_number(known.number());
    out_.removed.emplace_back().set_number(known.number());
    known.set_state(REMOVED);
    add(index);
  }

  /// Whether a file called a match off, and this one does not any more.
  bool is_on_again(const season_match& match, const Fixture& known) const {
    const auto said = said_.find(known.number());
    return said != said_.end() && said->second.state() == known.state() && !known.has_score()
           && known.state() != SCHEDULED && (known.state() == POSTPONED || choice_.corrections)
           && match.date && (match.counts() || state_of(match) == SCHEDULED);
  }

  void plan_place(const season_match& match, Fixture& known) {
    const auto is_on = is_on_again(match, known);
    if ((known.state() == VOID && !is_on) || has_left(match))
      return;
    const auto before = place_before(known);
    auto after = place_of(match, before);
    // The league has drawn its round, and the file knows it.
    if (match.split_part > 0 && known.revision() == 0 && !match.round.empty())
      after.round = match.round;
    const auto present = present_place(known);
    const auto may_move = !is_over() || choice_.corrections;
    const auto target = !may_move ? present : is_on ? after : with_changes(present, before, after);
    places_[known.number()] = may_move ? after : before;
    if (const auto wanted = place_of(match, target); text_of(wanted) != text_of(target)
                                                     && state_of(match) == SCHEDULED
                                                     && !(target.date.empty() && match.counts()))
      out_.report.kept.push_back(
        {known.number(), name_of(match), text_of(target), text_of(wanted)});
    if (target == present && !is_on)
      return;
    remember(known.number());
    out_.report.moved.push_back(
      {known.number(), name_of(match), text_of(present), text_of(target)});
    auto moved = known;
    set_place(moved, target);
    // A list moves only what is where the last list had it.
    if (!known.has_listed_slot() && known.state() == SCHEDULED)
      listed_[known.number()] = std::move(moved);
    else
      move_alone(moved);
    if (is_on)
      known.set_state(SCHEDULED);
  }

  /// Where the files had a match last, or an import that was taken back has left it.
  place place_before(const Fixture& known) const {
    const auto said = said_.find(known.number());
    if (said == said_.end() || said->second.date().empty())
      return listed_place(known);
    return {said->second.date(), said->second.time(), known.round(), said->second.ground()};
  }

  static void set_place(Fixture& x, const place& at) {
    x.set_date(at.date);
    x.set_time(at.time);
    x.set_round(at.round);
    if (at.ground != x.ground()) {
      x.clear_ground_id();
      x.clear_pitch();
    }
    x.set_ground(at.ground);
  }

  void add(size_t index) {
    const auto& match = file_.matches[index];
    auto& x = fixtures_.emplace_back();
    std::tie(*x.mutable_home(), *x.mutable_away()) = teams_of(match);
    set_place(x, place_of(match, {}));
    fixture_of_[index] = &x;
    out_.report.new_matches.push_back({0, name_of(match), "", text_of(listed_place(x))});
  }

  /// Whether a list may have a match of these two more: it has none twice where every two teams
  /// meet twice, and nobody more than four times.
  bool takes(std::map<std::pair<std::string, std::string>, uint32_t>& met, uint32_t meetings,
             const Fixture& x) const {
    constexpr uint32_t most = 4;
    const auto [home, away] = listed_teams(x);
    auto& at_home = met[{home, away}];
    const auto all = at_home + met[{away, home}];
    if ((meetings <= 2 && at_home > 0) || all >= (meetings == 1 ? 1 : most) || x.date().empty()
        || listed_place(x).date.empty() || is_over() || is_divided()) {
      // A later meeting would be taken for this one.
      if (x.number() > 0)
        at_home = most;
      return false;
    }
    ++at_home;
    return true;
  }

  void finish_list() {
    FixtureListGenerate list;
    list.set_league(target_.league);
    list.set_season(target_.season);
    list.set_league_name(out_.league_name);
    *list.mutable_rules() = without_decisions(season_.rules());
    *list.mutable_teams() = season_.teams();
    std::map<std::pair<std::string, std::string>, uint32_t> met;
    const auto meetings = usual_meetings(list.rules());
    std::set<std::pair<std::string, std::string>> moved;
    for (auto& [number, x] : listed_)
      moved.insert({x.home(), x.away()});
    for (size_t i = known_count_; i < fixtures_.size(); ++i)
      moved.insert({fixtures_[i].home(), fixtures_[i].away()});
    auto put = [&list](Fixture x) {
      x.set_number(static_cast<uint32_t>(list.fixtures_size()) + 1);
      *list.add_fixtures() = std::move(x);
    };
    for (size_t i = 0; i < known_count_; ++i) {
      const auto& known = fixtures_[i];
      // Teams join with a list, which needs a match even if none of theirs has a day.
      if (!is_league_match(known) || (joining_.empty() && !moved.contains(listed_teams(known))))
        continue;
      auto at = listed_.find(known.number());
      if (!takes(met, meetings, known)) {
        if (at != listed_.end())
          move_alone(at->second);
        continue;
      }
      Fixture x;
      std::tie(*x.mutable_home(), *x.mutable_away()) = listed_teams(known);
      const auto& placed = at == listed_.end() ? known : at->second;
      set_place(x, listed_place(placed));
      const auto slot = placed.has_listed_slot() ? placed.listed_slot() : slot_of(placed);
      x.set_ground_id(slot.ground_id());
      x.set_pitch(slot.pitch());
      put(std::move(x));
    }
    std::vector<Fixture*> alone;
    auto number = static_cast<uint32_t>(known_count_);
    for (size_t i = known_count_; i < fixtures_.size(); ++i)
      if (takes(met, meetings, fixtures_[i])) {
        put(fixtures_[i]);
        fixtures_[i].set_number(++number);
      } else {
        alone.push_back(&fixtures_[i]);
      }
    for (auto* x : alone) {
      x->set_number(++number);
      add_alone(*x);
    }
    for (size_t i = known_count_; i < fixtures_.size(); ++i) {
      out_.report.new_matches[i - known_count_].number = fixtures_[i].number();
      out_.record.add_added(fixtures_[i].number());
    }
    if (!known_.list && list.fixtures().empty())
      out_.report.questions.push_back(
        phrase("import.no-dates", "The file has no match dates, and this season does not exist "
                                  "yet. Add a date column, or import the fixture list first."));
    else if (!list.fixtures().empty())
      out_.list = std::move(list);
  }

  void move_alone(const Fixture& x) {
    auto& message = out_.moves.emplace_back();
    message.set_number(x.number());
    message.set_date(x.date());
    message.set_time(x.time());
    message.set_ground(x.ground());
    message.set_round(x.round());
  }

  void add_alone(const Fixture& x) {
    auto& message = out_.additions.emplace_back();
    message.set_home(x.home());
    message.set_away(x.away());
    message.set_date(x.date());
    message.set_time(x.date().empty() ? std::string{} : x.time());
    message.set_ground(x.ground());
    message.set_round(x.round());
  }

  // -- results ------------------------------------------------------------------------------------

  /// Remembers a match as it was, once.
  void remember(uint32_t number) {
    if (number > known_count_
        || std::ranges::count(out_.record.before(), number, &Fixture::number) > 0)
      return;
    *out_.record.add_before() = fixtures_[number - 1];
  }

  void plan_result(const season_match& match, const Fixture& fixture) {
    if (is_out(match.home) || is_out(match.away) || (has_left(match) && !match.counts()))
      return;
    auto& said = *out_.said.add_said();
    said.set_number(fixture.number());
    if (const auto at = places_.find(fixture.number()); at != places_.end())
      set_place(said, {at->second.date, at->second.time, {}, at->second.ground});
    const auto before = said_.find(fixture.number());
    if (match.counts()) {
      auto result = to_result(file_, match, actors::has_league_shoot_outs(season_.rules()));
      result.set_number(fixture.number());
      if (match.stands)
        result.set_abandoned(STANDS);
      result.set_reason(match.reason);
      *said.mutable_score() = result.score();
      const auto is_new = before == said_.end() || !before->second.has_score()
                          || !is_same_score(before->second.score(), result.score());
      take_score(match, fixture, std::move(result), is_new);
      return;
    }
    if (match.status == league::match_status::awarded)
      out_.report.notes.push_back(
        phrase("import.awarded-without-winner",
               "{match} was awarded, but the file does not say to which team, so no result is "
               "imported. Enter a score, or H-W or A-W for a home or away walkover.",
               {{"match", name_of(match)}}));
    said.set_state(state_of(match));
    const auto is_new = before == said_.end() || before->second.state() != said.state();
    if (said.state() != SCHEDULED && fixture.has_score())
      strike_result(match, fixture, is_new);
    else if (said.state() != SCHEDULED && is_new && !is_over())
      call_off(match, fixture, said.state());
  }

  /// Whether one of the two teams has left the season.
  bool has_left(const season_match& match) const {
    const auto [home, away] = teams_of(match);
    return actors::is_expelled(season_.rules(), home) || actors::is_expelled(season_.rules(), away);
  }

  bool is_out(league::team_index team) const {
    return std::ranges::count(file_.expelled, team) > 0;
  }

  /// A match that a file calls cancelled may still be played; only the league can say that it will
  /// not be.
  static FixtureState state_of(const season_match& match) {
    switch (match.status) {
      case league::match_status::postponed:
      case league::match_status::cancelled:
        return POSTPONED;
      case league::match_status::abandoned:
        return ABANDONED;
      case league::match_status::annulled:
        return VOID;
      default:
        return SCHEDULED;
    }
  }

  void take_score(const season_match& match, const Fixture& fixture, ResultCreate result,
                  bool is_new) {
    const auto text = actors::score_phrase(result.score());
    if (!fixture.has_score()) {
      if (is_over() && fixture.number() <= known_count_ && !choice_.corrections)
        return;
      if (fixture.state() == VOID || (!is_new && fixture.revision() > 0)) {
        out_.report.kept.push_back({fixture.number(), name_of(match), reported_no_result(), text});
        return;
      }
      if (match.date && fixture.state() == POSTPONED)
        result.set_date(match.date.to_string());
      out_.report.results.push_back({fixture.number(), name_of(match), "", text});
      out_.results.push_back(std::move(result));
      remember(fixture.number());
      return;
    }
    if (is_same_score(fixture.score(), result.score())) {
      ++out_.report.known_results;
      return;
    }
    const match_change change{fixture.number(), name_of(match),
                              actors::score_phrase(fixture.score()), text};
    if (!choice_.corrections || !is_new) {
      out_.report.kept.push_back(change);
      if (!out_.other_result)
        out_.other_result = check_recorded(fixture, result);
      // What the caller has not taken is still new for whoever takes it.
      if (is_new)
        out_.said.mutable_said()->RemoveLast();
      return;
    }
    out_.report.corrected.push_back(change);
    auto& message = out_.corrections.emplace_back();
    message.set_number(fixture.number());
    message.set_home(result.home());
    message.set_away(result.away());
    *message.mutable_score() = result.score();
    *message.mutable_goals() = result.goals();
    message.set_abandoned(result.abandoned());
    message.set_reason(result.reason());
    remember(fixture.number());
  }

  /// The league has a result, and the file says that there is none.
  void strike_result(const season_match& match, const Fixture& fixture, bool is_new) {
    const auto state = state_of(match);
    const match_change change{fixture.number(), name_of(match),
                              actors::score_phrase(fixture.score()), reported_state(state)};
    if (!choice_.corrections || !is_new) {
      out_.report.kept.push_back(change);
      if (is_new)
        out_.said.mutable_said()->RemoveLast();
      return;
    }
    out_.report.corrected.push_back(change);
    remember(fixture.number());
    if (state == POSTPONED) {
      out_.withdrawn.emplace_back().set_number(fixture.number());
      return postpone(match, fixture);
    }
    auto& message = out_.corrections.emplace_back();
    message.set_number(fixture.number());
    message.set_abandoned(state == VOID ? ANNULLED : TO_BE_REPLAYED);
    message.set_reason(match.reason);
  }

  void postpone(const season_match& match, const Fixture& fixture) {
    auto& message = out_.called_off.emplace_back();
    message.set_number(fixture.number());
    message.set_postponed(true);
    message.set_reason(match.reason);
  }

  void call_off(const season_match& match, const Fixture& fixture, FixtureState state) {
    if (fixture.state() == state || fixture.state() == VOID)
      return;
    out_.report.called_off.push_back(
      {fixture.number(), name_of(match), text_of(listed_place(fixture)), reported_state(state)});
    remember(fixture.number());
    if (state == POSTPONED)
      return postpone(match, fixture);
    auto& message = out_.results.emplace_back();
    message.set_number(fixture.number());
    message.set_home(fixture.home());
    message.set_away(fixture.away());
    message.set_abandoned(state == VOID ? ANNULLED : TO_BE_REPLAYED);
    message.set_reason(match.reason);
    if (match.full_time) {
      message.mutable_score()->set_home(static_cast<uint32_t>(match.full_time->home));
      message.mutable_score()->set_away(static_cast<uint32_t>(match.full_time->away));
    }
  }

  /// Play-offs and deciders that the league has as well get their results; the league itself
  /// decides who plays in them.
  void plan_play_offs() {
    for (auto& match : file_.play_offs) {
      if (match.home >= file_.teams.size() || match.away >= file_.teams.size() || !match.counts())
        continue;
      auto at = std::ranges::find_if(fixtures_, [&](auto& x) {
        return !is_league_match(x) && x.state() != REMOVED
               && x.home() == file_.teams[match.home].key
               && x.away() == file_.teams[match.away].key;
      });
      if (at == fixtures_.end() && season_.rules().play_offs() > 0)
        out_.goes_on = true;
      if (at == fixtures_.end() || at->has_score())
        continue;
      auto result = to_result(file_, match);
      result.set_number(at->number());
      const auto& goals = match.extra_time ? *match.extra_time : *match.full_time;
      result.mutable_score()->set_home(static_cast<uint32_t>(goals.home));
      result.mutable_score()->set_away(static_cast<uint32_t>(goals.away));
      if (match.shoot_out) {
        result.mutable_score()->set_shootout_home(static_cast<uint32_t>(match.shoot_out->home));
        result.mutable_score()->set_shootout_away(static_cast<uint32_t>(match.shoot_out->away));
      }
      out_.report.results.push_back(
        {at->number(), name_of(match), "", actors::score_phrase(result.score())});
      out_.results.push_back(std::move(result));
      remember(at->number());
    }
  }

  league::season_file file_; // its teams get the keys that the league has for them
  const import_target& target_;
  const known_season& known_;
  const import_choice& choice_;
  std::vector<size_t> joining_;   // teams of the file that the season does not have yet
  std::vector<Fixture> fixtures_; // by number: those of the league, then the new ones
  size_t known_count_ = 0;
  std::vector<Fixture*> fixture_of_;   // for each match of the file
  std::map<uint32_t, Fixture> listed_; // matches that the file has elsewhere, as it has them
  std::map<uint32_t, Fixture> said_;   // what the files before said
  std::map<uint32_t, place> places_;   // where this one has the matches that the league knows
  FixtureList season_;                 // with the teams and rules that it will have
  season_update out_;
};

} // namespace

bool season_update::is_empty() const {
  return teams.empty() && aliases.empty() && rules.empty() && !list && additions.empty()
         && moves.empty() && called_off.empty() && results.empty() && corrections.empty()
         && adjustments.empty() && leaving.empty() && !end && !changes_cup;
}

tl::expected<import_target, phrase> target_of(const league::season_file& file,
                                              const import_choice& choice) {
  auto rules = league::rules_for(file, choice.rules);
  if (!rules)
    return tl::unexpected{rules.error().message};
  auto telling = choice.rules;
  if (!choice.own_league)
    telling.rule_set.clear();
  auto own = league::rules_for(file, telling);
  auto key = choice.league;
  if (key.empty() && file.cup)
    key = file.cup->division;
  if (key.empty())
    key = league_key(file, telling, own ? *own : *rules);
  return import_target{std::move(key), choice.season.empty() ? file.season : choice.season,
                       std::move(*rules)};
}

season_update plan_update(const league::season_file& file, const import_target& target,
                          const known_season& known, const import_choice& choice,
                          const std::string& import, const std::string& file_name) {
  return update_planner{file, target, known, choice}.plan(import, file_name);
}

} // namespace touchline::nodes
