// POST /v1/imports: the HTTP side of `touchline season import` and `season undo-import`.
#pragma once

#include "messages/runtime/header.hpp"
#include "server/imports/import_job.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/route.hpp"

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

struct import_parameters {
  import_request request;
  bool is_preview = false;
  /// `json` to add the grid to a preview or a refusal, `csv` for the grid alone, or empty.
  std::string grid;
  /// Instead of a file: the ID of an import to undo, or "newest".
  std::string undo;
};

/// Reads everything of a request except its body.
tl::expected<import_parameters, http_problem> read_import_parameters(const route_request& request);

/// Previews or imports the request's body, or undoes an import, and waits until the changes have
/// reached every context. `by` is who imports it.
route_response run_import(nodes::league_access& league, const route_request& request, origin by,
                          import_permission check_permission, import_quota_check check_quotas);

} // namespace touchline::server
