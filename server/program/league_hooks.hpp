// The league's part of a running gateway: its routes, link keys, and what each pyramid publishes.
#pragma once

#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

/// See gateway_hooks.
class league_hooks final : public front::gateway_hooks {
public:
  explicit league_hooks(front::gateway& runtime) : services_{runtime} {}

  void add_routes(front::route_list& routes, front::message_handler& messages) override;
  bool serve_unknown_path(const front::shared_exchange& x) override;
  std::string tenant_in_url(const front::http_request& request) const override;
  void admit_visitor(const front::shared_exchange& x, std::function<void(bool)> done) override;
  void complete_grant(Grant stored, front::grant_callback done) override;
  std::string take_url_credential(front::http_request& request) const override;
  tl::expected<front::grant_source, front::problem> accept_url_credential(
    const front::exchange& x) override;
  std::optional<front::rendering> rendering_for(const message_info& info,
                                                const front::http_request& request) const override;
  void when_writable(const front::shared_exchange& x, std::function<void()> then) override;
  void when_readable(const front::shared_exchange& x, std::function<void()> then) override;
  void note_command(const front::exchange& x) override;
  void filter_answer(const front::shared_exchange& x, const answer& reply,
                     std::function<void(const answer&)> then) override;
  bool may_follow(const Grant& who, const std::string& address) override;
  front::entity_view view_of(const std::string& address) override;
  void find_named_tenants(const Grant& who, front::tenant_set tenants,
                          std::function<void(front::tenant_set)> done) override;
  bool holds_webhooks(const std::string& tenant) override;
  std::shared_ptr<front::chat_writer> make_chat_writer(const std::string& tenant,
                                                       const std::string& language,
                                                       const std::string& topic) override;
  void show_metrics(caf::actor_system& system) const override;
  void close() override;

  league_services& services() noexcept { return services_; }

private:
  void complete_answer(const front::shared_exchange& x, const answer& reply,
                       std::function<void(const answer&)> then);
  void conceal_answer(const front::shared_exchange& x, const answer& reply,
                      std::function<void(const answer&)> then);

  league_services services_;
};

} // namespace touchline::server
