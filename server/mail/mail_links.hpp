// What a front does for mail without signing in: the link at the end of each letter, which turns
// letters of its kind off and on again, and the letter for whoever lost his password.
#pragma once

#include "actors/runtime/client.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/security/identity_key.hpp"

#include <string>

namespace touchline::server {

/// Answers /v1/mail/{key} with a page that needs no script. GET changes nothing: programs look at
/// links before people do. POST turns the letters off, as mail programs do by themselves (RFC
/// 8058), or with `on=1` on again. Waits for the identity context.
front::http_response answer_mail_link(const front::http_request& request, const std::string& text,
                                      const nodes::identity_key& key, actors::client& client);

/// What everybody is answered who asks for a letter about a lost password.
front::http_response letter_is_on_its_way();

} // namespace touchline::server
