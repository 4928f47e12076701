#include "actors/league/fixture_manager/cup_course.hpp"

#include "actors/league/cups/cup_view.hpp"
#include "actors/league/cups/tie_refusal.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/invariants/leg_order.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

auto place_in_cup(const Fixture& x) {
  return std::tuple{x.stage(), x.tie(), x.group(), x.leg()};
}

/// A match that was played stays in the list as void, so that its cards and its score are not lost.
void supersede(Fixture& x) {
  mark_abandonment(x);
  if (has_own_result(x))
    *x.mutable_former_score() = x.score();
  else if (x.state() == VOID)
    x.clear_former_score();
  x.set_state(has_own_result(x) || x.state() == VOID ? VOID : REMOVED);
  x.clear_score();
  clear_cause(x);
  x.set_cause(BRACKET_CHANGED);
  x.set_reason("An earlier result or the draw changed");
}

bool has_or_had_result(const Fixture& x) {
  return has_own_result(x) || (is_superseded(x) && x.has_former_score());
}

void bring_back(Fixture& x) {
  const auto was_void = x.state() == VOID;
  reopen(x);
  if (was_void && x.has_former_score()) {
    *x.mutable_score() = x.former_score();
    x.clear_former_score();
    x.clear_state();
  } else if (was_void) {
    x.set_state(VOID);
  }
  if (!is_void(x))
    restore_abandonment(x);
}

void take_slot(const Fixture& from, bool with_venue, Fixture& to) {
  if (!from.date().empty()) {
    set_new_date(to, from.date());
    to.set_time(from.time());
  }
  if (with_venue)
    set_venue(to, from.ground(), from.ground_id(), from.pitch());
}

/// Changes a copy of the cup until its matches are those that its bracket needs. Each step can
/// decide ties, so the bracket is worked out again after it.
class bracket_follower {
public:
  bracket_follower(const state& before, state& cup,
                   const google::protobuf::RepeatedPtrField<Fixture>& arranged)
    : before_{before},
      cup_{cup},
      arranged_{arranged.begin(), arranged.end()} {}

  std::optional<refusal> follow() {
    do {
      do
        model_ = model_of_cup(parts_of_cup(cup_));
      while (reopen_unfitting_matches());
      if (auto wrong = check_ties({cup_, {}}, model_))
        return wrong;
    } while (follow_withdrawals() || add_needed_matches());
    cancel_other_matches();
    return order_added_legs();
  }

  const cup_model& model() const { return model_; }
  const std::set<uint32_t>& changed() const { return changed_; }
  /// Whether a match of another pairing was cancelled, and whether a result was.
  bool has_cancelled_pairing() const { return has_cancelled_pairing_; }
  bool has_cancelled_result() const { return has_cancelled_result_; }

private:
  Fixture& change(uint32_t number) {
    changed_.insert(number);
    return *cup_.mutable_fixtures(static_cast<int>(number) - 1);
  }

  const Fixture& fixture_of(const cups::needed_match& x) const {
    return cup_.fixtures(static_cast<int>(model_.numbers[*x.found]) - 1);
  }

  std::vector<cups::needed_match> needed_matches() const {
    std::vector<cups::needed_match> all;
    for (const auto& round : model_.bracket.rounds)
      std::ranges::move(cups::matches_of_round(round), std::back_inserter(all));
    return all;
  }

  /// A match that returns has to be played again if its result no longer fits its tie, because the
  /// round's rules have changed, for example. Refusing it would block the earlier round for ever.
  bool reopen_unfitting_matches() {
    auto has_changed = false;
    for (const auto& round : model_.bracket.rounds)
      for (const auto& tie : round.ties) {
        if (tie.verdict.problem == cups::tie_problem::none)
          continue;
        const auto last = std::find_if(
          tie.matches.rbegin(), tie.matches.rend(), [this](const auto& x) {
            return x.found && returned_.contains(fixture_of(x).number()) && !is_open(fixture_of(x));
          });
        if (last == tie.matches.rend())
          continue;
        auto& match = change(fixture_of(*last).number());
        match.clear_score();
        reopen(match);
        has_changed = true;
      }
    return has_changed;
  }

