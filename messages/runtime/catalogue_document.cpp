#include "messages/runtime/catalogue_document.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/queries.hpp"
#include "text/program_name.hpp"
#include "touchline/options.pb.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <cctype>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;

std::string introduction() {
  return "# The catalogue\n\nThis page lists every message of the application, as declared in its "
         "`.proto` files. It is the output of `"
         + program_name()
         + " catalogue`.\n\n"
           "Each message has a mode:\n\n"
           "- S (synchronous): the reply is sent after the commit and contains the result.\n"
           "- A (asynchronous): the reply is sent after the commit and contains \"accepted\" and "
           "the command's ID.\n"
           "- R (read): the message changes nothing.\n"
           "- Q (query): a read that a function answers in the gateway, from views and entities.\n"
           "- E (effect): a function that may do I/O handles the message, so it has no "
           "receiver.\n\n"
           "A receiver is an address of the form `kind/key`, whose key is built from the message's "
           "fields.\n"
           "`{field:function}` stands for a value derived from a field, such as the tenant that it "
           "belongs to.\n";
}

std::string_view letter_of(const message_info& message) {
  if (message.is_effect)
    return "E";
  if (is_query(message))
    return "Q";
  const auto mode = message.mode;
  return mode == message_mode::synchronous ? "S" : mode == message_mode::asynchronous ? "A" : "R";
}

/// Texts with a separator between them.
template <class Range>
std::string joined(const Range& texts, std::string_view separator) {
  std::string result;
  for (auto& x : texts)
    result.append(result.empty() ? std::string_view{} : separator).append(x);
  return result;
}

std::string code(const std::string& text) {
  return '`' + text + '`';
}

std::string receivers_of(const message_info& message) {
  std::vector<std::string> addresses;
  for (auto& x : message.receivers)
    addresses.push_back(is_query(message) ? "any gateway" : code(x.kind + '/' + x.key_template));
  return joined(addresses, "<br>");
}

std::string type_of(const FieldDescriptor& field) {
  std::string name{field.type_name()};
  if (field.type() == FieldDescriptor::TYPE_MESSAGE)
    name = field.message_type()->name();
  if (field.type() == FieldDescriptor::TYPE_ENUM)
    name = field.enum_type()->name();
  return field.is_repeated() ? name + " list" : name;
}

std::string fields_of(const google::protobuf::Descriptor& type) {
  std::vector<std::string> fields;
  for (int i = 0; i < type.field_count(); ++i)
    if (policy().uses_field(*type.field(i)))
      fields.push_back(std::string{type.field(i)->name()} + " (" + type_of(*type.field(i)) + ')');
  return joined(fields, ", ");
}

std::string messages_section() {
  std::string out = "\n## Messages\n\n| Name | Description | Mode | Senders | Receivers |\n"
                    "| --- | --- | --- | --- | --- |\n";
  for (auto& x : catalogue_data::messages()) {
    auto names = code(x.name);
    for (auto& alias : x.aliases)
      names += ", also " + code(alias);
    out += "| " + names + " | " + x.description + " | ";
    out.append(letter_of(x)).append(" | ");
    out += joined(x.senders, ", ") + " | " + receivers_of(x) + " |\n";
  }
  return out;
}

std::string flows_section() {
  std::string out = "\n## Flows\n\n| Name | Messages |\n| --- | --- |\n";
  for (auto& flow : catalogue_data::flows()) {
    out += "| " + flow.name + " |";
    for (size_t i = 0; i < flow.steps.size(); ++i)
      out += ' ' + std::to_string(i + 1) + ". " + code(flow.steps[i]);
    out += " |\n";
  }
  return out;
}

bool receives(const message_info& message, const std::string& context) {
  return std::ranges::find(message.receivers, context, &message_receiver::context)
         != message.receivers.end();
}

std::string contexts_section() {
  std::string out = "\n## Contexts\n\n| Name | Description | Sends | Receives |\n"
                    "| --- | --- | --- | --- |\n";
  for (auto& context : catalogue_data::contexts()) {
    std::vector<std::string> sent;
    std::vector<std::string> received;
    for (auto& message : catalogue_data::messages()) {
      if (message.is_sent_by(context.name))
        sent.push_back(code(message.name));
      if (receives(message, context.name))
        received.push_back(code(message.name));
    }
    out += "| " + context.name + " | " + context.description + " | " + joined(sent, ", ") + " | "
           + joined(received, ", ") + " |\n";
  }
  return out;
}

std::string permissions_section() {
  std::string out
    = "\n## Who may send what\n\n"
      "Each cell shows on whose behalf an account with that role may send the message. An empty "
      "cell means that the role may not send it.\n\n| Message | HTTP |";
  std::string rule = "\n| --- | --- |";
  for (const auto& role : policy().roles()) {
    std::string heading{role.phrase.substr(role.phrase.find(' ') + 1)};
    heading.front() = static_cast<char>(std::toupper(heading.front()));
    out.append(" ").append(heading).append(" |");
    rule += " --- |";
  }
  out += rule + '\n';
  for (auto& message : catalogue_data::messages()) {
    if (!message.is_sent_by("outside"))
      continue;
    out += "| " + code(message.name) + " | " + (message.http.empty() ? "" : code(message.http))
           + " |";
    for (const auto& role : policy().roles()) {
      auto at = std::ranges::find(message.allowed, role.role, &message_permission::role);
      auto words = at == message.allowed.end() ? std::string_view{}
                                               : policy().words_for(at->about).short_form;
      out.append(" ").append(words).append(words.empty() ? "|" : " |");
    }
    out += '\n';
  }
  return out;
}

std::string fields_section() {
  std::string out = "\n## Fields\n\n| Message | Fields | Reply |\n| --- | --- | --- |\n";
  for (auto& message : catalogue_data::messages())
    out += "| " + code(message.name) + " | " + fields_of(*message.descriptor) + " | "
           + (message.reply.empty() ? "" : message.reply) + " |\n";
  return out;
}

} // namespace

std::string catalogue_document() {
  return introduction() + messages_section() + flows_section() + contexts_section()
         + permissions_section() + fields_section();
}

} // namespace touchline
