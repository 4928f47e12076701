#include "nodes/front/queries/query_dispatch.hpp"

#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/query_options.pb.h"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/dispatch/request_share.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/queries/gateway_query.hpp"

namespace touchline::front {

namespace {

/// Applies the checks that the fields of an HTTP request get.
std::optional<problem> parse_program_query(const std::string& body, exchange& x) {
  const auto& info = *x.where.found->info;
  x.message.reset(
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(info.descriptor)->New());
  if (!x.message->ParseFromString(body))
    return wrong(INVALID_ARGUMENT, "The message is not a valid " + info.name + '.');
  const auto checked = read_fields({}, {}, false, *x.message);
  return checked ? std::nullopt : std::optional{checked.error()};
}

/// The hooks work on exchanges, so a program's query gets one whose response goes nowhere.
shared_exchange begin_program_query(gateway& services, const message_info& info,
                                    const program_query_callback& done) {
  // The query need not have a route, so the exchange owns one.
  const auto own = std::make_shared<const route>(route{&info, {}, {}, {}});
  auto x = services.begin({}, [own](const http_response&) {});
  x->where.found = own.get();
  x->operation = info.name;
  x->on_refusal = [done](const problem& why) { done({{}, why.code, why.detail, {}}, false); };
  return x;
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void dispatch_query(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                    const std::function<void(const answer&)>& then) {
  const auto& info = *x->where.found->info;
  const auto current = std::make_shared<gateway_query>(services, hooks, *x);
  const auto deliver = [&hooks, &info, x, then](tl::expected<std::string, problem>& body) {
    if (!body)
      return x->refuse(body.error());
    answer reply;
    reply.body = std::move(*body);
    if (info.descriptor->options().GetExtension(filters_itself))
      return then(reply);
    hooks.filter_answer(x, reply, then);
  };
  const auto run = [current, deliver]() -> timed_call::delivery {
    return std::bind_front(deliver, current->run());
  };
  hooks.when_readable(x, [&services, &info, x, current, run] {
    services.queries.post_timed(nodes::find_query(info.number)->pool,
                                {info.name, run, detached_refusal(x), current->stop_source()},
                                x->request.share);
  });
}

void dispatch_program_query(gateway& services, gateway_hooks& hooks, program_query asked,
                            const program_query_callback& done) {
  const auto* info = catalogue_data::find(asked.number);
  if (!info || !is_query(*info))
    return done({{},
                 UNSUPPORTED,
                 "This gateway has no query with the number " + std::to_string(asked.number) + '.',
                 {}},
                false);
  const auto x = begin_program_query(services, *info, done);
  x->request.peer = std::move(asked.peer);
  x->request.share = share_of_account(asked.who.account());
  if (services.around.is_held_back())
    return x->refuse(wrong(UNAVAILABLE, records_unavailable()));
  if (const auto why = parse_program_query(asked.body, *x))
    return x->refuse(*why);
  const auto with_grant = [&services, &hooks, info, x, done,
                           is_checked = !asked.has_all_rights](tl::expected<Grant, problem> grant) {
    if (!grant)
      return x->refuse(grant.error());
    x->holder = std::move(*grant);
    if (const auto why
        = is_checked ? check_permission(*x->holder, *info, *x->message) : std::nullopt)
      return x->refuse(problem_of(*why));
    dispatch_query(services, hooks, x, [x, done](const answer& reply) {
      // This counts the query in the metrics.
      x->respond({});
      done(reply, x->is_incomplete);
    });
  };
  if (asked.has_all_rights) {
    asked.who.set_role(OPERATOR);
    // A grant without an account is a visitor's. No real account has a colon in its name.
    if (asked.who.account().empty())
      asked.who.set_account("program:operator");
  }
  if (asked.has_all_rights || is_service(asked.who.account()))
    return with_grant(std::move(asked.who));
  hooks.complete_grant(std::move(asked.who), with_grant);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::front
