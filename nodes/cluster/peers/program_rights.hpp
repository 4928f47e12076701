// What a program that is connected to a node may send and ask, and what of it waits until that is
// known. Knows no actor and no clock: the connection asks its node for the rights, and says what
// time it is.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/peers/wire.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Bounds of what is known about a program. Times in milliseconds.
struct rights_limits {
  /// What a program may do is looked up again after so long: a token that was revoked, and the
  /// first operator of a cluster, bind what comes later than that.
  int64_t renew_ms = 5'000;
  /// What a token allowed is good for so long while the cluster cannot say more.
  int64_t uncertain_ms = 60'000;
  /// Messages, and questions, that wait until it is known what their program may do.
  size_t max_held = 1'024;
};

/// What waited for the rights of its program and waits no longer, in the order in which it came.
struct held_work {
  std::vector<wire_message> messages;
  std::vector<wire_call> calls;
  /// Why all of it is refused; nothing when it is taken up again.
  std::optional<std::string> refused;
};

/// Why no program may send this header, whatever its rights, if so.
std::optional<refusal> check_program_header(const header& head);

/// The rights of the program at the other end of one connection. `unguarded_ms` is when the process
/// last heard that the cluster has no operators, and therefore asks nobody for rights; 0 for never,
/// or when it has some. After each call that is not const, `next_question` says whether the node
/// has to be asked.
class program_rights {
public:
  explicit program_rights(rights_limits limits = {}) : limits_{limits} {}

  /// On whose behalf the program sends and asks, as it said last.
  const Credential& shown() const { return shown_; }

  /// The account that the program acts for, and whether it may do everything: then it acts for an
  /// operator, or there are none.
  const Grant& grant() const { return rights_.grant; }
  bool may_do_all() const { return rights_.all; }

  /// Whether it is a node's own gateway or background job. Its messages are treated like those that
  /// a node sends through its router.
  bool is_node() const { return rights_.is_node; }

  /// From here on it does so on behalf of this one.
  void introduce(const Credential& who);

  /// Its rights will be needed soon.
  void prepare(int64_t now_ms) { want_answer(now_ms); }

  /// Looks up again what is old, used or not: what comes next must not be measured by what was long
  /// ago.
  void renew(int64_t now_ms);

  /// Whether a message has to wait until its program's rights are known.
  bool must_wait(int64_t now_ms, int64_t unguarded_ms);
  /// The same for a question: what is stored is not for everybody.
  bool must_wait(const Request& x, int64_t now_ms, int64_t unguarded_ms);

  /// Keeps what has to wait. False, and `x` as it was, when there is too much of it.
  bool hold(wire_message& x);
  bool hold(wire_call& x);

  /// Whose rights the node has to be asked for now, if it has to be. The answer goes to `answered`;
  /// until then there is no other question.
  std::optional<Credential> next_question();

  /// The answer to `next_question`, which was about `token`.
  held_work answered(const std::string& token, const Reply& reply, int64_t now_ms,
                     int64_t unguarded_ms);

  /// An answer to a question of the program itself about what `token` allows.
  held_work learn(const std::string& token, const Reply& reply, int64_t now_ms,
                  int64_t unguarded_ms);

  /// Why the program may not send a message, if so. `info` is the catalogue's entry of `body`.
  std::optional<refusal> check_message(const header& head, const message_info& info,
                                       const google::protobuf::Message& body) const;

  /// Why it may not ask a question, if so.
  std::optional<refusal> check_question(const Request& x) const;

private:
  /// What is known of them.
  struct rights {
    bool known = false;
    /// Everything: it acts for an operator, or there are none.
    bool all = false;
    bool look = false;
    bool is_node = false;
    Grant grant;
    /// Why its service token is not valid.
    std::optional<refusal> rejection;
    /// When it was certain, and when it was asked for last.
    int64_t learned_ms = 0;
    int64_t asked_ms = 0;
  };

  void want_answer(int64_t now_ms);
  void allow_everything(int64_t since_ms);
  std::optional<refusal> check_query(const GatewayRequest& x) const;
  std::optional<refusal> check_own_account(const message_info& info,
                                           const google::protobuf::Message& body) const;

  rights_limits limits_;
  Credential shown_;
  rights rights_;
  /// The node has to be asked, and has been or is about to be.
  bool wanted_ = false;
  bool asking_ = false;
  std::vector<wire_message> messages_;
  std::vector<wire_call> calls_;
};

} // namespace touchline::cluster
