// How the command line prints the reports that it shares with the shell and the gateway.
#pragma once

#include "nodes/command_line/standard_output.hpp"
#include "nodes/reports/report.hpp"

namespace touchline::nodes {

/// Returns the exit status. Unlike the shell's, its JSON is always indented.
inline int print_report(const reports::report_result& found, output_format format) {
  if (!found)
    return fail(found.error().text);
  return print_result(format == output_format::json ? found->data.dump(2) + '\n'
                                                    : print(*found, output_format::text, {}));
}

} // namespace touchline::nodes
