// restart.
#include "nodes/access/membership_report.hpp"
#include "nodes/shell/batches/batch.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/confirmation.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "touchline/application.hpp"

#include <algorithm>

namespace touchline::shell {

namespace {

tl::expected<report, std::string> restart_one_actor(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  if (const auto agreed = confirm(with, how, "restart", "Restart the actor of " + address + '?');
      !agreed)
    return tl::unexpected{agreed.error()};
  if (const auto done = with.questions().restart(address); !done)
    return tl::unexpected{with.explain(done.error())};
  return sentence("Stopped " + address + ". Its supervisor will restart it from its stored state.",
                  {{"address", address}});
}

/// Release 0.4.0 counts an operator's restart as a failure of the entity.
bool may_count_restarts_as_failures(session& with) {
  const auto map = nodes::read_map(with.access());
  return !map || std::any_of(map->node().begin(), map->node().end(), [](const cluster::Node& x) {
    return x.runtime_revision() <= touchline_0_4;
  });
}

void restart_each_actor(session& with, batch_run& run) {
  const auto is_paced = may_count_restarts_as_failures(with);
  restart_pacer pacer{with};
  for (size_t i = 0; i < run.size() && !run.is_over() && pacer.wait_for(run.name(i)); ++i) {
    const auto done = with.questions().restart(run.name(i));
    if (is_paced)
      pacer.note(run.name(i), 1);
    run.finish(i, done ? refusal{OK, {}} : done.error());
  }
}

tl::expected<report, std::string> restart_actors(session& with, const invocation& how) {
  const auto target = read_target(with, how.argument(0));
  if (!target)
    return tl::unexpected{target.error()};
  if (!wants_batch(how, *target))
    return restart_one_actor(with, how);
  const auto found = find_entities(with, *target, true);
  if (!found)
    return tl::unexpected{found.error()};
  return run_batch(with, how, *found,
                   {.command = "restart",
                    .verb = "Restart",
                    .past = "Restarted",
                    .noun = "active entity",
                    .plural = "active entities",
                    .act = [&with](batch_run& run) { restart_each_actor(with, run); },
                    .skips_missing = true});
}

} // namespace

command restart_command() {
  return {
    "restart",
    {{"ADDRESS|PATTERN", word_kind::address}},
    with_batch_options(),
    "Restart the actor of one entity, or of all that match",
    "The actor reloads its snapshot and records. Queued messages are kept. A pattern matches\n"
    "only entities in memory, and the command first shows the matches. It asks for\n"
    "confirmation. In a script, add --yes.",
    "restart " + application_shell().example_kind() + "/KEY",
    nullptr,
    restart_actors};
}

} // namespace touchline::shell
