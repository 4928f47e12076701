#include "nodes/front/accounts/account_list.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/percent_encoding.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <vector>

namespace touchline::front {

namespace {

using nlohmann::json;

constexpr std::string_view identity_prefix = "identity/";

tl::unexpected<problem> wrong_listing(ErrorCode code, phrase detail, std::string field = {}) {
  return tl::unexpected{wrong(code, std::move(detail), std::move(field))};
}

/// Those that are there: wrong passwords are counted for names that nobody has as well.
std::vector<AccountDetails> details_of(const std::vector<std::string>& addresses,
                                       actors::client& client) {
  std::map<std::string, AccountDetails> found;
  for (auto& address : addresses) {
    AccountGet get;
    get.set_account(address.substr(identity_prefix.size()));
    client.post("list/" + get.account(), get, [&found, address](const answer& x) {
      if (AccountDetails details; x.ok() && details.ParseFromString(x.body))
        found[address] = std::move(details);
    });
  }
  client.finish();
  std::vector<AccountDetails> out;
  for (auto& [address, details] : found)
    out.push_back(std::move(details));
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
                     + "after and limit.";
  account_query out;
  for (auto& [name, value] : *parameters) {
    if (!name.empty() && name == tenant_parameter) {
      if (auto why = check_key("The " + name, value))
        return wrong_listing(INVALID_ARGUMENT, *why, name);
      out.tenant = value;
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
  return out;
}

http_response list_accounts(const account_query& query, nodes::league_access& access,
                            actors::client& client,
                            const std::function<bool(AccountDetails&)>& show) {
  wait_for_records_of_kind(access, "identity");
  auto prefix = std::string{identity_prefix};
  if (!query.tenant.empty())
    prefix += query.tenant + '/';
  auto out = json{{"accounts", json::array()}, {"next", nullptr}};
  auto after = query.after.empty() ? std::string{} : std::string{identity_prefix} + query.after;
  // Names that nobody has take up no place on the page.
  while (out["accounts"].size() < query.limit) {
    auto wanted = query.limit - out["accounts"].size();
    auto addresses = access.store().addresses(prefix, after, wanted);
    if (!addresses)
      return response_of(wrong_listing(UNAVAILABLE, records_unavailable()).value());
    for (auto& details : details_of(*addresses, client))
      if (!show || show(details))
        out["accounts"].push_back(json::parse(answer_json(details)));
    out["next"] = nullptr;
    if (addresses->size() < wanted)
      break;
    after = addresses->back();
    out["next"] = after.substr(identity_prefix.size());
  }
  return json_response(out);
}

route_description describe_account_list(std::string summary) {
  using namespace json_schema;
  auto page = object_of(
    {{"accounts", list_of(reference("AccountDetails"))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")}});
  return {.summary = std::move(summary),
          .parameters
          = {{"after", "query", "The value of `next` from the previous page"},
             {"limit", "query", "The maximum number of accounts, from 1 to 100", "integer"}},
          .response = {"Accounts", std::move(page)},
          .messages = {AccountDetails::descriptor()}};
}

tl::expected<bool, problem> has_active_account(const storage::store& store,
                                               actors::client& client) {
  for (std::string after;;) {
    auto addresses = store.addresses(identity_prefix, after, max_listed_accounts);
    if (!addresses)
      return wrong_listing(UNAVAILABLE, records_unavailable());
    if (std::ranges::any_of(details_of(*addresses, client), &AccountDetails::active))
      return true;
    if (addresses->size() < max_listed_accounts)
      return false;
    after = addresses->back();
  }
}

} // namespace touchline::front
