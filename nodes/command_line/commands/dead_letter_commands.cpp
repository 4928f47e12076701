#include "actors/runtime/client.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/commands/printed_report.hpp"
#include "nodes/reports/dead_letter_reports.hpp"
#include "text/program_name.hpp"

#include <iostream>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

using nlohmann::json;

int print_dead_letters(const common_options& options) {
  auto store = open_records(options);
  if (!store)
    return fail(store.error());
  for (json after = ""; !after.is_null();) {
    const auto page = reports::dead_letters_report({**store}, after, reports::default_rows);
    if (!page)
      return fail(page.error().text);
    for (const auto& letter : page->data["dead_letters"])
      std::cout << letter.dump() << '\n';
    after = page->data["next"];
  }
  return print_result({});
}

int show_dead_letter(const common_options& options, const std::string& id) {
  auto store = open_records(options);
  if (!store)
    return fail(store.error());
  return print_report(reports::dead_letter_report({**store, program_name()}, id),
                      output_format::json);
}

int retry_dead_letter(const common_options& options, const std::string& id) {
  auto access = open_existing(options);
  if (!access)
    return fail(access.error().text);
  auto letter = reports::find_dead_letter({(*access)->store(), program_name()}, id);
  if (!letter)
    return fail(letter.error().text);
  actors::client client{(*access)->system(), (*access)->routes(), actors::system_clock(),
                        (*access)->sending()};
  answer reply;
  client.retry(*letter, [&reply](const answer& x) { reply = x; });
  client.finish();
  if (!reply.ok())
    return fail(reply.text);
  (*access)->settle(actors::client_options{}.deadline_ms);
  return print_result(json{{"id", id}, {"handled", true}}.dump() + '\n');
}

int drop_dead_letter(const common_options& options, const std::string& id) {
  auto access = open_existing(options);
  if (!access)
    return fail(access.error().text);
  if (auto letter = reports::find_dead_letter({(*access)->store(), program_name()}, id); !letter)
    return fail(letter.error().text);
  auto reply = (*access)->drop_dead_letter(id);
  if (!reply.ok())
    return fail(reply.text);
  return print_result(json{{"id", id}, {"dropped", true}}.dump() + '\n');
}

} // namespace touchline::nodes
