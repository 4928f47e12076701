#include "messages/runtime/catalogue_check.hpp"

#include "touchline/options.pb.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

namespace touchline {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using mistake = std::optional<std::string>;

constexpr std::array<std::string_view, 5> route_methods{"GET", "POST", "PUT", "PATCH", "DELETE"};

const CatalogueEntry& options_of(const Descriptor& type) {
  return type.options().GetExtension(catalogue);
}

mistake check_basics(const Descriptor& type) {
  const auto& entry = options_of(type);
  const auto lowest = type.file()->package() == "touchline" ? 1 : first_application_number;
  if (type.containing_type())
    return "is nested in another message. Move it to the top level of the file.";
  if (entry.number() < lowest || entry.number() > last_application_number)
    return "has the number " + std::to_string(entry.number()) + ". Choose one from "
           + std::to_string(lowest) + " to " + std::to_string(last_application_number) + '.';
  if (entry.name().empty()
      || entry.name().find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-_")
           != std::string::npos)
    return "needs a `name` of lower-case letters, digits and dots, such as \"wallet.credit\".";
  if (entry.mode() == MODE_UNSPECIFIED)
    return "has no `mode`. Choose SYNCHRONOUS, ASYNCHRONOUS, READ or EFFECT.";
  if (!entry.reply().empty() && !reply_type_of(type))
    return "has the reply \"" + entry.reply() + "\", but there is no message of that name.";
  return std::nullopt;
}

mistake check_key_fields(const Descriptor& type, const std::string& key) {
  const auto names = placeholders_of(key);
  if (key.empty() || !names)
    return R"(needs a receiver with a `key`, such as "{field}" or "main".)";
  for (const auto& name : *names) {
    const auto* field = type.FindFieldByName(name.substr(0, name.find(':')));
    if (!field || field->is_repeated() || field->type() != FieldDescriptor::TYPE_STRING)
      return "has {" + name + "} in its receiver's key, but no string field of that name.";
  }
  return std::nullopt;
}

mistake check_receivers(const Descriptor& type) {
  const auto& entry = options_of(type);
  if (entry.mode() == EFFECT) {
    if (entry.receiver().empty() && entry.allow().empty() && entry.http().empty())
      return std::nullopt;
    return "is an EFFECT, which only entities can call. Remove its `receiver`, `allow` and `http`.";
  }
  if (entry.receiver_size() == 1 && entry.receiver(0).context() == "front"
      && entry.receiver(0).key().empty()) {
    if (entry.mode() == READ && !entry.reply().empty() && !entry.aside())
      return std::nullopt;
    return "is a query, because it goes to the context \"front\". Give it `mode: READ` and a "
           "`reply`, and no `aside`.";
  }
  // The receivers of deadline.passed are only known when the application starts.
  if (entry.receiver().empty() && type.full_name() != "touchline.DeadlinePassed")
    return R"(has no receiver. Add one, such as receiver: { context: "wallet" key: "{wallet}" }.)";
  for (const auto& receiver : entry.receiver()) {
    if (receiver.context().empty())
      return "has a receiver without a `context`. Name the kind of entity that handles it.";
    if (auto wrong = check_key_fields(type, receiver.key()))
      return wrong;
  }
  return std::nullopt;
}

mistake check_permissions(const Descriptor& type) {
  for (const auto& permission : options_of(type).allow()) {
    if (permission.role() == ROLE_UNSPECIFIED || permission.about() == ABOUT_UNSPECIFIED)
      return "has an `allow` without `role` or `about`. Example: allow: { role: MEMBER about: "
             "ANYONE }.";
    if (permission.about() == OWN_ACCOUNT && !type.FindFieldByName("account"))
      return "has an `allow` with OWN_ACCOUNT, but no `account` field to check it against.";
  }
  return std::nullopt;
}

mistake check_route(const Descriptor& type) {
  const auto& entry = options_of(type);
  const auto& route = entry.http();
  if (route.empty())
    return std::nullopt;
  const auto method = route.substr(0, route.find(" /"));
  const auto names = placeholders_of(route);
  if (std::ranges::find(route_methods, method) == route_methods.end() || method == route || !names)
    return "has the route \"" + route + R"(". Write it as "POST /v1/wallets/{wallet}".)";
  if (method == "GET" && entry.mode() != READ)
    return "has a GET route but changes state. Use mode READ, or another method.";
  for (const auto& name : *names)
    if (!type.FindFieldByName(name))
      return "has {" + name + "} in its route, but no field of that name.";
  if (entry.allow().empty() && !is_sign_in(type))
    return "has the route \"" + route
           + "\" but no `allow` option. Declare who may send it, or remove the route.";
  return std::nullopt;
}

/// A route without the names of its parameters: two of the same shape match the same requests.
std::string shape_of(const std::string& route) {
  std::string shape;
  bool is_inside = false;
  for (const char c : route) {
    is_inside = is_inside && c != '}';
    if (!is_inside)
      shape += c;
    is_inside = is_inside || c == '{';
  }
  return shape;
}

/// `taken` has the numbers, names and routes of the messages before this one.
mistake check_unique(const Descriptor& type, std::map<std::string, const Descriptor*>& taken) {
  const auto& entry = options_of(type);
  std::vector<std::string> claims{"number " + std::to_string(entry.number()),
                                  "name " + entry.name()};
  for (const auto& alias : entry.alias())
    claims.push_back("name " + alias);
  if (!entry.http().empty())
    claims.push_back("route " + shape_of(entry.http()));
  for (const auto& claim : claims)
    if (auto [at, is_new] = taken.emplace(claim, &type); !is_new)
      return "has the same " + claim + " as " + std::string{at->second->full_name()} + " ("
             + place_of(*at->second) + "). Choose another one.";
  return std::nullopt;
}

} // namespace

const Descriptor* reply_type_of(const Descriptor& message) {
  const auto& name = options_of(message).reply();
  const auto& file = *message.file();
  if (name.empty())
    return nullptr;
  const auto* nearby = file.pool()->FindMessageTypeByName(std::string{file.package()} + '.' + name);
  return nearby ? nearby : file.pool()->FindMessageTypeByName(name);
}

const std::string& receiver_kind(const Receiver& receiver) {
  return receiver.kind().empty() ? receiver.context() : receiver.kind();
}

bool is_sign_in(const Descriptor& message) {
  return message.full_name() == "touchline.TokenIssue"
         || message.full_name() == "touchline.AccountActivate";
}

std::optional<std::vector<std::string>> placeholders_of(std::string_view text) {
  std::vector<std::string> names;
  for (auto open = text.find('{'); open != std::string_view::npos; open = text.find('{', open)) {
    const auto close = text.find('}', open);
    if (close == std::string_view::npos)
      return std::nullopt;
    names.emplace_back(text.substr(open + 1, close - open - 1));
    open = close;
  }
  return names;
}

std::optional<std::string> check_catalogue(std::span<const Descriptor* const> messages) {
  std::map<std::string, const Descriptor*> taken;
  for (const auto* type : messages) {
    mistake wrong;
    for (auto* check : {check_basics, check_receivers, check_permissions, check_route})
      wrong = wrong ? wrong : check(*type);
    if (wrong = wrong ? wrong : check_unique(*type, taken); wrong)
      return place_of(*type) + ": error: " + std::string{type->name()} + ' ' + *wrong;
  }
  return std::nullopt;
}

} // namespace touchline
