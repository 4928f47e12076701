// What an application adds to the admin shell: commands, help and completion.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/shell/command.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace touchline::shell {

/// Commands under one heading of `help`.
struct command_group {
  std::string title;
  std::vector<std::string> names;
};

/// The contents of `help`. Commands that are in no group are listed under "Other commands".
struct help_contents {
  std::vector<command_group> groups;
  /// Lines about sending messages, with their line ends.
  std::string about_messages;
};

/// An extension. By default the shell has only the runtime's commands.
class shell_extension {
public:
  virtual ~shell_extension() = default;

  /// Adds commands to those of the runtime, or changes them.
  virtual void change_commands(std::vector<command>&) const {}

  /// Changes the overview that `help` prints.
  virtual void change_help(help_contents&) const {}

  /// The kind of entity that examples name. By default it is the first one that was registered.
  virtual std::string example_kind() const;

  /// An example of what follows `send MESSAGE`; empty for none.
  virtual std::string_view message_example(std::string_view /*message*/) const { return {}; }

  /// May change `reply`, the Protobuf bytes of a successful answer to `send`, also on the command
  /// line. May block.
  virtual void review_answer(nodes::league_access&, const message_info&,
                             const google::protobuf::Message& /*sent*/,
                             std::string& /*reply*/) const {}

  /// The kind of name that completes the values of the fields with this name.
  virtual word_kind kind_of_field(std::string_view /*name*/) const { return word_kind::text; }

  /// Names of the kind `word_kind::scope` or `application_word`, at most `max_names`. The caller
  /// drops those that do not begin with `prefix`. `scope` is empty if the line has none.
  virtual std::vector<std::string> names(session&, word_kind, const std::string& /*prefix*/,
                                         const std::string& /*scope*/) const {
    return {};
  }
};

/// The shell extension of the installed application.
const shell_extension& application_shell();

} // namespace touchline::shell
