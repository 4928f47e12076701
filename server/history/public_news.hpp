// What a chat group is told of a season's history.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "server/history/history_entry.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Whether the team with this key is of interest.
using news_team_filter = std::function<bool(const std::string& team)>;

/// The entry's results, changes of matches, withdrawals and points adjustments, as far as `rules`
/// publish them. No sentence has a reason or names a person.
std::vector<phrase> public_news(const history_entry& entry, const publication& rules,
                                const news_team_filter& wants);

} // namespace touchline::nodes
