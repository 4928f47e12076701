#include "actors/league/match_desk/registrations.hpp"

#include "actors/league/match_desk/age_checks.hpp"
#include "messages/league/privacy/removed_person.hpp"

#include <algorithm>
#include <map>

namespace touchline::actors {

namespace {

bool is_rejection(const Registration& x) {
  return x.state() == REJECTED;
}

} // namespace

earlier_decisions::earlier_decisions(const MatchDeskState& desk) : people_{desk.people()} {
  const auto add_all = [this](const auto& registrations) {
    for (const auto& x : registrations)
      if (x.state() != WANTED && people_.is_linked(x.player()))
        decided_.push_back(&x);
  };
  add_all(desk.registrations());
  for (const auto& record : desk.shared())
    add_all(record.registered().registrations());
}

const Registration* earlier_decisions::find(const std::string& key,
                                            bool (*is_meant)(const Registration&)) const {
  const auto person = people_.person_of(key);
  const auto at = std::ranges::find_if(decided_, [&](const Registration* x) {
    return is_meant(*x) && people_.person_of(x->player()) == person;
  });
  return at == decided_.end() ? nullptr : *at;
}

std::vector<Registration> earlier_decisions::approvals_for(const std::string& team) const {
  std::vector<Registration> all;
  for (const auto* x : decided_)
    for (const auto& key : people_.ids_of(x->player()))
      if (people_.plays_for(key, team)
          && (x->team() == team || people_.has_moved_with(key, x->team()))
          && !find(key, is_rejection)) {
        auto& followed = all.emplace_back(*x);
        followed.set_team(team);
        followed.set_player(key);
      }
  return all;
}

std::optional<EarlierRejection> earlier_decisions::rejection_of(const Registration& x) const {
  const auto* rejected = is_rejection(x) ? nullptr : find(x.player(), is_rejection);
  if (!rejected || !people_.plays_for(x.player(), x.team()))
    return std::nullopt;
  EarlierRejection out;
  out.set_team(rejected->team());
  out.set_reason(rejected->reason());
  return out;
}

Registration earlier_decisions::with_dispensation(Registration x) const {
  const auto* granted = find(x.player(), [](const Registration& y) { return y.dispensation(); });
  if (granted && x.state() == WANTED) {
    x.set_dispensation(true);
    x.set_age(granted->age());
  }
  return x;
}

std::vector<Registration> registrations_for(const MatchDeskState& desk, const std::string& team) {
  const earlier_decisions earlier{desk};
  std::vector<Registration> all;
  for (const auto& x : desk.registrations())
    if (x.team() == team)
      all.push_back(earlier.with_dispensation(x));
  for (const auto& record : desk.shared())
    for (const auto& x : record.registered().registrations()) {
      if (x.team() != team)
        continue;
      const auto own = std::ranges::find(all, x.player(), &Registration::player);
      if (own == all.end())
        all.push_back(x);
      else if (own->state() == WANTED && x.state() == REGISTERED)
        *own = x;
    }
  for (auto& x : earlier.approvals_for(team))
    if (std::ranges::count(all, x.player(), &Registration::player) == 0)
      all.push_back(std::move(x));
  return all;
}

std::vector<Registration> shown_registrations(const MatchDeskState& desk, const std::string& team) {
  const team_ages ages{desk, team};
  auto all = registrations_for(desk, team);
  std::erase_if(all, [](const Registration& x) { return is_removed_name(x.name()); });
  for (auto& x : all) {
    x = ages.shown(std::move(x));
    x.clear_rejected_before();
  }
  return all;
}

std::vector<Registration> undecided_registrations(const MatchDeskState& desk) {
  const earlier_decisions earlier{desk};
  std::map<std::string, team_ages> ages;
  std::vector<Registration> all;
  for (const auto& stored : desk.registrations()) {
    if (is_removed_name(stored.name()))
      continue;
    auto x = ages.try_emplace(stored.team(), desk, stored.team())
               .first->second.shown(earlier.with_dispensation(stored));
    // An approval stores the rejection that it overruled.
    x.clear_rejected_before();
    if (auto rejection = earlier.rejection_of(x); rejection && !stored.has_rejected_before())
      *x.mutable_rejected_before() = std::move(*rejection);
    if (x.state() == WANTED
        || (x.state() == REGISTERED && (needs_dispensation(x) || x.has_rejected_before())))
      all.push_back(std::move(x));
  }
  return all;
}

} // namespace touchline::actors
