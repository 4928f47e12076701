#include "nodes/shell/help.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/shell/shell_extension.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::shell {

namespace {

using nlohmann::json;

help_contents overview_contents(const command_table& commands) {
  help_contents out{
    {{"Inspect the cluster",
      {"top", "nodes", "partitions", "actors", "inspect", "at", "supervisors", "metrics", "tail"}},
     {"Trace messages", {"history", "flows", "flow", "dead-letters", "dead-letters show"}},
     {"Make changes",
      {"send", "delete", "dead-letters retry", "dead-letters drop", "pin", "unpin", "transfer",
       "drain", "undrain", "join", "remove", "restart", "passivate", "log-level", "snapshot",
       "compact"}},
     {"Use the shell", {"help", "login", "whoami", "exit"}}},
    "`help messages` lists the messages that you can send. `help MESSAGE` lists their fields.\n"};
  if (commands.find("fail"))
    out.groups.push_back({"Break the demo", {"fail", "kill"}});
  application_shell().change_help(out);
  command_group others{"Other commands", {}};
  for (const auto& x : commands.all())
    if (std::ranges::none_of(out.groups, [&x](const command_group& group) {
          return std::ranges::count(group.names, x.name) > 0;
        }))
      others.names.push_back(x.name);
  if (!others.names.empty())
    out.groups.push_back(std::move(others));
  return out;
}

constexpr std::string_view stuck
  = "If a flow is stuck, find it with `flows --overdue` and run `flow ID` to see what it is\n"
    "waiting for. `dead-letters show ID` shows why a message could not be handled.\n"
    "Tab completes, `help COMMAND` gives details, Ctrl-C stops a command and Ctrl-D exits.\n";

report help_messages() {
  report out{json::array(),
             text_table{{{"Message"}, {"Kind"}, {"Description", false, 20, "what"}}, {}}};
  for (auto& x : catalogue_data::messages()) {
    if (!nodes::may_be_typed(x))
      continue;
    auto kind = x.mode == message_mode::read ? "read" : "command";
    out.data.push_back({{"message", x.name}, {"kind", kind}, {"description", x.description}});
    out.table->rows.push_back({x.name, kind, x.description});
  }
  return out;
}

/// Parts of a field that are made of others, or have names to choose from.
void add_parts(const google::protobuf::FieldDescriptor& field, text_table& to) {
  const auto* type = field.is_map() ? nullptr : field.message_type();
  for (int i = 0; type && i < type->field_count(); ++i)
    if (const auto& part = *type->field(i); part.message_type() || part.enum_type())
      to.rows.push_back({"  " + std::string{field.name()} + (field.is_repeated() ? ".0." : ".")
                           + std::string{part.name()},
                         nodes::describe_value(part)});
}

/// Without an example, the comments in the application's .proto file explain the fields.
report help_message(const message_info& info) {
  const std::string example{application_shell().message_example(info.name)};
  report out{{{"message", info.name}, {"description", info.description}, {"fields", json::array()}},
             text_table{{{"Field"}, {"Value", false, 20}}, {}}};
  for (int i = 0; i < info.descriptor->field_count(); ++i) {
    const auto& field = *info.descriptor->field(i);
    if (!policy().uses_field(field))
      continue;
    auto value = nodes::describe_value(field);
    out.data["fields"].push_back({{"field", field.name()}, {"value", value}});
    if (const auto comment = catalogue_data::comment_on(field);
        example.empty() && !comment.empty() && !is_for_built_in(info)) {
      value.append(". ").append(comment);
      std::ranges::replace(value, '\n', ' ');
    }
    out.table->rows.push_back({std::string{field.name()}, value});
    add_parts(field, *out.table);
  }
  std::string needs;
  for (auto& name : nodes::receiver_fields(info))
    needs += ' ' + name + "=…";
  out.before = info.name + (info.description.empty() ? "" : ": " + info.description + '.')
               + "\n\n  send " + info.name + needs + " …\n\n";
  if (!example.empty()) {
    out.data["example"] = "send " + info.name + ' ' + example;
    out.after = "\nExample: " + out.data["example"].get<std::string>() + '\n';
  }
  return out;
}

report help_command(const command& what) {
  report out{{{"command", what.name},
              {"usage", what.usage()},
              {"summary", what.summary},
              {"help", what.help},
              {"example", what.example}}};
  out.before
    = what.usage() + "\n\n" + what.summary + ".\n" + (what.help.empty() ? "" : what.help + '\n');
  if (!what.options.empty()) {
    text_table options{{{"Option"}, {"What it does"}}, {}};
    for (auto& x : what.options)
      options.rows.push_back({"  " + x.name + (x.value.empty() ? "" : ' ' + x.value), x.help});
    auto text = to_text(options, {});
    out.before += '\n' + text.substr(text.find('\n') + 1);
  }
  if (what.question)
    out.before += "\nThis command asks for confirmation. In a script, add --yes.\n";
  out.before += "\nExample: " + what.example + '\n';
  return out;
}

/// Commands whose name begins with a word, when there is no command of that name alone.
std::vector<const command*> beginning_with(const command_table& commands,
                                           const std::string& topic) {
  std::vector<const command*> out;
  for (auto& x : commands.all())
    if (x.name.starts_with(topic + ' '))
      out.push_back(&x);
  return out;
}

} // namespace

report help_overview(const command_table& commands) {
  report out{json::array()};
  for (auto& x : commands.all())
    out.data.push_back({{"command", x.name}, {"usage", x.usage()}, {"summary", x.summary}});
  const auto contents = overview_contents(commands);
  for (const auto& group : contents.groups) {
    out.before += (out.before.empty() ? "" : "\n") + group.title + '\n';
    for (const auto& name : group.names)
      if (const auto* x = commands.find(name)) {
        constexpr size_t width = 20;
        out.before += "  " + x->name + std::string(width - std::min(width - 1, x->name.size()), ' ')
                      + x->summary + '\n';
      }
  }
  out.before += '\n' + contents.about_messages;
  out.before += stuck;
  return out;
}

tl::expected<report, std::string> help_about(const command_table& commands,
                                             const std::string& topic) {
  if (topic == "messages")
    return help_messages();
  auto longer = beginning_with(commands, topic);
  if (const auto* what = commands.find(topic)) {
    auto out = help_command(*what);
    for (const auto* x : longer)
      out.before += (x == longer.front() ? "\nSee also: " : ", ") + x->name;
    out.before += longer.empty() ? "" : "\n";
    return out;
  }
  if (!longer.empty()) {
    report out{json::array()};
    for (const auto* x : longer) {
      auto one = help_command(*x);
      out.data.push_back(one.data);
      out.before += (out.before.empty() ? "" : "\n") + one.before;
    }
    return out;
  }
  if (const auto* info = catalogue_data::find(topic))
    return help_message(*info);
  return tl::unexpected{commands.unknown(topic)
                        + " `help messages` lists the messages that you can send."};
}

} // namespace touchline::shell
