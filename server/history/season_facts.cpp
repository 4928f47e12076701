#include "server/history/season_facts.hpp"

#include "actors/league/cups/cup_view.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

HistoryEntry::Kind kind_of_new_state(FixtureState state) {
  switch (state) {
    case POSTPONED:
      return HistoryEntry::MATCH_POSTPONED;
    case ABANDONED:
      return HistoryEntry::MATCH_ABANDONED;
    case VOID:
      return HistoryEntry::MATCH_VOIDED;
    case REMOVED:
      return HistoryEntry::MATCH_REMOVED;
    default:
      return HistoryEntry::OTHER;
  }
}

/// The most important difference between two versions of a match.
HistoryEntry::Kind kind_of_change(const Fixture* before, const Fixture& after) {
  if (!before)
    return HistoryEntry::MATCH_ADDED;
  if (const auto kind = kind_of_new_state(after.state());
      after.state() != before->state() && kind != HistoryEntry::OTHER)
    return kind;
  if (!has_same_score(*before, after)) {
    if (!after.has_score())
      return HistoryEntry::RESULT_REMOVED;
    return before->has_score() ? HistoryEntry::RESULT_CORRECTED : HistoryEntry::RESULT_ENTERED;
  }
  if (after.home() == before->away() && after.away() == before->home())
    return HistoryEntry::MATCH_REVERSED;
  if (after.date() != before->date() || (!after.date().empty() && after.time() != before->time()))
    return HistoryEntry::MATCH_MOVED;
  if (venue_text(after) != venue_text(*before))
    return HistoryEntry::MATCH_RELOCATED;
  return after.round() == before->round() ? HistoryEntry::MATCH_CHANGED
                                          : HistoryEntry::MATCH_ROUND_CHANGED;
}

/// The items of `all` that `others` does not have, or has less often.
template <class Item>
std::vector<const Item*> items_beyond(const google::protobuf::RepeatedPtrField<Item>& all,
                                      const google::protobuf::RepeatedPtrField<Item>& others) {
  const auto bytes_of = [](const Item& item) {
    // A later decision may have filled in the cause of an old adjustment.
    if constexpr (std::is_same_v<Item, Adjustment>) {
      auto plain = item;
      plain.clear_cause();
      return plain.SerializeAsString();
    } else {
      return item.SerializeAsString();
    }
  };
  std::multiset<std::string> known;
  for (const auto& item : others)
    known.insert(bytes_of(item));
  std::vector<const Item*> out;
  for (const auto& item : all)
    if (!known.extract(bytes_of(item)))
      out.push_back(&item);
  return out;
}

/// The league has named other teams for a play-off. Their matches are all that the entry shows.
void mark_as_drawn(std::vector<history_fact>& facts) {
  std::erase_if(facts, [](const history_fact& fact) {
    return is_match_change(fact.kind) ? history_as<Fixture>(fact.after).state() == REMOVED
                                      : fact.kind != HistoryEntry::SEASON_REMOVED;
  });
  for (auto& fact : facts)
    if (is_match_change(fact.kind)) {
      fact.kind = HistoryEntry::PLAY_OFF_DRAWN;
      fact.is_consequence = false;
    }
}

/// Turns the change of a format into that of its first round that differs.
void narrow_to_round(history_fact& fact) {
  const auto formats = std::pair{fact.before, fact.after};
  const auto& before = history_as<CupFormat>(formats.first).rounds();
  const auto& after = history_as<CupFormat>(formats.second).rounds();
  for (int i = 0; i < std::min(before.size(), after.size()); ++i)
    if (before[i].SerializeAsString() != after[i].SerializeAsString()) {
      fact.kind = HistoryEntry::CUP_ROUND_CHANGED;
      fact.stage = static_cast<uint32_t>(i) + 1;
      fact.before = history_copy(before[i]);
      fact.after = history_copy(after[i]);
      return;
    }
}

} // namespace

void season_follower::take(const actors::FixtureManagerEvent& event,
                           std::vector<history_fact>& out) {
  out_ = &out;
  describe(event);
  if (event.has_decided() || event.has_undone() || event.has_forgotten())
    return;
  const auto& changed = event.changed();
  const auto is_known = [this](const Fixture& x) { return match(x.number()) != nullptr; };
  if (!event.has_changed() || event.typed_causes() || !changed.joined().empty()
      || !std::ranges::all_of(changed.fixtures(), is_known))
    return actors::fixture_manager::apply(state_, event);
  actors::apply_ruling(event, state_);
  // `apply` would count the whole season again for each change. `finish` does that once.
  for (const auto& x : changed.fixtures()) {
    const auto place = static_cast<int>(x.number()) - 1;
    *state_.mutable_fixtures(place) = x;
    state_.set_counted(place, x.has_score() && state_.counted(place));
  }
}

