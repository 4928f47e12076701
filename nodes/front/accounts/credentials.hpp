// The operations in which a person's password comes over HTTP. The messages of the catalogue have a
// proof in its place, and the front is the edge that derives it.
#pragma once

#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/security/authentication.hpp"

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

#include <span>
#include <string>

namespace touchline::front {

/// A field of the body of such an operation.
struct credential_field {
  const char* name;
  /// Of JSON's schema: "string" or "integer".
  const char* type;
  bool required;
  const char* description;
};

/// The fields of the body of a message; empty for a message that has its fields from the catalogue.
/// Every message that carries the proof of a password has some.
std::span<const credential_field> credential_fields(uint32_t number);

/// The body of such an operation: with the fields that it must have, each of its type, and no
/// others. The problem names the one that is wrong.
tl::expected<nlohmann::json, problem> read_credentials(uint32_t number,
                                                       const http_request& request);
tl::expected<nlohmann::json, problem> read_credentials(std::span<const credential_field> fields,
                                                       const http_request& request);

/// The JSON schema of a body with these fields.
nlohmann::json credentials_schema(std::span<const credential_field> fields);

/// The refusal of a password, with the time after which another may be tried.
problem password_problem(const refusal& why, const nodes::authentication& door);

/// The response that hands out a token.
http_response token_response(const std::string& token, const nodes::identity_key& key);

/// Logs in, for `lifetime_ms` or, with 0, as long as usual: the token with its id, by which it is
/// revoked. `code` is for the second factor, and may be empty.
http_response issue_token(const std::string& account, const std::string& password,
                          const std::string& code, int64_t lifetime_ms, nodes::authentication& door,
                          const nodes::identity_key& key);

/// Does the operation for the account of the path; waits for the identity context, and as long as a
/// password takes. `key` is what the door's tokens are signed with.
http_response run_credential_operation(uint32_t number, const std::string& account,
                                       const http_request& request, nodes::authentication& door,
                                       const nodes::identity_key& key);

} // namespace touchline::front
