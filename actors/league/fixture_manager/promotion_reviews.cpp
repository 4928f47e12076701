// A season's part in the league's review of promotion places, and how it shows those places.
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using keys = google::protobuf::RepeatedPtrField<std::string>;

keys shared_qualifiers(const state& now, const InfoSeasonCompleted& outcome) {
  keys result;
  for (const auto& x : outcome.table())
    if (std::cmp_less(result.size(), now.division().promotion().shared_play_off())
        && now.rules().ending() != WITHOUT_RESULT && !names_team(outcome.promoted(), x.team())
        && !names_team(outcome.relegated(), x.team()) && !is_passed_over(now, x.team()))
      *result.Add() = x.team();
  return result;
}

PromotionFacts::Season surveyed(const state& now, const std::string& league,
                                const std::string& season) {
  PromotionFacts::Season result;
  *result.mutable_outcome() = division_outcome(now, league, season);
  result.mutable_outcome()->mutable_summary()->clear_rules();
  result.set_table_final(now.completed() || has_play_offs(now));
  result.set_play_off_started(has_play_off_result(now));
  if (now.division().promotion().shared_play_off() == 0)
    return result;
  const auto outcome = league_outcome(now);
  result.set_last_day(outcome.last_day());
  for (const auto& x : outcome.table())
    if (names_team(result.outcome().qualifiers(), x.team()))
      *result.add_rows() = x;
  return result;
}

/// Most decisions are about a running season's matches, which no review depends on.
bool may_need_review(const state& before, const decision<event>& made) {
  const auto& division = before.division();
  if (made.events.empty() || !before.rules().pyramid().empty())
    return false;
  // A season that was complete and runs again may change who needs its shared play-off's place.
  if (division.has_shared_play_off()
      || (division.promotion().shared_play_off() > 0 && before.corrections() > 0))
    return true;
  const auto matters = [](const event& x) {
    return x.has_completed() || x.has_play_off_round() || x.has_removed() || x.has_ruled()
           || x.has_division();
  };
  return division.described()
         && (before.completed() || has_play_offs(before)
             || std::ranges::any_of(made.events, matters));
}

/// The teams in the promotion places that are not barred, and substitutes for those that are.
keys marked_promoted(const state& now, const InfoSeasonCompleted& outcome) {
  const auto& places = now.division().promotion();
  auto candidates = outcome.promoted();
  const auto order = play_off_order(now);
  const auto count = candidates.size() + (order.empty() ? 0 : 1);
  candidates.MergeFrom(order);
  keys result;
  for (const auto& team : candidates)
    if (result.size() < count && !names_team(places.barred(), team))
      *result.Add() = team;
  result.MergeFrom(places.promoted());
  return result;
}

decided<event> take_promotion_places(const state& now, PromotionPlaces places) {
  const auto& before = now.division().promotion();
  // The league decided this from facts that a result or an import may have overtaken.
  places.set_imported(before.imported());
  if (has_play_off_result(now) || before.imported())
    *places.mutable_skipped() = before.skipped();
  decision<event> result;
  if (!season_exists(now) || now.rules().cup() || !now.next_season().empty()
      || now.division().held() || places.SerializeAsString() == before.SerializeAsString())
    return result;
  if (!before.shared_cup().empty() && before.shared_cup() != places.shared_cup()) {
    SeasonPlaces cancel;
    cancel.set_league(before.shared_cup());
    cancel.set_season(now.season());
    cancel.mutable_play_off();
    result.send(std::move(cancel));
  }
  *result.events.emplace_back().mutable_division()->mutable_promotion() = std::move(places);
  if (has_play_off_result(now) || (now.completed() && !now.decidable()))
    return result;
  const auto next = state_after(now, result);
  if (now.completed())
    return put_right(now, next, std::move(result));
  return has_play_offs(now) ? follow_qualifiers(next, std::move(result))
                            : decided<event>{std::move(result)};
}

} // namespace

