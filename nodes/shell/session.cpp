#include "nodes/shell/session.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/access/query_client.hpp"
#include "nodes/reports/record_source.hpp"
#include "nodes/security/authentication.hpp"
#include "nodes/security/password_input.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/gateway_names.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "nodes/shell/terminal.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <set>
#include <thread>

namespace touchline::shell {

namespace {

using std::chrono::steady_clock;

/// How long completion may take, and how long what it found is kept.
constexpr std::chrono::milliseconds name_patience{400};
constexpr std::chrono::seconds names_stay{5};
/// Lists of names that are kept.
constexpr size_t max_remembered = 64;

/// What addresses begin with: "team/".
std::vector<std::string> kinds() {
  std::set<std::string> out{std::string{gateway_prefix}};
  for (const auto& kind : actors::installed_kinds().all())
    out.insert(kind.name + '/');
  return {out.begin(), out.end()};
}

/// Files and folders that a path may go on with.
std::vector<std::string> files(const std::string& prefix) {
  auto folder
    = prefix.substr(0, prefix.rfind('/') == std::string::npos ? 0 : prefix.rfind('/') + 1);
  std::vector<std::string> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at{folder.empty() ? "." : folder, failed}, end;
       !failed && at != end && out.size() < max_names; at.increment(failed))
    out.push_back(folder + at->path().filename().string() + (at->is_directory(failed) ? "/" : ""));
  return out;
}

} // namespace

tl::expected<std::unique_ptr<session>, std::string> session::open(
  const nodes::common_options& common, const session_options& options) {
  auto access = nodes::connect_access(*common.connect, common.config);
  // The nodes run another application.
  if (!access && access.error().code == CONFLICT)
    return tl::unexpected{access.error().text};
  if (!access)
    return tl::unexpected{
      access.error().text + " Check that a node is running at that address (see its log, or `"
      + program_name()
      + " nodes`), and whether the cluster needs --tls-ca, --tls-certificate and --tls-key."};
  std::unique_ptr<session> out{new session{common, options, std::move(*access)}};
  if (const auto& tls = common.connect->tls;
      !tls.certificate.empty() && common.connect->owned.empty())
    // A cluster of a version before certificates were people's takes the connection's for one.
    if (auto done = out->questions().use_certificate(tls.certificate, tls.key);
        !done && done.error().code != UNSUPPORTED)
      return tl::unexpected{done.error().text};
  if (const auto& owned = common.connect->owned; !owned.empty())
    if (auto done = nodes::act_as_owner(out->access(), owned); !done)
      return tl::unexpected{done.error().text};
  out->news();
  if (auto known = nodes::read_known_nodes(out->access()); !known.empty())
    out->known_ = std::move(known);
  return out;
}

session::session(const nodes::common_options& common, const session_options& options,
                 std::unique_ptr<nodes::cluster_access> access)
  : common_{common},
    options_{options},
    access_{std::move(access)},
    questions_{std::make_unique<nodes::cluster_questions>(*access_, nodes::user_and_host())},
    client_{std::make_unique<actors::client>(access_->system(), access_->routes(),
                                             actors::system_clock(), access_->sending())} {
  client_->speak_for({{}, 0, "shell"});
  access_->stop_waiting_when([this] { return stopped(); });
}

tl::expected<void, std::string> session::reconnect() {
  return open(common_, options_).map([this](const std::unique_ptr<session>& fresh) {
    std::swap(access_, fresh->access_);
    std::swap(questions_, fresh->questions_);
    std::swap(client_, fresh->client_);
    access_->stop_waiting_when([this] { return stopped(); });
    node_ = fresh->node_;
    account_.clear();
    grant_.reset();
  });
}

const command_table& session::commands() const {
  if (options_.simulation)
    return options_.simulation->commands();
  return is_demo_ ? demo_commands() : all_commands();
}

int64_t session::now_ms() const {
  return options_.simulation ? options_.simulation->now_ms() : actors::system_clock().now_ms();
}

// -- as whom --------------------------------------------------------------------------------------

tl::expected<void, std::string> session::log_in(const std::string& account,
                                                const std::string& password) {
  return be(questions_->log_in(account, password, nodes::read_sign_in_code));
}

tl::expected<void, std::string> session::use_token(const std::string& token) {
  return be(questions_->use_token(token));
}

tl::expected<void, std::string> session::be(tl::expected<Grant, refusal> who) {
  if (!who)
    return tl::unexpected{who.error().text};
  account_ = who->account();
  grant_ = std::move(*who);
  return {};
}

// -- the cluster ----------------------------------------------------------------------------------

std::optional<std::string> session::news() {
  auto connected = access_->connected();
  auto before = node_;
  auto stays = std::ranges::find(connected, before) != connected.end();
  node_ = stays ? before : connected.empty() ? 0 : connected.front();
  if (cluster_.empty() && node_ != 0) {
    if (auto map = nodes::read_map(*access_))
      cluster_ = map->cluster();
    is_demo_ = is_demo_cluster(*this);
  }
  if (node_ == before)
    return std::nullopt;
  if (node_ == 0)
    return "Lost the connection to " + nodes::node_name(before)
           + ", and no other node is reachable. Retrying.";
  if (before == 0)
    return known_.empty() ? std::nullopt
                          : std::optional{"Reconnected to " + nodes::node_name(node_) + '.'};
  return "Lost the connection to " + nodes::node_name(before) + ". Now connected to "
         + nodes::node_name(node_) + '.';
}

answer session::wait(const std::string& id, std::optional<answer>& reply) {
  while (!reply && !stopped())
    client_->wait();
  if (reply)
    return std::move(*reply);
  client_->abandon();
  return {id,
          UNAVAILABLE,
          "Stopped before the reply arrived, so the command may or may not have taken effect. Send "
          "it again with the same --id to find out.",
          {},
          0,
          false};
}

