// Routes about accounts that are not messages of the catalogue.
#include "nodes/front/routes/built_in_routes.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/http/json_response.hpp"
#include "text/json_schema.hpp"

#include <spdlog/spdlog.h>

namespace touchline::front {

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json first_account_state_schema() {
  return object_of({{"open", flag()},
                    {"mail", flag("True if the server can send email.")},
                    {"sign_up", flag("True if visitors can sign up.")}},
                   {"mail", "sign_up"});
}

} // namespace

} // namespace json_schema

void add_account_routes(route_list& routes, gateway& services, first_account& first) {
  auto list = [&services](const shared_exchange& x) {
    const auto query = read_account_query(x->request);
    if (!query)
      return x->refuse(query.error());
    list_accounts(services, x, *query);
  };
  routes.add({"GET", "/v1/accounts", "account.list", permission::operators, list,
              describe_account_list("List accounts, one page at a time")});

  auto state = [&services, &first](const exchange&) {
    auto open = first.is_open();
    if (!open)
      return response_of(open.error());
    nlohmann::json out{{"open", *open}};
    if (services.config.sends_mail)
      out["mail"] = true;
    if (nodes::extension<gateway_extension>().offers_sign_up(services.config))
      out["sign_up"] = true;
    return json_response(out);
  };
  routes.add({"GET", "/v1/first-account", "first-account.get", permission::anyone,
              on_queue(services.pools.short_reads, state),
              route_description{
                .summary = "Check whether the first account still has to be created",
                .response = {"FirstAccountState", json_schema::first_account_state_schema()}}});

  auto create = [&services, &first](const exchange& x) {
    auto out = first.create(x.request, *services.client_for(x.sender()), services.time);
    constexpr unsigned first_refusal = 400;
    spdlog::info("first-account.create from {}: {}", excerpt(x.request.peer),
                 out.status < first_refusal ? "succeeded" : "refused");
    return out;
  };
  routes.add(
    {"POST", "/v1/first-account", "first-account.create", permission::anyone,
     on_queue(services.pools.account_jobs, create),
     route_description{.summary = "Create the first operator account, using the set-up code",
                       .request = {"FirstAccount", credentials_schema(first_account_fields())},
                       .response = {"Token"}}});
}

} // namespace touchline::front
