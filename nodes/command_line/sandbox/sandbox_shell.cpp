#include "nodes/command_line/sandbox/sandbox_shell.hpp"

#include "messages/runtime/effects.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/backup/moment.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/duration_word.hpp"
#include "nodes/shell/terminal.hpp"
#include "nodes/simulation/world/program_words.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>

#include <csignal>
#include <iostream>

namespace touchline::sandbox {

namespace {

using nlohmann::json;
using reports::report;
using reports::sentence;
using reports::text_table;
using shell::invocation;
using shell::session;
using shell::word_kind;
using outcome = tl::expected<report, std::string>;

constexpr int64_t ms_per_day = 86'400'000;
constexpr int64_t max_skip_days = 1'000;

sandbox_shell& sandbox_of(const session& with) {
  return dynamic_cast<sandbox_shell&>(*with.options().simulation);
}

/// Runs a command on the cluster's thread.
template <report (*Job)(sandbox_cluster&, const invocation&)>
outcome inside(session& with, const invocation& how) {
  try {
    return sandbox_of(with).cluster.call([&how](sandbox_cluster& x) { return Job(x, how); });
  } catch (const std::runtime_error& error) {
    return tl::unexpected<std::string>{error.what()};
  }
}

/// For a command that lets virtual time race ahead, after which the shell's connections and its
/// credentials may have expired.
template <report (*Job)(sandbox_cluster&, const invocation&)>
outcome changing(session& with, const invocation& how) {
  auto out = inside<Job>(with, how);
  const auto account = with.account();
  if (sandbox_of(with).cluster.call([](sandbox_cluster& x) { return x.nodes().running().empty(); }))
    return out;
  // A Ctrl-C that has stopped the command must not stop this, but must still end a script.
  const auto is_interrupted = shell::interruption::noted();
  shell::interruption::forget();
  const auto connected = with.reconnect();
  if (is_interrupted)
    static_cast<void>(std::raise(SIGINT));
  if (!connected)
    std::cerr << connected.error() << '\n';
  else if (!account.empty())
    std::cerr << "Signed out of " << account << ". The shell has an operator's rights again.\n";
  return out;
}

// -- nodes ----------------------------------------------------------------------------------------

report list_processes(sandbox_cluster& x, const invocation&) {
  const auto now_ms = x.nodes().hosts().now_ms();
  report out{{{"time_ms", now_ms}, {"nodes", json::array()}},
             text_table{{{"Node"}, {"Process"}, {"Program"}}, {}},
             "The time in the sandbox is " + nodes::second_text(now_ms) + " UTC.\n"};
  for (const auto node : x.nodes().members()) {
    const auto status = x.nodes().exit_status(node);
    const auto program = x.nodes().program(node).string();
    out.data["nodes"].push_back({{"node", node}, {"running", !status}, {"program", program}});
    out.table->rows.push_back({std::to_string(node),
                               status ? fmt::format("exited with status {}", *status) : "running",
                               program});
  }
  return out;
}

outcome show_status(session& with, const invocation& how) {
  return inside<list_processes>(with, how).map([&own = sandbox_of(with)](report out) {
    out.before = own.access_text() + out.before + '\n';
    out.data["page"] = own.page;
    out.data["account"] = own.administrator.account;
    out.data["password"] = own.administrator.password;
    return out;
  });
}

std::string quorum_note(const sandbox_cluster& x) {
  return x.has_majority() ? "" : " The cluster cannot serve until most of its nodes are running.";
}

/// Empty without the option.
std::filesystem::path named_program(const invocation& how) {
  return how.has("--program") ? checked_program(how.value("--program")) : "";
}

report kill_node(sandbox_cluster& x, const invocation& how) {
  const auto node = how.node(0);
  x.kill(node);
  return sentence(fmt::format("Killed node {}.{}", node, quorum_note(x)));
}

report start_node(sandbox_cluster& x, const invocation& how) {
  const auto node = how.node(0);
  const auto program = named_program(how);
  if (how.has("--empty") && !x.nodes().is_running(node))
    std::filesystem::remove_all(x.nodes().data_directory(node));
  x.start(node, program);
  return sentence(fmt::format("Started node {}.{}", node, quorum_note(x)));
}

report restart_nodes(sandbox_cluster& x, const invocation& how) {
  const auto program = named_program(how);
  const auto chosen = how.arguments.empty() ? x.nodes().running() : std::vector{how.node(0)};
  for (const auto node : chosen) {
    x.nodes().stop(node);
    x.start(node, program);
  }
  return sentence(fmt::format("Restarted {}{}.{}", counted(chosen.size(), "node"),
                              program.empty() ? "" : " with " + program.string(), quorum_note(x)));
}

report show_log(sandbox_cluster& x, const invocation& how) {
  constexpr uint64_t default_lines = 40;
  const auto text = last_lines(x.nodes().log(how.node(0)), how.number("--limit", default_lines));
  return {{{"log", text}}, {}, text};
}

// -- the program's commands -----------------------------------------------------------------------

report run_words(sandbox_cluster& x, const std::vector<std::string>& words) {
  auto result = x.run(words);
  if (result.status == 0) {
    std::cerr << result.errors;
    return {{{"output", result.output}}, {}, result.output};
  }
  auto why = result.output + result.errors;
  why.erase(why.find_last_not_of('\n') + 1);
  throw std::runtime_error{
    fmt::format("The command exited with status {}:\n{}", result.status, why)};
}

report run_command(sandbox_cluster& x, const invocation& how) {
  if (!x.is_confined())
    throw std::runtime_error{"A command could write outside the sandbox, because this kernel lacks "
                             "Landlock. Use Linux 5.19 or later."};
  return run_words(x, how.arguments);
}

report finish_upgrade(sandbox_cluster& x, const invocation&) {
  return run_words(x, {"upgrade", "finish"});
}

// -- time -----------------------------------------------------------------------------------------

std::optional<int64_t> skipped_ms(const std::string& text, int64_t now_ms) {
  if (const auto moment = nodes::parse_moment(text))
    return *moment - now_ms;
  return shell::to_duration_ms(text);
}

report skip_time(sandbox_cluster& x, const invocation& how) {
  const auto& hosts = x.nodes().hosts();
  const auto ms = skipped_ms(how.argument(0), hosts.now_ms());
  if (!ms)
    throw std::runtime_error{'"' + excerpt(how.argument(0))
                             + "\" is not a valid time. Use a duration such as 90min, 12h or 3d, "
                               "or a UTC time such as \"2027-05-01 09:00\"."};
  if (*ms <= 0 || *ms > max_skip_days * ms_per_day)
    throw std::runtime_error{
      fmt::format("Time can only move forward, by up to {} days at once. It is {} UTC.",
                  max_skip_days, nodes::second_text(hosts.now_ms()))};
  // The world wakes the nodes 24 times in each part, so that daily work is done every day.
  constexpr int64_t part_ms = 24 * ms_per_day;
  constexpr int64_t us_per_ms = 1'000;
  for (const auto end_ms = hosts.now_ms() + *ms;
       hosts.now_ms() < end_ms && !shell::interruption::noted();)
    x.nodes().skip(std::min(end_ms - hosts.now_ms(), part_ms) * us_per_ms);
  return sentence("The time in the sandbox is now " + nodes::second_text(hosts.now_ms()) + " UTC.",
                  {{"time_ms", hosts.now_ms()}});
}

// -- effects --------------------------------------------------------------------------------------

void add_row(report& to, const listed_effect& x) {
  to.data["effects"].push_back({{"number", x.number == 0 ? json() : json(x.number)},
                                {"time_ms", x.time_ms},
                                {"kind", x.kind},
                                {"to", x.to},
                                {"count", x.count},
                                {"subject", x.subject}});
  to.table->rows.push_back({x.number == 0 ? "-" : std::to_string(x.number),
                            nodes::second_text(x.time_ms), x.kind, x.to, std::to_string(x.count),
                            x.subject});
}

report list_attempts(sandbox_cluster& x, const invocation& how) {
  report out{{{"effects", json::array()}},
             text_table{{{"Number", true},
                         {"Time (UTC)"},
                         {"Kind"},
                         {"To", false, 16},
                         {"Count", true},
                         {"Subject", false, 16}},
                        {}}};
  const auto& all = x.effects().all();
  const auto older
    = all.size() - std::min(all.size(), how.number("--limit", reports::default_rows));
  for (auto i = older; i < all.size(); ++i)
    add_row(out, all[i]);
  if (older > 0)
    out.after = "Use --limit to show " + counted(older, "older effect") + ".\n";
  return out;
}

/// These are mostly calls of the effects that the restore has paused.
void add_pending_calls(report& to, session& with) {
  if (!sandbox_of(with).cluster.call([](sandbox_cluster& x) { return x.has_majority(); })) {
    to.after += "Pending calls are not listed, because most nodes are down.\n";
    return;
  }
  const auto pending = with.read<EffectsReport>(EffectsList{});
  if (!pending) {
    to.after += "Pending calls are not listed. " + pending.error() + '\n';
    return;
  }
  for (const auto& x : pending->calls())
    add_row(to, {0, x.called_ms(), "pending call", x.effect(), x.id(), {}, x.attempts()});
  if (!pending->next().empty())
    to.after += "There are more pending calls. Use `effects` to list them.\n";
}

outcome list_effects(session& with, const invocation& how) {
  return inside<list_attempts>(with, how).map([&with](report out) {
    add_pending_calls(out, with);
    return out;
  });
}

report show_email(sandbox_cluster& x, const invocation& how) {
  const auto& all = x.effects().all();
  const auto at = std::ranges::find(all, how.number(0), &listed_effect::number);
  if (at == all.end() || at->kind != "email")
    throw std::runtime_error{"There is no email " + how.argument(0)
                             + ". `sandbox effects` lists their numbers."};
  return {{{"to", at->to}, {"time_ms", at->time_ms}, {"subject", at->subject}, {"text", at->text}},
          {},
          fmt::format("To: {}\nDate: {} UTC\nSubject: {}\n\n{}", at->to,
                      nodes::second_text(at->time_ms), at->subject, at->text)};
}

// -- the table ------------------------------------------------------------------------------------

std::vector<shell::command> sandbox_family() {
  const shell::parameter node{"NODE", word_kind::node};
  const shell::option program{"--program", "FILE", word_kind::file,
                              "run this program from now on, such as a new release"};
  return {
    {"sandbox status",
     {},
     {},
     "Show the page's address, the time and the nodes' programs",
     "",
     "sandbox status",
     nullptr,
     show_status},
    {"sandbox skip",
     {{"TIME"}},
     {},
     "Move time forward",
     "TIME is a duration such as 90min, 12h or 3d, or a UTC time such as \"2027-05-01 09:00\".\n"
     "Timers, schedules and reminders run on the way.",
     "sandbox skip 3d",
     nullptr,
     changing<skip_time>},
    {"sandbox effects",
     {},
     {{"--limit", "N", word_kind::number, "maximum number of effects (default: 100)"}},
     "List the emails and other effects that were kept inside",
     "The list has emails, calls of webhooks, other connections, scheduled backups and pending\n"
     "calls. Count is the number of attempts.",
     "sandbox effects",
     nullptr,
     list_effects},
    {"sandbox email",
     {{"NUMBER", word_kind::number}},
     {},
     "Show the text of an email",
     "Its links lead to the sandbox's page.",
     "sandbox email 1",
     nullptr,
     inside<show_email>},
    {"sandbox kill",
     {node},
     {},
     "Kill a node, as a crash would",
     "",
     "sandbox kill 2",
     nullptr,
     changing<kill_node>},
    {"sandbox start",
     {node},
     {program, {"--empty", "", word_kind::text, "delete its data first, as if its disk were lost"}},
     "Start a node that is not running",
     "",
     "sandbox start 2",
     nullptr,
     changing<start_node>},
    {"sandbox restart",
     {{"NODE", word_kind::node, false}},
     {program},
     "Restart one node, or all running nodes in turn",
     "",
     "sandbox restart --program new/usr/bin/" + program_name(),
     nullptr,
     changing<restart_nodes>},
    {"sandbox log",
     {node},
     {{"--limit", "N", word_kind::number, "maximum number of lines (default: 40)"}},
     "Show the end of a node's log",
     "",
     "sandbox log 1",
     nullptr,
     inside<show_log>},
    {"sandbox run",
     {{"WORD", word_kind::text, true, true}},
     {},
     "Run a command of the program against the sandbox",
     "Put -- before a command that has options. It gets no input, and its files are deleted with\n"
     "the sandbox.",
     "sandbox run -- account create ann --role operator",
     nullptr,
     changing<run_command>},
    {"upgrade finish",
     {},
     {},
     "Finish an upgrade of the sandbox",
     "First restart every node with the new program.",
     "upgrade finish",
     nullptr,
     changing<finish_upgrade>},
  };
}

} // namespace

std::filesystem::path checked_program(const std::filesystem::path& file) {
  simulated::program_words(file);
  return std::filesystem::absolute(file);
}

sandbox_shell::sandbox_shell(cluster_thread& its_cluster, std::string its_page,
                             sign_in its_operator)
  : cluster{its_cluster},
    page{std::move(its_page)},
    administrator{std::move(its_operator)},
    commands_{shell::all_commands_and(sandbox_family())} {}

std::string sandbox_shell::access_text() const {
  return fmt::format("The sandbox is at {}\n"
                     "Sign in with a real account, or as the operator {} with the password {}\n",
                     page, administrator.account, administrator.password);
}

} // namespace touchline::sandbox
