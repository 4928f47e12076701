// Drawing a round of a cup, and cancelling a draw.
#include "actors/league/cups/cup_places.hpp"
#include "actors/league/cups/cup_schedule.hpp"
#include "actors/league/cups/cup_view.hpp"
#include "actors/league/fixture_manager/cup_commands.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "league/cups/draw.hpp"
#include "league/simulation/counter_draw.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// A chosen seed is short enough to be read out and noted down.
constexpr uint32_t chosen_seed_bound = 1'000'000;

/// The round, from 0, that a message draws, or why it cannot.
tl::expected<size_t, refusal> round_to_draw(const state& now, const cup_model& model,
                                            uint32_t stage) {
  const auto& rounds = model.bracket.rounds;
  if (stage == 0) {
    const auto ready = std::ranges::find_if(rounds, &cups::cup_round::is_ready_to_draw);
    if (ready == rounds.end())
      return refuse(CONFLICT,
                    phrase("cup.nothing-to-draw", "No round of {cup} is ready for a draw.",
                           {{"cup", now.league_name()}}));
    return static_cast<size_t>(ready - rounds.begin());
  }
  if (auto wrong = check_stage(now, stage))
    return tl::unexpected{*wrong};
  const size_t round = stage - 1;
  if (rounds[round].is_ready_to_draw)
    return round;
  const auto name = name_of_round(parts_of_cup(now), model, round);
  if (model.state.draws[round])
    return refuse(CONFLICT, phrase("cup.already-drawn",
                                   "{round} has already been drawn. To draw it again, cancel the "
                                   "draw first.",
                                   {{"round", name}}));
  if (!cups::needs_draw(model.state.format, round))
    return refuse(CONFLICT,
                  phrase("cup.no-draw-needed",
                         "{round} has no draw, because its pairings follow from the bracket.",
                         {{"round", name}}));
  return refuse(CONFLICT, phrase("cup.draw-too-early",
                                 "{round} cannot be drawn yet. Draw the previous round, or finish "
                                 "its matches, first.",
                                 {{"round", name}}));
}

/// Turns a draw that was made by hand into positions of the round.
class typed_draw_reader {
public:
  typed_draw_reader(const state& now, const cup_model& model, size_t round)
    : now_{now},
      model_{model},
      round_{round},
      plan_{model.state.format.rounds[round]},
      slots_{model.bracket.rounds[round].slots},
      name_{name_of_round(parts_of_cup(now), model, round)} {}

  tl::expected<cups::round_draw, phrase> read(const CupDraw& message) {
    if (plan_.has_groups() ? !message.ties().empty() : !message.groups().empty())
      return tl::unexpected{phrase{"Give `groups` for a group stage, and `ties` for a knock-out "
                                   "round."}};
    auto draw = plan_.has_groups() ? read_groups(message) : read_ties(message);
    if (error_)
      return tl::unexpected{*error_};
    return draw;
  }

private:
  void fail(phrase why) {
    if (!error_)
      error_ = std::move(why);
  }

  size_t position_of(const std::string& key) {
    const auto team = model_.team_of(key);
    const auto position = cups::slot_of_team(slots_, team);
    if (team == cups::no_team)
      fail(team_not_in_cup(key));
    else if (!position)
      fail(phrase("cup.team-not-in-round", "{team} are not in the draw for {round}.",
                  {{"team", team_name_in(now_.teams(), key)}, {"round", name_}}));
    return position.value_or(0);
  }

  size_t take(const std::string& key) {
    const auto position = position_of(key);
    if (!taken_.insert(position).second)
      fail(phrase("cup.drawn-twice",
                  "{team}, or the winner of their tie, are in the draw twice. List them once.",
                  {{"team", team_name_in(now_.teams(), key)}}));
    return position;
  }

  /// The places that no team will take cannot be named.
  std::vector<size_t> vacant_positions() const {
    std::vector<size_t> vacant;
    for (size_t i = 0; i < slots_.size(); ++i)
      if (slots_[i].candidates.empty())
        vacant.push_back(i);
    return vacant;
  }

  cups::round_draw read_ties(const CupDraw& message) {
    std::vector<cups::draw_entry> entries;
    for (const auto& tie : message.ties()) {
      entries.push_back({take(tie.home())});
      if (!tie.away().empty())
        entries.back().push_back(take(tie.away()));
    }
    if (error_)
      return {};
    auto draw = cups::with_byes(std::move(entries), slots_.size());
    const auto count_ties = [&draw] {
      return static_cast<size_t>(std::ranges::count(draw.entries, 2U, &cups::draw_entry::size));
    };
    const auto typed = count_ties();
    // A team without an opponent meets a vacant place.
    for (const auto vacant : vacant_positions()) {
      const auto alone = std::ranges::find(draw.entries, cups::draw_entry{vacant});
      if (count_ties() >= plan_.ties || alone == draw.entries.end())
        continue;
      draw.entries.erase(alone);
      const auto bye = std::ranges::find(draw.entries, 1U, &cups::draw_entry::size);
      (bye == draw.entries.end() ? draw.entries.emplace_back() : *bye).push_back(vacant);
    }
    if (!cups::fits_round(draw, plan_))
      fail(phrase("cup.wrong-number-of-ties",
                  "{round} has {ties, plural, one {# tie} other {# ties}}, but this draw has "
                  "{count}. Teams that you leave out have byes.",
                  {{"round", name_}, {"ties", plan_.ties}, {"count", typed}}));
    else
      cups::keep_byes_apart(model_.state.format, round_, slots_, taken_, draw);
    return draw;
  }

