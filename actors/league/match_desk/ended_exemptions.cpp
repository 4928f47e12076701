#include "actors/league/match_desk/ended_exemptions.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/served_matches.hpp"

#include <algorithm>
#include <tuple>

namespace touchline::actors {

namespace {

/// A match of this desk or a linked one, as suspensions see it. Empty if there is none.
SharedRecord::Match exempted_match(const MatchDeskState& desk, const EndedExemption& x) {
  if (x.league() == desk.league())
    return match_for_suspensions(match_or_none(desk, x.number()));
  const auto record = std::ranges::find(desk.shared(), x.league(), &SharedRecord::league);
  if (record != desk.shared().end())
    for (const auto& match : record->matches())
      if (match.fixture().number() == x.number())
        return match;
  return {};
}

bool is_exemption_from(const EndedExemption& x, const Suspension& suspension) {
  return suspension.number() == 0 && suspension.team() == x.team()
         && suspension.player() == x.player() && suspension.name() == x.name()
         && suspension.date() == x.date();
}

bool has_exemption(const MatchDeskState& desk, const Suspension& suspension,
                   const EndedExemption& x) {
  if (x.league() == desk.league())
    return std::ranges::contains(suspension.already_played(), x.number());
  return std::ranges::any_of(suspension.played_elsewhere(), [&x](const auto& other) {
    return other.league() == x.league() && other.number() == x.number();
  });
}

void add_ended_exemptions(const MatchDeskState& before, const MatchDeskState& after,
                          const Suspension& earlier, MatchDeskEvent::ExemptionsChanged& change) {
  EndedExemption x;
  x.set_team(earlier.team());
  x.set_player(earlier.player());
  x.set_name(earlier.name());
  x.set_date(earlier.date());
  const auto present = std::ranges::find_if(
    after.suspensions(), [&x](const Suspension& other) { return is_exemption_from(x, other); });
  const auto add_if_ended = [&](const std::string& league, uint32_t number) {
    x.set_league(league);
    x.set_number(number);
    if (present != after.suspensions().end() && !has_exemption(after, *present, x))
      (*change.add_ended() = x).set_result_ruling(exempted_match(before, x).result_ruling());
  };
  for (const auto number : earlier.already_played())
    add_if_ended(before.league(), number);
  for (const auto& other : earlier.played_elsewhere())
    add_if_ended(other.league(), other.number());
}

/// The lists keep the order that `discipline` gives them: divisions before cups, each by key.
void resume_exemption(const MatchDeskState& desk, const EndedExemption& x, Suspension& suspension) {
  if (x.league() == desk.league()) {
    suspension.add_already_played(x.number());
    std::ranges::sort(*suspension.mutable_already_played());
    return;
  }
  auto& other = *suspension.add_played_elsewhere();
  other.set_league(x.league());
  other.set_number(x.number());
  std::ranges::sort(*suspension.mutable_played_elsewhere(), {}, [&desk](const auto& match) {
    const auto record = std::ranges::find(desk.shared(), match.league(), &SharedRecord::league);
    return std::tuple{record != desk.shared().end() && record->cup(), match.league(),
                      match.number()};
  });
}

} // namespace

void follow_with_exemptions(const MatchDeskState& before, MatchDeskState& after,
                            decision<MatchDeskEvent>& made) {
  const auto is_news = [](const MatchDeskEvent& x) { return x.has_told() || x.has_shared(); };
  if (std::ranges::none_of(made.events, is_news))
    return;
  MatchDeskEvent::ExemptionsChanged change;
  for (const auto& suspension : before.suspensions())
    add_ended_exemptions(before, after, suspension, change);
  for (const auto& x : after.ended_exemptions())
    if (const auto match = exempted_match(after, x);
        match.fixture().has_score() && match.result_ruling() == x.result_ruling())
      *change.add_resumed() = x;
  if (change.ended().empty() && change.resumed().empty())
    return;
  apply_exemptions(change, after);
  *made.events.emplace_back().mutable_exemptions_changed() = std::move(change);
}

void apply_exemptions(const MatchDeskEvent::ExemptionsChanged& change, MatchDeskState& desk) {
  auto& ended = *desk.mutable_ended_exemptions();
  for (const auto& x : change.resumed()) {
    for (auto& suspension : *desk.mutable_suspensions())
      if (is_exemption_from(x, suspension) && !has_exemption(desk, suspension, x))
        resume_exemption(desk, x, suspension);
    const auto at
      = std::ranges::find(ended, x.SerializeAsString(), &EndedExemption::SerializeAsString);
    if (at != ended.end())
      ended.erase(at);
  }
  ended.MergeFrom(change.ended());
  ended.DeleteSubrange(0, std::max(0, ended.size() - max_ended_exemptions));
}

} // namespace touchline::actors
