#include "nodes/front/dispatch/message_handler.hpp"

#include "actors/runtime/entities/command_check.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_deletion.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/query_options.pb.h"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/second_factor.hpp"
#include "nodes/access/last_administrator.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/dispatch/conditions.hpp"
#include "nodes/front/dispatch/password_messages.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/entity_tag.hpp"
#include "nodes/front/queries/query_dispatch.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace touchline::front {

namespace {

http_response response_of_read(const exchange& x, const packed_text& text, const answer& reply) {
  auto out = read_response(text, x.request, x.is_for_everybody);
  // How fresh it is: what the entity had recorded, all of it committed.
  if (!is_query(*x.where.found->info))
    out.set("Touchline-Position", std::to_string(reply.position));
  return out;
}

} // namespace

void message_handler::serve(const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  x->trace.begin(x->request.header("traceparent"));
  if (!credential_fields(info.number).empty())
    return serve_password_message(services_, x);
  auto message = read_message(x->where, x->request, &x->warnings);
  if (!message)
    return x->refuse(message.error());
  x->message = std::move(*message);
  if (auto forbidden = check_permission(*x->holder, info, *x->message)) {
    // A visitor may get the permission by signing in.
    if (x->holder->account().empty())
      forbidden->code = UNAUTHENTICATED;
    return x->refuse(problem_of(*forbidden));
  }
  if (is_query(info))
    return dispatch_query(services_, hooks_, x,
                          [this, x](const answer& reply) { finish_query(x, reply); });
  if (info.mode == message_mode::read)
    return hooks_.when_readable(x, [this, x] { send_read(x); });
  hooks_.when_writable(x, [this, x] { begin_command(x); });
}

void message_handler::begin_command(const shared_exchange& x) {
  auto id = command_id(x->request);
  if (!id)
    return x->refuse(id.error());
  if (x->where.found->info->number == number_of<AccountDelete>)
    return check_account_deletion(x, std::move(*id));
  send_command(x, std::move(*id));
}

void message_handler::send_command(const shared_exchange& x, std::string id) {
  if (has_condition(x->request))
    return check_condition(x, std::move(id));
  ask(x, std::move(id));
}

void message_handler::check_account_deletion(const shared_exchange& x, std::string id) {
  const auto check = [this, x, id = std::move(id)] {
    if (const auto written = services_.access.wait_for_all(); !written)
      return x->refuse(problem_of(written.error()));
    if (const auto why = nodes::check_last_administrator(
          services_.access.store(), *x->holder, touchline::text_field(*x->message, "account")))
      return x->refuse(problem_of(*why));
    send_command(x, id);
  };
  if (!services_.pools.account_jobs.post(check, x->request.share))
    x->refuse(wrong(OVERLOADED, server_busy()));
}

/// Looks whether what the client saw is still there, as it would see it now. Two who saw the same
/// and send at the same time send under one id, which does one of the commands alone.
void message_handler::check_condition(const shared_exchange& x, std::string id) {
  http_request read;
  read.method = "GET";
  read.peer = x->request.peer;
  read.share = x->request.share;
  auto where = find_read(services_.routes, x->request.path, read.path);
  auto decide = [this, x, id = std::move(id)](const http_response& seen) mutable {
    constexpr unsigned first_failure = 500;
    if (seen.status >= first_failure)
      return x->respond(seen);
    auto etag = std::string{seen.header("ETag")};
    if (!condition_holds(x->request, etag))
      return x->refuse(changed_meanwhile(etag));
    if (!etag.empty() && x->request.header("idempotency-key").empty()) {
      auto mark = etag_of(x->request.path + etag + std::string{seen.header("Touchline-Position")});
      id = "if-match/" + mark.substr(1, mark.size() - 2);
      x->is_conditional = true;
    }
    ask(x, std::move(id));
  };
  if (!where.found)
    return decide({});
  auto y = services_.begin(std::move(read), std::move(decide));
  y->operation = where.found->info->name;
  y->where = std::move(where);
  y->holder = x->holder;
  y->is_reading = true;
  serve(y);
}

void message_handler::ask(const shared_exchange& x, std::string id) {
  services_.client.ask(
    std::move(id), *x->where.found->info, x->message,
    [this, x](const answer& reply, int64_t retry_after_ms) {
      take_answer(x, reply, retry_after_ms);
    },
    x->trace.traceparent(), x->sender());
}

void message_handler::send_read(const shared_exchange& x) {
  services_.reader.ask(
    *x->where.found->info, x->message, x->wanted,
    [this, x](const read_result& result) {
      x->stale_ms = std::max(x->stale_ms, result.stale_ms);
      take_answer(x, result.reply, result.retry_after_ms);
    },
    // A read leaves no record that could carry it.
    services_.around.traces.spans ? x->trace.traceparent() : std::string{});
}

