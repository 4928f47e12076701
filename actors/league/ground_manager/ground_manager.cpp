#include "actors/league/ground_manager/ground_manager.hpp"

#include "actors/league/closure_times.hpp"
#include "actors/league/team_groups.hpp"
#include "messages/league/field_mask.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <set>
#include <unordered_set>

namespace touchline::actors {

namespace {

using event = GroundManagerEvent;
using grounds = team_groups<Ground, &Ground::ground_id, event>;

grounds grounds_of(const GroundManagerState& present) {
  return {present.grounds(), "ground"};
}

std::optional<phrase> check_pitches(const Ground& ground) {
  if (ground.pitches_size() > max_pitches)
    return phrase("ground.too-many-pitches", "A ground can have at most {limit} pitches.",
                  {{"limit", max_pitches}});
  std::set<std::string> names;
  for (const auto& pitch : ground.pitches()) {
    if (auto wrong = check_name(field_names::pitch_name, pitch))
      return wrong;
    if (!names.insert(comparable_name(pitch)).second)
      return phrase("ground.pitch-twice",
                    "Two pitches are called {pitch}. Give them different names.",
                    {{"pitch", pitch}});
  }
  return std::nullopt;
}

std::optional<phrase> check_pitch_closure(const Ground& ground, const PitchClosure& closure) {
  if (!find_pitch(ground, closure.pitch()))
    return phrase("ground.closed-pitch-unknown",
                  "{ground} has no pitch called \"{pitch}\". Choose one of its pitches, or close "
                  "the whole ground.",
                  {{"ground", excerpt(ground.name())}, {"pitch", excerpt(closure.pitch())}});
  return check_closure(closure.dates());
}

void drop_closures_of_removed_pitches(const Ground& before, Ground& after) {
  const auto is_removed = [&](const PitchClosure& x) {
    return !find_pitch(after, x.pitch())
           && std::ranges::count(before.closed_pitches(), x.pitch(), &PitchClosure::pitch) > 0;
  };
  auto& all = *after.mutable_closed_pitches();
  all.erase(std::remove_if(all.begin(), all.end(), is_removed), all.end());
}

std::optional<phrase> check_ground(const Ground& ground) {
  constexpr field_name address{"ground.address", "The address"};
  if (auto wrong = check_closures(ground))
    return wrong;
  if (!ground.address().empty())
    if (auto wrong = check_name(address, ground.address()))
      return wrong;
  return check_pitches(ground);
}

/// An address is often pasted with its line breaks.
std::string on_one_line(const std::string& address) {
  std::string out;
  for (size_t at = 0; at < address.size();) {
    const auto end = std::min(address.find_first_of("\r\n", at), address.size());
    const auto line = std::string_view{address}.substr(at, end - at);
    if (const auto first = line.find_first_not_of(" \t,"); first != std::string_view::npos)
      out.append(out.empty() ? "" : ", ")
        .append(line.substr(first, line.find_last_not_of(" \t,") + 1 - first));
    at = end + 1;
  }
  return out;
}

decided<event> save_ground(const GroundManagerState& present, Ground ground) {
  ground.set_address(on_one_line(ground.address()));
  if (auto wrong = check_ground(ground))
    return refuse(INVALID_ARGUMENT, *wrong);
  for (auto& x : *ground.mutable_closed_pitches())
    x.set_pitch(ground.pitches(find_pitch(ground, x.pitch()).value_or(0)));
  return grounds_of(present).save(std::move(ground));
}

} // namespace

std::optional<phrase> check_closures(const Ground& ground) {
  if (ground.closed_size() + ground.closed_pitches_size() > max_ground_closures)
    return phrase("ground.too-many-closures",
                  "A ground can have at most {limit} closures. Remove some that are in the past.",
                  {{"limit", max_ground_closures}});
  for (const auto& range : ground.closed())
    if (auto wrong = check_closure(range))
      return wrong;
  for (const auto& x : ground.closed_pitches())
    if (auto wrong = check_pitch_closure(ground, x))
      return wrong;
  return std::nullopt;
}

std::optional<int> find_pitch(const Ground& ground, const std::string& name) {
  const auto& all = ground.pitches();
  if (name.empty())
    return std::nullopt;
  auto at = std::ranges::find(all, name);
  if (at == all.end())
    at = std::ranges::find(all, comparable_name(name), comparable_name);
  if (at == all.end()) {
    const auto ends_alike = [ending = ' ' + comparable_name(name)](const std::string& x) {
      return comparable_name(x).ends_with(ending);
    };
    if (std::ranges::count_if(all, ends_alike) == 1)
      at = std::ranges::find_if(all, ends_alike);
  }
  return at == all.end() ? std::nullopt : std::optional{static_cast<int>(at - all.begin())};
}

decided<event> ground_manager::decide(const state& present, const GroundCreate& message,
                                      const header&) {
  const auto key = grounds_of(present).new_key(message.ground_id(), message.name(), max_grounds);
  if (!key)
    return tl::unexpected{key.error()};
  Ground ground;
  ground.set_ground_id(*key);
  ground.set_name(message.name());
  ground.set_address(message.address());
  *ground.mutable_pitches() = message.pitches();
  *ground.mutable_closed() = message.closed();
  *ground.mutable_closed_pitches() = message.closed_pitches();
  *ground.mutable_teams() = message.teams();
  ground.set_revision(present.removed_revision());
  return save_ground(present, std::move(ground));
}

decided<event> ground_manager::decide(const state& present, const GroundUpdate& message,
                                      const header&) {
  const auto before = grounds_of(present).find(message.ground_id(), message);
  if (!before)
    return tl::unexpected{before.error()};
  if (!message.has_ground())
    return refuse(INVALID_ARGUMENT, "Put the fields to change in `ground`.");
  auto ground = with_masked(*before, message.ground(), message.mask());
  if (!ground)
    return tl::unexpected{ground.error()};
  drop_closures_of_removed_pitches(*before, *ground);
  ground->set_ground_id(before->ground_id());
  ground->set_revision(before->revision());
  return save_ground(present, std::move(*ground));
}

decided<event> ground_manager::decide(const state& present, const GroundRemove& message,
                                      const header&) {
  return grounds_of(present).find(message.ground_id(), message).and_then(grounds::remove);
}

decided<event> ground_manager::decide(const state& present, const GroundList& message,
                                      const header&) {
  const std::unordered_set<std::string_view> teams{message.teams().begin(), message.teams().end()};
  std::unordered_set<std::string> names{message.grounds().begin(), message.grounds().end()};
  // A ground's ID is usually made from its name, so this also finds another spelling of the name.
  for (const auto& x : message.grounds())
    names.insert(league::team_key(x));
  Grounds reply;
  for (const auto& x : present.grounds())
    if ((teams.empty() && names.empty()) || names.contains(x.ground_id())
        || names.contains(x.name())
        || std::ranges::any_of(x.teams(), [&teams](const auto& id) { return teams.contains(id); }))
      *reply.add_grounds() = x;
  return decision<event>{}.answer_with(reply);
}

decided<event> ground_manager::decide(const state& present, const InfoTeamCarried& message,
                                      const header&) {
  return grounds_of(present).rename_team(
    team_id(message.pyramid(), message.league(), message.team()), message.to_team());
}

void ground_manager::apply(state& present, const event& change) {
  present.set_removed_revision(
    grounds::apply(*present.mutable_grounds(), present.removed_revision(), change));
}

} // namespace touchline::actors
