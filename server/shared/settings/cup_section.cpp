#include "server/shared/settings/cup_section.hpp"

#include "league/cups/cup_format.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace touchline::server {

namespace {

template <class Value>
using cup_choices = std::array<std::pair<std::string_view, Value>, 3>;

constexpr cup_choices<DrawMethod> cup_draw_names{
  {{"each-round", DRAW_EACH_ROUND}, {"bracket", DRAWN_BRACKET}, {"seeded", SEEDED_BRACKET}}};
constexpr cup_choices<TieFormat> cup_tie_names{
  {{"one-match", ONE_MATCH}, {"replay", REPLAY}, {"two-legs", TWO_LEGS}}};

/// The first choice is the default.
template <class Value>
Value read_cup_choice(nodes::settings_section& from, const std::string& key,
                      const cup_choices<Value>& choices) {
  const auto text = from.text_or(key, std::string{choices.front().first});
  std::string names;
  for (const auto& [name, value] : choices) {
    if (name == text)
      return value;
    names.append(names.empty() ? "\"" : ", \"").append(name).append("\"");
  }
  from.refuse(key, "must be one of " + names + ", not \"" + excerpt(text) + '"');
  return choices.front().second;
}

std::vector<cup_entry> read_cup_entries(nodes::settings_section& from,
                                        const PyramidCreate& pyramid) {
  constexpr auto last_round = static_cast<int64_t>(cups::max_cup_rounds);
  std::vector<cup_entry> out;
  for (auto& x : from.sections("entries")) {
    const auto tier = x.number("tier", 1, std::max(pyramid.tiers_size(), 1));
    const auto round = x.number_or("round", 1, last_round, 1);
    x.refuse_others();
    if (x.refused("tier") || x.refused("round") || tier < 1)
      continue;
    const cup_entry entry{static_cast<size_t>(tier - 1), static_cast<size_t>(round - 1)};
    if (std::ranges::find(out, entry.tier, &cup_entry::tier) != out.end())
      x.refuse("tier", "must not be listed twice");
    out.push_back(entry);
  }
  if (std::ranges::find(out, 0U, &cup_entry::round) == out.end())
    from.refuse("entries", "must list at least one tier that enters in round 1");
  std::ranges::stable_sort(out, {}, &cup_entry::tier);
  return out;
}

} // namespace

cup_configuration default_cup(const PyramidCreate& pyramid) {
  cup_configuration out{"League Cup", DRAW_EACH_ROUND, {}, {}};
  out.rules.set_extra_time(true);
  for (int tier = 0; tier < pyramid.tiers_size(); ++tier)
    out.entries.push_back({static_cast<size_t>(tier), 0});
  return out;
}

tl::expected<size_t, std::string> count_cup_rounds(const cup_configuration& cup,
                                                   const PyramidCreate& pyramid) {
  cups::cup_format format;
  cups::team teams = 0;
  for (const auto& entry : cup.entries) {
    format.rounds.resize(std::max(format.rounds.size(), entry.round + 1));
    for (int i = 0; i < pyramid.tiers(static_cast<int>(entry.tier)).teams_size(); ++i)
      format.rounds[entry.round].entrants.push_back(teams++);
  }
  if (std::cmp_greater(teams, cups::max_cup_teams))
    return tl::unexpected{"A cup can have at most " + std::to_string(cups::max_cup_teams)
                          + " teams, not " + std::to_string(teams)
                          + ". List fewer tiers in pyramid.cup.entries."};
  const auto planned = cups::plan_rounds(std::move(format));
  if (!planned)
    return tl::unexpected<std::string>{planned.error()};
  return planned->rounds.size();
}

cup_configuration read_cup_section(nodes::settings_section from, const PyramidCreate& pyramid) {
  auto out = default_cup(pyramid);
  out.name = from.text_or("name", out.name);
  if (check_name("The name", out.name))
    from.refuse("name", "is not a valid name");
  out.draw = read_cup_choice(from, "draw", cup_draw_names);
  out.rules.set_format(read_cup_choice(from, "ties", cup_tie_names));
  auto extra_time = out.rules.extra_time();
  auto away_goals = false;
  from.optional_flag("extra-time", extra_time);
  from.optional_flag("away-goals", away_goals);
  if (away_goals && out.rules.format() != TWO_LEGS)
    from.refuse("away-goals", "needs ties = \"two-legs\"");
  out.rules.set_extra_time(extra_time);
  out.rules.set_away_goals(away_goals);
  if (from.has("entries"))
    out.entries = read_cup_entries(from, pyramid);
  from.refuse_others();
  return out;
}

} // namespace touchline::server
