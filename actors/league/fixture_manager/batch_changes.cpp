// Several matches that are changed in one decision: by fixtures.change, or as a division's part of
// a schedule.change.
#include "actors/league/fixture_manager/command_batch.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using match_batch = google::protobuf::RepeatedPtrField<ChangedMatch>;
using requested_changes = std::map<uint32_t, MatchChange>;

const Fixture& numbered_match(const state& now, uint32_t number) {
  return now.fixtures(static_cast<int>(number) - 1);
}

/// Why the date, the ground or the state of a match cannot be changed, if so.
std::optional<refusal> check_changeable(const state& now, const Fixture& match) {
  if (auto over = check_match_decidable(now, match))
    return over;
  if (match.has_score())
    return refusal{CONFLICT, undo_result_first(now, match)};
  if (is_struck(now.rules(), match))
    return refusal{CONFLICT, void_since_team_left(now, match)};
  return std::nullopt;
}

/// What is wrong with one requested change, whatever the state of its match.
std::optional<phrase> check_match_change(const state& now, const Fixture& match,
                                         const MatchChange& change) {
  if (auto wrong = check_slot(now, slot_of(change)))
    return wrong;
  const auto is_dated = !change.date().empty() || !change.time().empty();
  if (change.postpone() ? is_dated || change.make_void() : is_dated && change.make_void())
    return phrase("match.conflicting-changes",
                  "Choose only one change: rearrange the match, postpone it or void it.");
  if (change.with_return_match() && !change.reverse())
    return phrase("match.return-match-alone",
                  "The return match can only be reversed together with the match itself.");
  if (match.play_off() && (change.reverse() || change.make_void()))
    return phrase("play-off.cannot-reverse-or-void", "A play-off cannot be reversed or voided.");
  return std::nullopt;
}

/// The open match of the same teams at the other ground. Where there are several: one that is
/// reversed in this batch anyway, else the next one, else the one before.
tl::expected<const Fixture*, refusal> find_return_match(const state& now, const Fixture& match,
                                                        const requested_changes& named,
                                                        const requested_changes& all) {
  const auto is_reversed_in = [](const requested_changes& changes, const Fixture& x) {
    const auto change = changes.find(x.number());
    return change != changes.end() && change->second.reverse();
  };
  const auto rank = [&](const Fixture& x) {
    const auto distance = int64_t{x.number()} - match.number();
    return std::tuple{x.has_score(), !is_reversed_in(named, x), is_reversed_in(all, x),
                      distance < 0, std::abs(distance)};
  };
  const Fixture* best = nullptr;
  for (const auto& x : now.fixtures())
    if (x.home() == match.away() && x.away() == match.home() && is_league_match(x)
        && is_league_match(match) && !is_void(x) && (!best || rank(x) < rank(*best)))
      best = &x;
  if (best && !best->has_score())
    return best;
  const auto title = match_phrase(now.teams(), match);
  if (best)
    return refuse(
      CONFLICT,
      phrase("match.return-match-played",
             "The return match of {match} has already been played. Reverse this match on its own.",
             {{"match", title}}));
  return refuse(CONFLICT, phrase("match.no-return-match",
                                 "{match} has no return match. Reverse this match on its own.",
                                 {{"match", title}}));
}

Fixture with_match_change(Fixture match, const MatchChange& change) {
  const auto given
    = [](bool has, const std::string& text) { return has ? std::optional{text} : std::nullopt; };
  if (change.reverse()) {
    std::swap(*match.mutable_home(), *match.mutable_away());
    match.set_reversed(!match.reversed());
    set_venue(match, "", "", "");
  }
  set_venue(match, given(change.has_ground(), change.ground()),
            given(change.has_ground_id(), change.ground_id()),
            given(change.has_pitch(), change.pitch()));
  if (!change.date().empty())
    set_new_date(match, change.date());
  if (change.has_time())
    match.set_time(change.time());
  if (change.postpone())
    postpone(match);
  if (change.make_void() && match.state() != VOID) {
    match.set_state(VOID);
    clear_cause(match);
  }
  return match;
}

