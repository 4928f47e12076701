// POST /v1/imports: the HTTP side of `touchline season import` and `season undo-import`.
#pragma once

#include "messages/runtime/header.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/front/http/http_message.hpp"
#include "server/imports/import_job.hpp"

namespace touchline::front {

/// Previews or imports the request's body, or undoes an import, and waits until the changes have
/// reached every context. `by` is who imports it.
http_response run_import(nodes::league_access& league, const http_request& request, origin by,
                         nodes::import_permission check_permission);

} // namespace touchline::front
