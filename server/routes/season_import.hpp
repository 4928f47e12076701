// Files of seasons, posted to be taken in: read as `touchline season import` reads them.
#pragma once

#include "messages/runtime/header.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "server/imports/season_update.hpp"

#include <tl/expected.hpp>

#include <string>
#include <vector>

namespace touchline::front {

/// A file that was posted, and what its parameters say of it.
struct posted_file {
  std::string name;
  league::file_contents contents;
  nodes::import_choice choice;
  bool is_preview = false;
  /// In the place of a file: the id of an import that is taken back, or "newest".
  std::string undo;
  /// Where each of its seasons goes.
  std::vector<nodes::import_target> targets;
};

/// Why a file cannot be read, and what the caller can say so that it can.
struct import_problem : problem {};

/// The problem as a response. `question.parameter` names the parameter that answers its question.
http_response response_of(const import_problem& what);

/// Reads the file of a request, whatever format it has. The parameter `file` is the name that it
/// would have ("2022-23/en.1.json"): it tells what the file does not. The problem names the match
/// or the parameter that is wrong.
tl::expected<posted_file, import_problem> read_import(const http_request& request);

/// Says to the league what is new in the file, and waits until all of it came to rest. Sent again
/// it goes on where it was. A preview changes nothing. `by` is who imports it.
http_response run_import(nodes::league_access& league, const posted_file& file, origin by);

} // namespace touchline::front