void add_play_offs(const state& now, DivisionOutcome& outcome) {
  const auto& division = now.division();
  if (now.rules().cup() && !division.has_shared_play_off())
    return;
  outcome.set_complete(now.completed());
  *outcome.mutable_qualifiers() = now.qualifiers();
  *outcome.mutable_play_off_order() = play_off_order(now);
  for (const auto& x : division.shared_play_off().teams())
    outcome.add_qualifiers(x.team());
  if (division.has_promotion())
    *outcome.mutable_promotion() = division.promotion();
  if (division.promotion().shared_play_off() > 0 && !has_play_offs(now) && now.completed())
    *outcome.mutable_qualifiers() = shared_qualifiers(now, league_outcome(now));
}

std::optional<PromotionMarks> promotion_marks(const state& now) {
  if (!now.division().has_promotion() && !(now.completed() && has_play_offs(now)))
    return std::nullopt;
  const auto& places = now.division().promotion();
  PromotionMarks marks;
  marks.set_shared_cup(places.shared_cup());
  if (has_play_offs(now))
    *marks.mutable_skipped() = places.skipped();
  if (now.rules().ending() == WITHOUT_RESULT)
    return marks;
  const auto outcome = league_outcome(now);
  *marks.mutable_promoted() = marked_promoted(now, outcome);
  *marks.mutable_qualifiers() = has_play_offs(now)             ? now.qualifiers()
                                : places.shared_play_off() > 0 ? shared_qualifiers(now, outcome)
                                                               : qualifiers_of(now, outcome);
  keys passed;
  for (const auto& x : outcome.table()) {
    const auto has_place
      = names_team(outcome.promoted(), x.team()) || names_team(marks.qualifiers(), x.team());
    const auto has_left
      = std::ranges::count(now.rules().withdrawn(), x.team(), &Withdrawal::team) > 0;
    if (!has_left && (names_team(places.barred(), x.team()) || is_passed_over(now, x.team())))
      *passed.Add() = x.team();
    if (has_place)
      *marks.mutable_barred() = passed;
  }
  return marks;
}

PromotionReview review_of(const state& now) {
  PromotionReview review;
  review.set_pyramid(std::string{pyramid_of(now.league())});
  review.set_league(now.league());
  review.set_season(now.season());
  review.set_has_places(now.division().has_promotion());
  return review;
}

void ask_for_review(const state& before, decision<event>& made) {
  if (!may_need_review(before, made))
    return;
  const auto after = state_after(before, made);
  const auto facts_of = [&before](const state& x) {
    return surveyed(x, before.league(), before.season()).SerializeAsString();
  };
  // A season ignores the outcome of a review while a rollover holds it.
  if ((before.division().held() && !after.division().held()) || facts_of(before) != facts_of(after))
    made.send(review_of(season_exists(after) ? after : before));
}

decided<event> fixture_manager::decide(const state& now, const SeasonSurvey& message,
                                       const header&) {
  auto facts = message.facts();
  *facts.add_seasons() = surveyed(now, message.league(), message.season());
  if (facts.seasons_size() < facts.leagues_size()) {
    SeasonSurvey next;
    next.set_league(facts.leagues(facts.seasons_size()));
    next.set_season(message.season());
    *next.mutable_facts() = std::move(facts);
    return decision<event>{}.send(std::move(next));
  }
  const auto to_league = [&facts](auto next) {
    next.set_pyramid(facts.pyramid());
    *next.mutable_facts() = facts;
    return decided<event>{decision<event>{}.send(std::move(next))};
  };
  return facts.needs_clubs() ? to_league(ClubSurvey{}) : to_league(PromotionReview{});
}

decided<event> fixture_manager::decide(const state& now, const SeasonPlaces& message,
                                       const header& head) {
  return message.has_play_off() ? arrange_shared_play_off(now, message, head)
                                : take_promotion_places(now, message.promotion());
}

} // namespace touchline::actors
