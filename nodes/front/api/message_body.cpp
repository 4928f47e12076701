#include "nodes/front/api/message_body.hpp"

#include "messages/runtime/header.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/records/message_rules.hpp"
#include "nodes/records/needed_fields.hpp"
#include "text/percent_encoding.hpp"
#include "text/trimmed.hpp"
#include "touchline/signing.hpp"

#include <google/protobuf/text_format.h>
#include <google/protobuf/util/json_util.h>
#include <google/protobuf/wrappers.pb.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <set>

namespace touchline::front {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::MessageFactory;

tl::unexpected<problem> wrong(unsigned status, phrase detail, std::string field = {}) {
  problem out;
  out.status = status;
  out.detail = std::move(detail);
  out.field = std::move(field);
  return tl::unexpected{std::move(out)};
}

template <class Number>
std::optional<Number> number_in(const std::string& text) {
  Number value{};
  auto end = text.data() + text.size();
  auto [stop, failed] = std::from_chars(text.data(), end, value);
  return failed == std::errc{} && stop == end ? std::optional{value} : std::nullopt;
}

// -- the body, as most have it --------------------------------------------------------------------

/// Larger ones are left to Protobuf, which builds no tree of them.
constexpr size_t max_plain_bytes = 64 * 1'024;

/// A number as Protobuf's JSON has it, in digits or in a text of digits.
template <class Number>
std::optional<Number> plain_number(const nlohmann::json& from) {
  std::string text;
  if (from.is_number_integer())
    text = from.dump();
  else if (from.is_string())
    text = from.get_ref<const std::string&>();
  const size_t digits = text.starts_with('-') ? 1 : 0;
  // Zeros in front are Protobuf's to judge.
  return text.size() > 1 && text[digits] == '0' ? std::nullopt : number_in<Number>(text);
}

bool take_object(const nlohmann::json& from, Message& out);

/// Sets a field, or adds to it when it is repeated. False for what is left to Protobuf.
bool take_value(const nlohmann::json& from, Message& out, const FieldDescriptor& field) {
  const auto& access = *out.GetReflection();
  using google::protobuf::Reflection;
  auto number = [&](auto value, auto set, auto add) {
    if (value)
      (access.*(field.is_repeated() ? add : set))(&out, &field, *value);
    return value.has_value();
  };
  switch (field.type()) {
    case FieldDescriptor::TYPE_STRING:
      if (!from.is_string())
        return false;
      field.is_repeated() ? access.AddString(&out, &field, from.get<std::string>())
                          : access.SetString(&out, &field, from.get<std::string>());
      return true;
    case FieldDescriptor::TYPE_BOOL:
      return number(from.is_boolean() ? std::optional{from.get<bool>()} : std::nullopt,
                    &Reflection::SetBool, &Reflection::AddBool);
    case FieldDescriptor::TYPE_UINT32:
      return number(plain_number<uint32_t>(from), &Reflection::SetUInt32, &Reflection::AddUInt32);
    case FieldDescriptor::TYPE_INT32:
      return number(plain_number<int32_t>(from), &Reflection::SetInt32, &Reflection::AddInt32);
    case FieldDescriptor::TYPE_UINT64:
      return number(plain_number<uint64_t>(from), &Reflection::SetUInt64, &Reflection::AddUInt64);
    case FieldDescriptor::TYPE_INT64:
      return number(plain_number<int64_t>(from), &Reflection::SetInt64, &Reflection::AddInt64);
    case FieldDescriptor::TYPE_MESSAGE:
      return take_object(from, field.is_repeated() ? *access.AddMessage(&out, &field)
                                                   : *access.MutableMessage(&out, &field));
    default:
      return false;
  }
}

bool take_object(const nlohmann::json& from, Message& out) {
  const auto& type = *out.GetDescriptor();
  // Well-known types have JSON forms of their own.
  if (!from.is_object()
      || type.well_known_type() != google::protobuf::Descriptor::WELLKNOWNTYPE_UNSPECIFIED)
    return false;
  for (auto& [name, value] : from.items()) {
    const auto* field = type.FindFieldByName(name);
    if (!field || field->is_map() || field->real_containing_oneof()
        || field->is_repeated() != value.is_array())
      return false;
    if (!field->is_repeated()) {
      if (!take_value(value, out, *field))
        return false;
      continue;
    }
    for (auto& element : value)
      if (!take_value(element, out, *field))
        return false;
  }
  return true;
}

/// Protobuf's own way takes several times as long. It knows more forms, and what is wrong.
bool take_plain(const std::string& body, Message& out) {
  if (take_object(nlohmann::json::parse(body, nullptr, false), out))
    return true;
  out.Clear();
  return false;
}

// -- the body -------------------------------------------------------------------------------------

#if GOOGLE_PROTOBUF_VERSION >= 4022000
/// The field in "invalid JSON in Sign @ player.position: ..." or "...: no such field: 'wge'".
/// Protobuf varies the number of spaces on purpose.
std::string field_in(std::string words) {
  std::erase(words, ' ');
  const auto between = [&words](std::string_view before, char after) {
    const auto at = words.find(before);
    const auto rest = at == std::string::npos ? std::string{} : words.substr(at + before.size());
    return rest.substr(0, rest.find(after));
  };
  if (auto unknown = between("nosuchfield:'", '\''); !unknown.empty())
    return unknown;
  // What follows the position can quote the request.
  const auto position = words.find(",near");
  return position != std::string::npos && words.find('@') < position ? between("@", ':') : "";
}
#else
/// The field in Protobuf's words: "INVALID_ARGUMENT:(player) wge: Cannot find field.", or
/// "INVALID_ARGUMENT:(player.position): ...".
std::string field_in(std::string_view words) {
  if (auto at = words.find(": Cannot find field"); at != std::string_view::npos) {
    auto name = words.substr(0, at);
    auto before = name.find_last_of(" :");
    return std::string{name.substr(before == std::string_view::npos ? 0 : before + 1)};
  }
  auto open = words.find('(');
  auto close = words.find(')', open == std::string_view::npos ? 0 : open);
  if (open == std::string_view::npos || close == std::string_view::npos)
    return {};
  return std::string{words.substr(open + 1, close - open - 1)};
}
#endif

tl::expected<void, problem> parse_body(const std::string& body, Message& out) {
  if (body.empty())
    return {};
  if (body.size() <= max_plain_bytes && take_plain(body, out))
    return {};
  auto done = google::protobuf::util::JsonStringToMessage(body, &out);
  if (done.ok())
    return {};
  constexpr unsigned bad_request = 400;
  if (!nlohmann::json::accept(body))
    return wrong(bad_request, "The request body is not valid JSON.");
  auto words = done.ToString();
  auto field = field_in(words);
  if (const auto fault = nodes::json_fault(*out.GetDescriptor(), body); fault && !field.empty())
    return wrong(0, "The field " + excerpt(field) + " is unknown or has the wrong type. " + *fault,
                 excerpt(field));
  return wrong(0,
               field.empty() ? "The request body is not a valid "
                                 + std::string{out.GetDescriptor()->name()} + ": " + excerpt(words)
                             : "The field " + excerpt(field) + " is unknown or has the wrong type.",
               excerpt(field));
}

/// A body without one of the values that nobody may forget says what its sender never meant.
/// A message with a mask learns which fields were written.
tl::expected<void, problem> check_whole(const std::string& body, Message& message,
                                        std::vector<std::string>* warnings) {
  static const auto needing = [] {
    std::set<const google::protobuf::Descriptor*> out;
    for (auto& info : catalogue_data::messages())
      if (nodes::may_need_fields(*info.descriptor))
        out.insert(info.descriptor);
    return out;
  }();
  if (!needing.contains(message.GetDescriptor()))
    return {};
  // A command with nothing in its body may need something as well.
  auto said = body.empty() ? nlohmann::json::object() : nlohmann::json::parse(body, nullptr, false);
  nodes::mask_written_fields(said, message);
  auto missing = nodes::find_missing(said, *message.GetDescriptor(), warnings);
  return missing ? wrong(0, missing->text, missing->path) : tl::expected<void, problem>{};
}

// -- path and query -------------------------------------------------------------------------------

/// Sets a field from text, or adds to it if it is repeated; false if the text is not of its type.
bool set_field(Message& message, const FieldDescriptor& field, const std::string& text) {
  const auto& access = *message.GetReflection();
  auto store = [&](auto value, auto set, auto add) {
    if (value)
      (access.*(field.is_repeated() ? add : set))(&message, &field, *value);
    return value.has_value();
  };
  using google::protobuf::Reflection;
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_UINT32:
      return store(number_in<uint32_t>(text), &Reflection::SetUInt32, &Reflection::AddUInt32);
    case FieldDescriptor::CPPTYPE_INT32:
      return store(number_in<int32_t>(text), &Reflection::SetInt32, &Reflection::AddInt32);
    case FieldDescriptor::CPPTYPE_UINT64:
      return store(number_in<uint64_t>(text), &Reflection::SetUInt64, &Reflection::AddUInt64);
    case FieldDescriptor::CPPTYPE_INT64:
      return store(number_in<int64_t>(text), &Reflection::SetInt64, &Reflection::AddInt64);
    case FieldDescriptor::CPPTYPE_FLOAT:
      return store(number_in<float>(text), &Reflection::SetFloat, &Reflection::AddFloat);
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return store(number_in<double>(text), &Reflection::SetDouble, &Reflection::AddDouble);
    case FieldDescriptor::CPPTYPE_BOOL:
      return store(text == "true" || text == "false" ? std::optional{text == "true"} : std::nullopt,
                   &Reflection::SetBool, &Reflection::AddBool);
    case FieldDescriptor::CPPTYPE_ENUM: {
      const auto* value = field.enum_type()->FindValueByName(text);
      return store(value ? std::optional{value} : std::nullopt, &Reflection::SetEnum,
                   &Reflection::AddEnum);
    }
    case FieldDescriptor::CPPTYPE_STRING:
      break;
    default:
      return false;
  }
  auto value = text;
  if (field.type() == FieldDescriptor::TYPE_BYTES) {
    // Protobuf's JSON accepts both alphabets of Base64, with or without padding.
    google::protobuf::BytesValue decoded;
    const auto quoted
      = nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    if (!google::protobuf::util::JsonStringToMessage(quoted, &decoded).ok())
      return false;
    value = decoded.value();
  }
  field.is_repeated() ? access.AddString(&message, &field, std::move(value))
                      : access.SetString(&message, &field, std::move(value));
  return true;
}

