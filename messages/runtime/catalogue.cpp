#include "messages/runtime/catalogue.hpp"

#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/runtime_messages.hpp"
#include "touchline/options.pb.h"

#include <algorithm>
#include <unordered_map>

namespace touchline {

namespace {

message_mode mode_of(Mode mode) {
  switch (mode) {
    case SYNCHRONOUS:
    case EFFECT:
      return message_mode::synchronous;
    case READ:
      return message_mode::read;
    default:
      return message_mode::asynchronous;
  }
}

message_info info_of(const detail::message_type& compiled, const std::vector<int>& roles) {
  const auto* type = compiled.prototype->GetDescriptor();
  const auto& entry = type->options().GetExtension(catalogue);
  message_info info;
  info.number = entry.number();
  info.name = entry.name();
  info.mode = mode_of(entry.mode());
  info.description = entry.description();
  info.senders.assign(entry.sender().begin(), entry.sender().end());
  info.aliases.assign(entry.alias().begin(), entry.alias().end());
  info.http = entry.http();
  info.reply = entry.reply();
  info.aside = entry.aside();
  info.descriptor = type;
  info.reply_descriptor = reply_type_of(*type);
  info.type = compiled;
  info.is_effect = entry.mode() == EFFECT;
  if (info.senders.empty())
    info.senders.emplace_back(entry.allow().empty() ? "entities" : "outside");
  for (const auto& permission : entry.allow())
    if (std::ranges::find(roles, permission.role()) != roles.end())
      info.allowed.push_back({permission.role(), permission.about()});
  for (auto& receiver : entry.receiver())
    info.receivers.push_back({receiver.context(), receiver_kind(receiver), receiver.key()});
  return info;
}

struct loaded_catalogue {
  catalogue_data::setup around;
  std::vector<message_info> messages;
  std::vector<message_flow> flows;
  std::vector<context_info> contexts;
  std::unordered_map<std::string_view, const message_info*> by_name;
  /// Null for a number that no message has.
  std::vector<const message_info*> by_number;
  std::unordered_map<std::string_view, const context_info*> context_by_kind;
  std::unordered_map<std::string_view, std::string_view> comments;

  void add(const message_catalogue& source) {
    for (const auto& type : source.types)
      messages.push_back(info_of(type, around.roles));
    for (const auto& comment : source.comments)
      comments.emplace(comment.field, comment.text);
    google::protobuf::FileOptions options;
    options.ParseFromString(std::string{source.file_options});
    for (const auto& x : options.GetRepeatedExtension(flow))
      flows.push_back({x.name(), {x.step().begin(), x.step().end()}});
    for (const auto& x : options.GetRepeatedExtension(context)) {
      context_info declared{x.name(), x.description(), {}, x.built_in()};
      for (const auto& follower : x.follow())
        declared.followers.push_back({follower.role(), follower.about()});
      contexts.push_back(std::move(declared));
    }
  }

  /// Indexes what was added. A context that no file declares has no description.
  void index() {
    std::ranges::sort(messages, {}, &message_info::number);
    by_number.resize(messages.back().number + 1);
    for (auto& info : messages) {
      by_number[info.number] = &info;
      by_name.emplace(info.name, &info);
      for (auto& alias : info.aliases)
        by_name.emplace(alias, &info);
      for (auto& receiver : info.receivers)
        if (std::ranges::find(contexts, receiver.context, &context_info::name) == contexts.end())
          contexts.push_back({receiver.context, {}});
    }
    for (auto& info : messages)
      for (auto& receiver : info.receivers)
        context_by_kind.emplace(
          receiver.kind, &*std::ranges::find(contexts, receiver.context, &context_info::name));
  }

