// The view of what each league publishes, and of where its accounts may act. It is separate from
// the view `league`, so that a permission check never waits for seasons to be read.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "server/shared/structure/rules_rows.pb.h"
#include "touchline/view.hpp"

namespace touchline::server {

void add_rules_view(application& app);

/// All rows of a league, merged.
tl::expected<RulesRow, refusal> read_league_rules(view_reader& views, const std::string& pyramid);

/// The rules for the league as a whole. See `privacy_facts::chose_names_earlier`.
publication publication_of(const RulesRow& all, bool chose_names_earlier);

} // namespace touchline::server
