#include "nodes/shell/shell.hpp"

#include "nodes/security/password_input.hpp"
#include "nodes/shell/confirmation.hpp"
#include "nodes/shell/gateway_family.hpp"
#include "nodes/shell/line_editor.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/terminal.hpp"
#include "text/byte_order_mark.hpp"
#include "text/program_name.hpp"

#include <iostream>

#include <unistd.h>

namespace touchline::shell {

namespace {

constexpr int succeeded = 0;
constexpr int failed = 1;
constexpr int stopped_by_ctrl_c = 130;

/// Runs commands in a session.
class shell {
public:
  explicit shell(session& with) : with_{with} {}

  /// `where` stands before the sentence about a failure: "line 3: ".
  bool run_line(const std::string& line, const std::string& where = {}) {
    with_.set_style({window_width(STDOUT_FILENO).value_or(0), has_colours(STDOUT_FILENO)});
    interruption::forget();
    auto went_well = run(line, where);
    interrupted_ = interruption::noted();
    // What is looked up between commands is not to end early.
    interruption::forget();
    return went_well;
  }

  bool over() const noexcept { return over_; }

  /// Whether Ctrl-C was pressed during the last command.
  bool interrupted() const noexcept { return interrupted_; }

  void tell_news() {
    if (auto news = with_.news())
      std::cerr << *news << '\n';
  }

private:
  bool run(const std::string& line, const std::string& where) {
    auto words = split_words(line);
    if (!words)
      return tell(where + words.error());
    if (words->empty())
      return true;
    tell_news();
    auto parsed = with_.commands().parse(*words);
    if (!parsed)
      return tell(where + parsed.error());
    if (const auto why = check_gateway_use(*parsed))
      return tell(where + *why);
    if (const auto question = parsed->what->question)
      if (auto agreed = confirm(with_, parsed->how, parsed->what->name, question(parsed->how));
          !agreed)
        return tell(where + agreed.error());
    auto result = parsed->what->run(with_, parsed->how);
    // Of what failed there is another sentence.
    if (auto warning = with_.questions().take_warning(); result && !warning.empty())
      std::cerr << where << warning << '\n';
    over_ = parsed->what->name == "exit";
    if (!result)
      return tell(where + result.error());
    if (!over_)
      with_.show(*result);
    return std::cout || tell("Cannot write to standard output.");
  }

  bool tell(const std::string& sentence) const {
    if (with_.options().interactive)
      std::cerr << reports::red(sentence, {0, has_colours(STDERR_FILENO)}) << '\n' << std::flush;
    else
      nodes::fail(sentence);
    return false;
  }

  session& with_;
  bool over_ = false;
  bool interrupted_ = false;
};

int run_commands(shell& commands, const shell_request& request) {
  auto status = succeeded;
  for (auto& line : request.commands) {
    if (!commands.run_line(line))
      status = failed;
    if (commands.interrupted())
      return stopped_by_ctrl_c;
    if (commands.over() || (status != succeeded && !request.keep_going))
      break;
  }
  return status;
}

/// Removes a byte-order mark. False for UTF-16, and for lines that end with only a carriage return,
/// where a comment would hide the rest of the script.
bool tidy_script_line(std::string& line) {
  if (line.starts_with(utf8_byte_order_mark))
    line.erase(0, utf8_byte_order_mark.size());
  return !line.starts_with("\xff\xfe") && !line.starts_with("\xfe\xff")
         && line.find_first_not_of(" \t\r", line.find('\r')) == std::string::npos;
}

/// The lines of standard input, byte by byte: `login` reads a password between them.
int run_script(shell& commands, const shell_request& request) {
  auto status = succeeded;
  std::string line;
  uint64_t number = 0;
  for (bool more = true; more && !commands.over();) {
    char c = 0;
    auto count = ::read(STDIN_FILENO, &c, 1);
    if (count < 0 || interruption::noted())
      return stopped_by_ctrl_c;
    more = count == 1;
    if (more && c != '\n') {
      // Of one that is too long, enough is kept to say so.
      if (line.size() <= max_line_bytes)
        line += c;
      continue;
    }
    ++number;
    const auto where = "line " + std::to_string(number) + ": ";
    if (!tidy_script_line(line))
      return nodes::fail(where
                         + "The script cannot be split into lines. Save it as UTF-8 with Unix or "
                           "Windows line endings.");
    if (!commands.run_line(line, where))
      status = failed;
    line.clear();
    if (commands.interrupted())
      return stopped_by_ctrl_c;
    if (status != succeeded && !request.keep_going)
      break;
  }
  return status;
}

std::string prompt_of(const session& with) {
  auto node = with.node() == 0 ? std::string{"no node"} : nodes::node_name(with.node());
  return (with.cluster().empty() ? program_name() : with.cluster()) + '/' + node + "> ";
}

void greet(session& with) {
  std::cout << "Connected to " << nodes::node_name(with.node())
            << (with.cluster().empty() ? "" : " of the cluster " + with.cluster()) << '.';
  if (auto who = with.questions().who_am_i(); who && !who->authority.note().empty())
    std::cout << ' ' << who->authority.note();
  std::cout << " Type `help` to list the commands, or press Tab to complete one.\n" << std::flush;
}

int run_terminal(shell& commands, session& with) {
  editor_callbacks callbacks;
  callbacks.prompt = [&with] { return prompt_of(with); };
  callbacks.complete
    = [&with](std::string_view line) { return complete(line, with.commands(), with); };
  callbacks.hint = [&with](std::string_view line) { return hint(line, with.commands()); };
  callbacks.idle = [&with] { return with.news(); };
  // What was harmless in a simulation must not be recalled in the shell of a real cluster.
  const history_file history{with.options().simulation ? "" : default_history_path()};
  line_editor editor{std::move(callbacks), history, has_colours(STDOUT_FILENO)};
  greet(with);
  auto status = succeeded;
  std::string line;
  for (auto what = editor.read(line); what != typed::end && !commands.over();
       what = editor.read(line)) {
    if (what == typed::interrupted)
      continue;
    status = commands.run_line(line) ? succeeded : failed;
    if (commands.over())
      break;
    commands.tell_news();
  }
  return status;
}

/// As whom to ask, from the command line.
tl::expected<void, std::string> log_in(session& with, const shell_request& request) {
  if (!request.token.empty())
    return with.use_token(request.token);
  if (request.user.empty())
    return {};
  auto password = nodes::read_password("Password for " + request.user + ": ");
  if (!password)
    return tl::unexpected{password.error()};
  return nodes::try_password(
    *password, [&](const std::string& text) { return with.log_in(request.user, text); });
}

} // namespace

int run_shell(const nodes::common_options& common, const shell_request& request) {
  interruption noted;
  session_options options;
  options.format = common.format;
  options.interactive = request.commands.empty() && nodes::input_is_terminal();
  options.yes = request.yes;
  options.simulation = request.simulation;
  auto with = session::open(common, options);
  if (!with)
    return nodes::fail(with.error());
  if (auto in = log_in(**with, request); !in)
    return nodes::fail(in.error());
  shell commands{**with};
  if (options.interactive)
    return run_terminal(commands, **with);
  return request.commands.empty() ? run_script(commands, request) : run_commands(commands, request);
}

} // namespace touchline::shell
