#include "nodes/command_line/commands/erasure_commands.hpp"

#include "messages/runtime/pseudonym.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/person_survey.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/records/flow_text.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <memory>

namespace touchline::nodes {

namespace {

struct erasure_arguments {
  person_query query;
  bool is_confirmed = false;
};

/// Stored text is quoted, so that it cannot control the terminal.
std::string quoted_value(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string finding_line(const person_finding& finding) {
  switch (finding.kind) {
    case finding_kind::record:
      return fmt::format("Record   {} {}\n", finding.what, finding.value);
    case finding_kind::text:
      return fmt::format("Text     {} {}\n", finding.what, quoted_value(finding.value));
    case finding_kind::action:
      return fmt::format("Command  {} ({})\n", finding.value, counted(finding.count, "time"));
    default:
      return fmt::format("Kept     {} {}\n", finding.what, quoted_value(finding.value));
  }
}

std::string survey_lines(const person_survey& survey) {
  std::string out;
  for (const auto& finding : survey.findings)
    out += finding_line(finding);
  if (survey.omitted > 0)
    out += fmt::format("{} more are not listed.\n", survey.omitted);
  for (const auto& id : survey.erasure.subject().other_ids())
    out += fmt::format("{} has the same name and is kept. Add --id to include them.\n", id);
  return out;
}

int start_erasure(const common_options& options, const erasure_arguments& args) {
  if (args.query.ids.empty() && args.query.names.empty())
    return fail("Say who is to be erased, with --id or --name.");
  const auto opened = open_existing(options);
  if (!opened)
    return fail(opened.error().text);
  auto& access = **opened;
  access.settle(erasure_settle_ms);
  auto survey = read_sightings(access.store(), args.query.tenant).and_then([&](const auto& people) {
    return survey_person(access.store(), args.query, people);
  });
  if (!survey)
    return fail(survey.error().text + '.');
  if (survey->findings.empty())
    return fail("Nothing is stored about this person. Check --tenant, --id and --name.");
  if (const auto status = print_result(survey_lines(*survey)); status != 0)
    return status;
  if (args.query.ids.empty() && !survey->erasure.subject().other_ids().empty())
    return fail("Nothing was changed, because this name belongs to an id. Choose it with --id.");
  if (!args.is_confirmed)
    return fail("Nothing was changed. Use --yes to erase the person, which cannot be undone.");
  for (const auto& id : args.query.ids)
    if (const auto account = account_address(id); access.store().last_position(account) != 0U)
      survey->erasure.add_entities(account);
  const auto done = order_erasure(access, survey->erasure).and_then([&access] {
    return finish_erasures(access);
  });
  if (!done)
    return fail(done.error().text);
  std::string out = "The erasure is complete. Older backups and exported files are unchanged.\n";
  for (const auto& node : done->waiting_nodes)
    out += fmt::format("{} is down, and will erase the person before it serves again.\n", node);
  return print_result(out);
}

std::string_view erasure_stage_name(ErasureStage stage) {
  if (stage == ERASURE_COMPLETE)
    return "complete";
  return stage == ERASURE_REWRITTEN ? "cleaning files" : "rewriting records";
}

int list_erasures(const common_options& options) {
  const auto access = open_existing(options);
  if (!access)
    return fail(access.error().text);
  (*access)->settle(erasure_settle_ms);
  const auto erasures = read_erasures((*access)->store());
  if (!erasures)
    return fail(erasures.error().text + '.');
  auto rows = nlohmann::json::array();
  std::string lines = erasures->empty() ? "Nobody has been erased.\n" : "";
  for (const auto& x : *erasures) {
    const std::vector ids(x.subject().person_ids().begin(), x.subject().person_ids().end());
    rows.push_back({{"id", x.subject().id()},
                    {"tenant", x.tenant()},
                    {"person_ids", ids},
                    {"stage", ErasureStage_Name(x.stage())},
                    {"ordered_ms", x.ordered_ms()},
                    {"ordered_by", x.ordered_by()}});
    lines += fmt::format("{} UTC  {:<17}  {}  {}\n", time_text(x.ordered_ms()),
                         erasure_stage_name(x.stage()), x.tenant(), fmt::join(ids, ", "));
  }
  return print_result(options.format == output_format::json ? rows.dump(2) + '\n' : lines);
}

} // namespace

void add_erasure_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* erasure
    = app.add_subcommand("erasure", "Erase a person from all records, or list erasures");
  erasure->require_subcommand(1);
  const auto own = std::make_shared<erasure_arguments>();
  auto* start = erasure->add_subcommand("start", "Erase a person, and wait until that is complete");
  start->footer("Without --yes, it only lists what is stored about the person. An account whose "
                "name is one of the ids is deleted.");
  start->add_option("--tenant", own->query.tenant, "Tenant that has the person's data, if any");
  start->add_option("--id", own->query.ids, "Id of the person, such as a user name");
  start->add_option("--name", own->query.names, "Name of the person, where it has no id");
  start->add_option("--also", own->query.mentions, "Also redact free text with these words");
  start->add_flag("--yes", own->is_confirmed, "Erase the person");
  on_chosen(
    *start, args, chosen,
    [own](const common_options& options) { return start_erasure(options, *own); },
    cluster_file::connect_by_default);
  auto* list = erasure->add_subcommand("list", "List all erasures and their progress");
  add_report_output(*list, args);
  on_chosen(*list, args, chosen, list_erasures, cluster_file::connect_by_default);
}

} // namespace touchline::nodes
