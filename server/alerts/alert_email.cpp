#include "server/alerts/alert_email.hpp"

#include "nodes/cluster/health/problem_board.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "server/shared/email/header_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <random>
#include <tuple>

#include <unistd.h>

namespace touchline::operator_alerts {

namespace {

struct guide {
  std::string_view kind;
  /// May contain {peer} and {subject}.
  std::string_view title;
  std::string_view advice;
  /// A page in docs/operator.
  std::string_view page;
  /// If set, the guide is only for this subject.
  std::string_view subject = {};
};

/// The most urgent first, because the first problem gives an email its subject. The last entry is
/// for every other kind.
constexpr auto guides = std::to_array<guide>({
  {exit_problem, "The server cannot run because its disk is full",
   "Free some space or enlarge the disk, and make sure that the server starts again. Do not delete "
   "files in the data directory.",
   "monitoring.md#diskfull", "DISK_FULL"},
  {exit_problem, "The server's data is damaged",
   "Check the disk, and restore the latest backup. Restarting will not help.", "backup.md#restore",
   "DAMAGED"},
  {exit_problem, "The server stopped with an error",
   "Read its log, remove the cause, and make sure that it starts again.", "monitoring.md#nodedown"},
  {start_problem, "The server is waiting to start", "Remove the cause. The server keeps retrying.",
   "encryption.md"},
  {cluster::lost_files_trouble, "The data files were deleted or replaced",
   "Do not stop or restart the server, because it may hold the only copy of the data. If the files "
   "were moved, move them back. Otherwise run \"touchline backup\" now, to a folder outside the "
   "data directory.",
   "monitoring.md#datafileslost"},
  {cluster::full_disk_trouble, "The disk is full",
   "Free some space or enlarge the disk. Do not delete files in the data directory. The server "
   "cannot save changes until there is space, and then continues automatically.",
   "monitoring.md#diskfull"},
  {cluster::conflict_trouble, "Some nodes lack acknowledged commands",
   "Resolve the conflict as the manual describes. Restarting will not help.",
   "monitoring.md#committedentriesconflict"},
  {cluster::unhealthy_problem, "The node cannot use its data",
   "Check its disk and its log. In a cluster, keep the other nodes running, so that it can copy "
   "their data.",
   "cluster.md#when-a-node-fails"},
  {cluster::no_leader_trouble, "Partitions have no leader",
   "Their commands are failing. Make sure that most nodes are running, connected and able to "
   "write.",
   "monitoring.md#partitionwithoutleader"},
  {cluster::broken_link_trouble, "A link between two nodes is broken",
   "Check the firewall, routes and name resolution between the two nodes. Until the link is "
   "repaired, do not stop the node that relays their traffic.",
   "monitoring.md#linkbroken"},
  {cluster::unreachable_problem, "Node {peer} is not responding",
   "Check that node's network and log, and restart it.", "monitoring.md#nodedown"},
  {cluster::stalled_trouble, "A node has stalled", "Check for a hung disk or overloaded CPUs.",
   "monitoring.md#nodestalled"},
  {crash_problem, "The server restarted unexpectedly",
   "Look in its log and the system's log for a crash, a lack of memory or a power cut.",
   "handlers.md"},
  {cluster::job_trouble, "Backups are failing",
   "Check that the backup folder or bucket is reachable, writable and not full. The server keeps "
   "retrying, but recent changes have no backup until it succeeds.",
   "backup.md#schedule-backups", "backup"},
  {cluster::clock_doubt_trouble, "The clock may be wrong",
   "Check the machine's date and time. If they are wrong, correct them now, before the server "
   "trusts them and deletes data too early. If they are right, for example because the server was "
   "switched off, deletion and expiry catch up after a day of running time. To end that wait, run "
   "`touchline confirm-time`.",
   "clock.md"},
  {cluster::low_space_trouble, "The disk is nearly full",
   "Free some space or enlarge the disk. Old logs and backups are the usual cause.",
   "monitoring.md#diskspacelow"},
  {cluster::job_trouble, "The background job \"{subject}\" keeps failing",
   "Remove the cause. The job keeps retrying.", "monitoring.md#jobfailing"},
  {cluster::certificate_trouble, "A certificate needs renewing",
   "Replace the file, and send SIGHUP to the server.", "monitoring.md#certificateexpires"},
  {cluster::twin_trouble, "Two processes are running as this node", "Stop the duplicate.",
   "monitoring.md#nodetwice"},
  {cluster::other_cluster_trouble, "Two clusters have the same name",
   "Stop the nodes of the unwanted cluster.", "monitoring.md#twoclusters"},
  {cluster::purge_trouble, "Erased data is still on the disk",
   "Remove the cause, which is usually a lack of disk space.", "monitoring.md#purgestuck"},
  {cluster::behind_trouble, "Node {peer} is lagging behind",
   "Check its disk and network. Do not stop another node until it catches up.",
   "monitoring.md#replicabehind"},
  {cluster::disk_trouble, "The disk is slow", "Reduce other load on the disk, or replace it.",
   "monitoring.md#slowdisk"},
  {cluster::clock_trouble, "The clock of node {peer} differs from this node's",
   "Synchronise the clocks with NTP.", "monitoring.md#clocksdiffer"},
  {cluster::handler_trouble, "A handler is slow or stuck",
   "If it does not return, restart the server and report it as a bug.",
   "monitoring.md#slowhandler"},
  {cluster::zone_trouble, "The loss of one zone would stop the cluster",
   "Start any nodes that are down, or add a zone.", "monitoring.md#zoneatrisk"},
  {"", "The server needs attention", "Run \"touchline nodes\" on the server, and read its log.",
   "monitoring.md"},
});

const guide* guide_for(const problem_key& key) {
  return std::ranges::find_if(guides, [&key](const guide& x) {
    return x.kind.empty()
           || (x.kind == key.kind && (x.subject.empty() || x.subject == key.subject));
  });
}

std::string title_of(const problem_key& key) {
  return fmt::format(fmt::runtime(guide_for(key)->title), fmt::arg("peer", key.peer),
                     fmt::arg("subject", key.subject));
}

std::string heading_of(const problem_key& key, const alert& x) {
  if (x.stage == alert_stage::resolved)
    return "Resolved: " + title_of(key);
  if (x.news == alert_news::reminder)
    return (x.reminders < max_reminders ? "Reminder: " : "Last reminder: ") + title_of(key);
  return title_of(key);
}

std::string as_sentence(std::string text) {
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text.ends_with('.') ? text : text + '.';
}

void add_news(mail::letter& email, const problem_key& key, const alert& x) {
  email.parts.push_back({.text = heading_of(key, x), .is_heading = true});
  if (x.news == alert_news::ended) {
    email.parts.push_back({"This problem has ended."});
    return;
  }
  if (!x.details.empty())
    email.parts.push_back({as_sentence(x.details)});
  if (x.news == alert_news::missed) {
    email.parts.push_back({"This problem ended before an email about it could be delivered."});
    return;
  }
  const auto* help = guide_for(key);
  email.parts.push_back({fmt::format("What to do: {}", help->advice)});
  email.parts.push_back({fmt::format("See operator/{} in the manual.", help->page)});
}

mail::letter empty_email(const server::mail_settings& settings, const std::string& server,
                         const std::string& subject, int64_t now_ms) {
  std::random_device chance;
  mail::letter out;
  out.league = "Touchline on " + server;
  out.from_name = settings.name;
  out.from_address = settings.from;
  out.to_name = "Operator";
  out.to_address = settings.alerts->to;
  out.subject = fmt::format("[{}] {}", server, subject);
  out.id = fmt::format("alert.{:08x}{:08x}{}", chance(), chance(),
                       settings.from.substr(settings.from.rfind('@')));
  out.date = mail::date_text(now_ms, {});
  out.why = "You receive these alerts because the setting mail.alerts.to of " + settings.address
            + " names your address.";
  return out;
}

} // namespace

std::string server_name(uint32_t node) {
  std::array<char, 256> host{};
  const std::string name
    = ::gethostname(host.data(), host.size() - 1) == 0 ? host.data() : "unknown host";
  return node == 0 ? name : fmt::format("{} (node {})", name, node);
}

mail::letter alert_email(const server::mail_settings& settings, const std::string& server,
                         const alert_map& alerts, int64_t now_ms) {
  std::vector<const alert_map::value_type*> news;
  std::vector<std::string> open;
  for (const auto& x : alerts) {
    if (x.second.news != alert_news::none)
      news.push_back(&x);
    else if (x.second.stage == alert_stage::firing)
      open.push_back(title_of(x.first));
  }
  std::ranges::sort(news, {}, [](const auto* x) {
    return std::tuple{x->second.news, guide_for(x->first), x->first};
  });
  auto subject = heading_of(news.at(0)->first, news.at(0)->second);
  if (news.size() > 1)
    subject += fmt::format(" (and {} more)", news.size() - 1);
  auto out = empty_email(settings, server, subject, now_ms);
  for (const auto* x : news)
    add_news(out, x->first, x->second);
  if (!open.empty())
    out.parts.push_back({.text = "Not yet resolved", .lines = std::move(open), .is_heading = true});
  return out;
}

mail::letter test_email(const server::mail_settings& settings, const std::string& server,
                        int64_t now_ms) {
  auto out = empty_email(settings, server, "Test alert", now_ms);
  out.parts.push_back({"This is a test, so you need not do anything. Alerts about problems such as "
                       "failed backups, a full disk or a wrong clock will come to this address."});
  return out;
}

} // namespace touchline::operator_alerts
