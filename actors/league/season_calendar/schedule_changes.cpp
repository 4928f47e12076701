// schedule.change and schedule.undo: the calendar leads the divisions through their two phases.
#include "actors/league/match_values.hpp"
#include "actors/league/season_calendar/calendar_check.hpp"
#include "actors/league/season_calendar/season_calendar.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

using changed_matches = google::protobuf::RepeatedPtrField<ChangedMatch>;
using calendar_decision = decision<CalendarEvent>;

std::optional<phrase> check_schedule_change(const ScheduleChange& message) {
  for (auto wrong : {check_calendar_keys(message.pyramid(), message.season()),
                     check_decision(message.reason(), {}), check_periods(message.close())})
    if (wrong)
      return wrong;
  if (message.divisions_size() > max_calendar_divisions)
    return phrase("calendar.change-too-many-divisions",
                  "One change can cover at most {most} divisions.",
                  {{"most", max_calendar_divisions}});
  std::set<std::string_view> seen;
  int matches = 0;
  for (const auto& division : message.divisions()) {
    if (auto wrong = check_key(field_names::division_key, division.league()))
      return wrong;
    if (!seen.insert(division.league()).second)
      return "A division is listed twice. List it once, with all of its matches.";
    matches += division.matches_size();
  }
  if (matches > max_schedule_matches)
    return phrase("calendar.change-too-many-matches",
                  "One change can cover at most {most} matches. Make it in several parts.",
                  {{"most", max_schedule_matches}});
  if (matches == 0 && message.close().empty())
    return phrase("calendar.change-empty",
                  "Choose at least one match to change or one date to close.");
  return std::nullopt;
}

/// The periods of a request that the calendar does not list yet.
google::protobuf::RepeatedPtrField<DateRange> newly_closed(const Calendar& calendar,
                                                           const ScheduleChange& request) {
  std::set<std::pair<std::string_view, std::string_view>> known;
  const auto is_new = [&known](const DateRange& x) {
    return known.emplace(x.start(), x.end().empty() ? x.start() : x.end()).second;
  };
  std::ranges::for_each(calendar.closed(), is_new);
  google::protobuf::RepeatedPtrField<DateRange> result;
  for (const auto& range : request.close())
    if (is_new(range))
      *result.Add() = range;
  return result;
}

changed_matches inverse_of(changed_matches matches) {
  for (auto& match : matches)
    match.mutable_before()->Swap(match.mutable_after());
  return matches;
}

ScheduleStep step_of(const ScheduleOperation& operation, const std::string& league) {
  ScheduleStep step;
  step.set_league(league);
  step.set_season(operation.request().season());
  step.set_operation(operation.number());
  step.mutable_mark()->set_pyramid(operation.request().pyramid());
  step.mutable_mark()->set_change(operation.undoes() > 0 ? operation.undoes() : operation.number());
  step.mutable_mark()->set_undone(operation.undoes() > 0);
  return step;
}

CalendarEvent::Advanced& enter_phase(const ScheduleOperation& operation,
                                     ScheduleOperation::Phase phase, calendar_decision& result) {
  auto& advanced = *result.events.emplace_back().mutable_advanced();
  advanced.set_operation(operation.number());
  advanced.set_phase(phase);
  return advanced;
}

/// Asks each division what its part of the request would change.
void check_divisions(const ScheduleOperation& operation, calendar_decision& result) {
  auto& advanced = enter_phase(operation, ScheduleOperation::CHECKING, result);
  for (const auto& division : operation.request().divisions()) {
    auto step = step_of(operation, division.league());
    step.set_preview(true);
    step.set_reason(operation.request().reason());
    *step.mutable_changes() = division.matches();
    advanced.add_waiting(division.league());
    result.send(std::move(step));
  }
}

