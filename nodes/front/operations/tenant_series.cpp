#include "nodes/front/operations/tenant_series.hpp"

#include "nodes/front/dispatch/authorization.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <memory>
#include <string_view>
#include <utility>

namespace touchline::front {

namespace {

/// Empty for a line without the label. Quotes within a label's value are escaped, so they cannot be
/// mistaken for its start.
std::string_view tenant_of_series(std::string_view line) {
  for (const std::string_view label : {"{tenant=\"", ",tenant=\""})
    if (const auto at = line.find(label); at != std::string_view::npos) {
      line.remove_prefix(at + label.size());
      return line.substr(0, line.find('"'));
    }
  return {};
}

/// Visits each line, with its line break, and the tenant that it names.
template <class Visit>
void for_each_series(std::string_view text, const Visit& visit) {
  while (!text.empty()) {
    const auto line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    text.remove_prefix(line.size());
    visit(line, tenant_of_series(line));
  }
}

std::string with_series_of(std::string_view text, const tenant_set& named) {
  std::string out;
  size_t withheld = 0;
  for_each_series(text, [&](std::string_view line, std::string_view tenant) {
    if (tenant.empty() || named.contains(tenant))
      out.append(line);
    else
      ++withheld;
  });
  return out
         + "# HELP touchline_front_withheld_series Series that this response omits because they "
           "name a private tenant.\n"
           "# TYPE touchline_front_withheld_series gauge\n"
           "touchline_front_withheld_series "
         + std::to_string(withheld) + '\n';
}

/// Blocks, within the timeout.
tenant_set wait_for_named_tenants(gateway& services, gateway_hooks& hooks, const exchange& x,
                                  const tenant_set& tenants) {
  const auto deadline = x.began + std::chrono::milliseconds{metrics_rights_timeout_ms};
  Grant who;
  if (gatekeeper::token_of(x.request)) {
    const auto checked = std::make_shared<std::promise<Grant>>();
    auto grant = checked->get_future();
    grant_source_of(services, hooks, x)([checked](const tl::expected<Grant, problem>& found) {
      checked->set_value(found.value_or(Grant{}));
    });
    if (grant.wait_until(deadline) == std::future_status::ready)
      who = grant.get();
  }
  const auto told = std::make_shared<std::promise<tenant_set>>();
  auto named = told->get_future();
  hooks.find_named_tenants(who, tenants,
                           [told](tenant_set found) { told->set_value(std::move(found)); });
  return named.wait_until(deadline) == std::future_status::ready ? named.get() : tenant_set{};
}

} // namespace

void filter_tenant_series(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                          std::string text, const std::function<void(std::string)>& done) {
  tenant_set tenants;
  for_each_series(text, [&tenants](std::string_view, std::string_view tenant) {
    if (!tenant.empty())
      tenants.emplace(tenant);
  });
  const auto all = std::make_shared<const std::string>(std::move(text));
  const auto filter = [&services, &hooks, x, all, tenants, done] {
    done(with_series_of(*all, wait_for_named_tenants(services, hooks, *x, tenants)));
  };
  if (tenants.empty() || !services.pools.metrics_filters.post(filter, x->request.share))
    done(with_series_of(*all, {}));
}

} // namespace touchline::front
