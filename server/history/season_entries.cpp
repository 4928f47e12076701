// The entries of a division's season, and the commands that undo them.
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/invariants/season_barriers.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/undo.hpp"
#include "actors/league/stats_manager/stats_manager.pb.h"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "server/history/change_stream.hpp"
#include "server/history/cup_entries.hpp"
#include "server/history/decision_entries.hpp"
#include "server/history/history_log.hpp"
#include "server/history/season_facts.hpp"
#include "server/history/season_rulings.hpp"
#include "server/shared/reads/privacy_facts.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

namespace {

/// A match without what an undo does not have to put back. A removed match is as good as none.
uint64_t match_value(const history_value& value) {
  auto match = history_as<Fixture>(value);
  if (!value || match.state() == REMOVED)
    return 0;
  match.clear_revision();
  match.clear_reason();
  match.clear_listed();
  match.clear_listed_slot();
  match.clear_cause();
  match.clear_cause_team();
  return content_hash(0, match);
}

uint64_t adjustment_value(Adjustment adjustment) {
  adjustment.clear_cause();
  return content_hash(0, adjustment);
}

std::string adjustment_subject(const history_fact& fact) {
  return "adjustment/"
         + std::to_string(
           adjustment_value(history_as<Adjustment>(fact.after ? fact.after : fact.before)));
}

/// Whether a later adjustment has cancelled this one, as the outcome of an appeal does.
bool is_offset(const SeasonRules& rules, const Adjustment& adjustment) {
  int unmatched = 0;
  for (const auto& x : rules.adjustments())
    if (adjustment_value(x) == adjustment_value(adjustment))
      ++unmatched;
    else if (unmatched > 0 && x.team() == adjustment.team() && x.points() == -adjustment.points())
      --unmatched;
  return unmatched == 0;
}

bool has_fact(const history_entry& entry, HistoryEntry::Kind kind) {
  return std::ranges::count(entry.facts, kind, &history_fact::kind) > 0;
}

bool is_undo_message(uint32_t number) {
  return (number == number_of<SeasonRestore>) || (number == number_of<DecisionUndo>)
         || (number == number_of<TeamReinstate>);
}

bool is_cancellation(HistoryEntry::Kind kind) {
  return kind == HistoryEntry::ADJUSTMENT_REMOVED || kind == HistoryEntry::WITHDRAWAL_CANCELLED
         || kind == HistoryEntry::MERGER_CANCELLED || kind == HistoryEntry::EARLY_END_CANCELLED
         || kind == HistoryEntry::CUP_DRAW_CANCELLED || kind == HistoryEntry::IMPORT_UNDONE;
}

/// Whether an entry says something that no other one does.
bool is_worth_listing(const history_entry& entry) {
  const auto is_asked
    = entry.cause.from().empty() || entry.cause.message() == number_of<ResultSettle>;
  return std::ranges::any_of(entry.facts, [is_asked](const history_fact& fact) {
    switch (fact.kind) {
      case HistoryEntry::FILE_IMPORTED:
        return !fact.before;
      case HistoryEntry::FIXTURES_CREATED:
      case HistoryEntry::PLAY_OFF_DRAWN:
      case HistoryEntry::DIVISION_SPLIT:
      case HistoryEntry::SEASON_COMPLETED:
      case HistoryEntry::TEAM_RELEGATED:
        return true;
      default:
        return is_asked;
    }
  });
}

/// Scorers are in the statistics' records alone.
class scorers_stream final : public stream_fold {
public:
  using goals = google::protobuf::RepeatedPtrField<Goal>;

  explicit scorers_stream(const std::string&) {}

  /// The scorers that a match had at its revision.
  goals of(const Fixture& match) const {
    const auto next = scorers_.upper_bound({match.number(), match.revision()});
    const auto is_known
      = next != scorers_.begin() && std::prev(next)->first.first == match.number();
    return is_known ? std::prev(next)->second : goals{};
  }

  void take(const Record& record) override {
    for (const auto& event : events_in<actors::StatsManagerEvent>(record))
      if (const auto& scored = event.scored(); event.has_scored()) {
        scorers_[{scored.fixture(), scored.revision()}] = scored.goals();
        bytes_ += scored.SpaceUsedLong();
      } else if (event.removed()) {
        scorers_.clear();
      }
  }

  std::size_t bytes() const override { return bytes_; }

private:
  /// By match and revision.
  std::map<std::pair<uint32_t, uint32_t>, goals> scorers_;
  std::size_t bytes_ = sizeof(*this);
};

class season_stream final : public history_stream {
public:
  using history_stream::history_stream;

