#include "actors/league/referee_manager/referee_manager.hpp"

#include "actors/league/league_values.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/seen_revision.hpp"

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

const std::string& last_date(const UnavailableDates& dates) {
  return dates.end().empty() ? dates.start() : dates.end();
}

std::optional<phrase> check_availability(const AvailabilitySet& message) {
  if (auto wrong = check_account(message.account()))
    return wrong;
  if (const auto own = tenant_of_account(message.account());
      !own.empty() && own != message.pyramid())
    return phrase("availability.other-league",
                  "This account belongs to {league, league}. Save its dates in that league.",
                  {{"league", own}});
  if (message.unavailable_size() > max_unavailable_periods)
    return phrase("availability.too-many-periods",
                  "A referee can have at most {most} unavailable dates or periods. Remove some.",
                  {{"most", max_unavailable_periods}});
  for (const auto& dates : message.unavailable())
    if (auto wrong = check_date_range(as_date_range(dates)))
      return wrong;
  return std::nullopt;
}

Availability merged_periods(const AvailabilitySet& message) {
  std::vector<UnavailableDates> all{message.unavailable().begin(), message.unavailable().end()};
  std::ranges::stable_sort(all, {}, &UnavailableDates::start);
  Availability out;
  out.set_account(message.account());
  UnavailableDates* open = nullptr;
  for (const auto& dates : all) {
    if (!open || last_date(*open) < dates.start()) {
      open = out.add_unavailable();
      open->set_start(dates.start());
    }
    if (last_date(*open) < last_date(dates))
      open->set_end(last_date(dates));
  }
  return out;
}

Availability with_revision(Availability referee) {
  referee.set_revision(content_revision(referee));
  return referee;
}

} // namespace

DateRange as_date_range(const UnavailableDates& dates) {
  DateRange range;
  range.set_start(dates.start());
  range.set_end(dates.end());
  return range;
}

Availability availability_of(const RefereeManagerState& state, const std::string& account) {
  const auto stored = std::ranges::find(state.referees(), account, &Availability::account);
  auto out = stored == state.referees().end() ? Availability{} : *stored;
  out.set_account(account);
  return with_revision(std::move(out));
}

bool is_unavailable(const Availability& referee, const std::string& date) {
  return std::ranges::any_of(referee.unavailable(), [&date](const UnavailableDates& dates) {
    return is_in_range(as_date_range(dates), date);
  });
}

decided<RefereeManagerEvent> referee_manager::decide(const state& present,
                                                     const AvailabilitySet& message,
                                                     const header&) {
  if (auto wrong = check_availability(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto before = availability_of(present, message.account());
  static constexpr field_name subject{"availability.subject", "The list of unavailable dates"};
  if (auto stale = check_seen_revision(
        message, [&before] { return before.revision(); }, subject))
    return tl::unexpected{*stale};
  event change;
  const auto& after = *change.mutable_saved() = merged_periods(message);
  if (before.unavailable().empty() && !after.unavailable().empty()
      && present.referees_size() >= max_unavailable_referees)
    return refuse(CONFLICT, phrase("availability.too-many-referees",
                                   "A league can store dates for at most {most} referees. Ask the "
                                   "league to remove the dates of former referees.",
                                   {{"most", max_unavailable_referees}}));
  decision<event> result;
  const auto reply = with_revision(after);
  result.answer_with(reply);
  if (reply.SerializeAsString() != before.SerializeAsString())
    result.record(std::move(change));
  return result;
}

decided<RefereeManagerEvent> referee_manager::decide(const state& present,
                                                     const AvailabilityGet& message,
                                                     const header&) {
  return decision<event>{}.answer_with(availability_of(present, message.account()));
}

decided<RefereeManagerEvent> referee_manager::decide(const state& present, const AvailabilityList&,
                                                     const header&) {
  Availabilities reply;
  for (const auto& referee : present.referees())
    *reply.add_referees() = with_revision(referee);
  return decision<event>{}.answer_with(reply);
}

decided<RefereeManagerEvent> referee_manager::decide(const state& present,
                                                     const InfoAccountDeleted& message,
                                                     const header&) {
  decision<event> result;
  if (!availability_of(present, message.account()).unavailable().empty())
    result.events.emplace_back().mutable_saved()->set_account(message.account());
  return result;
}

void referee_manager::apply(state& present, const event& change) {
  auto& all = *present.mutable_referees();
  const auto& saved = change.saved();
  if (const auto old = std::ranges::find(all, saved.account(), &Availability::account);
      old != all.end())
    all.erase(old);
  if (saved.unavailable().empty())
    return;
  const auto place
    = std::ranges::lower_bound(all, saved.account(), {}, &Availability::account) - all.begin();
  *all.Add() = saved;
  std::rotate(all.begin() + place, all.end() - 1, all.end());
}

} // namespace touchline::actors