/// The value of a singular field, for comparing.
std::string text_of(const Message& message, const FieldDescriptor& field) {
  std::string out;
  google::protobuf::TextFormat::PrintFieldValueToString(message, &field, -1, &out);
  return out;
}

tl::expected<void, problem> take_parameter(Message& message, const std::string& name,
                                           const std::string& value, const char* where) {
  const auto* field = message.GetDescriptor()->FindFieldByName(name);
  if (!field || !may_be_parameter(*field))
    return wrong(0, "Unknown parameter " + excerpt(name) + '.', excerpt(name));
  const auto before = !field->is_repeated() && message.GetReflection()->HasField(message, field)
                        ? std::optional{text_of(message, *field)}
                        : std::nullopt;
  if (!set_field(message, *field, value))
    return wrong(0, '"' + excerpt(value) + "\" is not a valid value for " + excerpt(name) + '.',
                 excerpt(name));
  if (before && *before != text_of(message, *field))
    return wrong(0,
                 "The field " + excerpt(name) + " has different values in the " + where
                   + " and in the body.",
                 excerpt(name));
  return {};
}

} // namespace

bool may_be_parameter(const FieldDescriptor& field) {
  return field.cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE;
}

tl::expected<void, problem> check_content_type(const http_request& request) {
  auto said = request.header("content-type");
  std::string type{trimmed(said.substr(0, said.find(';')))};
  std::ranges::transform(type, type.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  });
  // Some programs say nothing of what they send; whether it is JSON is seen soon.
  if (request.body.empty() || type.empty() || type == "application/json")
    return {};
  // What fetch and curl write when nobody tells them what it is.
  const bool is_unsaid = type == "text/plain" || type == "application/x-www-form-urlencoded";
  if (is_unsaid && nlohmann::json::parse(request.body, nullptr, false).is_object())
    return {};
  constexpr unsigned unsupported_media_type = 415;
  return wrong(unsupported_media_type,
               "The request body must be JSON. Send \"Content-Type: application/json\", not "
                 + excerpt(type) + '.',
               "Content-Type");
}