  void take(const Record& record) override {
    if (const auto events = events_in<actors::FixtureManagerEvent>(record); !events.empty())
      take_events(record, events);
  }

  void caught_up() override { follower_.finish(); }

  void complete(history_entry& entry, history_log& log) const override {
    if (log.query.with_former_goals)
      add_former_goals(entry, log);
    if (log.query.with_undo)
      offer(entry);
  }

  std::vector<uint32_t> schedule_changes() const override {
    std::vector<uint32_t> out;
    out.reserve(schedule_parts_.size());
    for (const auto& [change, part] : schedule_parts_)
      out.push_back(change.first);
    return out;
  }

  void add_schedule_parts(uint32_t change, bool is_undo, std::vector<schedule_part>& out) const {
    for (auto [at, end] = schedule_parts_.equal_range({change, is_undo}); at != end; ++at)
      out.push_back({entries().unpack(at->second), rulings_.log().is_current(*at->second.mark)});
  }

  bool has_results() const { return std::ranges::any_of(season().fixtures(), &Fixture::has_score); }

  bool was_changed_after(const std::string& id) const { return last_change_id_ > id; }

  const actors::FixtureManagerState& season() const { return follower_.state(); }

private:
  std::size_t state_bytes() const override {
    return season().SpaceUsedLong() + rulings_.log().bytes();
  }

  std::optional<uint32_t> present_revision(uint32_t number) const {
    if (number < 1 || number > static_cast<uint32_t>(season().fixtures_size()))
      return std::nullopt;
    return season().fixtures(static_cast<int>(number) - 1).revision();
  }

  void take_events(const Record& record, const std::vector<actors::FixtureManagerEvent>& events) {
    std::vector<history_fact> facts;
    std::string reason;
    const ScheduleMark* schedule = nullptr;
    for (const auto& event : events) {
      if (event.has_requested())
        add_copied_reasons(record, copied_);
      follower_.take(event, facts);
      reason = event.reason().empty() ? reason : event.reason();
      schedule = event.has_schedule() ? &event.schedule() : schedule;
    }
    follower_.end_record(record.cause().message(), facts);
    // A clock that was set back must not change the order of a season's entries.
    order_ms_ = std::max(order_ms_, record.handled_ms());
    const auto has_new_rules = std::ranges::any_of(events, [](const auto& x) {
      return x.has_ruled() || x.has_rules_replaced() || x.has_generated() || x.has_division();
    });
    const auto is_silent = facts.empty() && !record.cause().from().empty();
    if (is_silent && !has_new_rules)
      return;
    for (auto& fact : facts)
      if (is_match_change(fact.kind)
          && copied_.contains({history_as<Fixture>(fact.after).number(), fact.reason}))
        fact.has_private_reason = true;
    auto entry = entry_for(record, record.position(), order_ms_);
    entry.leagues = {owner()};
    entry.facts = std::move(facts);
    entry.reason = std::move(reason);
    track(entry, actors::ruling_in(events), has_new_rules);
    if (is_silent)
      return;
    if (entry.cause.from().empty() || schedule || is_decision_step(entry.cause))
      last_change_id_ = has_fact(entry, HistoryEntry::SEASON_REMOVED) ? "" : entry.id;
    auto group = group_of_entry(entry);
    group.is_listed = !schedule && is_worth_listing(entry);
    keep(entry, group);
    // A season's ids only grow, so the entry is the last of its group.
    if (schedule)
      schedule_parts_.emplace(std::pair{schedule->change(), schedule->undone()},
                              entries().groups().at(group).back());
  }

  void track(history_entry& entry, const SeasonRuling& ruling, bool has_new_rules) {
    std::vector<touched_subject> touched;
    std::vector<std::string> cancelled;
    for (const auto& fact : entry.facts) {
      add_touched(fact, touched);
      if (is_cancellation(fact.kind))
        cancelled.push_back(touched.back().subject);
    }
    // Events replace the rules as a whole, so only a comparison says whether these changed.
    if (has_new_rules) {
      const auto rules = content_hash(0, without_decisions(season().rules()));
      if (const auto before = std::exchange(rules_value_, rules); before != rules)
        touched.push_back({"rules", before, rules});
    }
    // Nothing that was done to an earlier list applies to a new one.
    if (has_fact(entry, HistoryEntry::FIXTURES_CREATED)
        || has_fact(entry, HistoryEntry::CUP_CREATED)
        || has_fact(entry, HistoryEntry::SEASON_REMOVED))
      list_id_ = entry.id;
    entry.mark = rulings_.add({.id = entry.id,
                               .touched = std::move(touched),
                               .cancelled = std::move(cancelled),
                               .is_undo_command = is_undo_message(entry.cause.message()),
                               .is_setting = entry.facts.empty()},
                              ruling);
    for (const auto& fact : entry.facts)
      track_withdrawal(fact, entry.mark);
  }

