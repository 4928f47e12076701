#include "actors/league/season_calendar/season_calendar.hpp"

#include "actors/league/league_values.hpp"
#include "actors/league/season_calendar/calendar_check.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

void apply_changed(const StoredChange& change, CalendarState& state) {
  if (!change.closed().empty()) {
    auto& calendar = *state.mutable_calendar();
    calendar.mutable_closed()->MergeFrom(change.closed());
    calendar.set_revision(calendar.revision() + 1);
  }
  auto& kept = *state.mutable_changes();
  *kept.Add() = change;
  size_t bytes = 0;
  for (const auto& x : kept)
    bytes += x.ByteSizeLong();
  while (kept.size() > max_kept_schedule_changes
         || (kept.size() > 1 && bytes > max_kept_schedule_bytes)) {
    bytes -= kept[0].ByteSizeLong();
    kept.DeleteSubrange(0, 1);
  }
}

void apply_undone(uint32_t number, CalendarState& state) {
  auto& kept = *state.mutable_changes();
  const auto change = std::ranges::find(kept, number, &StoredChange::number);
  if (change == kept.end())
    return;
  for (const auto& range : change->closed()) {
    auto& closed = *state.mutable_calendar()->mutable_closed();
    const auto found = std::ranges::find_if(
      closed, [&range](auto& x) { return x.start() == range.start() && x.end() == range.end(); });
    if (found != closed.end())
      closed.erase(found);
  }
  if (!change->closed().empty())
    state.mutable_calendar()->set_revision(state.calendar().revision() + 1);
  kept.erase(change);
}

void apply_answered(const ScheduleStepDone& answer, ScheduleOperation& operation) {
  auto& waiting = *operation.mutable_waiting();
  waiting.erase(std::remove(waiting.begin(), waiting.end(), answer.league()), waiting.end());
  operation.mutable_matches()->MergeFrom(answer.matches());
  if (answer.code() == OK)
    return;
  if (operation.code() == OK) {
    operation.set_code(answer.code());
    operation.set_text(answer.text());
    operation.set_phrase(answer.phrase());
  } else if (operation.phase() == ScheduleOperation::ROLLING_BACK) {
    const auto text = phrase(
      "calendar.rollback-failed",
      "{problem} Another division keeps its changes, because they could not be undone: {cause}",
      {{"problem", phrase::restored(operation.text(), operation.phrase())},
       {"cause", phrase::restored(answer.text(), answer.phrase())}});
    operation.set_text(text);
    operation.set_phrase(text.json());
  }
}

} // namespace

decided<CalendarEvent> season_calendar::decide(const state& now, const CalendarSet& message,
                                               const header&) {
  if (auto wrong = check_calendar_keys(message.pyramid(), message.season()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!message.has_calendar())
    return refuse(INVALID_ARGUMENT, "The request has no calendar. Put it in the field `calendar`.");
  if (auto wrong = check_calendar(message.calendar()))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto revision = now.calendar().revision();
  auto calendar = message.calendar();
  calendar.set_revision(revision);
  decision<event> result;
  if (revision > 0 && calendar.SerializeAsString() == now.calendar().SerializeAsString())
    return std::move(result.answer_with(calendar));
  if (auto changed = check_revision(message, revision, phrase("calendar.name", "The calendar")))
    return tl::unexpected{*changed};
  calendar.set_revision(revision + 1);
  result.answer_with(calendar);
  *result.events.emplace_back().mutable_stored() = std::move(calendar);
  return result;
}

decided<CalendarEvent> season_calendar::decide(const state& now, const CalendarGet&,
                                               const header&) {
  return decision<event>{}.answer_with(now.calendar());
}

void season_calendar::apply(state& now, const event& fact) {
  auto& operations = *now.mutable_operations();
  const auto find = [&operations](uint32_t number) -> ScheduleOperation& {
    return item_of_event(operations, number, &ScheduleOperation::number);
  };
  switch (fact.event_case()) {
    case event::kStored:
      *now.mutable_calendar() = fact.stored();
      break;
    case event::kChanged:
      apply_changed(fact.changed(), now);
      break;
    case event::kUndone:
      apply_undone(fact.undone(), now);
      break;
    case event::kStarted:
      *operations.Add() = fact.started();
      now.set_last_operation(fact.started().number());
      break;
    case event::kAnswered:
      apply_answered(fact.answered(), find(fact.answered().operation()));
      break;
    case event::kAdvanced: {
      auto& operation = find(fact.advanced().operation());
      operation.set_phase(fact.advanced().phase());
      *operation.mutable_waiting() = fact.advanced().waiting();
      operation.clear_matches();
      break;
    }
    case event::kFinished:
      operations.erase(position_of_event(operations, fact.finished(), &ScheduleOperation::number));
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