  /// A walkover in the first leg decides the tie, so the second waits for it.
  bool waits_for_walkover(const cups::cup_match& match) const {
    const auto& ties = model_.bracket.rounds[match.round].ties;
    if (ties.empty() || match.leg == 0
        || cups::walkover_in(model_.state, match) == league::award::by_goals)
      return false;
    const auto& first = ties[match.tie].matches.front().match;
    return !first.result && !first.is_void;
  }

  /// An awarded first leg decides the tie, so the second does not need a walkover. Older releases
  /// kept it after the league's own award, and such a tie stays until its first leg changes.
  bool repeats_walkover(const cups::cup_match& match) const {
    const auto& ties = model_.bracket.rounds[match.round].ties;
    if (ties.empty() || match.leg == 0 || !ties[match.tie].matches.front().found)
      return false;
    const auto& first = fixture_of(ties[match.tie].matches.front());
    if (first.score().award() == BY_GOALS)
      return false;
    const auto was = fixture_of_any_state(before_, first.number());
    return !has_own_result(first) || !was || !has_same_score(**was, first);
  }

  bool follow_withdrawals() {
    auto has_changed = false;
    for (const auto& needed : needed_matches()) {
      if (!needed.found || waits_for_walkover(needed.match))
        continue;
      const auto& x = fixture_of(needed);
      const auto award = static_cast<Award>(cups::walkover_in(model_.state, needed.match));
      const auto is_walkover = x.has_score() && x.cause() == TEAM_WITHDREW;
      const auto& loser = x.score().award() == TO_HOME ? x.away() : x.home();
      // A walkover stands if its winner withdraws later.
      const auto is_outdated = is_walkover
                               && (x.score().award() == TO_NOBODY
                                     ? award != TO_NOBODY
                                     : !cups::has_withdrawn(model_.state, model_.team_of(loser)));
      if (is_outdated || (is_walkover && repeats_walkover(needed.match))) {
        cancel_walkover(change(x.number()));
        has_changed = true;
      } else if (award != BY_GOALS && is_open(x) && !is_struck(cup_.rules(), x)) {
        const auto team = award == TO_HOME ? x.away() : x.home();
        award_walkover(change(x.number()), award, team,
                       team_name_in(cup_.teams(), team) + " withdrew");
        has_changed = true;
      }
    }
    return has_changed;
  }

  /// A match that replaces an unplayed one keeps the date that had been arranged for it. If the
  /// other was played, that date has passed, and a new one has to be found.
  void inherit_slot(Fixture& added) const {
    for (const auto& x : cup_.fixtures()) {
      if (place_in_cup(x) != place_in_cup(added))
        continue;
      if (is_scheduled(x)) {
        // It then counts as rearranged too, and keeps that date if it is cancelled and returns.
        if (x.has_listed_slot())
          remember_listed_slot(added);
        take_slot(x, x.home() == added.home(), added);
      } else if (has_or_had_result(x)) {
        postpone(added);
        added.clear_postponed_from();
      }
    }
  }

  bool replaces_played_match(const Fixture& match) const {
    return std::ranges::any_of(cup_.fixtures(), [&match](const Fixture& x) {
      return place_in_cup(x) == place_in_cup(match) && has_or_had_result(x);
    });
  }

  void take_arranged_slot(Fixture& match) {
    const auto given = std::ranges::find_if(arranged_, [&match](const Fixture& x) {
      return x.home() == match.home() && x.away() == match.away();
    });
    if (given == arranged_.end())
      return;
    take_slot(*given, !given->ground().empty() || !given->pitch().empty(), match);
    if (!given->date().empty())
      dated_by_hand_.insert(place_in_cup(match));
    arranged_.erase(given);
  }