tl::expected<void, problem> read_fields(const path_match& where, const http_request& request,
                                        bool has_body, Message& out,
                                        std::vector<std::string>* warnings) {
  auto parameters = query_parameters(request.query);
  constexpr unsigned bad_request = 400;
  if (where.malformed || !parameters)
    return wrong(bad_request, "The URL's path or query string cannot be decoded.");
  if (has_body) {
    if (auto type = check_content_type(request); !type)
      return tl::unexpected{type.error()};
    if (auto parsed = parse_body(request.body, out); !parsed)
      return tl::unexpected{parsed.error()};
    // RFC 7240. Forms ask for it, because there an empty box is a mistake.
    const auto is_strict = request.header("prefer").find("handling=strict") != std::string::npos;
    if (auto whole = check_whole(request.body, out, is_strict ? nullptr : warnings); !whole)
      return tl::unexpected{whole.error()};
    if (!parameters->empty())
      return wrong(0, "Send the fields of a command in the request body, not in the query string.",
                   excerpt(parameters->front().first));
  }
  for (auto& [name, value] : where.fields)
    if (auto taken = take_parameter(out, name, value, "path"); !taken)
      return tl::unexpected{taken.error()};
  for (auto& [name, value] : *parameters)
    if (auto taken = take_parameter(out, name, value, "query"); !taken)
      return tl::unexpected{taken.error()};
  // Other nodes could not read it, and could not say why.
  if (auto why = check_text_fields(out))
    return wrong(0, *why);
  if (auto why = nodes::extension<nodes::message_rules>().check(out))
    return wrong(0, why->text, why->path);
  return {};
}