void season_follower::end_record(uint32_t message, std::vector<history_fact>& facts) const {
  if (message == number_of<SeasonPlaces>)
    return mark_as_drawn(facts);
  const auto is_about_cup = std::ranges::any_of(facts, is_cup_change, &history_fact::kind);
  if (!is_about_cup || !state_.has_cup())
    return;
  const auto parts = actors::parts_of_cup(state_);
  const auto model = actors::model_of_cup(parts);
  for (auto& fact : facts) {
    fact.is_consequence = is_match_change(fact.kind);
    if (fact.kind == HistoryEntry::CUP_CHANGED && message == number_of<CupRoundUpdate>)
      narrow_to_round(fact);
    if (fact.stage > 0 && fact.stage <= model.bracket.rounds.size())
      fact.round = actors::name_of_round(parts, model, fact.stage - 1);
  }
}

void season_follower::finish() {
  actors::count_again(state_);
}

void season_follower::describe(const actors::FixtureManagerEvent& event) {
  using events = actors::FixtureManagerEvent;
  switch (event.event_case()) {
    case events::kGenerated:
      learn_names(event.generated().teams());
      add(event.generated().rules().cup() ? HistoryEntry::CUP_CREATED
                                          : HistoryEntry::FIXTURES_CREATED)
        .after
        = history_copy(event.generated());
      break;
    case events::kCupFormatted:
      add_cup_format(event.cup_formatted());
      break;
    case events::kCupDrawn:
      add_cup_draw(HistoryEntry::CUP_ROUND_DRAWN, event.cup_drawn().stage(), &event.cup_drawn());
      break;
    case events::kCupDrawCancelled:
      add_cup_draw(HistoryEntry::CUP_DRAW_CANCELLED, event.cup_draw_cancelled(), nullptr);
      break;
    case events::kResult:
      if (const auto* before = match(event.result().fixture())) {
        auto after = *before;
        *after.mutable_score() = event.result().score();
        after.set_revision(after.revision() + 1);
        add_match(before->has_score() ? HistoryEntry::RESULT_CORRECTED
                                      : HistoryEntry::RESULT_ENTERED,
                  before, after);
      }
      break;
    case events::kChanged:
      learn_names(event.changed().joined());
      for (const auto& team : event.changed().joined())
        add(HistoryEntry::TEAM_ENTERED).team = team.team();
      for (const auto& after : event.changed().fixtures()) {
        const auto* before = match(after.number());
        add_match(kind_of_change(before, after), before, after);
        out_->back().reason = after.reason();
        out_->back().is_consequence = event.follows_bracket() || event.follows_departures();
      }
      break;
    case events::kPlayOffRound:
      for (const auto& added : event.play_off_round().fixtures())
        add_match(HistoryEntry::PLAY_OFF_DRAWN, nullptr, added);
      break;
    case events::kRuled:
      add_decisions(event.ruled(), event.reason());
      break;
    case events::kRulesReplaced: {
      auto& fact = add(HistoryEntry::RULES_CHANGED, event.reason());
      fact.before = history_copy(state_.rules());
      fact.after = history_copy(event.rules_replaced());
      break;
    }
    case events::kRequested: {
      const auto& request = event.requested();
      // An undo has opened it again.
      if (request.state() == OPEN && request.request() <= state_.last_request())
        break;
      auto& fact = request.state() == OPEN ? add(HistoryEntry::REQUEST_MADE, request.reason())
                                           : add(HistoryEntry::REQUEST_ANSWERED, request.answer());
      if (const auto* about = match(request.number()))
        fact.before = history_copy(*about);
      fact.after = history_copy(request);
      fact.team = request.team();
      fact.has_private_reason = true;
      break;
    }
    case events::kRenamed:
      if (const auto known = names_->find(event.renamed().team());
          known == names_->end() || known->second != event.renamed().name()) {
        auto& fact = add(HistoryEntry::TEAM_RENAMED);
        fact.team = event.renamed().team();
        fact.after = history_copy(event.renamed());
        google::protobuf::RepeatedPtrField<TeamRef> renamed;
        *renamed.Add() = event.renamed();
        learn_names(renamed);
      }
      break;
    case events::kLeagueRenamed: {
      auto& fact = add(HistoryEntry::DIVISION_RENAMED, event.reason());
      FixtureList named;
      named.set_league_name(state_.league_name());
      fact.before = history_copy(named);
      fact.key = event.league_renamed();
      break;
    }
    case events::kImported: {
      const auto& import = event.imported();
      auto& fact = add(import.undone() ? HistoryEntry::IMPORT_UNDONE : HistoryEntry::FILE_IMPORTED);
      SeasonImport named;
      named.set_import(import.import());
      named.set_file(import.file());
      // As in the season's state, only a finished import has this field.
      if (import.finished())
        named.mutable_rules_after();
      fact.key = import.import();
      fact.after = history_copy(named);
      // An import is recorded when it begins, and again when it ends.
      if (std::ranges::count(state_.imports(), import.import(), &SeasonImport::import) > 0)
        fact.before = fact.after;
      break;
    }
    default:
      add_ends(event);
  }
}