  bool add_needed_matches() {
    const auto parts = parts_of_cup(cup_);
    const cup_schedule schedule{parts, model_};
    const auto listed = cup_.fixtures_size();
    auto has_changed = false;
    for (const auto& needed : needed_matches()) {
      if (needed.found || waits_for_walkover(needed.match))
        continue;
      has_changed = true;
      auto wanted = schedule.planned(needed);
      const auto end = cup_.fixtures().begin() + listed;
      const auto earlier = std::find_if(cup_.fixtures().begin(), end, [&wanted](const Fixture& x) {
        return is_superseded(x) && place_in_cup(x) == place_in_cup(wanted)
               && (x.state() == VOID ? has_same_teams(x, wanted)
                                     : listed_teams(x) == listed_teams(wanted));
      });
      if (earlier != end) {
        auto& match = change(earlier->number());
        bring_back(match);
        returned_.insert(match.number());
        match.set_round(wanted.round());
        if (is_open(match) && match.state() != ABANDONED && !match.has_listed_slot()
            && !replaces_played_match(match))
          take_slot(wanted, true, match);
        take_arranged_slot(match);
        continue;
      }
      inherit_slot(wanted);
      take_arranged_slot(wanted);
      wanted.set_number(static_cast<uint32_t>(cup_.fixtures_size()) + 1);
      changed_.insert(wanted.number());
      *cup_.add_fixtures() = std::move(wanted);
    }
    return has_changed;
  }

  /// The earlier match of a tie may have been moved past the date that is planned for the next.
  std::optional<refusal> order_added_legs() {
    for (const auto number : changed_) {
      auto& match = *cup_.mutable_fixtures(static_cast<int>(number) - 1);
      const auto is_new = std::cmp_greater(number, before_.fixtures_size());
      if (match.tie() == 0 || match.leg() < 2 || !is_scheduled(match)
          || !(is_new || returned_.contains(number)))
        continue;
      const auto* previous = previous_leg(cup_, match);
      if (!previous || !starts_before(match, *previous))
        continue;
      if (!dated_by_hand_.contains(place_in_cup(match))) {
        postpone(match);
        if (is_new)
          match.clear_postponed_from();
      } else if (!is_import_running(cup_)) {
        return leg_too_early(cup_, match, *previous);
      }
    }
    return std::nullopt;
  }

  void cancel_other_matches() {
    std::set<uint32_t> needed;
    std::set<std::tuple<uint32_t, uint32_t, std::string, std::string>> pairings;
    const auto pairing_of = [](const Fixture& x) {
      return std::tuple{x.stage(), x.tie(), std::min(x.home(), x.away()),
                        std::max(x.home(), x.away())};
    };
    for (const auto& x : needed_matches())
      if (x.found) {
        needed.insert(fixture_of(x).number());
        pairings.insert(pairing_of(fixture_of(x)));
      }
    for (const auto number : model_.numbers) {
      if (needed.contains(number))
        continue;
      auto& x = change(number);
      has_cancelled_result_ = has_cancelled_result_ || has_own_result(x);
      // A replay or second leg that is not needed is no surprise.
      has_cancelled_pairing_ = has_cancelled_pairing_ || !pairings.contains(pairing_of(x));
      supersede(x);
    }
  }

  const state& before_;
  state& cup_;
  std::vector<Fixture> arranged_;
  /// The places of the matches that took their dates from it.
  std::set<decltype(place_in_cup({}))> dated_by_hand_;
  cup_model model_;
  std::set<uint32_t> changed_;
  /// Those of them that had been cancelled before.
  std::set<uint32_t> returned_;
  bool has_cancelled_pairing_ = false;
  bool has_cancelled_result_ = false;
};

phrase consequence_of(const state& now, const Fixture& after) {
  const auto is_new = after.number() > static_cast<uint32_t>(now.fixtures_size());
  const auto& before
    = is_new ? Fixture::default_instance() : now.fixtures(static_cast<int>(after.number()) - 1);
  const auto match
    = phrase("cup.match-in-round", "{match} ({round})",
             {{"match", match_phrase(now.teams(), after)}, {"round", after.round()}});
  if (is_void(after) && has_own_result(before))
    return phrase("cup.result-annulled",
                  "{match} is cancelled, and its result {score} is annulled.",
                  {{"match", match}, {"score", score_phrase(before.score())}});
  if (is_void(after))
    return phrase("cup.match-cancelled", "{match} is cancelled.", {{"match", match}});
  if (after.has_score())
    return phrase("cup.match-decided", "{match} is recorded as {score}.",
                  {{"match", match}, {"score", score_phrase(after.score())}});
  return phrase("cup.match-to-be-played", "{match} is to be played.", {{"match", match}});
}

