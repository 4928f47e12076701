#include "nodes/front/accounts/account_list.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/disclosure.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/records/message_json.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <vector>

namespace touchline::front {

namespace {

using nlohmann::json;

constexpr std::string_view identity_prefix = "identity/";

struct page_request {
  /// Empty for accounts of all pyramids and of none.
  std::string pyramid;
  std::string after;
  std::size_t limit = max_listed_accounts;
};

tl::unexpected<problem> wrong_listing(ErrorCode code, std::string detail, std::string field = {}) {
  return tl::unexpected{wrong(code, std::move(detail), std::move(field))};
}

tl::expected<page_request, problem> read_request(const http_request& request) {
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return wrong_listing(INVALID_ARGUMENT, "The query of the URL cannot be decoded.");
  page_request out;
  for (auto& [name, value] : *parameters) {
    if (name == "pyramid") {
      if (auto why = check_key("The pyramid", value))
        return wrong_listing(INVALID_ARGUMENT, *why, name);
      out.pyramid = value;
    } else if (name == "after") {
      if (auto why = check_account(value))
        return wrong_listing(INVALID_ARGUMENT, *why, name);
      out.after = value;
    } else if (name == "limit") {
      const auto* end = value.data() + value.size();
      auto [stop, failed] = std::from_chars(value.data(), end, out.limit);
      if (failed != std::errc{} || stop != end || out.limit == 0 || out.limit > max_listed_accounts)
        return wrong_listing(
          INVALID_ARGUMENT,
          "The limit is a number from 1 to " + std::to_string(max_listed_accounts) + '.', name);
    } else {
      return wrong_listing(INVALID_ARGUMENT,
                           "There is no parameter " + excerpt(name)
                             + " here; there are pyramid, after and limit.",
                           excerpt(name));
    }
  }
  return out;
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

/// Whether an account acts for one of the holder's clubs.
bool shares_team(const AccountDetails& x, const Grant& holder) {
  return std::ranges::any_of(x.teams(), [&holder](auto& team) {
    return std::ranges::find(holder.teams(), team) != holder.teams().end();
  });
}

} // namespace

http_response list_accounts(const http_request& request, const Grant& holder,
                            const storage::store& store, actors::client& client) {
  auto asked = read_request(request);
  if (!asked)
    return response_of(asked.error());
  if (asked->pyramid.empty())
    asked->pyramid = tenant_of_account(holder.account());
  const auto sees_own
    = holder.role() == TEAM_OWNER && asked->pyramid == tenant_of_account(holder.account());
  if (!sees_all(holder, asked->pyramid) && !sees_own)
    return response_of(
      wrong_listing(FORBIDDEN,
                    "The account " + excerpt(holder.account())
                      + " may not list accounts; an administrator lists those of his pyramid.")
        .value());
  auto prefix = std::string{identity_prefix};
  if (!asked->pyramid.empty())
    prefix += asked->pyramid + '/';
  auto out = json{{"accounts", json::array()}, {"next", nullptr}};
  auto after = asked->after.empty() ? std::string{} : std::string{identity_prefix} + asked->after;
  // Names that nobody has take up no place on the page.
  while (out["accounts"].size() < asked->limit) {
    auto wanted = asked->limit - out["accounts"].size();
    auto addresses = store.addresses(prefix, after, wanted);
    if (!addresses)
      return response_of(
        wrong_listing(UNAVAILABLE, "The accounts cannot be read at the moment.").value());
    for (auto& details : details_of(*addresses, client)) {
      if (sees_own && !shares_team(details, holder))
        continue;
      // Whence others came is not for their colleagues.
      if (sees_own)
        details.clear_locks();
      if (sees_own && details.account() != holder.account()) {
        details.clear_mail();
        details.clear_without_mail();
      }
      out["accounts"].push_back(json::parse(nodes::message_json(details)));
    }
    out["next"] = nullptr;
    if (addresses->size() < wanted)
      break;
    after = addresses->back();
    out["next"] = after.substr(identity_prefix.size());
  }
  return json_response(out);
}

tl::expected<bool, problem> has_active_account(const storage::store& store,
                                               actors::client& client) {
  for (std::string after;;) {
    auto addresses = store.addresses(identity_prefix, after, max_listed_accounts);
    if (!addresses)
      return wrong_listing(UNAVAILABLE, "The accounts cannot be read at the moment.");
    if (std::ranges::any_of(details_of(*addresses, client), &AccountDetails::active))
      return true;
    if (addresses->size() < max_listed_accounts)
      return false;
    after = addresses->back();
  }
}

} // namespace touchline::front
