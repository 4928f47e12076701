#include "actors/league/fixture_manager/rulings.hpp"

#include "actors/league/ruling_ids.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::actors {

namespace {

/// More than the changes that a calendar can undo.
constexpr int max_ruled_schedule_parts = 64;

/// The granted requests that an undo can open again, the newest ones.
constexpr int max_ruled_grants = 128;

/// Well above the fixtures and play-offs of the largest season.
constexpr size_t max_ruled_match_number = 65'536;

bool is_part_of_ruling(const FixtureManagerEvent& x) {
  return x.has_result() || x.has_changed() || x.has_play_off_round() || x.has_ruled()
         || x.has_rules_replaced() || x.has_league_renamed() || x.has_cup_formatted()
         || x.has_cup_drawn() || x.has_cup_draw_cancelled();
}

const SeasonRulings::Match& rulings_about(const FixtureManagerState& season, uint32_t number) {
  const auto& all = season.rulings().matches();
  return number >= 1 && std::cmp_less_equal(number, all.size())
           ? all[static_cast<int>(number) - 1]
           : SeasonRulings::Match::default_instance();
}

void add_retracted(uint32_t id, SeasonRuling& ruling) {
  if (id != 0 && !std::ranges::contains(ruling.retracts(), id))
    ruling.add_retracts(id);
}

/// Undoing an undo reinstates what that retracted.
void add_undone(const SeasonRuling& earlier, SeasonRuling& ruling) {
  add_retracted(earlier.id(), ruling);
  for (const auto id : earlier.reinstates())
    add_retracted(id, ruling);
  if (earlier.reinstates().empty() && !earlier.retracts().empty())
    *ruling.mutable_reinstates() = earlier.retracts();
}

/// A schedule.change has one step in each season, so a further one undoes the step before it.
void add_named_by_event(const FixtureManagerState& season, const FixtureManagerEvent& event,
                        SeasonRuling& ruling) {
  const auto& parts = season.rulings().schedule_parts();
  const auto part
    = std::ranges::find(parts, event.schedule().change(), &SeasonRulings::SchedulePart::change);
  if (event.has_schedule() && part != parts.end())
    add_undone(part->ruling(), ruling);
  if (event.has_undone())
    add_undone(season.decisions(static_cast<int>(event.undone())).ruling(), ruling);
}

/// Consequences are worked out again, so no ruling is in force about them. An undo is in force only
/// about a match that it does not return to the ruling before.
void add_ruled_matches(const FixtureManagerState& season,
                       const std::vector<FixtureManagerEvent>& events, SeasonRuling& ruling) {
  std::set<uint32_t> numbers;
  for (const auto& x : events) {
    if (x.has_result())
      numbers.insert(x.result().fixture());
    if (!x.follows_bracket() && !x.follows_departures())
      for (const auto& match : x.changed().fixtures())
        numbers.insert(match.number());
  }
  for (const auto number : numbers)
    if (!ruling.reinstates().empty()
        || !std::ranges::contains(ruling.retracts(), ruling_in_force(season, number)))
      ruling.add_matches(number);
}

/// A request awaits an answer again when its grant is retracted, and is granted again with it.
void follow_with_requests(const FixtureManagerState& season, const SeasonRuling& ruling,
                          decision<FixtureManagerEvent>& made) {
  for (auto& x : made.events)
    if (x.requested().state() == GRANTED)
      x.set_granted_by(ruling.id());
  for (const auto& grant : season.rulings().grants()) {
    const auto present
      = std::ranges::find(season.requests(), grant.request().request(), &FixtureRequest::request);
    if (present == season.requests().end())
      continue;
    if (present->state() == GRANTED && std::ranges::contains(ruling.retracts(), grant.ruling())) {
      auto& open = *made.events.emplace_back().mutable_requested() = *present;
      open.set_state(OPEN);
      open.clear_answer();
    } else if (present->state() == OPEN
               && std::ranges::contains(ruling.reinstates(), grant.ruling())) {
      *made.events.emplace_back().mutable_requested() = grant.request();
    }
  }
}

SeasonRuling without_details(SeasonRuling ruling) {
  ruling.clear_matches();
  ruling.clear_terms();
  return ruling;
}

/// Whether an event gives a match a score when it had none, and changes nothing else.
bool is_first_result(const FixtureManagerEvent& event, const FixtureManagerState& season) {
  return event.has_result()
         && !season.fixtures(static_cast<int>(event.result().fixture()) - 1).has_score();
}

void apply_schedule_part(const FixtureManagerEvent& event, SeasonRulings& rulings) {
  auto& parts = *rulings.mutable_schedule_parts();
  const auto change = event.schedule().change();
  if (const auto at = std::ranges::find(parts, change, &SeasonRulings::SchedulePart::change);
      at != parts.end())
    parts.erase(at);
  if (parts.size() >= max_ruled_schedule_parts)
    parts.erase(parts.begin());
  auto& part = *parts.Add();
  part.set_change(change);
  *part.mutable_ruling() = without_details(event.ruling());
}

void apply_grant(const FixtureManagerEvent& event, SeasonRulings& rulings) {
  auto& grants = *rulings.mutable_grants();
  const auto is_earlier = [&event](const SeasonRulings::Grant& x) {
    return x.request().request() == event.requested().request();
  };
  grants.erase(std::remove_if(grants.begin(), grants.end(), is_earlier), grants.end());
  if (grants.size() >= max_ruled_grants)
    grants.erase(grants.begin());
  auto& grant = *grants.Add();
  grant.set_ruling(event.granted_by());
  *grant.mutable_request() = event.requested();
}

} // namespace