void add_to_batch(const state& now, const Fixture& before, Fixture after, match_batch& batch) {
  after.set_revision(before.revision() + 1);
  auto& entry = *batch.Add();
  entry.set_league(now.league());
  *entry.mutable_before() = before;
  *entry.mutable_after() = std::move(after);
}

std::optional<refusal> check_batch_size(size_t matches) {
  if (matches <= max_matches_per_decision)
    return std::nullopt;
  return refusal{INVALID_ARGUMENT,
                 phrase("match.too-many-changes",
                        "At most {most} matches in a division can be changed at once, including "
                        "return matches. Make the change in several parts.",
                        {{"most", max_matches_per_decision}})};
}

/// The requested changes by number, with those of return matches.
tl::expected<requested_changes, refusal> read_changes(
  const state& now, const google::protobuf::RepeatedPtrField<MatchChange>& changes) {
  if (changes.empty())
    return refuse(INVALID_ARGUMENT,
                  phrase("match.none-chosen", "Choose at least one match to change."));
  if (auto excess = check_batch_size(static_cast<size_t>(changes.size())))
    return tl::unexpected{*excess};
  requested_changes named;
  for (const auto& change : changes) {
    if (change.number() == 0)
      return refuse(INVALID_ARGUMENT, "Give the number of every match that you want to change.");
    const auto match = find_fixture(now, now.league(), now.season(), change.number(), {}, {});
    if (!match)
      return tl::unexpected{match.error()};
    if (!named.emplace(change.number(), change).second)
      return refuse(INVALID_ARGUMENT, listed_twice(now.teams(), **match));
    if (auto wrong = check_match_change(now, **match, change))
      return refuse(INVALID_ARGUMENT,
                    phrase("match.problem", "{match}: {problem}",
                           {{"match", match_phrase(now.teams(), **match)}, {"problem", *wrong}}));
    if (auto changed = check_seen(now, **match, change))
      return tl::unexpected{*changed};
    if (auto wrong = check_changeable(now, **match))
      return tl::unexpected{*wrong};
  }
  auto all = named;
  for (const auto& [number, change] : named)
    if (change.with_return_match()) {
      const auto other = find_return_match(now, numbered_match(now, number), named, all);
      if (!other)
        return tl::unexpected{other.error()};
      all[(*other)->number()].set_reverse(true);
    }
  if (auto excess = check_batch_size(all.size()))
    return tl::unexpected{*excess};
  return all;
}

