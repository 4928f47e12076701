// How `--help` is laid out: commands grouped by task, wrapped text, and notes at the end.
#pragma once

#include <CLI/CLI.hpp>

namespace touchline::nodes {

/// Headings for `CLI::App::group`. `--help` lists `try_it` first, then an application's own groups,
/// then the other three. Empty groups are not shown.
namespace help_groups {

inline constexpr const char* try_it = "Try it";
inline constexpr const char* server = "Run a server or cluster";
inline constexpr const char* inspect = "Inspect and troubleshoot";
inline constexpr const char* backup = "Back up and upgrade";

} // namespace help_groups

/// Call this before adding subcommands, which inherit the layout.
///
/// The manual pages, the bash completion and the command reference parse the result. They rely on
/// two headings: "Subcommands:" precedes all commands, grouped or not, and "Notes:" precedes the
/// footer. Each line of a footer becomes a paragraph.
void use_help_layout(CLI::App& app);

} // namespace touchline::nodes
