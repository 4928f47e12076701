// The league's part of a running gateway: its routes, link keys, and what each pyramid publishes.
#pragma once

#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "server/shared/gateway/league_services.hpp"

namespace touchline::front {

/// See gateway_hooks.
class league_hooks final : public gateway_hooks {
public:
  explicit league_hooks(gateway& runtime) : services_{runtime} {}

  void add_routes(route_list& routes, message_handler& messages) override;
  bool serve_unknown_path(const shared_exchange& x) override;
  std::string tenant_in_url(const http_request& request) const override;
  void admit_visitor(const shared_exchange& x, std::function<void(bool)> done) override;
  void complete_grant(Grant stored, grant_callback done) override;
  std::string take_url_credential(http_request& request) const override;
  tl::expected<grant_source, problem> accept_url_credential(const exchange& x) override;
  std::optional<rendering> rendering_for(const message_info& info,
                                         const http_request& request) const override;
  void when_writable(const shared_exchange& x, std::function<void()> then) override;
  void when_readable(const shared_exchange& x, std::function<void()> then) override;
  void note_command(const exchange& x) override;
  void filter_answer(const shared_exchange& x, const answer& reply,
                     std::function<void(const answer&)> then) override;
  bool may_follow(const Grant& who, const std::string& address) override;
  entity_view view_of(const std::string& address) override;
  void find_named_tenants(const Grant& who, tenant_set tenants,
                          std::function<void(tenant_set)> done) override;
  bool holds_webhooks(const std::string& tenant) override;
  std::shared_ptr<chat_writer> make_chat_writer(const std::string& tenant,
                                                const std::string& language,
                                                const std::string& topic) override;
  void show_metrics(caf::actor_system& system) const override;
  void close() override;

  league_services& services() noexcept { return services_; }

private:
  void complete_answer(const shared_exchange& x, const answer& reply,
                       std::function<void(const answer&)> then);
  void conceal_answer(const shared_exchange& x, const answer& reply,
                      std::function<void(const answer&)> then);

  league_services services_;
};

} // namespace touchline::front