std::vector<phrase> consequences_of(const state& now, std::span<const Fixture> changed) {
  const auto listed = std::min(changed.size(), max_listed_consequences);
  std::vector<phrase> sentences;
  for (const auto& x : changed.first(listed))
    sentences.push_back(consequence_of(now, x));
  if (changed.size() > listed)
    sentences.push_back(
      phrase("cup.more-consequences",
             "{count, plural, one {# more match changes} other {# more matches change}}.",
             {{"count", changed.size() - listed}}));
  return sentences;
}

/// Lists the changed matches, and the teams that drop into another section of the cup. Those may
/// have no match there yet.
phrase all_consequences(const state& before, const state& next, const cup_model& after,
                        std::span<const Fixture> changed) {
  const auto earlier = model_of_cup(parts_of_cup(before));
  auto sentences = consequences_of(next, changed);
  const auto rounds = std::min(earlier.bracket.rounds.size(), after.bracket.rounds.size());
  const auto main = cups::main_rounds(after.state.format);
  for (auto round = main; round < rounds; ++round)
    for (const auto& x : after.bracket.rounds[round].slots)
      if (x.who != cups::no_team && x.source == cups::slot_source::loser && x.from_round < main
          && std::ranges::count(earlier.bracket.rounds[round].slots, x.who, &cups::slot::who) == 0
          && sentences.size() < max_listed_consequences)
        sentences.push_back(phrase("cup.team-drops", "{round}: {team} now take part.",
                                   {{"team", next.teams(x.who).name()},
                                    {"round", name_of_round(parts_of_cup(next), after, round)}}));
  return joined_sentences(std::move(sentences));
}

/// The number of the match whose award decided a tie.
uint32_t awarded_match(const cup_model& model, const cups::cup_tie& tie) {
  const auto match = std::find_if(tie.matches.rbegin(), tie.matches.rend(), [](const auto& x) {
    return x.match.result && x.match.result->awarded != league::award::by_goals;
  });
  return model.numbers[match->found.value_or(0)];
}

/// A ruling that keeps a later result needs that result, both when it is made and afterwards. Only
/// a match's first result may come before it, because an import enters results round by round.
std::optional<refusal> check_kept_results(const state& before, const cup_model& after) {
  const auto unmet = cups::ties_without_later_result(after.bracket);
  if (unmet.empty())
    return std::nullopt;
  const auto earlier = model_of_cup(parts_of_cup(before));
  std::set<uint32_t> known;
  for (const auto* tie : cups::ties_without_later_result(earlier.bracket))
    known.insert(awarded_match(earlier, *tie));
  for (const auto* tie : unmet) {
    const auto number = awarded_match(after, *tie);
    if (known.contains(number) || std::ranges::count(earlier.numbers, number) == 0)
      continue;
    const auto& match = before.fixtures(static_cast<int>(number) - 1);
    const phrase_parameter team{"team", team_name_in(before.teams(), after.key_of(tie->loser))};
    if (match.score().ruling() == Score::LATER_RESULT_STANDS)
      return refusal{CONFLICT,
                     phrase("cup.kept-result-changes",
                            "When {match} was overturned, the next defeat of {team} was left to "
                            "stand. Overturn it again with a replay, or undo that decision, first.",
                            {{"match", match_phrase(before.teams(), match)}, team})};
    if (match.has_score())
      return refusal{CONFLICT,
                     phrase("cup.no-later-result",
                            "{team} have not lost their next tie, so there is no later "
                            "result to keep. Let their opponents take their place instead.",
                            {team})};
  }
  return std::nullopt;
}

void record_completion(const state& next, bool is_complete, decision<event>& result) {
  if (is_complete && !next.completed())
    result.events.emplace_back().set_completed(true);
  else if (!is_complete && next.completed())
    result.events.emplace_back().set_resumed(true);
}

