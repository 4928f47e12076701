#include "actors/league/transfer_manager/transfer_workflow.hpp"

#include "actors/league/transfer_manager/transfer_steps.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

/// Calls a team, and reports a refusal. A timeout would drop the reply to a late step, which must
/// be undone.
template <class Message>
task<result_of_call<Message>> call_team(workflow<>& w, TransferStep step, Message request) {
  auto reply = co_await w.call(request, no_timeout);
  if (!reply)
    w.send(refused_step(request, step, reply.error()));
  co_return reply;
}

/// Returns the terms for the next step, or nothing if the transfer is cancelled.
template <class Message>
task<std::optional<TransferStart>> try_step(workflow<>& w, TransferStart terms, TransferStep step,
                                            Message request) {
  const auto reply = co_await call_team(w, step, request);
  if (!reply)
    co_return std::nullopt;
  const auto recorded = co_await w.call(*reply, no_timeout);
  if (recorded && recorded->details().state() != CANCELLING)
    co_return *recorded;
  // A retried dead letter can take effect after the team has handled the first cancellation.
  co_await call_team(w, CANCEL, transfer_message<TransferCancel>(terms, request.team()));
  co_return std::nullopt;
}

/// The steps that can be undone. Returns false if the transfer is cancelled.
task<bool> move_player(workflow<>& w, std::optional<TransferStart> terms) {
  if (terms && !terms->details().to_team().empty())
    terms = co_await try_step(w, *terms, RESERVE, reserve_of(*terms));
  if (terms && !terms->details().from_team().empty())
    terms = co_await try_step(w, *terms, RELEASE, release_of(*terms));
  if (terms && !terms->details().to_team().empty())
    terms = co_await try_step(w, *terms, SIGN, sign_of(*terms));
  co_return terms.has_value();
}

task<> pay_fee(workflow<>& w, TransferPay request) {
  if (request.team().empty())
    co_return;
  const auto reply = co_await call_team(w, PAY, std::move(request));
  if (reply)
    w.send(*reply);
}

task<> undo_part(workflow<>& w, TransferCancel request) {
  const auto reply = co_await call_team(w, CANCEL, std::move(request));
  if (reply)
    co_await w.call(*reply, no_timeout);
}

} // namespace

task<> run_transfer(workflow<>& w, TransferStart terms) {
  // Only the transfer manager cancels a transfer. Compensations would wait for a silent team.
  w.commit();
  const auto aborted = w.signal<TransferAbort>();
  const auto moved = move_player(w, terms);
  const auto first = co_await w.any(moved, aborted);
  if (first.index() == 0 && std::get<0>(first)) {
    const auto seller = pay_fee(w, pay_of(terms, terms.details().from_team()));
    const auto buyer = pay_fee(w, pay_of(terms, terms.details().to_team()));
    co_await w.all(seller, buyer);
    co_return;
  }

  const auto undo = co_await aborted;
  std::vector<task<>> parts;
  for (const auto& team : undo->teams()) {
    parts.push_back(undo_part(w, transfer_message<TransferCancel>(terms, team)));
    if (undo->in_order())
      co_await parts.back();
  }
  co_await w.all(parts);
  co_await moved;
}

} // namespace touchline::actors