/// Sends each division its share of `matches`.
void send_matches(const ScheduleOperation& operation, ScheduleOperation::Phase phase,
                  const changed_matches& matches, calendar_decision& result) {
  std::map<std::string, changed_matches> shares;
  for (const auto& match : matches)
    *shares[match.league()].Add() = match;
  auto& advanced = enter_phase(operation, phase, result);
  for (auto& [league, share] : shares) {
    auto step = step_of(operation, league);
    step.set_preview(phase == ScheduleOperation::CHECKING);
    if (phase == ScheduleOperation::ROLLING_BACK)
      step.mutable_mark()->set_undone(!step.mark().undone());
    *step.mutable_matches() = std::move(share);
    advanced.add_waiting(league);
    result.send(std::move(step));
  }
}

/// In the order of the request, whichever division answered first.
changed_matches in_request_order(const ScheduleOperation& operation) {
  changed_matches result;
  for (const auto& division : operation.request().divisions())
    for (const auto& match : operation.matches())
      if (match.league() == division.league())
        *result.Add() = match;
  return result;
}

/// Ends an operation that no division refused, and returns its answer.
ChangedMatches complete(const CalendarState& state, const ScheduleOperation& operation,
                        calendar_decision& result) {
  result.events.emplace_back().set_finished(operation.number());
  StoredChange change;
  change.set_number(operation.number());
  change.set_reason(operation.request().reason());
  *change.mutable_matches() = in_request_order(operation);
  *change.mutable_closed() = newly_closed(state.calendar(), operation.request());
  auto answer = as_told(change.matches());
  if (operation.undoes() > 0) {
    result.events.emplace_back().set_undone(operation.undoes());
    answer.set_change(operation.undoes());
  } else if (!operation.request().preview()
             && !(change.matches().empty() && change.closed().empty())) {
    answer.set_change(change.number());
    *result.events.emplace_back().mutable_changed() = std::move(change);
  }
  return answer;
}

void give_up(const ScheduleOperation& operation, refusal why, calendar_decision& result) {
  result.events.emplace_back().set_finished(operation.number());
  result.refuse_later(operation.command(), why.code, std::move(why.text));
}

/// Every division has answered in the operation's phase.
void end_phase(const CalendarState& state, const ScheduleOperation& operation,
               calendar_decision& result) {
  const auto has_matches = !operation.matches().empty();
  if (operation.code() == OK) {
    if (operation.phase() == ScheduleOperation::CHECKING && has_matches
        && !operation.request().preview())
      send_matches(operation, ScheduleOperation::APPLYING, operation.matches(), result);
    else
      result.answer_later(operation.command(), complete(state, operation, result));
  } else if (operation.phase() == ScheduleOperation::APPLYING && has_matches) {
    send_matches(operation, ScheduleOperation::ROLLING_BACK, inverse_of(operation.matches()),
                 result);
  } else {
    give_up(operation,
            {static_cast<ErrorCode>(operation.code()),
             phrase::restored(operation.text(), operation.phrase())},
            result);
  }
}

tl::expected<ScheduleOperation, refusal> start_operation(const CalendarState& state,
                                                         const header& head) {
  if (state.operations_size() >= max_schedule_operations)
    return refuse(OVERLOADED,
                  phrase("calendar.busy",
                         "Too many schedule changes are in progress. Try again in a few seconds."));
  ScheduleOperation operation;
  operation.set_number(state.last_operation() + 1);
  operation.set_command(head.id);
  return operation;
}

} // namespace