void send_group_tables(const state& before, const state& after, const cup_model& model,
                       decision<event>& result) {
  const auto has_groups = [](const state& x) {
    return std::ranges::any_of(x.cup().format().rounds(), &CupRound::has_groups);
  };
  if (!has_groups(before) && !has_groups(after))
    return;
  auto tables = group_tables(parts_of_cup(after), model);
  const auto earlier = group_tables(parts_of_cup(before), model_of_cup(parts_of_cup(before)));
  if (tables.SerializeAsString() == earlier.SerializeAsString())
    return;
  tables.set_league(after.league());
  tables.set_season(after.season());
  result.send(std::move(tables));
}

} // namespace

std::optional<refusal> check_ties(const season_change& change, const cup_model& model) {
  const auto& season = change.before();
  for (const auto& round : model.bracket.rounds)
    for (const auto& tie : round.ties) {
      if (tie.verdict.problem == cups::tie_problem::none)
        continue;
      const auto number = model.numbers[*tie.matches[tie.verdict.problem_leg].found];
      const auto& match = change.later(season.fixtures(static_cast<int>(number) - 1));
      return refusal_of_tie(tie.verdict.problem, match_phrase(season.teams(), match),
                            match.score());
    }
  return std::nullopt;
}

decided<event> follow_bracket(const state& before, const state& next, decision<event> result,
                              cup_consent consent,
                              const google::protobuf::RepeatedPtrField<Fixture>& arranged) {
  auto after = next;
  bracket_follower follower{before, after, arranged};
  if (auto wrong = follower.follow())
    return tl::unexpected{*wrong};
  if (auto wrong = check_kept_results(before, follower.model()))
    return tl::unexpected{*wrong};
  if (after.fixtures_size() > max_fixtures)
    return refuse(CONFLICT, phrase("cup.too-many-matches",
                                   "A cup can have at most {most} matches, including cancelled "
                                   "ones. Remove the cup and create it again.",
                                   {{"most", max_fixtures}}));
  std::vector<Fixture> changed;
  for (const auto number : follower.changed()) {
    auto& x = changed.emplace_back(after.fixtures(static_cast<int>(number) - 1));
    if (std::cmp_less_equal(number, next.fixtures_size()) || x.has_score())
      x.set_revision(x.revision() + 1);
  }
  if ((follower.has_cancelled_result() && consent != cup_consent::all)
      || (follower.has_cancelled_pairing() && consent == cup_consent::none))
    return refuse(
      CONFLICT, phrase("cup.confirm-consequences",
                       "This affects later matches. {consequences} Confirm to go "
                       "ahead{hint, api}.",
                       {{"consequences", all_consequences(before, next, follower.model(), changed)},
                        {"hint", " (confirm=true)"}}));
  if (!changed.empty()) {
    event::Changed fact;
    *fact.mutable_fixtures() = {changed.begin(), changed.end()};
    change_fixtures(next, std::move(fact), result);
    result.events.back().set_follows_bracket(true);
  }
  for (const auto& x : changed)
    if (x.has_score()) {
      auto info = result_of(next, x);
      info.set_goals_kept(has_own_result(x));
      result.send(std::move(info));
    }
  record_completion(next, follower.model().bracket.is_complete, result);
  send_group_tables(before, after, follower.model(), result);
  return result;
}

std::vector<Fixture> matches_changed_by(const decision<event>& made) {
  std::map<uint32_t, const Fixture*> latest;
  for (const auto& fact : made.events)
    for (const auto& x : fact.changed().fixtures())
      latest[x.number()] = &x;
  std::vector<Fixture> changed;
  changed.reserve(latest.size());
  for (const auto& [number, x] : latest)
    changed.push_back(as_told(*x));
  return changed;
}

phrase describe_consequences(const state& now, std::span<const Fixture> changed) {
  return joined_sentences(consequences_of(now, changed));
}

phrase joined_sentences(std::vector<phrase> sentences) {
  // Joined in halves, because a phrase can be nested only so deep.
  while (sentences.size() > 1) {
    std::vector<phrase> joined;
    for (size_t i = 0; i < sentences.size(); i += 2)
      joined.push_back(i + 1 < sentences.size() ? followed_by(sentences[i], sentences[i + 1])
                                                : sentences[i]);
    sentences = std::move(joined);
  }
  return sentences.empty() ? phrase{} : sentences.front();
}

} // namespace touchline::actors
