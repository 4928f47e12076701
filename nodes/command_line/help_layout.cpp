#include "nodes/command_line/help_layout.hpp"

#include <algorithm>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

namespace touchline::nodes {

namespace {

constexpr size_t help_width = 100;

/// CLI11's group for commands that name none. Its spelling depends on the version.
const std::string& no_help_group() {
  static const std::string group = CLI::App{}.get_group();
  return group;
}

/// Breaks a paragraph at spaces. A word that is longer than `width` gets a line of its own.
std::string wrap_help(const std::string& paragraph, size_t width) {
  std::istringstream words{paragraph};
  std::string out;
  size_t line_start = 0;
  for (std::string word; words >> word; out += word) {
    if (out.empty())
      continue;
    const auto fits = out.size() - line_start + 1 + word.size() <= width;
    out += fits ? ' ' : '\n';
    if (!fits)
      line_start = out.size();
  }
  return out;
}

/// All headings in the order in which they are listed; some may have no commands.
std::vector<std::string> help_headings(const std::vector<const CLI::App*>& commands) {
  const std::vector<std::string> last{help_groups::server, help_groups::inspect,
                                      help_groups::backup};
  std::vector<std::string> out{no_help_group(), help_groups::try_it};
  for (const auto* command : commands)
    if (const auto& group = command->get_group();
        std::ranges::count(out, group) == 0 && std::ranges::count(last, group) == 0)
      out.push_back(group);
  out.insert(out.end(), last.begin(), last.end());
  return out;
}

class help_layout final : public CLI::Formatter {
public:
#if CLI11_VERSION_MAJOR * 100 + CLI11_VERSION_MINOR >= 205
  /// These versions wrap text again, by default to fewer columns.
  help_layout() {
    right_column_width(help_width);
    footer_paragraph_width(2 * help_width);
  }

  using CLI::Formatter::make_expanded;

  std::string make_expanded(const CLI::App* group) const {
    return make_expanded(group, CLI::AppFormatMode::Normal);
  }
#endif

  std::string make_subcommands(const CLI::App* app, CLI::AppFormatMode /*mode*/) const override {
    std::string out;
    std::vector<const CLI::App*> commands;
    // In CLI11 an empty group hides a command, and an option group is a command without a name.
    for (const auto* x :
         app->get_subcommands([](const CLI::App* sub) { return !sub->get_group().empty(); }))
      if (x->get_name().empty())
        out += make_expanded(x);
      else
        commands.push_back(x);
    if (commands.empty())
      return out;
    // Nested commands inherit their parent's group, so they are all under one heading.
    const auto is_grouped = app->get_parent() == nullptr;
    out += "\nSubcommands:\n";
    for (const auto& heading : help_headings(commands)) {
      std::string entries;
      for (const auto* command : commands)
        if (command->get_group() == heading)
          entries += make_subcommand(command);
      if (is_grouped && heading != no_help_group() && !entries.empty())
        out.append("\n").append(heading).append(":\n");
      out += entries;
    }
    return out;
  }

  std::string make_option_desc(const CLI::Option* option) const override {
    return wrap_help(option->get_description(), help_width - get_column_width());
  }

  std::string make_footer(const CLI::App* app) const override {
    const auto footer = app->get_footer();
    // A command inherits its parent's footer, which is not about it.
    if (footer.empty() || (app->get_parent() && app->get_parent()->get_footer() == footer))
      return {};
    std::string out = "Notes:";
    std::istringstream paragraphs{footer};
    for (std::string paragraph; std::getline(paragraphs, paragraph);)
      out.append("\n").append(wrap_help(paragraph, help_width)).append("\n");
    return out;
  }
};

} // namespace

void use_help_layout(CLI::App& app) {
  app.formatter(std::make_shared<help_layout>());
}

} // namespace touchline::nodes
