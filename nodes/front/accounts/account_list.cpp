#include "nodes/front/accounts/account_list.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <charconv>
#include <future>

namespace touchline::front {

namespace {

using nlohmann::json;

tl::unexpected<problem> wrong_listing(ErrorCode code, phrase detail, std::string field = {}) {
  return tl::unexpected{wrong(code, std::move(detail), std::move(field))};
}

/// Nothing if the index is not ready for it.
std::optional<json> account_page(account_index& index, const account_query& query,
                                 const std::function<bool(AccountDetails&)>& show) {
  const auto prefix = query.tenant.empty() ? std::string{} : query.tenant + '/';
  std::vector<AccountDetails> page;
  json out{{"accounts", json::array()}, {"next", nullptr}};
  for (auto after = query.after; out["next"].is_null();) {
    AccountDetails account;
    if (!(query.is_global ? index.find_next_global(after, account)
                          : index.find_next(prefix, after, account)))
      return std::nullopt;
    after = account.account();
    if (after.empty())
      break;
    if (show && !show(account))
      continue;
    if (page.size() < query.limit)
      page.push_back(std::move(account));
    else
      out["next"] = page.back().account();
  }
  for (const auto& account : page)
    out["accounts"].push_back(json::parse(answer_json(account)));
  return out;
}

} // namespace

tl::expected<account_query, problem> read_account_query(const http_request& request,
                                                        const std::string& tenant_parameter) {
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return wrong_listing(INVALID_ARGUMENT, "The URL's query string cannot be decoded.");
  const auto known = ". The parameters are "
                     + (tenant_parameter.empty() ? "" : tenant_parameter + ", ")
                     + "global, after and limit.";
  account_query out;
  for (auto& [name, value] : *parameters) {
    if (!name.empty() && name == tenant_parameter) {
      if (auto why = check_key("The " + name, value))
        return wrong_listing(INVALID_ARGUMENT, *why, name);
      out.tenant = value;
    } else if (name == "global") {
      if (value != "true" && value != "false")
        return wrong_listing(INVALID_ARGUMENT, "`global` must be true or false.", name);
      out.is_global = value == "true";
    } else if (name == "after") {
      if (auto why = check_account(value))
        return wrong_listing(INVALID_ARGUMENT, *why, name);
      out.after = value;
    } else if (name == "limit") {
      const auto* end = value.data() + value.size();
      auto [stop, failed] = std::from_chars(value.data(), end, out.limit);
      if (failed != std::errc{} || stop != end || out.limit == 0 || out.limit > max_listed_accounts)
        return wrong_listing(INVALID_ARGUMENT,
                             "The limit must be a number from 1 to "
                               + std::to_string(max_listed_accounts) + '.',
                             name);
    } else {
      return wrong_listing(INVALID_ARGUMENT, "Unknown parameter " + excerpt(name).append(known),
                           excerpt(name));
    }
  }
  if (out.is_global && !out.tenant.empty())
    return wrong_listing(INVALID_ARGUMENT,
                         "`global` cannot be combined with `" + tenant_parameter + "`.", "global");
  return out;
}

void list_accounts(gateway& services, const shared_exchange& x, const account_query& query,
                   const std::function<bool(AccountDetails&)>& show) {
  services.ask_models(x, [&services, x, query, show] {
    const auto page = account_page(services.accounts, query, show);
    if (page)
      x->respond(json_response(*page));
    return page.has_value();
  });
}

route_description describe_account_list(std::string summary) {
  using namespace json_schema;
  auto page = object_of(
    {{"accounts", list_of(reference("AccountDetails"))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")}});
  return {.summary = std::move(summary),
          .parameters
          = {{"global", "query", "Only accounts whose names have no prefix, such as operators",
              "boolean"},
             {"after", "query", "The value of `next` from the previous page"},
             {"limit", "query",
              "The maximum number of accounts, from 1 to 1000. The default is 100", "integer"}},
          .response = {"Accounts", std::move(page)},
          .messages = {AccountDetails::descriptor()}};
}

tl::expected<bool, problem> has_active_account(gateway& services) {
  const auto result = std::make_shared<std::promise<tl::expected<bool, problem>>>();
  auto found = result->get_future();
  services.models.ask(
    [&services, result] {
      const auto has_active = services.accounts.has_active();
      if (has_active)
        result->set_value(*has_active);
      return has_active.has_value();
    },
    [result](const problem& why) { result->set_value(tl::unexpected{why}); });
  return found.get();
}

} // namespace touchline::front