  cups::round_draw read_groups(const CupDraw& message) {
    cups::round_draw draw;
    for (const auto& group : message.groups()) {
      auto& entry = draw.entries.emplace_back();
      for (const auto& key : group.teams())
        entry.push_back(take(key));
      if (auto wrong
          = group.name().empty() ? std::nullopt : check_name(field_names::group_name, group.name()))
        fail(*wrong);
    }
    for (const auto vacant : vacant_positions())
      std::ranges::min_element(draw.entries, {}, &cups::draw_entry::size)->push_back(vacant);
    if (!error_ && !cups::fits_round(draw, plan_))
      fail(phrase("cup.wrong-groups",
                  "{round} needs {groups, plural, one {# group} other {# groups}} of {least} to "
                  "{most} teams, with each of its {teams} teams in one of them.",
                  {{"round", name_},
                   {"groups", plan_.groups.count},
                   {"least", cups::smallest_group(plan_.groups)},
                   {"most", league::max_teams},
                   {"teams", plan_.teams}}));
    for (const auto& match : message.matches())
      draw.matches.push_back({position_of(match.home()), position_of(match.away())});
    if (!error_ && !cups::fits_round(draw, plan_))
      fail(phrase("cup.match-across-groups",
                  "Every match of a group stage must be between two teams of one group."));
    size_t matches = 0;
    for (const auto& group : draw.entries)
      matches += group.size() * (group.size() - 1) / 2 * plan_.groups.meetings;
    if (draw.matches.empty() && matches > cups::max_group_matches)
      fail(too_many_group_matches());
    return draw;
  }

  const state& now_;
  const cup_model& model_;
  size_t round_;
  const cups::round_plan& plan_;
  const std::vector<cups::slot>& slots_;
  phrase name_;
  std::set<size_t> taken_;
  std::optional<phrase> error_;
};

std::optional<phrase> check_draw_message(const state& now, const CupDraw& message, bool is_typed) {
  if (is_typed && message.has_seed())
    return "Give either a seed, or the ties or groups of a draw that was made by hand.";
  if (!is_typed && !message.matches().empty())
    return "`matches` can only be given together with `ties` or `groups`.";
  if (std::cmp_greater(message.matches_size(), cups::max_group_matches))
    return too_many_group_matches();
  for (const auto& match : message.matches()) {
    if (auto wrong = check_slot(now, slot_of(match)))
      return wrong;
    if (match.date().empty() && !match.time().empty())
      return time_needs_date();
  }
  return std::nullopt;
}

RecordedDraw as_recorded(const cups::round_draw& draw, size_t round) {
  RecordedDraw recorded;
  recorded.set_stage(static_cast<uint32_t>(round + 1));
  const auto add = [](const std::vector<cups::draw_entry>& entries, auto& to) {
    for (const auto& entry : entries)
      for (auto& added = *to.Add(); const auto position : entry)
        added.add_positions(static_cast<uint32_t>(position));
  };
  add(draw.entries, *recorded.mutable_entries());
  add(draw.matches, *recorded.mutable_matches());
  return recorded;
}

phrase describe_draw(const phrase& round, const cups::round_plan& plan) {
  if (plan.has_groups())
    return phrase("cup.groups-drawn",
                  "{round} has been drawn: {groups, plural, one {# group} other {# groups}}.",
                  {{"round", round}, {"groups", plan.groups.count}});
  return phrase("cup.ties-drawn",
                "{round} has been drawn: {ties, plural, one {# tie} other {# ties}}{byes, "
                "plural, =0 {} one { and # bye} other { and # byes}}.",
                {{"round", round}, {"ties", plan.ties}, {"byes", plan.teams - 2 * plan.ties}});
}

/// Adds the teams that can meet too early in the rounds that a draw has fixed.
phrase with_early_meetings(const phrase& text, const cup_model& before, const state& next,
                           bool is_typed) {
  const auto parts = parts_of_cup(next);
  std::vector<phrase> sentences;
  for (const auto& x : meetings_not_kept_apart(parts, model_of_cup(parts)))
    if (!before.bracket.rounds[x.stage() - 1].is_drawn)
      sentences.push_back(phrase::restored(x.text(), x.phrase()));
  if (sentences.empty())
    return text;
  if (sentences.size() > max_listed_consequences) {
    sentences.resize(max_listed_consequences);
    sentences.push_back(phrase("cup.more-early-meetings", "Other pairs can meet early too."));
  }
  const phrase_parameter meetings{"meetings", joined_sentences(std::move(sentences))};
  return followed_by(
    text, is_typed ? phrase("cup.typed-not-apart",
                            "This draw does not keep all teams apart. {meetings}", {meetings})
                   : phrase("cup.cannot-keep-apart",
                            "Not all teams could be kept apart. {meetings}", {meetings}));
}

