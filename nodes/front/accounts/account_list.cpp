#include "nodes/front/accounts/account_list.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/built_in_views.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/http/json_response.hpp"
#include "text/json_schema.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <charconv>

namespace touchline::front {

namespace {

using nlohmann::json;

tl::unexpected<problem> wrong_listing(ErrorCode code, phrase detail, std::string field = {}) {
  return tl::unexpected{wrong(code, std::move(detail), std::move(field))};
}

view_range account_range(const account_query& query) {
  if (query.is_global)
    return {.from = query.after};
  if (query.tenant.empty())
    return {.from = {nodes::account_group(query.after), query.after}};
  return {.prefix = query.tenant + '/', .from = query.after};
}

http_response account_page(view_reader& views, const account_query& query,
                           const std::function<bool(AccountDetails&)>& show) {
  auto page = json::array();
  json next;
  const auto add = [&](AccountDetails& account) {
    if (account.account() == query.after || (show && !show(account)))
      return true;
    if (page.size() < query.limit)
      page.push_back(json::parse(answer_json(account)));
    else
      next = page.back().at("account");
    return next.is_null();
  };
  const auto read = views.each(query.is_global ? nodes::global_account_view : nodes::account_view,
                               account_range(query), add);
  return read ? json_response({{"accounts", std::move(page)}, {"next", std::move(next)}})
              : response_of(problem_of(read.error()));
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
  run_on(services.queries.queue_of(query_pool{}.name), x,
         [&services, query, show](const exchange&) {
           return account_page(*services.views.reader(), query, show);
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
  bool is_found = false;
  const auto read = services.views.reader()->each(nodes::account_view, {}, [&](const auto& x) {
    is_found = x.active();
    return !is_found;
  });
  if (!read)
    return tl::unexpected{problem_of(read.error())};
  return is_found;
}

} // namespace touchline::front
