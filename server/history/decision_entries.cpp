#include "server/history/decision_entries.hpp"

#include "actors/league/decisions/decision_plan.hpp"
#include "actors/league/decisions/decision_register.hpp"
#include "actors/league/decisions/step_calls.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "server/history/change_stream.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// Why a season would refuse a step of an undo, if it would.
std::optional<refusal> try_undo_step(history_log& log, const DecisionStep& step, bool confirm) {
  const auto tried = [&log](const auto& command) -> std::optional<refusal> {
    const auto made = actors::fixture_manager::decide(
      *season_state_of(log, command.league(), command.season()), command, {});
    return made ? std::nullopt : std::optional{made.error()};
  };
  if (step.has_withdrawal())
    return tried(actors::reinstatement_command(step.withdrawal(), confirm));
  return step.has_agreement() ? tried(actors::agreement_command(step.agreement())) : std::nullopt;
}

class decision_stream final : public history_stream {
public:
  using history_stream::history_stream;

  void take(const Record& record) override {
    for (const auto& event : events_in<actors::DecisionRegisterEvent>(record)) {
      if (event.has_settled())
        settle(event.settled());
      else
        begin(record, event.has_started() ? event.started().number() : event.undoing().number());
      actors::decision_register::apply(state_, event);
    }
  }

  void complete(history_entry& entry, history_log& log) const override {
    const auto& fact = entry.facts.front();
    if (!log.query.with_undo || !fact.after)
      return;
    const auto* record = find(history_as<actors::TeamDecisionRecord>(fact.after).number());
    if (entry.mark->is_undone)
      entry.state = HistoryEntry::UNDONE;
    else if (record)
      offer(entry, *record, log);
  }

private:
  std::size_t state_bytes() const override {
    return state_.SpaceUsedLong() + (marks_.size() * sizeof(undo_mark));
  }

  const actors::TeamDecisionRecord* find(uint32_t number) const {
    const auto at
      = std::ranges::find(state_.decisions(), number, &actors::TeamDecisionRecord::number);
    return at == state_.decisions().end() ? nullptr : &*at;
  }

  /// The entry has the time and the account of the command, but is listed only if that succeeds.
  void begin(const Record& record, uint32_t number) {
    running_[number] = entry_for(record, record.position(), record.handled_ms());
  }

  void settle(const actors::DecisionRegisterEvent::Settled& settled) {
    const auto* record = find(settled.number());
    auto begun = running_.extract(settled.number());
    const auto is_undo = record && record->stage() == actors::TeamDecisionRecord::UNDOING;
    if (!record || !begun || settled.in_force() == is_undo)
      return;
    auto& entry = begun.mapped();
    actors::TeamDecisionRecord brief;
    brief.set_number(record->number());
    *brief.mutable_plan() = record->plan();
    brief.mutable_plan()->clear_steps();
    auto& fact = entry.facts.emplace_back(HistoryEntry::TEAM_DECISION);
    (is_undo ? fact.before : fact.after) = history_copy(brief);
    fact.team = record->plan().team();
    fact.reason = is_undo ? "" : record->plan().reason();
    for (const auto& step : record->plan().steps())
      if (const auto& key = actors::competition_of_step(step);
          !key.empty() && !std::ranges::contains(entry.leagues, key))
        entry.leagues.push_back(key);
    entry.mark = std::make_shared<undo_mark>();
    entry.mark->id = entry.id;
    if (auto& made = marks_[record->number()]; !is_undo) {
      made = entry.mark;
    } else if (made) {
      made->is_undone = true;
      entry.mark->undoes = made;
    }
    keep(entry, group_of_entry(entry));
  }

  void offer(history_entry& entry, const actors::TeamDecisionRecord& record,
             history_log& log) const {
    TeamDecisionUndo command;
    command.set_pyramid(owner());
    command.set_decision(record.number());
    command.set_team(record.plan().team());
    if (const auto tried = actors::decision_register::decide(state_, command, {}); !tried)
      return note_overtaken(entry, tried.error().text);
    auto question = phrase("history.confirm-team-decision",
                           "Undo all of this decision, including its changes to matches, entries, "
                           "fees and officials?");
    for (const auto& step : record.undo()) {
      const auto doubt = try_undo_step(log, step, false);
      if (!doubt)
        continue;
      if (const auto refused = try_undo_step(log, step, true)) {
        entry.state = HistoryEntry::CLOSED;
        entry.obstacle = refused->text;
        return;
      }
      command.set_confirm(true);
      question = doubt->text;
    }
    offer_undo(entry, command);
    confirm_undo_with(entry, question);
  }

  actors::DecisionRegisterState state_;
  /// Both by the decision's number.
  std::map<uint32_t, history_entry> running_;
  std::map<uint32_t, std::shared_ptr<undo_mark>> marks_;
};

} // namespace

void include_decision_history(history_log& log, const std::string& tenant) {
  log.include<decision_stream>("decisions/" + tenant);
}

bool is_decision_step(const Cause& cause) {
  return cause.from().starts_with("decision/");
}

phrase team_decision_text(const history_fact& fact) {
  auto sentence = actors::team_decision_sentence(
    history_as<actors::TeamDecisionRecord>(fact.after ? fact.after : fact.before).plan());
  if (fact.after)
    return sentence;
  return phrase("history.team-decision-undone", "This decision was undone: {decision}",
                {{"decision", sentence}});
}

} // namespace touchline::server
