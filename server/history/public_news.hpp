// What a chat group is told of a season's history.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "server/history/history_entry.hpp"
#include "server/history/history_reader.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// An import that has not ended after this time no longer holds back its author's changes.
inline constexpr int64_t max_import_news_hold_ms = 300'000;

/// Whether the team with this key is of interest.
using news_team_filter = std::function<bool(const std::string& team)>;

/// The results, changes of matches, withdrawals and points adjustments in a season's record, as far
/// as `rules` publish them. An import's changes are told together, with the record that ends it. No
/// sentence has a reason or names a person. Nothing after a failure.
std::optional<std::vector<phrase>> public_news(history_reader& reader, const std::string& season,
                                               uint64_t position, const publication& rules,
                                               const news_team_filter& wants);

} // namespace touchline::server
