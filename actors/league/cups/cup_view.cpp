#include "actors/league/cups/cup_view.hpp"

#include "actors/league/match_values.hpp"
#include "actors/league/season_rules.hpp"
#include "league/cups/places.hpp"
#include "league/cups/separation.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>

namespace touchline::actors {

namespace {

using standing_list = google::protobuf::RepeatedPtrField<Standing>;

void add_group_rows(const cup_parts& cup, size_t round, const std::vector<cups::group_row>& rows,
                    standing_list& out) {
  LeagueTable table;
  table.set_complete(true);
  for (const auto& x : rows) {
    add_standings({x.row}, cup.teams, *table.mutable_rows());
    auto& row = *table.mutable_rows()->rbegin();
    row.set_group(name_of_group(cup.setup, round, x.row.group));
    if (x.is_ordered && table.rows_size() > 1 && (&x - 1)->is_ordered)
      row.set_decided_by("league decision");
  }
  add_notes(cup.rules, cup.teams, table);
  out.MergeFrom(table.rows());
}

class cup_viewer {
public:
  cup_viewer(const cup_parts& cup, const cup_model& model)
    : cup_{cup},
      model_{model},
      schedule_{cup, model} {
    for (const auto& x : cup.fixtures)
      by_number_[x.number()] = &x;
  }

  CupStage stage(size_t number) const {
    const auto& round = model_.bracket.rounds[number];
    CupStage out;
    out.set_stage(static_cast<uint32_t>(number + 1));
    const auto name = name_of_round(cup_, model_, number);
    out.set_name(name);
    out.set_phrase(name.json());
    out.set_section(cup_.setup.format().rounds(static_cast<int>(number)).section());
    const auto free_places = number == 0 ? free_places_of(cup_.setup.format()) : 0;
    for (const auto& x : round.slots)
      if (free_places == 0 || x.who != cups::no_team)
        *out.add_teams() = side(x);
    out.set_drawn(round.is_drawn);
    out.set_ready_to_draw(free_places > 0 ? out.teams_size() >= 2 : round.is_ready_to_draw);
    out.set_complete(round.is_complete);
    if (const auto draw = std::ranges::find(cup_.setup.draws(), number + 1, &RecordedDraw::stage);
        draw != cup_.setup.draws().end() && draw->has_seed())
      out.set_seed(draw->seed());
    for (const auto& x : round.ties)
      add_tie(x, number, out);
    for (const auto position : round.byes)
      *out.add_byes() = out.teams(static_cast<int>(position));
    for (const auto& x : round.groups)
      add_group(x, number, out);
    if (!round.is_drawn)
      for (auto& x : schedule_.timetable_of(number))
        *out.add_planned() = std::move(x);
    add_group_rows(cup_, number, round.best_placed, *out.mutable_best_placed());
    return out;
  }

private:
  const std::string& name_of(cups::team team) const { return cup_.teams[team].name(); }

  bool has_both_teams(size_t round, size_t tie) const {
    const auto& matches = model_.bracket.rounds[round].ties[tie].matches;
    return !matches.empty() && matches.front().match.home != cups::no_team;
  }

  phrase description(const cups::slot& x) const {
    using cups::slot_source;
    if (x.is_known)
      return phrase("cup.side-vacant", "No team");
    const auto is_winner = x.source != slot_source::loser;
    if (x.source == slot_source::winner && has_both_teams(x.from_round, x.from))
      return phrase("cup.side-either", "{first} or {second}",
                    {{"first", name_of(x.candidates[0])}, {"second", name_of(x.candidates[1])}});
    if (!is_winner && x.candidates.size() == 1
        && cups::filters_plate_entry(model_.state.format, x.from_round))
      return phrase("cup.side-if-beaten", "{team}, if they lose their first match",
                    {{"team", name_of(x.candidates[0])}});
    if (x.source == slot_source::winner || x.source == slot_source::loser)
      return phrase("cup.side-of-tie",
                    "{winner, select, true {Winner} other {Loser}}, {round} tie {tie}",
                    {{"winner", is_winner},
                     {"round", name_of_round(cup_, model_, x.from_round)},
                     {"tie", x.from + 1}});
    if (x.source == slot_source::group_position)
      return phrase(
        "cup.side-of-group",
        "{position, plural, =1 {Winner} =2 {Runner-up} =3 {Third} other {Position #}}, {group}",
        {{"position", x.position + 1}, {"group", name_of_group(cup_.setup, x.from_round, x.from)}});
    if (x.source == slot_source::best_placed)
      return phrase("cup.side-best-placed", "Best-placed team {position}",
                    {{"position", x.position + 1}});
    return phrase("cup.side-undecided", "To be decided");
  }

