// The application's part of a running gateway: its hand-written routes, and access rules that need
// state. This class is the default, which asks the access policy. gateway_extension::start creates
// a derived one.
#pragma once

#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/dispatch/exchange.hpp"
#include "nodes/front/events/entity_view.hpp"

#include <caf/fwd.hpp>
#include <tl/expected.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace touchline::front {

class chat_writer;
class message_handler;

/// The keys of tenants.
using tenant_set = std::set<std::string, std::less<>>;

/// Thread safe. Nothing may block unless its comment says so.
class gateway_hooks {
public:
  gateway_hooks() = default;
  gateway_hooks(const gateway_hooks&) = delete;
  gateway_hooks& operator=(const gateway_hooks&) = delete;
  virtual ~gateway_hooks() = default;

  /// Adds routes to the built-in ones, or replaces some. `messages` outlives their handlers' work.
  virtual void add_routes(route_list& routes, message_handler& messages);

  /// May put checks before a route from `application::route`. If it returns false, this gateway
  /// does not serve the route.
  virtual bool adopt_route(custom_route&) { return true; }

  /// May respond to a request whose path has no route. If it returns false, the request is refused.
  virtual bool serve_unknown_path(const shared_exchange& x);

  // -- callers ------------------------------------------------------------------------------------

  /// The tenant that a request's URL names, which need not exist. The default is none.
  virtual std::string tenant_in_url(const http_request& request) const;

  /// Calls `done` with whether a visitor may make this read although the gateway has no public
  /// reads. The default is no.
  virtual void admit_visitor(const shared_exchange& x, std::function<void(bool)> done);

  /// Calls `done` with the grant of a valid token, and any rights that the application adds to it.
  virtual void complete_grant(Grant stored, grant_callback done);

  // -- credentials in URLs, for clients that cannot send a token ----------------------------------

  /// Removes the credential from the query of a GET or HEAD and returns it; empty for none.
  virtual std::string take_url_credential(http_request& request) const;

  /// How to find the rights of `x.url_credential`, or why it does not apply to this request.
  virtual tl::expected<grant_source, problem> accept_url_credential(const exchange& x);

  // -- messages of the catalogue ------------------------------------------------------------------

  /// The form in which a request wants the answer to a message; nothing for JSON.
  virtual std::optional<rendering> rendering_for(const message_info& info,
                                                 const http_request& request) const;

  /// For a command that the caller has the permission for: calls `then`, or refuses the exchange.
  virtual void when_writable(const shared_exchange& x, std::function<void()> then);

  /// For a read that the caller has the permission for: calls `then`, or refuses the exchange.
  virtual void when_readable(const shared_exchange& x, std::function<void()> then);

  /// Told of each command that succeeded, before its answer is filtered.
  virtual void note_command(const exchange& x);

  /// Calls `then` with a successful answer, less what the caller may not see.
  virtual void filter_answer(const shared_exchange& x, const answer& reply,
                             std::function<void(const answer&)> then);

  // -- entities that have live events -------------------------------------------------------------

  /// Whether an account may see the steps of flows at an entity. May block.
  virtual bool may_follow(const Grant& who, const std::string& address);

  /// The current rules for the live events of an entity. May block.
  virtual entity_view view_of(const std::string& address);

  // -- operation ----------------------------------------------------------------------------------

  /// Calls `done` with those of `tenants` that /metrics may name to a caller; `Grant{}` is a
  /// visitor. The default is all of them.
  virtual void find_named_tenants(const Grant& who, tenant_set tenants,
                                  std::function<void(tenant_set)> done);

  /// Whether the calls of a tenant's webhooks must wait. May block.
  virtual bool holds_webhooks(const std::string& tenant);

  /// Writes a tenant's events for a chat group; see WebhookChat. The default is null, for an
  /// application that has no sentences.
  virtual std::shared_ptr<chat_writer> make_chat_writer(const std::string& tenant,
                                                        const std::string& language,
                                                        const std::string& topic);

  /// Updates the application's metrics before they are collected.
  virtual void show_metrics(caf::actor_system& system) const;

  /// Ends background work before the gateway closes its pools and its client. May block.
  virtual void close();
};

} // namespace touchline::front
