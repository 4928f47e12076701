// Makes what accounts show: tokens, for those who log in, and codes of invitations. The identity
// context decides about them and every node signs: each credential is a question to the one, and
// what its answer is worth.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/security/identity_key.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <string>

namespace touchline::cluster {

/// What the identity context has to be asked before a credential is given.
template <class Message>
struct credential_question {
  /// The command id to ask under.
  std::string id;
  Message message;
  /// What its answer makes: the credential, or why there is none.
  std::function<Reply(const answer&)> reply;
};

template <class Message>
using credential_request = tl::expected<credential_question<Message>, refusal>;

/// What the identity context answered; why not, if it did not.
template <class Answer>
tl::expected<Answer, refusal> read_identity(const answer& reply) {
  Answer out;
  if (!reply.ok())
    return tl::unexpected<refusal>{{reply.code, reply.text}};
  if (!out.ParseFromString(reply.body))
    return tl::unexpected<refusal>{
      {DAMAGED, "The reply from the identity context cannot be parsed."}};
  return out;
}

/// Signs with the key of a cluster.
class credential_issuer {
public:
  explicit credential_issuer(const nodes::identity_key& key) : key_{key} {}

  /// A token for the TokenIssue in `log_in`.
  credential_request<TokenIssue> log_in(const std::string& log_in) const;

  /// The name of the account whose invitation is used.
  credential_request<AccountActivate> activate(const Activation& asked) const;

  /// The code of an account's open invitation, for those who may invite.
  credential_request<AccountGet> show_invitation(const std::string& account,
                                                 const Authority& who) const;

private:
  nodes::identity_key key_;
};

} // namespace touchline::cluster
