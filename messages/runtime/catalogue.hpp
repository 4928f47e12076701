// The catalogue as data: the runtime's messages and those of the process's application.
#pragma once

#include "messages/runtime/error.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// Synchronous messages answer after the commit with their result, asynchronous ones with
/// "accepted"; reads change nothing.
enum class message_mode { synchronous, asynchronous, read };

/// One receiver of a message, with the recipe of its key.
struct message_receiver {
  std::string context;
  std::string kind;
  std::string key_template;
};

/// A role that may send a message, and about whom: the numbers of Role and About in
/// touchline/options.proto.
struct message_permission {
  int role = 0;
  int about = 0;
};

/// One message of the catalogue.
struct message_info {
  uint32_t number = 0;
  std::string name;
  message_mode mode = message_mode::asynchronous;
  std::string description;
  std::vector<std::string> senders;
  std::vector<message_receiver> receivers;
  std::vector<std::string> aliases;
  std::string http;
  /// Protobuf type of a successful answer's body; empty for none.
  std::string reply;
  /// Which accounts may send it from outside; no other may.
  std::vector<message_permission> allowed;
  /// A read whose answer is made beside the actors.
  bool aside = false;
  const google::protobuf::Descriptor* descriptor = nullptr;
  /// Of `reply`; null for none.
  const google::protobuf::Descriptor* reply_descriptor = nullptr;
  detail::message_type type;
  /// A function handles it. It has no receivers, and its mode is synchronous.
  bool is_effect = false;

  /// Whether its fields name the kind of its receiver, as those of entity.delete do.
  bool goes_to_any_kind() const;

  /// Whether a context sends it; "outside" for people and programs.
  bool is_sent_by(std::string_view sender) const;
};

/// A chain of messages that makes up one piece of business.
struct message_flow {
  std::string name;
  std::vector<std::string> steps;
};

/// A bounded context.
struct context_info {
  std::string name;
  std::string description;
  /// See Context in touchline/options.proto.
  std::vector<message_permission> followers = {};
  bool is_built_in = false;
};

namespace catalogue_data {

/// What the catalogue depends on besides the application's messages.
struct setup {
  /// They become the receivers of deadline.passed.
  std::vector<std::string> kinds_with_deadlines;
  /// Permissions of other roles are left out.
  std::vector<int> roles;
  /// What `{field:function}` in a key stands for.
  std::function<std::string_view(std::string_view function, std::string_view value)> key_part;
};

/// Sets the catalogue of this process, before any thread starts. `install` in nodes/application/
/// calls this.
void install(const message_catalogue& application, setup around);

/// Every message, in the order of their numbers, which may leave some out.
std::span<const message_info> messages();
std::span<const message_flow> flows();
std::span<const context_info> contexts();

/// The message with this number; nullptr if there is none.
const message_info* find(uint32_t number);
/// The message with this name or alias ("account.create"); nullptr if there is none.
const message_info* find(std::string_view name);

/// The context of a kind of entity; nullptr if no message goes to that kind.
const context_info* context_of_kind(std::string_view kind);

/// The comment on a field in its .proto file; empty if it has none.
std::string_view comment_on(const google::protobuf::FieldDescriptor& field);

/// Where a message goes: one address `kind/key` per receiver of the catalogue, keys made of the
/// message's fields. A receiver whose key needs a field that is empty is left out.
std::vector<std::string> addresses_of(const message_info& info,
                                      const google::protobuf::Message& body);

/// Where a message from outside goes: to its first receiver, and never to another one instead.
tl::expected<std::string, refusal> first_address_of(const message_info& info,
                                                    const google::protobuf::Message& body);

} // namespace catalogue_data

/// Whether a message goes to a built-in context, such as identity.
bool is_for_built_in(const message_info& info);

/// The kind in an address `kind/key`: everything before the first slash.
std::string_view kind_of(std::string_view address);

} // namespace touchline
