#include "server/people/requests/person_commands.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "server/people/exports/person_export.hpp"
#include "server/people/mentioned_people.hpp"
#include "server/people/mentions.hpp"
#include "server/people/requests/mention_lines.hpp"
#include "server/shared/formats/email_language.hpp"
#include "storage/private_files.hpp"
#include "text/program_name.hpp"
#include "text/text_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <iostream>
#include <memory>

namespace touchline::server {

namespace {

std::string people_table(const people::people_directory& directory,
                         const std::vector<people::person>& all) {
  reports::text_table table{{{"ID"}, {"Name"}, {"Born"}, {"Roles"}, {"Teams"}, {"Left"}}, {}};
  for (const auto& who : all) {
    std::set<std::string> teams;
    for (const auto& team : who.teams)
      teams.insert(team.name);
    table.rows.push_back({who.id, who.name, who.date_of_birth,
                          fmt::format("{}", fmt::join(who.roles, ", ")),
                          fmt::format("{}", fmt::join(teams, ", ")),
                          people::day_text(who.left_ms, directory.time_zone)});
  }
  return reports::to_text(table, {});
}

std::string person_json_text(const nlohmann::json& value) {
  return value.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

int print_person_text(const std::string& text) {
  std::cout << terminal_text(text);
  return std::cout.flush() ? 0 : nodes::fail("Cannot write to standard output.");
}

int list_people(const nodes::common_options& options, const person_arguments& args) {
  const auto store = nodes::open_records(options);
  if (!store)
    return nodes::fail(store.error());
  const auto directory = people::read_directory(**store, args.league);
  if (!directory)
    return nodes::fail(directory.error().text);
  std::vector<people::person> found;
  std::optional<people::person> mentioned;
  for (const auto* who : people::search_everyone(*directory, args.name, mentioned))
    if (!args.only_duplicates || !who->duplicates.empty())
      found.push_back(*who);
  if (options.format != output_format::json)
    return print_person_text(found.empty() ? "Nobody was found.\n"
                                           : people_table(*directory, found));
  auto list = nlohmann::json::array();
  for (const auto& who : found) {
    list.push_back(people::fields_json(people::listed_person(*directory, who)));
    list.back()["duplicates"] = who.duplicates;
  }
  return print_person_text(person_json_text({{"people", std::move(list)}}));
}

using person_action = std::function<int(const storage::store&, const people::people_directory&,
                                        const people::person&)>;

int with_chosen_person(const nodes::common_options& options, const person_arguments& args,
                       const person_action& act) {
  const auto store = nodes::open_records(options);
  if (!store)
    return nodes::fail(store.error());
  const auto directory = people::read_directory(**store, args.league);
  const auto who = directory.and_then([&](const auto& x) { return choose_person(x, args); });
  return who ? act(**store, *directory, *who) : nodes::fail(who.error().text);
}

int show_person(const nodes::common_options& options, const person_arguments& args) {
  return with_chosen_person(options, args, [&](auto& store, auto& directory, auto& who) {
    auto found = people::describe_person(store, directory, who, actors::system_clock().now_ms());
    if (!found)
      return nodes::fail(found.error().text);
    auto shown = people::details_json(*found);
    if (options.format == output_format::json)
      return print_person_text(person_json_text(shown));
    shown["summary"]["texts"].clear();
    auto out = people::export_text(shown) + '\n' + namesake_lines(directory, who);
    for (const auto is_linked : {true, false}) {
      std::string lines;
      for (const auto& x : found->mentions())
        lines += x.linked() == is_linked ? mention_lines(x) : "";
      if (!lines.empty())
        out += (is_linked ? "Texts in their own records, which every export has:\n"
                          : "Texts that may be about them, exported only with --include ID:\n")
               + lines;
    }
    if (const auto omitted = found->omitted_mentions(); omitted != 0)
      out += "Further texts that are not listed: " + std::to_string(omitted) + '\n';
    return print_person_text(out);
  });
}

/// On standard error, because the export may be on standard output.
void print_export_notes(const storage::store& store, const people::people_directory& directory,
                        const people::person& who, const std::set<std::string>& included) {
  const auto left_out = std::ranges::count_if(
    people::find_mentions(store, directory, who).mentions,
    [&](const people::mention& x) { return !x.is_linked && !included.contains(x.id); });
  if (left_out > 0)
    std::cerr << "Texts that may be about this person, and were left out: " << left_out
              << ". Read them with `" << program_name()
              << " person show`, and add each with --include ID.\n";
  if (const auto count = people::namesakes_of(directory, who).size(); count > 0)
    std::cerr << "Other people with the same name: " << count << ".\n";
}

int write_person_export(const nodes::common_options& options, const person_arguments& args) {
  auto out = nodes::whole_file::create(args.file, args.overwrite, storage::private_file_mode);
  if (!out)
    return nodes::fail(out.error());
  return with_chosen_person(options, args, [&](auto& store, auto& directory, auto& who) {
    const std::set included(args.included.begin(), args.included.end());
    const auto exported
      = people::export_person(store, directory, who, actors::system_clock().now_ms(), included);
    if (!exported)
      return nodes::fail(exported.error().text);
    const auto is_html
      = args.file_format.empty() ? args.file.ends_with(".html") : args.file_format == "html";
    const auto written = out
                           ->write(is_html ? people::export_html(*exported, args.language)
                                           : person_json_text(*exported))
                           .and_then([&] { return out->finish(); });
    if (!written)
      return nodes::fail(written.error());
    print_export_notes(store, directory, who, included);
    return 0;
  });
}

void add_repeated_option(CLI::App& command, const char* name, std::vector<std::string>& values,
                         const std::string& help) {
  command.add_option(name, values, help + " (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
}

} // namespace

std::string terminal_text(std::string text) {
  std::ranges::replace_if(
    text, [](unsigned char c) { return std::iscntrl(c) != 0 && c != '\n'; }, ' ');
  return text;
}

tl::expected<people::person, refusal> choose_person(const people::people_directory& directory,
                                                    const person_arguments& args) {
  if (auto who = args.id.empty() ? people::find_mentioned(directory, args.name)
                                 : people::find_anyone(directory, args.id))
    return std::move(*who);
  auto found
    = args.id.empty() ? people::find_by_name(directory, args.name) : std::vector<people::person>{};
  if (found.empty())
    return refuse(
      NOT_FOUND,
      fmt::format("Nobody in the league {0} has this {1}. To see who is there, run `{2} "
                  "person list --league {0}`.",
                  directory.tenants.front(), args.id.empty() ? "name" : "ID", program_name()));
  if (found.size() > 1)
    return refuse(CONFLICT,
                  fmt::format("{} people have this name, and nothing was changed.\n{}Choose one "
                              "of them with --id.",
                              found.size(), terminal_text(people_table(directory, found))));
  return std::move(found.front());
}

void add_person_commands(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen) {
  const auto own = std::make_shared<person_arguments>();
  auto* person = app.add_subcommand("person", "Find, export or erase a person's data");
  person->require_subcommand(1);
  const auto add = [&](const char* name, const char* help, auto run) {
    auto* command = person->add_subcommand(name, help);
    command->add_option("--league", own->league, "Key of the league")->required();
    if (std::string_view{name} == "list") {
      command->add_option("--name", own->name, "List only names whose words begin like this");
    } else {
      auto* by_name = command->add_option("--name", own->name,
                                          "A present or earlier name, or one that appears only in "
                                          "texts; case and accents are ignored");
      command->add_option("--id", own->id, "The person's ID from `person list`, or their account")
        ->excludes(by_name);
    }
    const auto needs_person = command->get_option_no_throw("--id") != nullptr;
    nodes::on_chosen(*command, args, chosen,
                     [own, run, needs_person](const nodes::common_options& options) {
                       if (!needs_person || !own->name.empty() || !own->id.empty())
                         return run(options, *own);
                       nodes::fail("Choose a person with --name or --id.");
                       return 2;
                     });
    return command;
  };
  auto* list = add("list", "List a league's people, including those who have left", list_people);
  list->add_flag("--duplicates", own->only_duplicates,
                 "List only people who share their name and date of birth with somebody else");
  nodes::add_report_output(*list, args);
  nodes::add_report_output(*add("show", "Show what a league stores about a person", show_person),
                           args);
  auto* copy = add("export", "Write everything that is stored about a person to a file",
                   write_person_export);
  copy->add_option("FILE", own->file, "File to write (default: standard output)");
  copy->add_option("--format", own->file_format, "Format (default: html for FILE.html, else json)")
    ->check(CLI::IsMember({"json", "html"}));
  copy
    ->add_option("--language", own->language, "Language of the HTML page, such as de (default: en)")
    ->check([](const std::string& tag) {
      return mail::language_tagged(tag).tag == tag
               ? std::string{}
               : "there is no translation for '" + tag + "'. Leave the option out for English.";
    });
  add_repeated_option(*copy, "--include", own->included,
                      "ID of a text from `person show` to add to the export");
  copy->add_flag("--force", own->overwrite, "Overwrite FILE if it exists");
  auto* erase = add("erase", "Permanently remove a person's names, date of birth and contacts",
                    erase_person_command);
  erase->footer("Without --yes it lists what would be erased, changes nothing, and exits with "
                "status 1. If an erasure is interrupted, run the same command again.");
  add_repeated_option(*erase, "--also", own->also, "Also redact free text with these words");
  add_repeated_option(*erase, "--keep", own->keep, "ID of a text to leave unchanged");
  add_repeated_option(*erase, "--remove-name", own->remove_name,
                      "ID of a text to remove only the name from");
  add_repeated_option(*erase, "--remove", own->remove, "ID of a text to remove");
  erase
    ->add_flag("--keep-duplicates", own->keeps_duplicates,
               "With --id, keep other records with the same name and date of birth")
    ->needs("--id");
  erase->add_flag("--yes", own->is_confirmed, "Erase the person. This cannot be undone");
}

} // namespace touchline::server