decided<CalendarEvent> season_calendar::decide(const state& now, const ScheduleChange& message,
                                               const header& head) {
  if (auto wrong = check_schedule_change(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (now.calendar().closed_size() + newly_closed(now.calendar(), message).size() > max_date_ranges)
    return refuse(
      INVALID_ARGUMENT,
      phrase(
        "calendar.too-many-closed-dates",
        "The calendar can have at most {most} closed dates or periods. Combine or remove some.",
        {{"most", max_date_ranges}}));
  auto operation = start_operation(now, head);
  if (!operation)
    return tl::unexpected{operation.error()};
  auto& divisions = *(*operation->mutable_request() = message).mutable_divisions();
  divisions.erase(
    std::remove_if(divisions.begin(), divisions.end(), [](auto& x) { return x.matches().empty(); }),
    divisions.end());
  decision<event> result;
  *result.events.emplace_back().mutable_started() = *operation;
  if (divisions.empty())
    return std::move(result.answer_with(complete(now, *operation, result)));
  if (std::ranges::all_of(divisions,
                          [&](auto& x) { return pyramid_of(x.league()) == message.pyramid(); })) {
    check_divisions(*operation, result);
  } else {
    ScheduleDivisions question;
    question.set_pyramid(message.pyramid());
    question.set_season(message.season());
    question.set_operation(operation->number());
    result.send(std::move(question));
  }
  return std::move(result.defer());
}

decided<CalendarEvent> season_calendar::decide(const state& now, const ScheduleUndo& message,
                                               const header& head) {
  const auto change = std::ranges::find(now.changes(), message.change(), &StoredChange::number);
  if (change == now.changes().end())
    return refuse(NOT_FOUND, phrase("calendar.cannot-undo",
                                    "This schedule change cannot be undone: it has already been "
                                    "undone, is too old, or does not exist."));
  const auto is_listed = [&message](const ChangedMatch& x) {
    return std::ranges::count(message.leagues(), x.league()) > 0;
  };
  if (!message.leagues().empty()
      && (!change->closed().empty() || !std::ranges::all_of(change->matches(), is_listed)))
    return refuse(FORBIDDEN, phrase("calendar.undo-beyond-competitions",
                                    "This change also affects other competitions. Ask an "
                                    "administrator to undo it."));
  if (std::ranges::count(now.operations(), message.change(), &ScheduleOperation::undoes) > 0)
    return refuse(CONFLICT, phrase("calendar.undo-in-progress",
                                   "This schedule change is already being undone."));
  auto operation = start_operation(now, head);
  if (!operation)
    return tl::unexpected{operation.error()};
  operation->set_undoes(message.change());
  auto& request = *operation->mutable_request();
  request.set_pyramid(message.pyramid());
  request.set_season(message.season());
  for (const auto& match : change->matches())
    if (std::ranges::count(request.divisions(), match.league(), &DivisionChanges::league) == 0)
      request.add_divisions()->set_league(match.league());
  decision<event> result;
  *result.events.emplace_back().mutable_started() = *operation;
  if (change->matches().empty())
    return std::move(result.answer_with(complete(now, *operation, result)));
  send_matches(*operation, ScheduleOperation::CHECKING, inverse_of(change->matches()), result);
  return std::move(result.defer());
}

decided<CalendarEvent> season_calendar::decide(const state& now,
                                               const ScheduleDivisionsListed& message,
                                               const header&) {
  decision<event> result;
  const auto operation
    = std::ranges::find(now.operations(), message.operation(), &ScheduleOperation::number);
  if (operation == now.operations().end() || operation->phase() != ScheduleOperation::LISTING)
    return result;
  const auto& divisions = operation->request().divisions();
  // A league does not list cups, so any competition of a tenant that has joined it is accepted.
  const auto foreign = std::ranges::find_if(divisions, [&message](auto& x) {
    const auto tenant = pyramid_of(x.league());
    return tenant != message.pyramid()
           && std::ranges::count(message.leagues(), tenant, pyramid_of) == 0;
  });
  if (foreign == divisions.end())
    check_divisions(*operation, result);
  else
    give_up(*operation,
            {INVALID_ARGUMENT,
             phrase("calendar.foreign-division",
                    "\"{division}\" is not a division of this league. Nothing was changed.",
                    {{"division", foreign->league()}})},
            result);
  return result;
}

decided<CalendarEvent> season_calendar::decide(const state& now, const ScheduleStepDone& message,
                                               const header&) {
  decision<event> result;
  const auto operation
    = std::ranges::find(now.operations(), message.operation(), &ScheduleOperation::number);
  if (operation == now.operations().end()
      || std::ranges::count(operation->waiting(), message.league()) == 0)
    return result;
  *result.events.emplace_back().mutable_answered() = message;
  state next;
  *next.add_operations() = *operation;
  apply(next, result.events.back());
  if (next.operations(0).waiting().empty())
    end_phase(now, next.operations(0), result);
  return result;
}

} // namespace touchline::actors