void message_handler::take_answer(const shared_exchange& x, const answer& reply,
                                  int64_t retry_after_ms) {
  const bool is_command = x->where.found->info->mode != message_mode::read;
  if (x->is_conditional && reply.code == CONFLICT)
    return x->refuse(changed_meanwhile({}));
  // Accounts do not share idempotency keys, so the command is retried under a key of its own.
  if (!x->has_own_id && actors::is_id_of_another_account(reply))
    if (auto own = reply.id + '@' + x->holder->account(); own.size() <= max_command_id_bytes) {
      x->has_own_id = true;
      return ask(x, std::move(own));
    }
  if (!reply.ok()) {
    auto why = problem_of({reply.code, reply.text});
    why.retry_after_ms = retry_after_ms;
    auto out = response_of(why);
    if (is_command)
      out.set("Idempotency-Key", reply.id);
    return x->respond(std::move(out));
  }
  if (is_command)
    hooks_.note_command(*x);
  hooks_.filter_answer(x, reply, [this, x, is_command](const answer& seen) {
    is_command ? finish_command(x, seen) : finish_read(x, seen);
  });
}

void message_handler::finish_command(const shared_exchange& x, const answer& reply) {
  const auto& what = *x->where.found;
  const auto number = what.info->number;
  auto out = response_of({what, *x->message, reply}, services_.routes, x->warnings);
  out.set("Touchline-Position", std::to_string(reply.position));
  // This gateway applies changed rights at once.
  constexpr std::array changes_of_rights{number_of<TokenRevoke>, number_of<AccountInvite>,
                                         number_of<AccountUpdate>, number_of<AccountDelete>,
                                         number_of<AccountResetFactor>};
  if (std::ranges::count(changes_of_rights, number) > 0)
    services_.tokens.forget(touchline::text_field(*x->message, "account"));
  // The invitation is signed here, where the key is.
  if (number == number_of<AccountCreate> || number == number_of<AccountInvite>)
    if (AccountDetails details; details.ParseFromString(reply.body) && details.invitation() != 0) {
      auto body = nlohmann::json::parse(out.body);
      body["invitation_code"]
        = nodes::invitation_code(services_.key, {details.account(), details.invitation()});
      out.body = body.dump();
    }
  x->respond(std::move(out));
}

void message_handler::finish_query(const shared_exchange& x, const answer& reply) {
  const auto& what = *x->where.found;
  const bool is_stored = !what.info->descriptor->options().GetExtension(no_store);
  if (is_stored && what.method == "GET")
    return finish_read(x, reply);
  auto text = text_of_read({what, *x->message, reply});
  if (!text)
    return x->refuse(text.error());
  auto out = response_of_read(*x, {std::move(*text), "application/json"}, reply);
  if (!is_stored)
    out.set("Cache-Control", "no-store");
  x->respond(std::move(out));
}

/// The path and the query name the answer, the operation and the type its form.
void message_handler::finish_read(const shared_exchange& x, const answer& reply) {
  if (x->shown && x->shown->needs_stamp)
    return finish_with_stamp(x, reply);
  answered_operation done{*x->where.found, *x->message, reply, x->shown ? &*x->shown : nullptr};
  const std::string type = x->shown ? x->shown->content_type : "application/json";
  auto key = x->operation + ' ' + type + (x->shown ? x->shown->variant : "") + ' ' + x->request.path
             + '?' + x->request.query;
  auto text = texts_.find(key, reply.body);
  if (!text) {
    auto made = text_of_read(done);
    if (!made)
      return x->refuse(made.error());
    text = texts_.put(key, reply.body, std::make_shared<const packed_text>(std::move(*made), type));
  }
  x->respond(response_of_read(*x, *text, reply));
}

/// When the record was made on which an answer rests is read from the record, which waits.
void message_handler::finish_with_stamp(const shared_exchange& x, const answer& reply) {
  run_on(services_.pools.short_reads, x, [this, reply](const exchange& y) {
    const auto& what = *y.where.found;
    auto address = catalogue_data::addresses_of(*what.info, *y.message).front();
    if (const auto written = services_.access.wait_for(address); !written)
      return response_of(problem_of(written.error()));
    auto bytes = services_.access.store().read_record(address, reply.position);
    Record record;
    if (!bytes || !*bytes || !record.ParseFromString(**bytes))
      return response_of(wrong(UNAVAILABLE, records_unavailable()));
    auto text = text_of_read({what, *y.message, reply, &*y.shown, record.handled_ms()});
    return text ? response_of_read(y, {std::move(*text), y.shown->content_type}, reply)
                : response_of(text.error());
  });
}

} // namespace touchline::front