uint32_t ruling_in_force(const FixtureManagerState& season, uint32_t number) {
  const auto& all = rulings_about(season, number).in_force();
  return all.empty() ? 0 : *all.rbegin();
}

uint32_t first_result_in_force(const FixtureManagerState& season, uint32_t number) {
  const auto id = ruling_in_force(season, number);
  return id == rulings_about(season, number).first_result() ? id : 0;
}

std::vector<uint32_t> rulings_of_import(const FixtureManagerState& season,
                                        const SeasonImport& import, uint32_t number) {
  std::vector<uint32_t> result;
  for (const auto id : rulings_about(season, number).in_force())
    if (id > import.ruling_before() && id <= import.ruling_after())
      result.push_back(id);
  return result;
}

std::optional<refusal> check_ruling_exists(const FixtureManagerState& season, uint32_t id) {
  if (id <= season.rulings().last())
    return std::nullopt;
  return refusal{INVALID_ARGUMENT, "The season has no ruling " + std::to_string(id)
                                     + ". Send the request from the history entry unchanged."};
}

void retract_ruling(uint32_t id, decision<FixtureManagerEvent>& made) {
  if (id != 0 && !made.events.empty())
    add_retracted(id, *made.events.front().mutable_ruling());
}

void add_ruling_terms(SeasonRuling::Terms terms, decision<FixtureManagerEvent>& made) {
  *made.events.front().mutable_ruling()->add_terms() = std::move(terms);
}

void number_ruling(const FixtureManagerState& season, const header& head,
                   decision<FixtureManagerEvent>& made) {
  SeasonRuling ruling;
  for (auto& x : made.events) {
    ruling.MergeFrom(x.ruling());
    x.clear_ruling();
  }
  const auto first = std::ranges::find_if(made.events, is_part_of_ruling);
  if (!head.allows(5) || first == made.events.end())
    return;
  for (const auto& x : made.events)
    add_named_by_event(season, x, ruling);
  ruling.set_id(season.rulings().last() + 1);
  add_ruled_matches(season, made.events, ruling);
  // An import's undo records earlier decisions again, with their own rulings.
  if (std::ranges::none_of(made.events, &FixtureManagerEvent::has_forgotten))
    for (auto& x : made.events)
      if (x.has_decided())
        *x.mutable_decided()->mutable_ruling() = without_details(ruling);
  *first->mutable_ruling() = ruling;
  follow_with_requests(season, ruling, made);
}

const SeasonRuling& ruling_in(const std::vector<FixtureManagerEvent>& events) {
  const auto at = std::ranges::find_if(events, &FixtureManagerEvent::has_ruling);
  return at == events.end() ? SeasonRuling::default_instance() : at->ruling();
}

void apply_ruling(const FixtureManagerEvent& event, FixtureManagerState& season) {
  if (event.granted_by() != 0)
    apply_grant(event, *season.mutable_rulings());
  const auto& ruling = event.ruling();
  if (ruling.id() == 0)
    return;
  auto& rulings = *season.mutable_rulings();
  rulings.set_last(ruling.id());
  const auto is_retracted
    = [&ruling](uint32_t id) { return std::ranges::contains(ruling.retracts(), id); };
  if (!ruling.retracts().empty())
    for (auto& match : *rulings.mutable_matches()) {
      auto& ids = *match.mutable_in_force();
      ids.erase(std::remove_if(ids.begin(), ids.end(), is_retracted), ids.end());
    }
  for (const auto number : ruling.matches()) {
    while (rulings.matches_size() < size_in_event(number, max_ruled_match_number))
      rulings.add_matches();
    auto& match = *rulings.mutable_matches(static_cast<int>(number) - 1);
    if (is_first_result(event, season))
      match.set_first_result(ruling.id());
    auto& ids = *match.mutable_in_force();
    if (ids.size() >= max_rulings_in_force)
      ids.erase(ids.begin());
    ids.Add(id_in_force_after(ruling));
  }
  if (event.has_schedule())
    apply_schedule_part(event, rulings);
}

} // namespace touchline::actors
