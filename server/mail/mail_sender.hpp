// Sends the mail that waits in the mail managers which this node leads. A letter is taken under a
// lease, handed to the server, and reported before the next one: when a node dies, at most the one
// whose answer was lost with it comes twice, under the same Message-ID.
#pragma once

#include "actors/runtime/client.hpp"
#include "actors/runtime/runtime.hpp"
#include "messages/league/administration/mail.hpp"
#include "nodes/access/job_retries.hpp"
#include "nodes/cluster/admin/changed_entities.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/mail/letter_writer.hpp"
#include "server/mail/smtp_connection.hpp"
#include "server/settings/mail_settings.hpp"

#include <caf/fwd.hpp>
#include <caf/telemetry/counter.hpp>

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace touchline::mail {

/// The node that it is beside of; all of it outlives the sender.
struct sender_surroundings {
  caf::actor_system& system;
  actors::runtime& runtime;
  /// What links in letters are signed with; nothing while the node does not know it.
  std::function<std::optional<nodes::identity_key>()> key;
  /// What time it is for letters.
  const actors::clock* time = &actors::system_clock();
  /// Where it reports that it keeps failing; null for nowhere.
  cluster::job_board* jobs = nullptr;
};

/// Sends as long as it lives, on a thread of its own.
class mail_sender {
public:
  mail_sender(sender_surroundings around, nodes::mail_settings settings);
  mail_sender(const mail_sender&) = delete;
  mail_sender& operator=(const mail_sender&) = delete;

  /// Finishes the letter that is under way, for at most some seconds.
  ~mail_sender();

private:
  /// What a mail manager said last.
  struct manager_view {
    /// It has changed since.
    bool is_stale = false;
    /// 0 if nothing is due.
    int64_t next_ms = 0;
    uint32_t waiting = 0;
    uint32_t failed = 0;
    bool paused = false;
    /// When the queue was asked.
    int64_t asked_ms = 0;
  };

  void run();
  void look(actors::client& client);
  bool is_here(const std::string& address) const;
  bool has_due(const std::string& address, manager_view& seen, actors::client& client);
  void send_due(const std::string& pyramid, actors::client& client);
  MailReport send_one(const std::string& pyramid, const MailLetter& what, letter_writer& writer,
                      smtp_connection& to);
  bool report(MailReport what, actors::client& client);
  void note(const MailLetter& what, const handover& outcome);
  void show_waiting();
  bool pause(int64_t ms);
  bool is_over();
  int64_t now_ms() const { return around_.time->now_ms(); }

  const sender_surroundings around_;
  const nodes::mail_settings settings_;
  cluster::changed_entities changes_;
  caf::telemetry::int_counter* delivered_;
  caf::telemetry::int_counter* refused_;
  caf::telemetry::int_counter* put_off_;
  std::optional<nodes::identity_key> key_;
  /// The queues that are not empty, by address. Only the thread uses it.
  std::map<std::string, manager_view> seen_;
  /// The empty subject is the mail server, and the others are the queues' addresses.
  nodes::job_retries retries_;
  std::mutex mutex_;
  std::condition_variable ending_came_;
  bool ending_ = false;
  std::chrono::steady_clock::time_point end_by_;
  std::thread thread_;
};

} // namespace touchline::mail
