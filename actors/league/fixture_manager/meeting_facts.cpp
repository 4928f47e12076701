#include "actors/league/fixture_manager/meeting_facts.hpp"

#include "actors/league/compatibility/old_meetings.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

void note_extra_matches(const FixtureManagerEvent::Changed& changed, FixtureManagerState& season) {
  const auto& rules = season.rules();
  const auto is_added = [&](const Fixture& x) {
    return std::cmp_greater(x.number(), season.fixtures_size()) && counts_in_table(rules, x);
  };
  if (rules.cup() || has_split_already(rules) || std::ranges::none_of(changed.fixtures(), is_added))
    return;
  std::map<uint32_t, const Fixture*> matches;
  for (const auto* list : {&season.fixtures(), &changed.fixtures()})
    for (const auto& x : *list)
      matches[x.number()] = &x;
  std::map<std::pair<std::string_view, std::string_view>, uint32_t> meetings;
  for (const auto& [number, x] : matches)
    if (counts_in_table(rules, *x)
        && ++meetings[std::minmax(x->home(), x->away())] > usual_meetings(rules) && is_added(*x)) {
      auto& extra = *season.mutable_division()->add_extra_matches();
      extra.set_number(number);
      extra.set_meetings(usual_meetings(rules));
    }
}

/// A match that counts fits the present number of meetings.
void forget_missed_reductions(FixtureManagerState& season) {
  for (int i = 0; i < season.division().missed_reductions_size(); ++i)
    if (season.division().missed_reductions(i) > 0
        && counts_in_table(season.rules(), season.fixtures(i)))
      season.mutable_division()->set_missed_reductions(i, 0);
}

void note_reduction(FixtureManagerState& season) {
  auto& missed = *season.mutable_division()->mutable_missed_reductions();
  missed.Resize(season.fixtures_size(), 0);
  for (int i = 0; i < missed.size(); ++i)
    if (!counts_in_table(season.rules(), season.fixtures(i)))
      missed[i] = std::max(missed[i], usual_meetings(season.rules()));
}

} // namespace

std::set<uint32_t> extra_matches(const FixtureManagerState& season, uint32_t meetings) {
  auto numbers = old_extra_matches(season, meetings);
  for (const auto& x : season.division().extra_matches())
    if (x.meetings() == meetings)
      numbers.insert(x.number());
  return numbers;
}

bool missed_reduction(const FixtureManagerState& season, const Fixture& match) {
  const auto& missed = season.division().missed_reductions();
  if (missed.empty())
    return missed_old_reduction(season, match);
  return is_surplus(match)
         || (std::cmp_less_equal(match.number(), missed.size())
             && missed[static_cast<int>(match.number()) - 1] > usual_meetings(season.rules()));
}

void note_meeting_facts(const FixtureManagerEvent& event, FixtureManagerState& season) {
  const auto has_rules = event.has_ruled() || event.has_rules_replaced();
  // Until the first ruling, older releases may apply the same events.
  if (season.rulings().last() == 0 || !(has_rules || event.has_changed() || event.has_division()))
    return;
  forget_missed_reductions(season);
  note_extra_matches(event.changed(), season);
  const auto& rules = event.has_ruled() ? event.ruled() : event.rules_replaced();
  if (has_rules && usual_meetings(rules) < usual_meetings(season.rules()))
    note_reduction(season);
}

} // namespace touchline::actors