tl::expected<std::shared_ptr<Message>, problem> read_message(const route_match& where,
                                                             const http_request& request,
                                                             std::vector<std::string>* warnings) {
  const auto& info = *where.found->info;
  std::shared_ptr<Message> out{
    MessageFactory::generated_factory()->GetPrototype(info.descriptor)->New()};
  const auto has_body = where.found->has_body();
  if (auto read = read_fields({where.fields, where.malformed}, request, has_body, *out, warnings);
      !read)
    return tl::unexpected{read.error()};
  return out;
}

tl::expected<std::string, problem> command_id(const http_request& request) {
  auto at = request.headers.find("idempotency-key");
  constexpr size_t drawn_bytes = 16;
  if (at == request.headers.end())
    return random_hex(drawn_bytes);
  std::string_view id = at->second;
  if (id.size() >= 2 && id.starts_with('"') && id.ends_with('"'))
    id = id.substr(1, id.size() - 2);
  auto is_visible = [](char c) { return c > ' ' && c <= '~'; };
  if (id.empty() || id.size() > max_command_id_bytes || !std::ranges::all_of(id, is_visible))
    return wrong(0, "Idempotency-Key must be 1 to 128 visible ASCII characters.",
                 "Idempotency-Key");
  return std::string{id};
}

} // namespace touchline::front
