// The secrets of a subscription. They are encrypted before they are stored, so no record, feed or
// download reveals them, and a league that is loaded on another server cannot reach the devices.
#pragma once

#include "touchline/signing.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::push {

/// The purpose for which `PushFollow.sealed_link` is sealed.
inline constexpr std::string_view link_purpose = "touchline push link 1";

/// Where a device's alerts go. The keys are in Base64 for URLs.
struct target {
  std::string endpoint;
  std::string public_key;
  std::string secret;
  /// The origin of the page that subscribed, if it uses HTTPS.
  std::string site;
};

std::string seal_target(const signing_key& key, const target& to);

/// Nothing if it was sealed with another key.
std::optional<target> unseal_target(const signing_key& key, std::string_view text);

/// 22 characters that identify a text without revealing it.
std::string opaque_id(const signing_key& key, std::string_view text);

} // namespace touchline::push
