#include "actors/league/cups/cup_plan.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <bit>
#include <set>
#include <vector>

namespace touchline::actors {

namespace {

using team_keys = google::protobuf::RepeatedPtrField<std::string>;

std::optional<phrase> check_tie_rules(const TieRules& rules) {
  if (!TieFormat_IsValid(rules.format()))
    return "The format of a tie must be ONE_MATCH, REPLAY or TWO_LEGS.";
  if (rules.away_goals() && rules.format() != TWO_LEGS)
    return phrase("cup.away-goals-need-legs", "Away goals can only decide ties with two legs.");
  if (rules.replays() > cups::max_replays)
    return phrase("cup.too-many-replays", "A tie can have at most {most} replays.",
                  {{"most", cups::max_replays}});
  return std::nullopt;
}

std::optional<phrase> check_named_teams(const team_keys& keys, const team_refs& teams) {
  std::set<std::string_view> seen;
  for (const auto& key : keys) {
    if (!index_of_team(teams, key))
      return team_not_in_cup(key);
    if (!seen.insert(key).second)
      return team_listed_twice(team_name_in(teams, key));
  }
  return std::nullopt;
}

template <class Settings>
std::optional<phrase> check_time_and_ground(const Settings& x) {
  MatchSlot slot;
  slot.set_ground(x.ground());
  slot.set_ground_id(x.ground_id());
  if (auto wrong = check_kick_off(x.time()))
    return wrong;
  return check_venue(slot);
}

std::optional<phrase> check_round_dates(const CupRound& round) {
  if (round.dates_size() > max_round_dates)
    return phrase("cup.too-many-dates", "A round can have at most {most} dates.",
                  {{"most", max_round_dates}});
  std::string latest;
  for (const auto& date : round.dates()) {
    if (auto wrong = check_decision({}, date))
      return wrong;
    if (!date.empty() && date < latest)
      return dates_reversed(latest, date);
    latest = std::max(latest, date);
  }
  return std::nullopt;
}

std::optional<phrase> check_round(const CupRound& round, const team_refs& teams) {
  if (!CupSection_IsValid(round.section()))
    return "The section of a round must be MAIN_DRAW, THIRD_PLACE, PLATE or PLACES.";
  if (round.has_groups() && round.groups().count() == 0)
    return phrase("cup.group-count-missing", "Enter the number of groups.");
  if ((round.section() == THIRD_PLACE || round.section() == PLACES)
      && (round.has_groups() || !round.entrants().empty() || !round.reinstated().empty()))
    return "The third-place match and the rounds for places cannot have groups or entrants.";
  for (const auto& wrong :
       {round.name().empty() ? std::nullopt : check_name(field_names::round_name, round.name()),
        check_tie_rules(round.rules()), check_round_dates(round), check_time_and_ground(round),
        check_named_teams(round.entrants(), teams), check_named_teams(round.reinstated(), teams),
        check_named_teams(round.order(), teams)})
    if (wrong)
      return wrong;
  return std::nullopt;
}

std::optional<phrase> check_tournament(const Tournament& day) {
  if (day.date().empty() || day.time().empty())
    return phrase("cup.tournament-start-missing",
                  "Enter the tournament's date and the time of its first kick-off.");
  if (day.match_minutes() == 0
      || std::max({day.match_minutes(), day.changeover_minutes(), day.rest_minutes()})
           > max_tournament_minutes)
    return phrase("cup.tournament-minutes",
                  "A match must last 1 to {most} minutes. A changeover or rest can last up to "
                  "{most} minutes.",
                  {{"most", max_tournament_minutes}});
  const std::set<std::string> pitches{day.pitches().begin(), day.pitches().end()};
  if (day.pitches_size() > max_tournament_pitches
      || std::cmp_less(pitches.size(), day.pitches_size()))
    return phrase("cup.tournament-pitches", "List at most {most} pitches, each of them once.",
                  {{"most", max_tournament_pitches}});
  for (const auto& pitch : pitches)
    if (auto wrong = check_name(field_names::pitch_name, pitch))
      return wrong;
  if (auto wrong = check_decision({}, day.date()))
    return wrong;
  return check_time_and_ground(day);
}

std::optional<phrase> check_given_format(const CupFormat& format, const team_refs& teams) {
  if (!DrawMethod_IsValid(format.draw()))
    return "`draw` must be DRAW_EACH_ROUND, DRAWN_BRACKET, SEEDED_BRACKET or RESEEDED.";
  if (format.places() == 1 || format.places() > cups::max_cup_teams)
    return phrase("cup.place-count", "A cup needs 2 to {most} places.",
                  {{"most", cups::max_cup_teams}});
  if (std::cmp_greater(format.keep_apart_size(), cups::max_keep_apart_sets))
    return phrase("cup.too-many-sets", "A draw can keep at most {most} sets of teams apart.",
                  {{"most", cups::max_keep_apart_sets}});
  if (const auto until = format.keep_apart_until();
      until != 0 && (until == 1 || until > cups::max_cup_teams || !std::has_single_bit(until)))
    return phrase(
      "cup.keep-apart-until",
      "Teams cannot be kept apart until {count} teams are left. Choose 2 for the final, "
      "4 for the semi-finals, 8 for the quarter-finals, and so on up to {most}.",
      {{"count", until}, {"most", cups::max_cup_teams}});
  if (std::cmp_greater(format.rounds_size(), cups::max_cup_rounds))
    return cups::too_many_rounds();
  for (const auto& set : format.keep_apart())
    for (const auto& wrong :
         {set.name().empty() ? std::nullopt : check_name(field_names::group_name, set.name()),
          check_named_teams(set.teams(), teams)})
      if (wrong)
        return wrong;
  team_keys entrants;
  for (const auto& round : format.rounds()) {
    if (auto wrong = check_round(round, teams))
      return wrong;
    entrants.MergeFrom(round.entrants());
  }
  for (const auto& wrong :
       {check_named_teams(entrants, teams), check_tie_rules(format.rules()),
        check_tie_rules(format.final_rules()),
        format.has_tournament() ? check_tournament(format.tournament()) : std::nullopt})
    if (wrong)
      return wrong;
  return std::nullopt;
}

/// Sorts the rounds by section, and lets the teams that no round names enter in the first.
void add_first_entrants(CupFormat& format, const team_refs& teams) {
  auto& rounds = *format.mutable_rounds();
  if (std::ranges::count(rounds, MAIN_DRAW, &CupRound::section) == 0)
    rounds.Add();
  std::stable_sort(
    rounds.pointer_begin(), rounds.pointer_end(),
    [](const CupRound* a, const CupRound* b) { return a->section() < b->section(); });
  std::set<std::string> named;
  for (const auto& round : rounds)
    named.insert(round.entrants().begin(), round.entrants().end());
  for (const auto& x : teams)
    if (!named.contains(x.team()))
      rounds[0].add_entrants(x.team());
}

TieRules default_rules(const CupFormat& format, bool is_final) {
  if (is_final && format.has_final_rules())
    return format.final_rules();
  auto rules = format.rules();
  if (is_final) {
    rules.Clear();
    rules.set_extra_time(format.rules().extra_time());
  }
  rules.set_neutral(rules.neutral() || is_final || format.has_tournament());
  return rules;
}

/// The given rounds and the added ones, with their ties and rules.
CupFormat with_planned_rounds(CupFormat format, const cups::cup_format& plan) {
  const auto given = std::move(*format.mutable_rounds());
  format.clear_rounds();
  format.set_third_place(plan.has_third_place);
  format.set_plate(plan.has_plate);
  format.set_every_place(plan.has_every_place);
  auto next = given.begin();
  for (size_t i = 0; i < plan.rounds.size(); ++i) {
    const auto section = static_cast<CupSection>(plan.rounds[i].section);
    auto& round = *format.add_rounds();
    if (next != given.end() && next->section() == section)
      round = *next++;
    round.set_section(section);
    round.set_ties(static_cast<uint32_t>(plan.rounds[i].ties));
    if (round.has_groups())
      round.clear_rules();
    else if (!round.has_rules())
      *round.mutable_rules()
        = default_rules(format, section == PLACES || cups::is_last_round(plan, i));
  }
  return format;
}

std::optional<phrase> check_planned_rounds(const cup_plan& plan) {
  for (const auto& round : plan.rounds.rounds) {
    if (plan.format.has_tournament() && round.rules.format != cups::tie_format::one_match)
      return phrase("cup.tournament-one-match",
                    "The ties of a one-day tournament cannot have replays or two legs.");
    if (!round.has_groups())
      continue;
    if (round.teams * (round.largest_group() - 1) / 2 * round.groups.meetings
        > cups::max_group_matches)
      return too_many_group_matches();
  }
  return std::nullopt;
}

void keep_known_teams(team_keys& keys, const team_refs& teams) {
  keys.erase(std::remove_if(keys.begin(), keys.end(),
                            [&teams](const auto& key) { return !index_of_team(teams, key); }),
             keys.end());
}

/// The round of `format` that is as far from the end of its section as `other` is in `others`.
CupRound* counterpart(CupFormat& format, const CupFormat& others, int other, int first) {
  const auto section = others.rounds(other).section();
  auto behind = std::count_if(others.rounds().begin() + other + 1, others.rounds().end(),
                              [section](const CupRound& x) { return x.section() == section; });
  for (auto i = format.rounds_size() - 1; i >= first; --i)
    if (format.rounds(i).section() == section && behind-- == 0)
      return format.mutable_rounds(i);
  return nullptr;
}

} // namespace

tl::expected<cup_plan, phrase> plan_cup(CupFormat format, const team_refs& teams) {
  if (auto wrong = check_given_format(format, teams))
    return tl::unexpected{*wrong};
  add_first_entrants(format, teams);
  cup_model numbering;
  for (const auto& x : teams)
    numbering.keys.push_back(x.team());
  auto sized = cups::plan_rounds(to_cup_format(format, numbering));
  if (!sized)
    return tl::unexpected{sized.error()};
  cup_plan plan{with_planned_rounds(std::move(format), *sized), {}};
  sized = cups::plan_rounds(to_cup_format(plan.format, numbering));
  if (!sized)
    return tl::unexpected{sized.error()};
  plan.rounds = std::move(*sized);
  if (auto wrong = check_planned_rounds(plan))
    return tl::unexpected{*wrong};
  return plan;
}

tl::expected<cup_plan, phrase> replan_cup(const CupFormat& before, size_t fixed,
                                          const team_refs& teams) {
  auto format = before;
  for (auto& set : *format.mutable_keep_apart())
    keep_known_teams(*set.mutable_teams(), teams);
  auto& rounds = *format.mutable_rounds();
  auto kept = static_cast<int>(fixed);
  for (int i = 0; i < rounds.size(); ++i) {
    for (auto* keys :
         {rounds[i].mutable_entrants(), rounds[i].mutable_reinstated(), rounds[i].mutable_order()})
      keep_known_teams(*keys, teams);
    if (std::cmp_less(i, fixed))
      continue;
    rounds[i].clear_ties();
    // The first round's entrants follow the order of the teams again.
    if (i == 0)
      rounds[i].clear_entrants();
    if (rounds[i].has_groups() || !rounds[i].entrants().empty() || !rounds[i].reinstated().empty())
      kept = i + 1;
  }
  rounds.DeleteSubrange(kept, rounds.size() - kept);
  auto plan = plan_cup(std::move(format), teams);
  if (!plan)
    return plan;
  for (auto i = kept; i < before.rounds_size(); ++i)
    if (auto* round = counterpart(plan->format, before, i, kept)) {
      const auto& old = before.rounds(i);
      round->set_name(old.name());
      *round->mutable_rules() = old.rules();
      *round->mutable_dates() = old.dates();
      round->set_time(old.time());
      round->set_ground(old.ground());
      round->set_ground_id(old.ground_id());
    }
  return plan_cup(std::move(plan->format), teams);
}

CupFormat with_usual_separation(CupFormat format, const CupFormat& before) {
  if (format.has_keep_apart_until() || format.keep_apart().empty())
    return format;
  if (before.has_keep_apart_until())
    format.set_keep_apart_until(before.keep_apart_until());
  else if (before.keep_apart().empty())
    format.set_keep_apart_until(2);
  return format;
}

std::optional<phrase> check_cup_rules(const SeasonRules& rules) {
  if (rules.promoted() > 0 || rules.relegated() > 0 || rules.play_offs() > 0 || rules.has_split()
      || rules.meetings() > 0 || rules.points_per_game() || !rules.pyramid().empty()
      || !rules.groups().empty() || !rules.expelled().empty() || !rules.deciders().empty())
    return phrase("cup.division-rules",
                  "These rules apply only to a division. A cup's rules have its time zone, points "
                  "and tie-breaks, and its format has the groups and rounds.");
  return std::nullopt;
}

} // namespace touchline::actors
