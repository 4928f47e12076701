// Calls for tests that deliver entities' messages themselves. They never time out.
#pragma once

#include "messages/runtime/payload.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::testing {

/// The calls that have not been answered yet.
class routed_calls {
public:
  using outcome = tl::expected<actors::encoded_decision, refusal>;

  /// Lets an entity decide on a message, which may be a reply.
  static outcome decide(actors::entity& receiver, const header& head, uint32_t number,
                        const google::protobuf::Message& body) {
    const auto* reply = dynamic_cast<const EntityReply*>(&body);
    if (!reply)
      return receiver.decide(head, number, body);
    auto result = to_result(reply->outcome());
    result.tag = reply->tag();
    return receiver.take_reply(head, result);
  }

  /// The header for a message that `head.from` sends. Opens its call, if it is one.
  header open(header head, const outgoing_message& message) {
    if (message.call) {
      head.call = ++last_call_;
      head.id = "call/" + std::to_string(head.call);
      open_[head.id] = {head.from, message.number, message.call->tag};
      most_open_ = std::max(most_open_, ++open_by_caller_[head.from]);
    }
    return head;
  }

  /// The replies that a decision or refusal gives. Send them after its other messages.
  std::vector<outgoing_message> replies(const header& head, const outcome& made) {
    std::vector<outgoing_message> out;
    if (!made) {
      add_reply({head.id, made.error(), {}}, out);
      return out;
    }
    if (!made->deferred)
      add_reply({head.id, made->refused.value_or(refusal{OK, {}}), made->reply}, out);
    for (const auto& late : made->late_answers)
      add_reply(late, out);
    return out;
  }

  bool empty() const { return open_.empty(); }

  /// The most calls that one entity has had open at a time.
  size_t most_open() const { return most_open_; }

private:
  struct open_call {
    std::string caller;
    uint32_t number = 0;
    std::string tag;
  };

  void add_reply(const deferred_answer& given, std::vector<outgoing_message>& out) {
    const auto found = open_.extract(given.command);
    if (!found)
      return;
    const auto& call = found.mapped();
    --open_by_caller_[call.caller];
    auto reply = reply_message(call.caller, 0, {call.number, {}, given.outcome, given.reply});
    reply.set_tag(call.tag);
    out.push_back({number_of<EntityReply>, std::make_shared<const EntityReply>(std::move(reply))});
  }

  std::map<std::string, open_call> open_;
  std::map<std::string, size_t> open_by_caller_;
  uint64_t last_call_ = 0;
  size_t most_open_ = 0;
};

} // namespace touchline::testing