  /// An old cancellation may change other matches than its withdrawal did, so its values hide it.
  void track_withdrawal(const history_fact& fact, const std::shared_ptr<undo_mark>& mark) {
    if (fact.kind == HistoryEntry::TEAM_WITHDRAWN && !season().rules().cup())
      withdrawals_[fact.team] = mark;
    else if (fact.kind == HistoryEntry::WITHDRAWAL_CANCELLED)
      if (const auto cancelled = withdrawals_.extract(fact.team))
        cancelled.mapped()->is_undone = true;
  }

  /// A withdrawal from a division can be undone even if its matches have changed since. The season
  /// works those out again.
  bool is_withdrawal_in_force(const history_entry& entry) const {
    return std::ranges::any_of(withdrawals_, [&](auto& x) { return x.second == entry.mark; });
  }

  bool has_changed_since(const history_fact& fact) const {
    const auto number = history_as<Fixture>(fact.after).number();
    return present_revision(number)
           && match_value(history_copy(season().fixtures(static_cast<int>(number) - 1)))
                != match_value(fact.after);
  }

  void add_touched(const history_fact& fact, std::vector<touched_subject>& out) {
    const auto toggled = [&](const std::string& subject, bool is_on) {
      out.push_back({subject, is_on ? 0U : 1U, is_on ? 1U : 0U});
    };
    if (is_match_change(fact.kind) && !fact.is_consequence)
      out.push_back({"match/" + std::to_string(history_as<Fixture>(fact.after).number()),
                     match_value(fact.before), match_value(fact.after)});
    switch (fact.kind) {
      case HistoryEntry::POINTS_ADJUSTED:
      case HistoryEntry::ADJUSTMENT_REMOVED: {
        auto subject = adjustment_subject(fact);
        auto& count = adjustments_[subject];
        const auto before = std::exchange(count, fact.after ? count + 1 : count - 1);
        out.push_back({std::move(subject), before, count});
        break;
      }
      case HistoryEntry::TEAM_WITHDRAWN:
      case HistoryEntry::WITHDRAWAL_CANCELLED:
        toggled("withdrawal/" + fact.team, fact.after != nullptr);
        break;
      case HistoryEntry::TEAMS_MERGED:
      case HistoryEntry::MERGER_CANCELLED:
        toggled("merger/" + fact.team, fact.after != nullptr);
        break;
      case HistoryEntry::SEASON_ENDED_EARLY:
      case HistoryEntry::EARLY_END_CANCELLED:
        toggled("ending", fact.kind == HistoryEntry::SEASON_ENDED_EARLY);
        break;
      case HistoryEntry::CUP_ROUND_CHANGED:
        out.push_back(
          {"round/" + std::to_string(fact.stage), value_of(fact.before), value_of(fact.after)});
        break;
      case HistoryEntry::CUP_ROUND_DRAWN:
      case HistoryEntry::CUP_DRAW_CANCELLED:
        out.push_back(
          {"draw/" + std::to_string(fact.stage), value_of(fact.before), value_of(fact.after)});
        break;
      case HistoryEntry::DIVISION_RENAMED:
        out.push_back({"name",
                       std::hash<std::string>{}(history_as<FixtureList>(fact.before).league_name()),
                       std::hash<std::string>{}(fact.key)});
        break;
      case HistoryEntry::FILE_IMPORTED:
      case HistoryEntry::IMPORT_UNDONE:
        if (fact.kind == HistoryEntry::IMPORT_UNDONE || !fact.before)
          toggled("import/" + fact.key, fact.kind == HistoryEntry::FILE_IMPORTED);
        break;
      default:
        break;
    }
  }

  void add_former_goals(history_entry& entry, history_log& log) const {
    for (const auto& fact : entry.facts) {
      if (!is_match_change(fact.kind) || !history_as<Fixture>(fact.before).has_score())
        continue;
      const auto& before = history_as<Fixture>(fact.before);
      const auto address = std::string{"stats-manager/"}.append(owner()).append("/").append(key());
      entry.former_goals[before.number()] = log.open<scorers_stream>(address)->of(before);
    }
  }

