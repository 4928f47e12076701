// A command that a league carries out with other entities, stage by stage. Each stage makes calls,
// and the last reply starts the next stage.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"
#include "actors/league/task_replies.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace touchline::actors {

/// One decision about a league's task. Its state follows the events that it records.
class league_task {
public:
  league_task(PyramidState state, const std::string& pyramid, const header& head);

  /// These three are as of the last event.
  const RolloverTrace& trace() const { return state_.trace(); }
  const PyramidTask& task() const { return state_.task(); }
  const League& league() const { return league_; }

  /// Whether the cluster uses this revision yet.
  bool allows(uint32_t revision) const { return head_.allows(revision); }

  /// Records a new task, and asks for the league's teams and clubs.
  void start(PyramidTask task);

  void record(PyramidEvent event);

  /// Records the league's new description, with the next revision.
  void describe(League league);

  /// Sends a message that nobody answers.
  template <class Message>
  void send(Message message) {
    made_.send(std::move(message));
  }

  /// Makes a call that the stage waits for.
  template <class Message>
  void call(Message message, std::string tag = {}) {
    made_.call(std::move(message), task_call(std::move(tag)));
    ++calls_;
    ++awaited_;
  }

  /// The same for a request that version 0.3 knows. If no call can be made, it waits for a
  /// pyramid.report instead.
  template <class Message>
  void ask(Message message, std::string tag = {}) {
    if (can_call())
      return call(std::move(message), std::move(tag));
    send(std::move(message));
    await_notification();
  }

  /// Waits for one more info.teamcarried or pyramid.report.
  void await_notification() { ++awaited_; }

  /// Waits until the team manager of a league or division has handled this league's earlier
  /// messages.
  void await_team_manager(const std::string& key);

  /// Waits until a season's teams and table know its latest changes.
  void await_season(const std::string& division, const std::string& season);

  /// Ends a stage. The next one starts when all requests have been answered.
  void enter(PyramidTask::Stage stage);

  /// Ends the task and answers its command.
  template <class Reply>
  void finish(const Reply& reply) {
    made_.answer_later(task().command(), reply);
    end();
  }

  void fail(const refusal& why);

  /// Ends the task without an answer.
  void end();

  /// Whether there is a task that waits for nothing.
  bool is_ready() const { return state_.has_task() && task().step().awaited() == 0; }

  decision<PyramidEvent> take_decision() { return std::move(made_); }

private:
  /// Only divisions that a league does not list can take a stage beyond `max_open_calls`.
  bool can_call() const { return allows(4) && calls_ < max_open_calls; }

  PyramidState state_;
  League league_;
  header head_;
  decision<PyramidEvent> made_;
  uint32_t awaited_ = 0;
  size_t calls_ = 0;
};

/// Refuses an invalid key, and that of a division.
std::optional<refusal> check_league_key(const std::string& pyramid);

/// Why a league cannot start a task, if so: its key is not valid, it has joined another league, or
/// it has a task already.
std::optional<refusal> check_can_start(const PyramidState& state, const std::string& pyramid);

/// Starts the task of a command from outside, which is answered when the task ends.
decision<PyramidEvent> start_task(const PyramidState& state, const std::string& pyramid,
                                  PyramidTask task, const header& head);

/// The next stage of each kind of task.
void continue_update(league_task& work);
void continue_rollover(league_task& work);
void continue_team_move(league_task& work);
void continue_undo(league_task& work);

/// Refuses a rollover that has not been planned yet, and releases the seasons that it holds.
void refuse_rollover(league_task& work, const refusal& why);

/// Refuses an undo that has not changed anything yet, and releases the seasons that it holds.
void refuse_undo(league_task& work, const refusal& why);

} // namespace touchline::actors
