// Reads a league's privacy notice and legal notice.
#pragma once

#include "messages/league/site/notices.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <functional>
#include <optional>
#include <string>

namespace touchline::server {

/// People must be able to read a privacy notice before they sign in, so a private league's texts
/// are public too. A league without them, a removed one and an unused key all look the same.
/// A suspended league's are only for its own accounts: `token` is the caller's, if there is one.
/// `pyramid` must be a valid key. `done` is called at once or later, on any thread.
void find_legal_texts(league_services& services, const league_sources& from,
                      const std::string& pyramid, const std::optional<std::string>& token,
                      const std::function<void(tl::expected<LegalTexts, http_problem>)>& done);

} // namespace touchline::server
