#include "nodes/backup/places/bucket_settings.hpp"

#include "messages/runtime/text.hpp"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>

namespace touchline::nodes {

namespace {

constexpr std::string_view bucket_scheme = "s3://";

/// The first of the variables that is set and not empty.
std::string environment_value(std::initializer_list<const char*> names,
                              std::string otherwise = {}) {
  for (const auto* name : names)
    // NOLINTNEXTLINE(concurrency-mt-unsafe): the program never sets variables
    if (const auto* value = std::getenv(name); value && *value)
      return value;
  return otherwise;
}

bool fits_a_header(const std::string& value) {
  return std::ranges::all_of(value, [](char x) { return x > ' ' && x <= '~'; });
}

} // namespace

bool is_bucket(std::string_view name) {
  return name.starts_with(bucket_scheme);
}

tl::expected<bucket_settings, std::string> bucket_settings::of(const std::string& name) {
  const auto path = name.substr(bucket_scheme.size());
  const auto slash = std::min(path.find('/'), path.size());
  if (slash == 0)
    return tl::unexpected{"A bucket must be given as s3://BUCKET/FOLDER, not " + excerpt(name)
                          + '.'};
  bucket_settings out;
  out.name = name;
  out.bucket = path.substr(0, slash);
  out.prefix = path.substr(std::min(slash + 1, path.size()));
  if (!out.prefix.empty() && !out.prefix.ends_with('/'))
    out.prefix += '/';
  out.access_key = environment_value({"AWS_ACCESS_KEY_ID"});
  out.secret_key = environment_value({"AWS_SECRET_ACCESS_KEY"});
  if (out.access_key.empty() || out.secret_key.empty())
    return tl::unexpected{"There are no credentials for the bucket " + name
                          + ". Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY."};
  out.session_token = environment_value({"AWS_SESSION_TOKEN"});
  if (!fits_a_header(out.session_token))
    return tl::unexpected{std::string{
      "AWS_SESSION_TOKEN contains a space or a line break. Set it to the token alone."}};
  out.ca_bundle = environment_value({"AWS_CA_BUNDLE"});
  out.region = environment_value({"AWS_REGION", "AWS_DEFAULT_REGION"}, "us-east-1");
  out.endpoint = environment_value({"AWS_ENDPOINT_URL"}, "s3." + out.region + ".amazonaws.com");
  // libcurl would guess plain HTTP.
  if (out.endpoint.find("://") == std::string::npos)
    out.endpoint.insert(0, "https://");
  out.endpoint.erase(out.endpoint.find_last_not_of('/') + 1);
  return out;
}

} // namespace touchline::nodes
