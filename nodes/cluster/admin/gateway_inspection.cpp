#include "nodes/cluster/admin/gateway_inspection.hpp"

#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"

#include <charconv>
#include <utility>

namespace touchline::cluster {

bool is_for_one_gateway(const AdminRequest& x) {
  return x.has_view() || is_gateway_address(x.inspect().address())
         || is_gateway_address(x.order().address());
}

gateway_inspection::gateway_inspection(caf::event_based_actor* self,
                                       std::shared_ptr<node_environment> environment,
                                       caf::actor node)
  : self_{self},
    environment_{std::move(environment)},
    node_{std::move(node)} {}

void gateway_inspection::find(const AdminRequest& x, const reply_callback& then) {
  if (x.has_view())
    read_view(x.view(), then);
  else if (x.has_order())
    then(failed(INVALID_ARGUMENT, gateway_runs_with_node(excerpt(x.order().address()))));
  else if (x.inspect().position() > 0)
    then(failed(INVALID_ARGUMENT, gateway_has_no_records(excerpt(x.inspect().address()))));
  else
    inspect(x.inspect().address(), then);
}

void gateway_inspection::show_own(const reply_callback& then) {
  ask_status(node_, [then](Reply own) {
    if (own.code() != 0 && own.code() != static_cast<uint32_t>(NOT_FOUND))
      return then(std::move(own));
    Reply out;
    auto& all = *out.mutable_admin()->mutable_gateways();
    if (own.gateway().has_status())
      *all.add_gateway() = own.gateway().status();
    then(std::move(out));
  });
}

void gateway_inspection::add_to_page(const ActorsQuery& query, ActorsPage entities,
                                     const reply_callback& then) {
  const auto own = environment_->self.id();
  const auto address = gateway_address(own);
  Reply out;
  *out.mutable_admin()->mutable_actors() = std::move(entities);
  if (address <= query.after() || !fits_pattern(query.pattern(), address))
    return then(std::move(out));
  ask_status(node_, [query, own, address, out = std::move(out), then](const Reply& found) mutable {
    if (found.code() == static_cast<uint32_t>(NOT_FOUND))
      return then(std::move(out));
    auto& page = *out.mutable_admin()->mutable_actors();
    ActorsPage added;
    added.set_at_end(true);
    *added.mutable_missing_partition() = page.missing_partition();
    auto& row = *added.add_actor();
    row = found.gateway().status().actor();
    if (found.code() != 0) {
      row.set_address(address);
      row.set_kind(std::string{kind_of(address)});
      row.set_node(own);
      row.set_state("unavailable");
    }
    page = merge_pages(query, {page, added});
    then(std::move(out));
  });
}

void gateway_inspection::inspect(const std::string& address, const reply_callback& then) {
  uint32_t id = 0;
  std::from_chars(address.data() + gateway_prefix.size(), address.data() + address.size(), id);
  const auto node = id == environment_->self.id() ? node_ : environment_->peers->at(id);
  if (id == 0 || address != gateway_address(id) || !node)
    return then(
      failed(NOT_FOUND, "There is no gateway " + excerpt(address)
                          + ", or its node is down. `actors front/*` lists the gateways."));
  ask_status(node, [then, address](Reply found) {
    if (found.code() == static_cast<uint32_t>(UNSUPPORTED))
      found.set_text("The node of " + address
                     + " runs a version that cannot show its gateway. Upgrade it first.");
    if (found.code() != 0)
      return then(std::move(found));
    Reply out;
    auto& shown = *out.mutable_admin()->mutable_inspection();
    *shown.mutable_actor() = found.gateway().status().actor();
    shown.set_state(message_json(found.gateway().status().state()));
    then(std::move(out));
  });
}

void gateway_inspection::read_view(const ViewRead& read, const reply_callback& then) {
  Request request;
  *request.mutable_gateway()->mutable_view() = read;
  // Only then was the caller checked for it. Another version may fill the view from other kinds.
  request.mutable_gateway()->set_is_operator(is_view_for_operators(read.name()));
  ask(node_, std::move(request), environment_->connections->options.request_ms,
      [then](Reply found) {
        auto& outcome = *found.mutable_gateway();
        if (found.code() != 0)
          return then(failed(static_cast<ErrorCode>(found.code()), found.text()));
        if (outcome.code() != 0 && !outcome.has_no_gateway())
          return then(failed(static_cast<ErrorCode>(outcome.code()), outcome.text()));
        Reply out;
        *out.mutable_admin()->mutable_view() = std::move(outcome);
        then(std::move(out));
      });
}

void gateway_inspection::ask_status(const caf::actor& node, const reply_callback& then) {
  // Shorter than the wait of a node that collects the answers of all.
  constexpr int64_t timeout_ms = 3'000;
  Request request;
  request.mutable_gateway()->set_status(true);
  request.set_forwarded(true);
  ask(node, std::move(request), timeout_ms, then);
}

void gateway_inspection::ask(const caf::actor& node, Request request, int64_t timeout_ms,
                             const reply_callback& then) {
  self_->request(node, std::chrono::milliseconds{timeout_ms}, peer_request{std::move(request)})
    .then([then](Reply& reply) { then(std::move(reply)); },
          [then](const caf::error&) {
            then(failed(UNAVAILABLE, "The gateway did not respond. Try again."));
          });
}

} // namespace touchline::cluster