  void send_deadlines_to(const std::string& kind) {
    auto receiver = message_receiver{kind, kind, "{key}"};
    for (const auto& info : messages)
      for (const auto& known : info.receivers)
        if (known.kind == kind)
          receiver.context = known.context;
    auto& passed = *std::ranges::find(messages, number_of<DeadlinePassed>, &message_info::number);
    if (passed.receivers.empty())
      passed.senders.clear();
    // The sender "operations" would let the message in from outside.
    if (receiver.context != "operations" && !passed.is_sent_by(receiver.context))
      passed.senders.push_back(receiver.context);
    else if (passed.senders.empty())
      passed.senders.push_back(kind);
    passed.receivers.push_back(std::move(receiver));
  }
};

loaded_catalogue& loaded() {
  static loaded_catalogue instance;
  return instance;
}

/// Keys are among a message's first fields, so this is faster than Protobuf's hash table.
const google::protobuf::FieldDescriptor* find_key_field(const google::protobuf::Descriptor& type,
                                                        std::string_view name) {
  for (int i = 0; i < type.field_count(); ++i)
    if (type.field(i)->name() == name)
      return type.field(i);
  return nullptr;
}

/// Appends the value of a string field to `out`; false when it is empty or not there.
bool append_field(const google::protobuf::Message& body, std::string_view name, std::string& out) {
  const auto* field = find_key_field(*body.GetDescriptor(), name);
  if (!field || field->cpp_type() != google::protobuf::FieldDescriptor::CPPTYPE_STRING)
    return false;
  std::string scratch;
  const auto& value = body.GetReflection()->GetStringReference(body, field, &scratch);
  out += value;
  return !value.empty();
}

/// Appends what `{field}` or `{field:function}` stands for; false when the field is empty.
bool append_expression(const google::protobuf::Message& body, std::string_view expression,
                       std::string& out) {
  const auto colon = expression.find(':');
  if (colon == std::string_view::npos)
    return append_field(body, expression, out);
  std::string value;
  if (!append_field(body, expression.substr(0, colon), value))
    return false;
  out += loaded().around.key_part(expression.substr(colon + 1), value);
  return true;
}

/// Fills "{region}/{shop}" from the message's fields; false when one of them is empty.
bool append_key(const google::protobuf::Message& body, std::string_view key, std::string& out) {
  while (!key.empty()) {
    auto open = key.find('{');
    out += key.substr(0, open);
    if (open == std::string_view::npos)
      return true;
    auto close = key.find('}', open);
    if (!append_expression(body, key.substr(open + 1, close - open - 1), out))
      return false;
    key.remove_prefix(close + 1);
  }
  return true;
}

/// The kind is a placeholder too in entity.delete, which goes to entities of any kind.
bool append_address(const google::protobuf::Message& body, const message_receiver& receiver,
                    std::string& out) {
  constexpr size_t usual_address_bytes = 63;
  out.reserve(usual_address_bytes);
  if (receiver.key_template.empty() || !append_key(body, receiver.kind, out))
    return false;
  out += '/';
  return append_key(body, receiver.key_template, out);
}

} // namespace

bool message_info::goes_to_any_kind() const {
  return !receivers.empty() && receivers.front().kind.starts_with('{');
}

bool message_info::is_sent_by(std::string_view sender) const {
  return std::ranges::find(senders, sender) != senders.end();
}

namespace catalogue_data {

void install(const message_catalogue& application, setup around) {
  auto& all = loaded();
  all.around = std::move(around);
  all.add(runtime_messages());
  all.add(application);
  for (const auto& kind : all.around.kinds_with_deadlines)
    all.send_deadlines_to(kind);
  all.index();
}

const context_info* context_of_kind(std::string_view kind) {
  const auto& all = loaded().context_by_kind;
  auto at = all.find(kind);
  return at == all.end() ? nullptr : at->second;
}

std::string_view comment_on(const google::protobuf::FieldDescriptor& field) {
  const auto& all = loaded().comments;
  auto at = all.find(field.full_name());
  return at == all.end() ? std::string_view{} : at->second;
}

std::span<const message_info> messages() {
  return loaded().messages;
}

std::span<const message_flow> flows() {
  return loaded().flows;
}

std::span<const context_info> contexts() {
  return loaded().contexts;
}

const message_info* find(uint32_t number) {
  const auto& all = loaded().by_number;
  return number < all.size() ? all[number] : nullptr;
}

const message_info* find(std::string_view name) {
  const auto& names = loaded().by_name;
  auto at = names.find(name);
  return at == names.end() ? nullptr : at->second;
}

std::vector<std::string> addresses_of(const message_info& info,
                                      const google::protobuf::Message& body) {
  std::vector<std::string> result;
  for (auto& receiver : info.receivers) {
    std::string address;
    if (append_address(body, receiver, address))
      result.push_back(std::move(address));
  }
  return result;
}

tl::expected<std::string, refusal> first_address_of(const message_info& info,
                                                    const google::protobuf::Message& body) {
  if (info.is_effect)
    return tl::unexpected<refusal>{
      {UNSUPPORTED, info.name + " is an effect, which only entities can call."}};
  if (info.receivers.empty())
    return tl::unexpected<refusal>{{INVALID_ARGUMENT, info.name + " has no receiver."}};
  const auto& receiver = info.receivers.front();
  if (receiver.key_template.empty())
    return tl::unexpected<refusal>{
      {UNSUPPORTED, info.name + " is a query, which a gateway answers instead of an entity."}};
  std::string address;
  if (!append_address(body, receiver, address))
    return tl::unexpected<refusal>{
      {INVALID_ARGUMENT,
       info.name + " is missing a field that identifies its receiver. Fill in every field of "
         + (info.goes_to_any_kind() ? receiver.kind + '/' : "") + receiver.key_template + '.'}};
  return address;
}

} // namespace catalogue_data

bool is_for_built_in(const message_info& info) {
  return !info.receivers.empty() && !info.receivers.front().key_template.empty()
         && catalogue_data::context_of_kind(info.receivers.front().kind)->is_built_in;
}

std::string_view kind_of(std::string_view address) {
  return address.substr(0, address.find('/'));
}

} // namespace touchline
