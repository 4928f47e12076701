#include "actors/league/compatibility/copied_suspensions.hpp"

#include "actors/league/match_desk/carried/suspension_parts.hpp"
#include "messages/league/matches/match_sheets.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using suspension_list = google::protobuf::RepeatedPtrField<Suspension>;

std::vector<Suspension> one_copy_per_player(const suspension_list& parts) {
  std::vector<Suspension> copies;
  for (const auto& part : parts) {
    const auto copy = std::ranges::find_if(copies, [&part](const Suspension& x) {
      return x.team() == part.team() && are_for_same_player(x, part);
    });
    if (copy == copies.end())
      copies.push_back(part);
    else
      add_to_suspension(part, *copy);
  }
  return copies;
}

bool is_same_copy(const Suspension& a, const Suspension& b) {
  return are_for_same_player(a, b) && a.matches() == b.matches() && a.reason() == b.reason();
}

} // namespace

void copy_suspensions(const DeskCarry& carry, const std::string& time_zone,
                      decision<MatchDeskEvent>& result) {
  for (const auto& x : one_copy_per_player(carry.suspensions())) {
    // Nothing would ever end a copy for a team that has left.
    if (x.has_seasons_without_team())
      continue;
    PlayerSuspend message;
    message.set_league(carry.league());
    message.set_season(carry.season());
    message.set_time_zone(time_zone);
    message.set_team(x.team());
    message.set_player(x.player());
    message.set_name(x.name());
    message.set_matches(x.matches());
    message.set_reason(x.reason());
    message.set_this_competition_only(x.this_competition_only());
    result.send(std::move(message));
  }
}

std::vector<Suspension> without_copied_suspensions(const DeskCarry& carry,
                                                   std::vector<Suspension>& decided) {
  std::vector<Suspension> parts{carry.suspensions().begin(), carry.suspensions().end()};
  if (carry.copied().empty())
    return parts;
  const auto due = one_copy_per_player(carry.suspensions());
  for (const auto& copy : one_copy_per_player(carry.copied())) {
    const auto is_still_due
      = std::ranges::any_of(due, [&copy](const Suspension& x) { return is_same_copy(x, copy); });
    const auto stored = std::ranges::find_if(decided, [&copy](const Suspension& x) {
      return x.number() == 0 && x.carried_from().empty() && is_same_copy(x, copy);
    });
    if (!is_still_due && stored != decided.end())
      decided.erase(stored);
    else
      std::erase_if(parts, [&copy](const Suspension& x) {
        return are_for_same_player(x, copy) && have_common_origin(x, copy);
      });
  }
  return parts;
}

} // namespace touchline::actors