  CupSide side(const cups::slot& x) const {
    CupSide out;
    out.set_team(model_.key_of(x.who));
    const auto name = x.who == cups::no_team ? description(x) : phrase{name_of(x.who)};
    out.set_name(name);
    out.set_phrase(name.json());
    out.set_vacant(x.is_known && x.who == cups::no_team);
    out.set_source(static_cast<CupSide::Source>(x.source));
    if (x.source != cups::slot_source::entrant)
      out.set_from_stage(static_cast<uint32_t>(x.from_round + 1));
    if (out.source() == CupSide::WINNER_OF_TIE || out.source() == CupSide::LOSER_OF_TIE
        || out.source() == CupSide::GROUP_POSITION)
      out.set_from(static_cast<uint32_t>(x.from + 1));
    if (out.source() == CupSide::GROUP_POSITION || out.source() == CupSide::BEST_PLACED)
      out.set_position(static_cast<uint32_t>(x.position + 1));
    for (const auto team : x.candidates)
      out.add_candidates(model_.key_of(team));
    return out;
  }

  Fixture match(const cups::needed_match& x) const {
    return x.found ? as_told(*by_number_.at(model_.numbers[*x.found])) : schedule_.planned(x);
  }

  void add_tie(const cups::cup_tie& tie, size_t round, CupStage& stage) const {
    auto& out = *stage.add_ties();
    out.set_number(static_cast<uint32_t>(stage.ties_size()));
    *out.mutable_home() = stage.teams(static_cast<int>(tie.home));
    *out.mutable_away() = stage.teams(static_cast<int>(tie.away));
    for (const auto& x : tie.matches)
      *out.add_matches() = match(x);
    if (const auto* band = cups::band_of_tie(model_.state.format.rounds[round], out.number() - 1)) {
      out.set_first_place(static_cast<uint32_t>(band->place));
      out.set_last_place(static_cast<uint32_t>(band->last_place()));
    }
    out.set_winner(model_.key_of(tie.winner));
    out.set_decided(static_cast<CupTie::Decision>(tie.verdict.decision));
    if (model_.state.format.rounds[round].rules.format == cups::tie_format::two_legs
        && std::ranges::any_of(out.matches(), &Fixture::has_score)) {
      out.mutable_aggregate()->set_home(static_cast<uint32_t>(tie.verdict.first_goals));
      out.mutable_aggregate()->set_away(static_cast<uint32_t>(tie.verdict.second_goals));
    }
  }

  void add_group(const cups::cup_group& group, size_t round, CupStage& stage) const {
    auto& out = *stage.add_groups();
    out.set_name(name_of_group(cup_.setup, round, static_cast<size_t>(stage.groups_size() - 1)));
    for (const auto position : group.slots)
      *out.add_teams() = stage.teams(static_cast<int>(position));
    add_group_rows(cup_, round, group.table, *out.mutable_table());
    for (const auto& x : group.matches)
      *out.add_matches() = match(x);
    out.set_complete(group.is_complete);
    const auto& survivors = model_.bracket.rounds[round].survivors;
    for (const auto& x : group.table)
      if (std::ranges::count(survivors, x.row.team, &cups::slot::who) > 0)
        out.add_qualified(model_.key_of(x.row.team));
  }

