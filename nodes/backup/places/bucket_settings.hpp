// The address of a bucket and the credentials for it, from the environment.
#pragma once

#include <tl/expected.hpp>

#include <string>
#include <string_view>

namespace touchline::nodes {

/// Whether a name is that of a bucket: "s3://BUCKET/PREFIX".
bool is_bucket(std::string_view name);

struct bucket_settings {
  /// Reads the variables that AWS's own tools use; docs/operator/backup.md lists them.
  static tl::expected<bucket_settings, std::string> of(const std::string& name);

  /// As the user wrote it: "s3://BUCKET/PREFIX".
  std::string name;
  /// "https://HOST:PORT".
  std::string endpoint;
  std::string bucket;
  /// Empty, or ends with a slash.
  std::string prefix;
  std::string region;
  std::string access_key;
  std::string secret_key;
  /// Empty unless the credentials are temporary.
  std::string session_token;
  /// Empty for the system's certificate authorities.
  std::string ca_bundle;
};

} // namespace touchline::nodes
