// restart.
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"

namespace touchline::shell {

namespace {

tl::expected<report, std::string> restart_actor(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  if (const auto done = with.questions().restart(address); !done)
    return tl::unexpected{with.explain(done.error())};
  return sentence("Stopped " + address + ". Its supervisor will restart it from its stored state.",
                  {{"address", address}});
}

std::string ask_restart(const invocation& how) {
  return "Restart the actor of " + how.argument(0) + "?";
}

} // namespace

command restart_command() {
  return {"restart",
          {{"ADDRESS", word_kind::address}},
          {},
          "Restart an entity's actor",
          "The actor reloads its snapshot and records. Queued messages are kept.",
          "restart " + application_shell().example_kind() + "/KEY",
          ask_restart,
          restart_actor};
}

} // namespace touchline::shell