/// Adds to `result` the event that gives up a cup's free places, if it has any.
std::optional<refusal> give_up_free_places(const state& now, decision<event>& result) {
  if (free_places_of(now.cup().format()) == 0)
    return std::nullopt;
  if (now.cup().format().rounds(0).entrants_size() < 2)
    return refusal{CONFLICT, phrase("cup.too-few-entrants",
                                    "{cup} cannot be drawn until two teams have entered. Approve "
                                    "applications, or add teams.",
                                    {{"cup", now.league_name()}})};
  const auto seeded = teams_after_update(now.cup().format(), now.teams(), {});
  auto plan = plan_without_free_places(now.cup().format(), seeded);
  if (!plan)
    return refusal{CONFLICT, plan.error()};
  *result.events.emplace_back().mutable_cup_formatted() = std::move(plan->format);
  return std::nullopt;
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const CupDraw& message,
                                       const header& head) {
  if (auto wrong = check_is_cup(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  const auto is_typed = !message.ties().empty() || !message.groups().empty();
  if (auto wrong = check_draw_message(now, message, is_typed))
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  if (auto wrong = give_up_free_places(now, result))
    return tl::unexpected{*wrong};
  const auto sized = state_after(now, result);
  const auto model = model_of_cup(parts_of_cup(sized));
  const auto& format = model.state.format;
  // The seeding pairs the teams as soon as there are no free places.
  if (!result.events.empty() && !cups::needs_draw(format, 0) && !is_typed && message.stage() <= 1)
    return answer_with_cup(
      now, follow_bracket(now, sized, std::move(result), cup_consent::none),
      describe_draw(name_of_round(parts_of_cup(sized), model, 0), format.rounds[0]),
      message.preview());
  const auto round = round_to_draw(sized, model, message.stage());
  if (!round)
    return tl::unexpected{round.error()};
  const auto& slots = model.bracket.rounds[*round].slots;
  const uint64_t seed
    = message.has_seed()
        ? message.seed()
        : league::counter_draw{static_cast<uint64_t>(head.time_ms)}.stream(head.id).below(
          chosen_seed_bound, 0);
  const auto draw = is_typed ? typed_draw_reader{sized, model, *round}.read(message)
                             : cups::random_draw(format, *round, slots, seed);
  if (!draw)
    return refuse(INVALID_ARGUMENT, draw.error());
  auto& recorded = *result.events.emplace_back().mutable_cup_drawn() = as_recorded(*draw, *round);
  if (!is_typed)
    recorded.set_seed(seed);
  for (const auto& group : message.groups())
    recorded.add_names(group.name());
  const auto next = state_after(now, result);
  const auto text = with_early_meetings(
    describe_draw(name_of_round(parts_of_cup(sized), model, *round), format.rounds[*round]), model,
    next, is_typed);
  return answer_with_cup(
    now, follow_bracket(now, next, std::move(result), cup_consent::none, message.matches()), text,
    message.preview());
}

decided<event> fixture_manager::decide(const state& now, const CupCancelDraw& message,
                                       const header&) {
  for (auto wrong : {check_cup_as_seen(now, message), check_stage(now, message.stage())})
    if (wrong)
      return tl::unexpected{*wrong};
  const auto model = model_of_cup(parts_of_cup(now));
  const auto name = name_of_round(parts_of_cup(now), model, message.stage() - 1);
  if (!model.state.draws[message.stage() - 1])
    return refuse(CONFLICT,
                  phrase("cup.not-drawn", "{round} has no draw to cancel.", {{"round", name}}));
  decision<event> result;
  result.events.emplace_back().set_cup_draw_cancelled(message.stage());
  const auto next = state_after(now, result);
  const auto without = model_of_cup(parts_of_cup(next));
  for (size_t round = 0; round < without.bracket.rounds.size(); ++round) {
    if (without.bracket.rounds[round].is_drawn)
      continue;
    const auto other = name_of_round(parts_of_cup(now), model, round);
    if (has_results_in(now, static_cast<uint32_t>(round + 1)))
      return refuse(CONFLICT, phrase("cup.draw-has-results",
                                     "The draw cannot be cancelled, because {round} has results. "
                                     "Remove them first.",
                                     {{"round", other}}));
    if (without.state.draws[round])
      return refuse(CONFLICT, phrase("cup.later-draw", "Cancel the draw for {round} first.",
                                     {{"round", other}}));
  }
  return answer_with_cup(
    now, follow_bracket(now, next, std::move(result), cup_consent::unplayed),
    phrase("cup.draw-cancelled", "The draw for {round} has been cancelled.", {{"round", name}}),
    false);
}

} // namespace touchline::actors
