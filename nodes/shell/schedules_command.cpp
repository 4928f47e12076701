// The command that lists schedules.
#include "messages/runtime/cron_schedules.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"

namespace touchline::shell {

namespace {

void add_schedule_row(report& out, const CronReport::Entry& x) {
  const auto& status = x.status();
  out.table->rows.push_back({status.name(), x.cron(), x.time_zone(), x.message(),
                             status.runs() == 0 ? "-" : nodes::time_text(status.last_run_ms()),
                             nodes::time_text(status.next_run_ms()),
                             std::to_string(status.pending())});
  out.data["schedules"].push_back({{"name", status.name()},
                                   {"cron", x.cron()},
                                   {"time_zone", x.time_zone()},
                                   {"message", x.message()},
                                   {"skips_missed", x.skips_missed()},
                                   {"last_run_ms", status.last_run_ms()},
                                   {"next_run_ms", status.next_run_ms()},
                                   {"runs", status.runs()},
                                   {"pending", status.pending()},
                                   {"problem", status.problem()}});
  if (!status.problem().empty())
    out.after += status.name() + ": " + status.problem() + '\n';
}

tl::expected<report, std::string> list_schedules(session& with, const invocation&) {
  const auto list = with.read<CronReport>(CronList{});
  if (!list)
    return tl::unexpected{list.error()};
  report out{{{"schedules", nlohmann::json::array()}, {"awaits_upgrade", list->awaits_upgrade()}},
             text_table{{{"Name"},
                         {"Cron"},
                         {"Time zone"},
                         {"Message"},
                         {"Last run (UTC)"},
                         {"Next run (UTC)"},
                         {"Pending", true}},
                        {}}};
  for (const auto& x : list->schedules())
    add_schedule_row(out, x);
  if (list->awaits_upgrade())
    out.after += "The program has different schedules. They apply once all nodes run the same "
                 "version and the upgrade is finished.\n";
  return out;
}

} // namespace

command schedules_command() {
  return {"schedules",
          {},
          {},
          "List the application's schedules with their last and next runs",
          "Pending counts the runs of an effect that have no result yet.",
          "schedules",
          nullptr,
          list_schedules};
}

} // namespace touchline::shell