  void offer_import_undo(history_entry& entry, const history_fact& fact) const {
    const auto& imports = season().imports();
    if (std::ranges::count(imports, fact.key, &SeasonImport::import) == 0)
      return;
    entry.state = HistoryEntry::CHANGED_SINCE;
    if (imports.rbegin()->import() != fact.key)
      return;
    entry.state = HistoryEntry::UNDOABLE;
    entry.undo.set_message("season.import");
    entry.undo.set_method("POST");
    entry.undo.set_path("/v1/imports?undo=" + percent_encoded(fact.key) + "&into="
                        + percent_encoded(owner()) + "&season=" + percent_encoded(key()));
    confirm_undo_with(entry,
                      phrase("history.confirm-import", "Undo everything that this file changed?"));
  }

  void add_earlier_match(const history_entry& entry, const history_fact& fact,
                         SeasonRestore& out) const {
    auto& match = *out.add_matches();
    auto& earlier = *match.mutable_fixture()
      = history_as<Fixture>(fact.before ? fact.before : fact.after);
    if (!fact.before) {
      earlier.set_state(REMOVED);
      earlier.clear_reason();
    }
    earlier.set_revision(present_revision(earlier.number()).value_or(0));
    const auto goals = entry.former_goals.find(earlier.number());
    // After a merger the statistics have moved the scorers to the other team themselves.
    if (goals == entry.former_goals.end() || has_fact(entry, HistoryEntry::TEAMS_MERGED))
      return;
    *match.mutable_goals() = goals->second;
    match.set_without_goals(goals->second.empty());
  }

  /// Adds the opposite of a fact. False if it has none.
  bool add_opposite(const history_entry& entry, const history_fact& fact,
                    SeasonRestore& out) const {
    if (is_match_change(fact.kind)) {
      if (!fact.is_consequence && !(is_withdrawal_in_force(entry) && has_changed_since(fact)))
        add_earlier_match(entry, fact, out);
      return true;
    }
    switch (fact.kind) {
      case HistoryEntry::POINTS_ADJUSTED:
        *out.mutable_adjustment() = history_as<Adjustment>(fact.after);
        return true;
      case HistoryEntry::TEAM_WITHDRAWN:
        out.set_withdrawn_team(fact.team);
        return true;
      case HistoryEntry::TEAMS_MERGED:
        out.set_merged_team(fact.team);
        return true;
      case HistoryEntry::RULES_CHANGED:
        *out.mutable_rules() = without_decisions(history_as<SeasonRules>(fact.before));
        return true;
      case HistoryEntry::DIVISION_RENAMED:
        out.set_league_name(history_as<FixtureList>(fact.before).league_name());
        return true;
      case HistoryEntry::SEASON_ENDED_EARLY:
        out.set_reopen(true);
        return true;
      // These follow from the rest, and the season works them out again.
      case HistoryEntry::REQUEST_ANSWERED:
      case HistoryEntry::SEASON_COMPLETED:
      case HistoryEntry::SEASON_RESUMED:
      case HistoryEntry::SEASON_END_CORRECTED:
        return true;
      default:
        return false;
    }
  }

  /// Whether a cup still has a match or round as a fact left it. The log does not see what the
  /// bracket or cup.update has done to it since.
  bool is_still_in_cup(const history_fact& fact) const {
    if (fact.kind == HistoryEntry::CUP_ROUND_CHANGED) {
      const auto& rounds = season().cup().format().rounds();
      return std::cmp_less_equal(fact.stage, rounds.size())
             && value_of(history_copy(rounds[static_cast<int>(fact.stage) - 1]))
                  == value_of(fact.after);
    }
    if (!is_match_change(fact.kind) || fact.is_consequence)
      return true;
    const auto number = history_as<Fixture>(fact.after).number();
    if (!present_revision(number))
      return false;
    const auto& present = season().fixtures(static_cast<int>(number) - 1);
    return !actors::is_superseded(present)
           && has_same_score(present, history_as<Fixture>(fact.after))
           && slot_of(present).SerializeAsString()
                == slot_of(history_as<Fixture>(fact.after)).SerializeAsString();
  }

  bool is_undoable_in_cup(history_entry& entry) const {
    if (entry.id < list_id_ || !is_still_undoable(rulings_.log(), entry))
      return false;
    if (std::ranges::all_of(entry.facts, [this](auto& x) { return is_still_in_cup(x); }))
      return true;
    entry.state = HistoryEntry::CHANGED_SINCE;
    return false;
  }

