#include "actors/league/match_desk/displaced_notes.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/ruling_ids.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace touchline::actors {

namespace {

bool is_same_note(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

bool has_same_cards(const MatchSheet& a, const MatchSheet& b) {
  return std::ranges::equal(a.cards(), b.cards(), is_same_note)
         && std::ranges::equal(a.set_aside_cards(), b.set_aside_cards(), is_same_note);
}

bool has_same_kick_off(const Fixture& a, const Fixture& b) {
  return a.date() == b.date() && a.time() == b.time() && a.home() != b.away();
}

/// Whether a report, a line-up or a deadline for one version of a match also fits the other.
bool is_same_occasion(const Fixture& a, const Fixture& b) {
  return a.date() == b.date() && a.home() != b.away() && a.state() == b.state()
         && has_same_score(a, b);
}

/// Whether two versions of a match are judged alike for suspensions and fines.
bool has_same_ending(const Fixture& a, const Fixture& b) {
  return has_any_result(a) == has_any_result(b) && award_of(a) == award_of(b)
         && (a.cause() == TEAM_WITHDREW) == (b.cause() == TEAM_WITHDREW);
}

// -- what a ruling changes ------------------------------------------------------------------------

void note_result_rulings(const Fixture& before, uint32_t id, DeskMatch& match) {
  const auto& now = match.fixture();
  if (has_any_result(now) && !has_any_result(before))
    match.mutable_rulings()->set_entered(id);
  if (has_conceded(now, false) && !has_conceded(before, false))
    match.mutable_rulings()->set_home_conceded(id);
  if (has_conceded(now, true) && !has_conceded(before, true))
    match.mutable_rulings()->set_away_conceded(id);
}

/// A walkover because a team withdrew says nothing about the match's cards.
bool has_entered_score(const Fixture& match) {
  return match.has_score() && match.cause() != TEAM_WITHDREW;
}

void follow_with_cards(const Fixture& before, const SeasonRuling::Terms& terms, DeskMatch& match) {
  if (!match.has_sheet())
    return;
  const auto& now = match.fixture();
  auto& sheet = *match.mutable_sheet();
  use_present_keys(match, sheet);
  const auto is_removed = has_entered_score(before) && is_open(now) && now.state() != ABANDONED;
  if (terms.has_keep_cards() && !terms.keep_cards()) {
    sheet.clear_cards();
    sheet.clear_set_aside_cards();
  } else if (is_removed && !terms.keep_cards()) {
    sheet.mutable_set_aside_cards()->MergeFrom(sheet.cards());
    sheet.clear_cards();
  } else if (has_entered_score(now) && !has_entered_score(before)) {
    sheet.mutable_cards()->MergeFrom(sheet.set_aside_cards());
    sheet.clear_set_aside_cards();
  }
}

// -- setting aside --------------------------------------------------------------------------------

/// The reports of `before` that `after` lacks, and the scorers that went with them or have changed.
void add_displaced_reports(const DeskMatch& before, const DeskMatch& after, DisplacedNotes& notes) {
  if (before.has_home() && !after.has_home())
    *notes.mutable_home() = before.home();
  if (before.has_away() && !after.has_away())
    *notes.mutable_away() = before.away();
  if (before.has_referee() && !after.has_referee())
    *notes.mutable_referee() = before.referee();
  if (before.has_home_scorers()
      && (notes.has_home() || !is_same_note(before.home_scorers(), after.home_scorers())))
    *notes.mutable_home_scorers() = before.home_scorers();
  if (before.has_away_scorers()
      && (notes.has_away() || !is_same_note(before.away_scorers(), after.away_scorers())))
    *notes.mutable_away_scorers() = before.away_scorers();
  if (before.has_referee_scorers()
      && (notes.has_referee() || !is_same_note(before.referee_scorers(), after.referee_scorers())))
    *notes.mutable_referee_scorers() = before.referee_scorers();
}

/// `reported` has the reports and the match report from before the one that became the result.
void add_displaced_statements(const DeskMatch& before, const DeskMatch& after,
                              std::optional<DisplacedNotes> reported, DisplacedNotes& notes) {
  if (reported) {
    notes = std::move(*reported);
  } else {
    add_displaced_reports(before, after, notes);
    if (before.has_sheet())
      *notes.mutable_sheet_before() = before.sheet();
  }
  // Cards that were there before a result must outlast its undo.
  const auto precedes_result = !notes.sheet_before().cards().empty()
                               && has_entered_score(after.fixture())
                               && !has_entered_score(before.fixture());
  if (precedes_result || !is_same_note(notes.sheet_before(), after.sheet()))
    *notes.mutable_sheet_after() = after.sheet();
  else
    notes.clear_sheet_before();
}

void add_displaced_arrangements(const DeskMatch& before, const DeskMatch& after,
                                DisplacedNotes& notes) {
  if (before.appointment().state() == ACCEPTED && after.appointment().state() != ACCEPTED)
    notes.set_accepted_by(before.appointment().account());
  if (!has_same_kick_off(before.fixture(), after.fixture()))
    *notes.mutable_declined_by() = before.declined_by();
  if (is_same_occasion(before.fixture(), after.fixture()))
    return;
  *notes.mutable_home_exchanged() = before.home_exchanged();
  *notes.mutable_away_exchanged() = before.away_exchanged();
  notes.set_result_due_ms(before.tariff().result_due_ms());
  notes.set_grace_ms(before.tariff().grace_ms());
}

void add_displaced_terms(const DeskMatch& before, DisplacedNotes& notes) {
  if (!has_any_result(before.fixture()) && !before.took_place() && !before.has_rulings())
    return;
  auto& terms = *notes.mutable_terms();
  if (before.has_result_note())
    *terms.mutable_note() = before.result_note();
  terms.set_took_place(before.took_place());
  *terms.mutable_rulings() = before.rulings();
}

// -- putting back ---------------------------------------------------------------------------------

/// A report that was made since stays.
void put_back_reports(const DisplacedNotes& notes, DeskMatch& match) {
  if (notes.has_home_scorers() && !match.has_home())
    *match.mutable_home_scorers() = notes.home_scorers();
  if (notes.has_away_scorers() && !match.has_away())
    *match.mutable_away_scorers() = notes.away_scorers();
  if (notes.has_referee_scorers() && !match.has_referee())
    *match.mutable_referee_scorers() = notes.referee_scorers();
  if (notes.has_home() && !match.has_home())
    *match.mutable_home() = notes.home();
  if (notes.has_away() && !match.has_away())
    *match.mutable_away() = notes.away();
  if (notes.has_referee() && !match.has_referee())
    *match.mutable_referee() = notes.referee();
}

void put_back_arrangements(const DisplacedNotes& notes, DeskMatch& match) {
  if (has_same_kick_off(notes.fixture(), match.fixture())) {
    if (!notes.accepted_by().empty() && notes.accepted_by() == match.appointment().account())
      match.mutable_appointment()->set_state(ACCEPTED);
    if (match.declined_by().empty())
      *match.mutable_declined_by() = notes.declined_by();
  }
  if (!is_same_occasion(notes.fixture(), match.fixture()))
    return;
  put_back_reports(notes, match);
  if (match.home_exchanged().empty())
    *match.mutable_home_exchanged() = notes.home_exchanged();
  if (match.away_exchanged().empty())
    *match.mutable_away_exchanged() = notes.away_exchanged();
  if (notes.result_due_ms() == 0)
    return;
  match.mutable_tariff()->set_result_due_ms(notes.result_due_ms());
  match.mutable_tariff()->set_grace_ms(notes.grace_ms());
}

void put_back_terms(const DisplacedNotes& notes, DeskMatch& match) {
  if (!notes.has_terms() || !has_same_ending(notes.fixture(), match.fixture()))
    return;
  match.clear_result_note();
  if (notes.terms().has_note())
    *match.mutable_result_note() = notes.terms().note();
  match.set_took_place(notes.terms().took_place());
  *match.mutable_rulings() = notes.terms().rulings();
}

/// `latest` is the match report as the ruling's undo found it, and becomes the one before.
void put_back_cards(const DisplacedNotes& notes, MatchSheet& latest, DeskMatch& match) {
  if (!notes.has_sheet_after() || !has_same_cards(notes.sheet_after(), latest))
    return;
  if (is_same_note(notes.sheet_after(), latest)) {
    latest = notes.sheet_before();
  } else {
    *latest.mutable_cards() = notes.sheet_before().cards();
    *latest.mutable_set_aside_cards() = notes.sheet_before().set_aside_cards();
  }
  *match.mutable_sheet() = latest;
  if (latest.number() == 0)
    match.clear_sheet();
}

/// Removes the notes that `is_taken` accepts, and returns them newest first.
template <class Filter>
std::vector<DisplacedNotes> take_displaced(google::protobuf::RepeatedPtrField<DisplacedNotes>& all,
                                           const Filter& is_taken) {
  std::vector<DisplacedNotes> taken;
  for (int i = all.size() - 1; i >= 0; --i)
    if (is_taken(all[i].ruling())) {
      taken.push_back(std::move(all[i]));
      all.DeleteSubrange(i, 1);
    }
  return taken;
}

bool is_before_settling(uint32_t ruling) {
  return ruling == 0;
}

/// Whether the result is the one that the desk has sent.
bool is_settled_result(const DeskMatch& before, const Fixture& after) {
  return before.settling() && after.has_score()
         && is_same_score(leading_report(before).report().score(), after.score());
}

} // namespace

void apply_ruled_fixture(const Fixture& fixture, const SeasonRuling& ruling, bool keeps_live_logs,
                         DeskMatch& match) {
  if (ruling.id() == 0)
    return apply_fixture(fixture, keeps_live_logs, match);
  note_replaced_teams(fixture, match);
  auto all = std::move(*match.mutable_displaced());
  match.clear_displaced();
  const auto before = match;
  apply_fixture(fixture, keeps_live_logs, match);
  const auto& terms = terms_for_match(ruling, fixture.number());
  note_result_rulings(before.fixture(), ruling.id(), match);
  follow_with_cards(before.fixture(), terms, match);
  if (terms.has_played() && fixture.stage() > 0)
    match.set_took_place(terms.played());

  const auto is_retracted
    = [&](uint32_t id) { return std::ranges::contains(ruling.retracts(), id); };
  auto latest = before.sheet();
  for (const auto& notes : take_displaced(all, is_retracted)) {
    put_back_arrangements(notes, match);
    put_back_terms(notes, match);
    put_back_cards(notes, latest, match);
  }

  auto reported = take_displaced(all, is_before_settling);
  DisplacedNotes notes;
  add_displaced_statements(before, match,
                           !reported.empty() && is_settled_result(before, fixture)
                             ? std::optional{std::move(reported.front())}
                             : std::nullopt,
                           notes);
  add_displaced_arrangements(before, match, notes);
  add_displaced_terms(before, notes);
  if (notes.ByteSizeLong() > 0) {
    notes.set_ruling(id_in_force_after(ruling));
    *notes.mutable_fixture() = before.fixture();
    *all.Add() = std::move(notes);
  }
  if (all.size() > max_displacing_rulings)
    all.erase(all.begin());
  *match.mutable_displaced() = std::move(all);
}

bool reinstates_result(const SeasonRuling& ruling, const DeskMatch& before, const Fixture& after) {
  return std::ranges::any_of(before.displaced(), [&](const DisplacedNotes& x) {
    return std::ranges::contains(ruling.retracts(), x.ruling()) && x.has_terms()
           && has_same_ending(x.fixture(), after);
  });
}

const SeasonRuling::Terms& terms_for_match(const SeasonRuling& ruling, uint32_t number) {
  const auto at = std::ranges::find(ruling.terms(), number, &SeasonRuling::Terms::number);
  return at == ruling.terms().end() ? SeasonRuling::Terms::default_instance() : *at;
}

void note_settling_reports(const MatchDeskState& before, const MatchDeskState& after,
                           decision<MatchDeskEvent>& made) {
  std::vector<uint32_t> reported;
  for (const auto& x : made.events)
    if (x.has_reported() && !std::ranges::contains(reported, x.reported().number()))
      reported.push_back(x.reported().number());
  for (const auto number : reported) {
    const auto& earlier = match_or_none(before, number);
    if (earlier.settling() || !match_or_none(after, number).settling())
      continue;
    auto& notes = *made.events.emplace_back().mutable_before_settling();
    notes.mutable_fixture()->set_number(number);
    add_displaced_reports(earlier, DeskMatch::default_instance(), notes);
    if (earlier.has_sheet())
      *notes.mutable_sheet_before() = earlier.sheet();
  }
}

void store_before_settling(const DisplacedNotes& notes, DeskMatch& match) {
  take_displaced(*match.mutable_displaced(), is_before_settling);
  *match.add_displaced() = notes;
}

} // namespace touchline::actors