void season_follower::add_cup_format(const CupFormat& after) {
  // The first format is part of the cup's creation.
  if (!state_.cup().has_format())
    return;
  auto& fact = add(HistoryEntry::CUP_CHANGED);
  fact.before = history_copy(state_.cup().format());
  fact.after = history_copy(after);
}

void season_follower::add_cup_draw(HistoryEntry::Kind kind, uint32_t stage,
                                   const RecordedDraw* after) {
  auto& fact = add(kind);
  fact.stage = stage;
  const auto& draws = state_.cup().draws();
  if (const auto before = std::ranges::find(draws, stage, &RecordedDraw::stage);
      before != draws.end())
    fact.before = history_copy(*before);
  if (after)
    fact.after = history_copy(*after);
}

void season_follower::add_ends(const actors::FixtureManagerEvent& event) {
  for (const auto& team : event.relegated().teams())
    add(HistoryEntry::TEAM_RELEGATED).team = team;
  if (event.has_undone())
    add(HistoryEntry::DECISION_UNDONE, event.reason());
  if (event.completed())
    add(HistoryEntry::SEASON_COMPLETED, event.reason());
  if (event.reopened() || event.resumed())
    add(HistoryEntry::SEASON_RESUMED, event.reason());
  if (event.removed())
    add(HistoryEntry::SEASON_REMOVED, event.reason());
  if (event.corrected() > 0)
    add(HistoryEntry::SEASON_END_CORRECTED, event.reason());
  if (!event.succeeded().empty())
    add(HistoryEntry::SEASON_SUCCEEDED).key = event.succeeded();
}

void season_follower::add_decisions(const SeasonRules& after, const std::string& reason) {
  const auto& before = state_.rules();
  const auto about = [this](HistoryEntry::Kind kind, const std::string& team,
                            const std::string& why) -> history_fact& {
    auto& fact = add(kind, why);
    fact.team = team;
    return fact;
  };
  for (const auto* x : items_beyond(after.adjustments(), before.adjustments()))
    about(HistoryEntry::POINTS_ADJUSTED, x->team(), x->reason()).after = history_copy(*x);
  for (const auto* x : items_beyond(before.adjustments(), after.adjustments()))
    about(HistoryEntry::ADJUSTMENT_REMOVED, x->team(), reason).before = history_copy(*x);
  for (const auto* x : items_beyond(after.withdrawn(), before.withdrawn()))
    about(HistoryEntry::TEAM_WITHDRAWN, x->team(), x->reason()).after = history_copy(*x);
  for (const auto* x : items_beyond(before.withdrawn(), after.withdrawn()))
    about(HistoryEntry::WITHDRAWAL_CANCELLED, x->team(), reason).before = history_copy(*x);
  for (const auto* x : items_beyond(after.mergers(), before.mergers()))
    about(HistoryEntry::TEAMS_MERGED, x->duplicate(), reason).after = history_copy(*x);
  for (const auto* x : items_beyond(before.mergers(), after.mergers()))
    about(HistoryEntry::MERGER_CANCELLED, x->duplicate(), {}).before = history_copy(*x);
  if (after.ending() != before.ending()) {
    auto& fact = add(after.ending() == PLAYED_OUT ? HistoryEntry::EARLY_END_CANCELLED
                                                  : HistoryEntry::SEASON_ENDED_EARLY,
                     after.ending_reason());
    fact.before = history_copy(before);
    fact.after = history_copy(after);
  }
  if (after.groups_size() > before.groups_size())
    add(HistoryEntry::DIVISION_SPLIT);
}

history_fact& season_follower::add(HistoryEntry::Kind kind, std::string reason) {
  auto& fact = out_->emplace_back();
  fact.kind = kind;
  fact.reason = std::move(reason);
  fact.names = names_;
  fact.is_in_cup = state_.rules().cup();
  return fact;
}

void season_follower::add_match(HistoryEntry::Kind kind, const Fixture* before,
                                const Fixture& after) {
  auto& fact = add(kind);
  if (before)
    fact.before = history_copy(*before);
  fact.after = history_copy(after);
}

void season_follower::learn_names(const google::protobuf::RepeatedPtrField<TeamRef>& teams) {
  if (teams.empty())
    return;
  auto names = std::make_shared<history_names>(*names_);
  for (const auto& team : teams)
    (*names)[team.team()] = team.name();
  names_ = std::move(names);
}

const Fixture* season_follower::match(uint32_t number) const {
  return number >= 1 && number <= static_cast<uint32_t>(state_.fixtures_size())
           ? &state_.fixtures(static_cast<int>(number) - 1)
           : nullptr;
}

} // namespace touchline::server
