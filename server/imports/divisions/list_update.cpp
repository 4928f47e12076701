#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/divisions/update_draft.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using league::season_match;

/// Where a match is played as far as the league knows.
match_place present_place(const Fixture& x) {
  return {x.date(), x.time(), x.round(), x.ground()};
}

/// Where a match goes when a file changes its mind: what the league set stays unless that changed.
match_place with_changes(match_place present, const match_place& before, const match_place& after) {
  if (present.date.empty())
    return before.date == after.date ? present : after;
  for (auto part :
       {&match_place::date, &match_place::time, &match_place::round, &match_place::ground})
    if (before.*part != after.*part)
      present.*part = after.*part;
  return present;
}

class list_planner {
public:
  explicit list_planner(update_draft& draft) : draft_{draft}, out_{draft.out} {}

  /// A list for the fixture manager: it compares the meetings of two teams at one ground in their
  /// order, so that the earlier ones stand before one that is new or elsewhere.
  void plan() {
    // Where a result stays at its ground, the return match does too.
    std::set<std::pair<std::string, std::string>> held;
    for (size_t i = 0; i < draft_.file.matches.size(); ++i)
      if (draft_.is_exchanged(i) && draft_.fixture_of[i]->has_score()
          && !(draft_.choice.corrections && draft_.file.matches[i].counts()))
        held.insert(std::minmax(draft_.fixture_of[i]->home(), draft_.fixture_of[i]->away()));
    size_t too_late = 0;
    for (size_t i = 0; i < draft_.file.matches.size(); ++i) {
      const auto& match = draft_.file.matches[i];
      if (draft_.is_exchanged(i)) {
        exchange(i, held.contains(
                      std::minmax(draft_.fixture_of[i]->home(), draft_.fixture_of[i]->away())));
      } else if (draft_.fixture_of[i] != nullptr) {
        plan_place(match, *draft_.fixture_of[i]);
      } else if (draft_.is_over() && match.split_part == 0) {
        ++too_late;
        draft_.skip(match,
                    phrase("import.skipped-season-over", "The season's league matches are over."));
      } else {
        add(i);
      }
    }
    if (too_late > 0)
      out_.report.notes.push_back(
        phrase("import.season-over",
               "The season's league matches are over, so {count, plural, one {# extra match in the "
               "file is} other {# extra matches in the file are}} skipped.",
               {{"count", too_late}}));
    finish_list();
  }

private:
  /// A file that gives a match another home team replaces it with a new match.
  void exchange(size_t index, bool is_held) {
    const auto& match = draft_.file.matches[index];
    auto& known = *std::exchange(draft_.fixture_of[index], nullptr);
    (is_held ? out_.report.kept : out_.report.called_off)
      .push_back(
        {known.number(),
         draft_.file.team_name(match.away) + " v " + draft_.file.team_name(match.home),
         known.has_score() ? actors::score_phrase(known.score()) : place_text(present_place(known)),
         phrase("import.other-home-team", "{team} at home",
                {{"team", draft_.file.team_name(match.home)}})});
    if (is_held) {
      draft_.skip(match, phrase("import.skipped-other-home-team",
                                "The season has this match with the other team at home. Import the "
                                "file with corrections to change it."));
      return;
    }
    draft_.remember(known.number());
    if (known.has_score())
      out_.withdrawn.emplace_back().set_number(known.number());
    out_.removed.emplace_back().set_number(known.number());
    known.set_state(REMOVED);
    add(index);
  }

  /// Whether a file called a match off, and this one does not any more.
  bool is_on_again(const season_match& match, const Fixture& known) const {
    const auto said = draft_.said.find(known.number());
    return said != draft_.said.end() && said->second.state() == known.state() && !known.has_score()
           && known.state() != SCHEDULED
           && (known.state() == POSTPONED || draft_.choice.corrections) && match.date
           && (match.counts() || state_of(match) == SCHEDULED);
  }