  void offer(history_entry& entry) const {
    if (entry.mark->is_undone) {
      entry.state = HistoryEntry::UNDONE;
      return;
    }
    const auto& cause = entry.cause;
    if (entry.mark->touched.empty() || is_undo_message(cause.message())
        || (!cause.from().empty() && cause.message() != number_of<ResultSettle>))
      return;
    if (!entry.facts.empty() && entry.facts.front().kind == HistoryEntry::FILE_IMPORTED)
      return offer_import_undo(entry, entry.facts.front());
    if (season().rules().cup() && !is_undoable_in_cup(entry))
      return;
    if (const auto about = std::ranges::find_if(entry.facts, is_cup_change, &history_fact::kind);
        about != entry.facts.end())
      return offer_cup_undo(season(), *about, entry);
    if (has_fact(entry, HistoryEntry::DIVISION_SPLIT)) {
      entry.state = HistoryEntry::CLOSED;
      entry.obstacle = actors::split_prevents_undo(season());
      return;
    }
    SeasonRestore command;
    command.set_league(owner());
    command.set_season(key());
    command.set_ruling(entry.mark->ruling);
    if (entry.facts.empty() || entry.id < list_id_
        || !std::ranges::all_of(entry.facts,
                                [&](auto& x) { return add_opposite(entry, x, command); })
        || !(is_withdrawal_in_force(entry) || is_still_undoable(rulings_.log(), entry)))
      return;
    if (command.reopen())
      command.clear_matches();
    if (command.decision_case() != SeasonRestore::DECISION_NOT_SET
        || !command.league_name().empty())
      command.set_revision(actors::rules_revision(season()));
    if (command.has_adjustment() && is_offset(season().rules(), command.adjustment())) {
      entry.state = HistoryEntry::CHANGED_SINCE;
      entry.obstacle = phrase("history.points-reversed",
                              "A later decision has already reversed this points adjustment.");
    } else if (command.matches_size() > actors::max_restored_matches) {
      entry.state = HistoryEntry::TOO_MANY_MATCHES;
    } else if (season().rules().cup()) {
      offer_cup_restore(season(), command, entry);
    } else if (const auto refused = actors::check_restore(season(), command)) {
      entry.state = refused->code == CONFLICT ? HistoryEntry::CLOSED : HistoryEntry::IRREVERSIBLE;
      entry.obstacle = refused->text;
    } else {
      offer_undo(entry, command);
    }
  }

  season_follower follower_;
  copied_reasons copied_;
  int64_t order_ms_ = 0;
  season_rulings rulings_;
  uint64_t rules_value_ = 0;
  /// Of the entry that created or removed the fixture list last.
  std::string list_id_;
  /// Of the last entry that somebody's command caused. Empty if that one removed the season.
  std::string last_change_id_;
  /// The entries of a division's withdrawals that are in force, by team.
  std::map<std::string, std::shared_ptr<undo_mark>> withdrawals_;
  /// How often each adjustment is in force.
  std::map<std::string, uint64_t> adjustments_;
  /// By the change's number, and whether it is the undo of that change.
  std::multimap<std::pair<uint32_t, bool>, packed_entry> schedule_parts_;
};

std::string season_stream_address(const history_log& log, const std::string& division) {
  return std::string{"fixture-manager/"}.append(division).append("/").append(log.query.season);
}

} // namespace

void include_season_history(history_log& log, const std::string& division) {
  log.include<season_stream>(season_stream_address(log, division));
}

bool has_results(history_log& log, const std::string& division, const std::string& season) {
  return log.open<season_stream>("fixture-manager/" + division + '/' + season)->has_results();
}

std::shared_ptr<const actors::FixtureManagerState> season_state_of(history_log& log,
                                                                   const std::string& competition,
                                                                   const std::string& season) {
  const auto stream = log.open<season_stream>("fixture-manager/" + competition + '/' + season);
  return {stream, &stream->season()};
}

bool was_changed_after(history_log& log, const std::string& competition, const std::string& season,
                       const std::string& id) {
  return log.open<season_stream>("fixture-manager/" + competition + '/' + season)
    ->was_changed_after(id);
}

std::vector<schedule_part> schedule_parts_of(history_log& log, uint32_t change, bool is_undo) {
  std::vector<schedule_part> out;
  for (const auto& division : log.query.seasons_of) {
    const auto address = season_stream_address(log, division);
    if (const auto* summary = log.summary_of(address);
        !summary || std::ranges::binary_search(summary->schedule_changes, change))
      log.open<season_stream>(address)->add_schedule_parts(change, is_undo, out);
  }
  return out;
}

} // namespace touchline::server