  const cup_parts& cup_;
  const cup_model& model_;
  cup_schedule schedule_;
  std::map<uint32_t, const Fixture*> by_number_;
};

void add_positions(const cup_parts& cup, const cup_model& model, Cup& out) {
  for (uint32_t position = 0; const auto team : model.bracket.positions) {
    ++position;
    if (team == cups::no_team)
      continue;
    auto& row = *out.add_positions();
    row.set_position(position);
    row.set_team(model.key_of(team));
    row.set_name(cup.teams[team].name());
  }
}

} // namespace

std::vector<CupMeeting> meetings_not_kept_apart(const cup_parts& cup, const cup_model& model) {
  std::vector<CupMeeting> meetings;
  for (const auto& x : cups::early_meetings(model.state, model.bracket)) {
    const auto text
      = phrase("cup.early-meeting",
               "{round}: {first} and {second} {certain, select, true {meet} other {can meet}}.",
               {{"round", name_of_round(cup, model, x.round)},
                {"first", cup.teams[x.first].name()},
                {"second", cup.teams[x.second].name()},
                {"certain", x.is_certain}});
    auto& out = meetings.emplace_back();
    out.add_teams(model.key_of(x.first));
    out.add_teams(model.key_of(x.second));
    out.set_stage(static_cast<uint32_t>(x.round + 1));
    out.set_text(text);
    out.set_phrase(text.json());
  }
  return meetings;
}

google::protobuf::RepeatedPtrField<TeamRef> entered_teams(const cup_parts& cup) {
  auto teams = cup.teams;
  const auto has_left = [&cup](const TeamRef& team) {
    return std::ranges::none_of(cup.setup.format().rounds(), [&team](const CupRound& x) {
      return std::ranges::count(x.entrants(), team.team()) > 0;
    });
  };
  teams.erase(std::remove_if(teams.begin(), teams.end(), has_left), teams.end());
  return teams;
}

Cup view_of_cup(const cup_parts& cup, const cup_model& model) {
  Cup out;
  *out.mutable_teams() = entered_teams(cup);
  *out.mutable_format() = cup.setup.format();
  const cup_viewer viewer{cup, model};
  for (size_t round = 0; round < model.bracket.rounds.size(); ++round)
    *out.add_stages() = viewer.stage(round);
  out.set_winner(model.key_of(model.bracket.winner));
  out.set_runner_up(model.key_of(model.bracket.runner_up));
  out.set_third(model.key_of(model.bracket.third));
  out.set_plate_winner(model.key_of(model.bracket.plate_winner));
  add_positions(cup, model, out);
  for (auto& x : meetings_not_kept_apart(cup, model))
    *out.add_not_kept_apart() = std::move(x);
  out.set_complete(model.bracket.is_complete);
  out.set_revision(cup.setup.revision());
  *out.mutable_withdrawn() = cup.rules.withdrawn();
  return out;
}

CupTablesUpdate group_tables(const cup_parts& cup, const cup_model& model) {
  CupTablesUpdate out;
  for (size_t round = 0; round < model.bracket.rounds.size(); ++round) {
    const auto& groups = model.bracket.rounds[round].groups;
    if (std::ranges::all_of(groups, [](const auto& x) { return x.table.empty(); }))
      continue;
    out.Clear();
    for (const auto& group : groups) {
      add_group_rows(cup, round, group.table, *out.mutable_rows());
      for (const auto& x : group.matches) {
        const auto is_struck_off = is_expelled(cup.rules, model.key_of(x.match.home))
                                   || is_expelled(cup.rules, model.key_of(x.match.away));
        if (x.match.is_void || is_struck_off || x.match.home == cups::no_team)
          continue;
        out.set_fixtures(out.fixtures() + 1);
        out.set_results(out.results() + (x.match.result ? 1 : 0));
      }
    }
  }
  // As in a division with groups, `position` runs through all rows, and `place` within the group.
  for (uint32_t position = 0; auto& row : *out.mutable_rows())
    row.set_position(++position);
  return out;
}

} // namespace touchline::actors