/// The matches that requested changes would change, in the order of their numbers.
tl::expected<match_batch, refusal> plan_batch(
  const state& now, const google::protobuf::RepeatedPtrField<MatchChange>& changes,
  const std::string& reason) {
  if (auto wrong = check_decision(reason, {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto all = read_changes(now, changes);
  if (!all)
    return tl::unexpected{all.error()};
  match_batch batch;
  for (const auto& [number, change] : *all) {
    const auto& before = numbered_match(now, number);
    auto after = with_match_change(before, change);
    if (after.SerializeAsString() == before.SerializeAsString())
      continue;
    after.set_reason(reason);
    if (!after.has_listed_slot())
      *after.mutable_listed_slot() = slot_of(before);
    add_to_batch(now, before, std::move(after), batch);
  }
  return batch;
}

/// Equal but for the bookkeeping: a match that was changed and changed back counts as unchanged.
bool is_same_match(Fixture a, Fixture b) {
  for (auto* x : {&a, &b}) {
    x->clear_revision();
    x->clear_reason();
    x->clear_listed_slot();
  }
  return a.SerializeAsString() == b.SerializeAsString();
}

/// The part of an earlier plan that is still to do, with the present revisions.
tl::expected<match_batch, refusal> renew_batch(const state& now, const match_batch& planned) {
  match_batch batch;
  for (const auto& entry : planned) {
    const auto match = fixture_of_any_state(now, entry.before().number());
    if (!match)
      return tl::unexpected{match.error()};
    if (is_same_match(**match, entry.after()))
      continue;
    if (!is_same_match(**match, entry.before()))
      return refuse(CONFLICT, phrase("match.changed-meanwhile",
                                     "{match} has been changed in the meantime. Undo that change "
                                     "first, or rearrange the matches again.",
                                     {{"match", match_phrase(now.teams(), **match)}}));
    if (auto wrong = check_changeable(now, **match))
      return tl::unexpected{*wrong};
    add_to_batch(now, **match, entry.after(), batch);
  }
  return batch;
}

/// The place of the remembered decision that a batch reverts exactly, if there is one.
std::optional<uint32_t> decision_reverted_by(const state& now, const match_batch& batch) {
  for (int place = now.decisions_size() - 1; place >= 0; --place) {
    const auto& made = now.decisions(place);
    const auto is_its_revision
      = [](uint32_t revision, auto& entry) { return revision == entry.before().revision(); };
    if (!made.has_rules() && std::ranges::equal(made.revisions(), batch, is_its_revision)
        && std::ranges::equal(made.before(), batch, is_same_match, {}, &ChangedMatch::after))
      return static_cast<uint32_t>(place);
  }
  return std::nullopt;
}

/// Records a batch as one decision. `mark` is null unless it is part of a schedule.change.
decided<event> record_batch(const state& now, const match_batch& batch, const ScheduleMark* mark) {
  decision<event> result;
  if (batch.empty())
    return result;
  event::Changed changed;
  for (const auto& entry : batch)
    *changed.add_fixtures() = entry.after();
  change_fixtures(now, std::move(changed), result);
  if (mark)
    *result.events.back().mutable_schedule() = *mark;
  if (!mark || !mark->undone())
    remember_decision(now, {}, result);
  else if (const auto place = decision_reverted_by(now, batch))
    result.events.emplace_back().set_undone(*place);
  return go_on(now, std::move(result), false,
               mark && mark->undone() ? decision_kind::undo : decision_kind::ordinary);
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const FixturesChange& message,
                                       const header& head) {
  if (auto missing = check_season_exists(now, message.league(), message.season()))
    return tl::unexpected{*missing};
  if (!message.commands().empty())
    return decide_commands(now, message, head);
  const auto batch = plan_batch(now, message.matches(), message.reason());
  if (!batch)
    return tl::unexpected{batch.error()};
  auto result = record_batch(now, *batch, nullptr);
  if (!result)
    return result;
  if (message.preview())
    *result = {};
  result->answer_with(as_told(*batch));
  return result;
}

decided<event> fixture_manager::decide(const state& now, const ScheduleStep& message,
                                       const header&) {
  ScheduleStepDone done;
  done.set_pyramid(message.mark().pyramid());
  done.set_season(message.season());
  done.set_league(message.league());
  done.set_operation(message.operation());
  // A refusal would be a dead letter, and the calendar would wait for ever.
  const auto refused = [&](const refusal& why) {
    done.set_code(static_cast<uint32_t>(why.code));
    const auto text = now.league_name().empty()
                        ? why.text
                        : phrase("calendar.division-problem", "{division}: {problem}",
                                 {{"division", now.league_name()}, {"problem", why.text}});
    done.set_text(text);
    done.set_phrase(text.json());
    return decision<event>{}.send(std::move(done));
  };
  if (auto missing = check_season_exists(now, message.league(), message.season()))
    return refused(*missing);
  auto batch = message.changes().empty() ? renew_batch(now, message.matches())
                                         : plan_batch(now, message.changes(), message.reason());
  if (!batch)
    return refused(batch.error());
  auto result = record_batch(now, *batch, &message.mark());
  if (!result)
    return refused(result.error());
  if (message.preview())
    *result = {};
  *done.mutable_matches() = std::move(*batch);
  result->send(std::move(done));
  return result;
}

} // namespace touchline::actors
