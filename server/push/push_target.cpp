#include "server/push/push_target.hpp"

#include "touchline/signing.hpp"

#include <sstream>

namespace touchline::push {

namespace {

constexpr std::string_view target_purpose = "touchline push target 1";

} // namespace

std::string seal_target(const signing_key& key, const target& to) {
  return key.seal(target_purpose,
                  to.endpoint + ' ' + to.public_key + ' ' + to.secret + ' ' + to.site);
}

std::optional<target> unseal_target(const signing_key& key, std::string_view text) {
  const auto content = key.unseal(target_purpose, text);
  if (!content)
    return std::nullopt;
  target out;
  std::istringstream{*content} >> out.endpoint >> out.public_key >> out.secret >> out.site;
  return out;
}

std::string opaque_id(const signing_key& key, std::string_view text) {
  constexpr size_t id_bytes = 16;
  return to_base64(key.sign("touchline push id 1", text).substr(0, id_bytes));
}

} // namespace touchline::push