  void plan_place(const season_match& match, Fixture& known) {
    const auto is_on = is_on_again(match, known);
    if ((known.state() == VOID && !is_on) || draft_.has_left(match))
      return;
    const auto before = place_before(known);
    auto after = place_of(match, before);
    // The league has drawn its round, and the file knows it.
    if (match.split_part > 0 && known.revision() == 0 && !match.round.empty())
      after.round = match.round;
    const auto present = present_place(known);
    const auto may_move = !draft_.is_over() || draft_.choice.corrections;
    const auto target = !may_move ? present : is_on ? after : with_changes(present, before, after);
    draft_.places[known.number()] = may_move ? after : before;
    if (const auto wanted = place_of(match, target); place_text(wanted) != place_text(target)
                                                     && state_of(match) == SCHEDULED
                                                     && !(target.date.empty() && match.counts()))
      out_.report.kept.push_back(
        {known.number(), draft_.name_of(match), place_text(target), place_text(wanted)});
    if (target == present && !is_on)
      return;
    draft_.remember(known.number());
    out_.report.moved.push_back(
      {known.number(), draft_.name_of(match), place_text(present), place_text(target)});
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
  match_place place_before(const Fixture& known) const {
    const auto said = draft_.said.find(known.number());
    if (said == draft_.said.end() || said->second.date().empty())
      return listed_place(known);
    return {said->second.date(), said->second.time(), known.round(), said->second.ground()};
  }

  void add(size_t index) {
    const auto& match = draft_.file.matches[index];
    auto& x = draft_.fixtures.emplace_back();
    std::tie(*x.mutable_home(), *x.mutable_away()) = draft_.teams_of(match);
    set_place(x, place_of(match, {}));
    draft_.fixture_of[index] = &x;
    out_.report.new_matches.push_back({0, draft_.name_of(match), "", place_text(listed_place(x))});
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
        || listed_place(x).date.empty() || draft_.is_over() || draft_.is_divided()) {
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
    list.set_league(out_.league);
    list.set_season(out_.season);
    list.set_league_name(out_.league_name);
    *list.mutable_rules() = without_decisions(draft_.season.rules());
    *list.mutable_teams() = draft_.season.teams();
    std::map<std::pair<std::string, std::string>, uint32_t> met;
    const auto meetings = usual_meetings(list.rules());
    std::set<std::pair<std::string, std::string>> moved;
    for (auto& [number, x] : listed_)
      moved.insert({x.home(), x.away()});
    for (size_t i = draft_.known_count; i < draft_.fixtures.size(); ++i)
      moved.insert({draft_.fixtures[i].home(), draft_.fixtures[i].away()});
    auto put = [&list](Fixture x) {
      x.set_number(static_cast<uint32_t>(list.fixtures_size()) + 1);
      *list.add_fixtures() = std::move(x);
    };
    const auto has_new_teams
      = draft_.known.list && draft_.season.teams_size() > draft_.known.list->teams_size();
    for (size_t i = 0; i < draft_.known_count; ++i) {
      const auto& known = draft_.fixtures[i];
      // Teams join with a list, which needs a match even if none of theirs has a day.
      if (!is_league_match(known) || (!has_new_teams && !moved.contains(listed_teams(known))))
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
    auto number = static_cast<uint32_t>(draft_.known_count);
    for (size_t i = draft_.known_count; i < draft_.fixtures.size(); ++i)
      if (takes(met, meetings, draft_.fixtures[i])) {
        put(draft_.fixtures[i]);
        draft_.fixtures[i].set_number(++number);
      } else {
        alone.push_back(&draft_.fixtures[i]);
      }
    for (auto* x : alone) {
      x->set_number(++number);
      add_alone(*x);
    }
    for (size_t i = draft_.known_count; i < draft_.fixtures.size(); ++i) {
      out_.report.new_matches[i - draft_.known_count].number = draft_.fixtures[i].number();
      out_.record.add_added(draft_.fixtures[i].number());
    }
    out_.lacks_dates = !draft_.known.list && list.fixtures().empty();
    if (out_.lacks_dates)
      out_.report.questions.push_back(
        phrase("import.no-dates",
               "No match dates were found, and a new season needs them. Choose the date column, "
               "or give the date of the first round. The other rounds then get provisional dates "
               "a week apart."));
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

  update_draft& draft_;
  season_update& out_;
  /// Matches that the file has elsewhere, as it has them.
  std::map<uint32_t, Fixture> listed_;
};

} // namespace

void plan_list(update_draft& draft) {
  list_planner{draft}.plan();
}

} // namespace touchline::nodes