answer session::send(const std::string& id, std::shared_ptr<const google::protobuf::Message> body,
                     const message_info& info, bool is_linearizable) {
  if (is_query(info))
    return nodes::ask_gateway(*access_, info, *body, is_linearizable);
  std::optional<answer> reply;
  post(
    id, std::move(body), info, [&reply](const answer& x) { reply = x; }, is_linearizable);
  return wait(id, reply);
}

void session::post(const std::string& id, std::shared_ptr<const google::protobuf::Message> body,
                   const message_info& info, actors::answer_callback done, bool is_linearizable) {
  if (grant_)
    if (auto wrong = check_permission(*grant_, info, *body))
      return done({id, wrong->code, wrong->text, {}, 0, false});
  client_->post(id, info.number, std::move(body), std::move(done), is_linearizable);
}

answer session::send_audited(const std::string& what, const std::string& id,
                             std::shared_ptr<const google::protobuf::Message> body,
                             const message_info& info) {
  questions_->note(what, "begun");
  auto reply = send(id, std::move(body), info);
  questions_->note(what, reply.ok() ? "ok" : std::string{error_name(reply.code)});
  return reply;
}

answer session::retry(const DeadLetter& letter) {
  std::optional<answer> reply;
  client_->retry(letter, [&reply](const answer& x) { reply = x; });
  return wait(letter.id(), reply);
}

// -- the person -----------------------------------------------------------------------------------

bool session::stopped() const {
  return interruption::noted() || (give_up_ && steady_clock::now() > *give_up_);
}

bool session::pause(std::chrono::milliseconds moment) const {
  constexpr std::chrono::milliseconds step{50};
  for (auto end = steady_clock::now() + moment; !stopped() && steady_clock::now() < end;)
    std::this_thread::sleep_for(step);
  return !stopped();
}

void session::show(const report& part) const {
  std::cout << print(part, options_.format, options_.style) << std::flush;
}

std::string session::explain(const refusal& why) const {
  if (interruption::noted())
    return "Stopped.";
  if (why.code == UNAUTHENTICATED)
    return why.text + " Try `login ACCOUNT`.";
  // A healthy cluster can also take too long, for example if a reply is deferred.
  if (why.code == UNAVAILABLE
      || (why.code == DEADLINE_EXCEEDED && access_->partition_without_leader()))
    return why.text
           + " Check `nodes` and `partitions`: each partition needs a majority of its replicas to "
             "be up.";
  return why.text;
}

std::string session::explain(const storage::storage_error& why) const {
  const auto failure = reports::read_failure(why).value();
  // A store reports a forbidden read in the same way as an unavailable one.
  return interruption::noted() || access_->partition_without_leader() ? explain(failure)
                                                                      : failure.text.text();
}

// -- names ----------------------------------------------------------------------------------------

tl::expected<std::vector<std::string>, std::string> session::addresses(const std::string& prefix,
                                                                       const std::string& after,
                                                                       size_t limit) const {
  return store().addresses(prefix, after, limit).map_error([this](const auto& why) {
    return explain(why);
  });
}

std::vector<std::string> session::look_up(word_kind kind, const std::string& prefix,
                                          const std::string& scope) {
  std::vector<std::string> out;
  switch (kind) {
    case word_kind::address:
    case word_kind::pattern:
      if (is_gateway_address(prefix))
        return gateway_addresses(access());
      return prefix.find('/') == std::string::npos ? kinds()
                                                   : addresses(prefix, {}, max_names).value_or(out);
    case word_kind::view_name:
      return view_names();
    case word_kind::node:
      for (auto node : nodes::read_known_nodes(*access_))
        out.push_back(std::to_string(node));
      return out;
    case word_kind::partition:
      for (uint32_t i = 0; i < access_->routes().partitions(); ++i)
        out.push_back(std::to_string(i));
      return out;
    case word_kind::file:
      return files(prefix);
    case word_kind::dead_letter:
      if (auto letters = store().dead_letters({}, max_names))
        for (auto& x : *letters)
          out.push_back(x.id);
      return out;
    default:
      return kind >= word_kind::scope ? application_shell().names(*this, kind, prefix, scope) : out;
  }
}

std::vector<std::string> session::names(word_kind kind, const std::string& prefix,
                                        const std::string& scope) {
  // There may be too many of these to ask for all.
  auto by_prefix = kind == word_kind::address || kind == word_kind::pattern
                   || kind >= word_kind::scope || kind == word_kind::file;
  auto key = std::to_string(static_cast<int>(kind)) + '/' + scope + '/'
             + (by_prefix ? prefix : std::string{});
  auto at = remembered_.find(key);
  if (at == remembered_.end() || steady_clock::now() > at->second.until) {
    give_up_ = steady_clock::now() + name_patience;
    auto found = look_up(kind, prefix, scope);
    auto complete = steady_clock::now() <= *give_up_;
    give_up_.reset();
    // What took too long may be a part only.
    if (!complete && found.empty())
      return at == remembered_.end() ? found : at->second.names;
    if (remembered_.size() >= max_remembered)
      remembered_.clear();
    at = remembered_
           .insert_or_assign(key, remembered{std::move(found), steady_clock::now() + names_stay})
           .first;
  }
  std::vector<std::string> out;
  for (auto& name : at->second.names)
    if (name.starts_with(prefix))
      out.push_back(name);
  return out;
}

void session::remember(word_kind kind, std::vector<std::string> names) {
  names.resize(std::min(names.size(), max_names));
  remembered_[std::to_string(static_cast<int>(kind)) + "//"]
    = {std::move(names), steady_clock::time_point::max()};
}

} // namespace touchline::shell
