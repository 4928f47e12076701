#include "nodes/front/dispatch/gateway_hooks.hpp"

#include "messages/runtime/access_policy.hpp"

namespace touchline::front {

void gateway_hooks::add_routes(route_list&, message_handler&) {}

std::string gateway_hooks::take_url_credential(http_request&) const {
  return {};
}

tl::expected<grant_source, problem> gateway_hooks::accept_url_credential(const exchange&) {
  return tl::unexpected{wrong(UNAUTHENTICATED, "Send a token in the Authorization header.")};
}

std::optional<rendering> gateway_hooks::rendering_for(const message_info&,
                                                      const http_request&) const {
  return std::nullopt;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): overrides keep the function.
void gateway_hooks::when_writable(const shared_exchange&, std::function<void()> then) {
  then();
}

bool gateway_hooks::holds_webhooks(const std::string&) {
  return false;
}

// NOLINTBEGIN(performance-unnecessary-value-param): overrides keep the callback for later.
bool gateway_hooks::serve_unknown_path(const shared_exchange&) {
  return false;
}

void gateway_hooks::admit_visitor(const shared_exchange&, std::function<void(bool)> done) {
  done(false);
}

void gateway_hooks::complete_grant(Grant stored, grant_callback done) {
  done(std::move(stored));
}

void gateway_hooks::when_readable(const shared_exchange& x, std::function<void()> then) {
  if (auto why = policy().check_audience(*x->holder, *x->where.found->info, *x->message))
    return x->refuse(problem_of(*why));
  then();
}

void gateway_hooks::note_command(const exchange&) {}

void gateway_hooks::filter_answer(const shared_exchange& x, const answer& reply,
                                  std::function<void(const answer&)> then) {
  const auto filter = policy().filter_for(*x->where.found->info, *x->message);
  if (!filter)
    return then(reply);
  auto seen = reply;
  filter(*x->holder, seen.body);
  then(seen);
}

void gateway_hooks::find_named_tenants(const Grant&, tenant_set tenants,
                                       std::function<void(tenant_set)> done) {
  done(std::move(tenants));
}
// NOLINTEND(performance-unnecessary-value-param)

bool gateway_hooks::may_follow(const Grant& who, const std::string& address) {
  return policy().may_follow(who, address);
}

entity_view gateway_hooks::view_of(const std::string& address) {
  return {[address](const Grant& who) { return policy().may_follow(who, address); },
          [address](const Grant& who, google::protobuf::Message& event) {
            return policy().filter_event(who, address, event);
          }};
}

std::string gateway_hooks::tenant_in_url(const http_request& /*request*/) const {
  return {};
}

std::shared_ptr<chat_writer> gateway_hooks::make_chat_writer(const std::string&, const std::string&,
                                                             const std::string&) {
  return nullptr;
}

void gateway_hooks::show_metrics(caf::actor_system&) const {}

void gateway_hooks::close() {}

} // namespace touchline::front
