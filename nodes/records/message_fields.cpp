#include "nodes/records/message_fields.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "nodes/records/needed_fields.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <charconv>
#include <set>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using checked = tl::expected<void, std::string>;

template <class Number>
std::optional<Number> parsed(std::string_view text) {
  Number out{};
  auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), out);
  return failed == std::errc{} && end == text.data() + text.size() ? std::optional{out}
                                                                   : std::nullopt;
}

/// Whether a part of a path is the place of an element.
bool is_place(std::string_view part) {
  return parsed<uint64_t>(part).has_value();
}

tl::unexpected<std::string> wrong_value(const std::string& path, const FieldDescriptor& field,
                                        const std::string& value) {
  return tl::unexpected{path + " must be " + describe_value(field) + ", not \"" + excerpt(value)
                        + "\"."};
}

/// The parts of "goals.0.minute".
std::vector<std::string> cut_path(std::string_view path) {
  std::vector<std::string> out;
  for (;;) {
    auto point = path.find('.');
    out.emplace_back(path.substr(0, point));
    if (point == std::string_view::npos)
      return out;
    path.remove_prefix(point + 1);
  }
}

std::string names_of_fields(const Descriptor& type) {
  std::string out;
  for (int i = 0; i < type.field_count(); ++i)
    if (policy().uses_field(*type.field(i)))
      out += (out.empty() ? "" : ", ") + std::string{type.field(i)->name()};
  return out.empty() ? "no fields" : out;
}

/// For examples. A type may have no fields.
std::string first_field(const Descriptor& type) {
  return type.field_count() > 0 ? std::string{type.field(0)->name()} : "FIELD";
}

/// Whether JSON writes a type as one value: "2026-12-23T14:30:00Z", "1.5s", or a wrapped scalar.
bool is_json_scalar(const Descriptor& type) {
  const auto& file = type.file()->name();
  return file == "google/protobuf/timestamp.proto" || file == "google/protobuf/duration.proto"
         || file == "google/protobuf/wrappers.proto";
}

std::string unknown_field(const Descriptor& type, const std::string& name,
                          const std::string& owner) {
  std::set<std::string> names;
  for (int i = 0; i < type.field_count(); ++i)
    names.emplace(type.field(i)->name());
  auto near = nearest_name(name, names);
  return owner + " has no field \"" + excerpt(name) + "\". "
         + (near ? "Did you mean " + *near + "?" : "It has " + names_of_fields(type) + ".");
}

// -- values ---------------------------------------------------------------------------------------

/// Sets a field, or adds to a list, whatever the type of its values is.
template <class Value, class Set, class Add>
bool put(Message& message, const FieldDescriptor& field, const std::optional<Value>& value, Set set,
         Add add) {
  if (!value)
    return false;
  const auto& access = *message.GetReflection();
  if (field.is_repeated())
    (access.*add)(&message, &field, *value);
  else
    (access.*set)(&message, &field, *value);
  return true;
}

std::optional<bool> to_bool(const std::string& text) {
  return text == "true"    ? std::optional{true}
         : text == "false" ? std::optional{false}
                           : std::nullopt;
}

std::optional<int> to_enum(const FieldDescriptor& field, const std::string& text) {
  if (const auto* exact = field.enum_type()->FindValueByName(text))
    return exact->number();
  auto name = text;
  std::ranges::transform(name, name.begin(), [](unsigned char c) {
    return c == '-' ? '_' : static_cast<char>(std::toupper(c));
  });
  const auto* value = field.enum_type()->FindValueByName(name);
  return value ? std::optional{value->number()} : std::nullopt;
}

bool put_scalar(Message& message, const FieldDescriptor& field, const std::string& text) {
  using google::protobuf::Reflection;
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT32:
      return put(message, field, parsed<int32_t>(text), &Reflection::SetInt32,
                 &Reflection::AddInt32);
    case FieldDescriptor::CPPTYPE_INT64:
      return put(message, field, parsed<int64_t>(text), &Reflection::SetInt64,
                 &Reflection::AddInt64);
    case FieldDescriptor::CPPTYPE_UINT32:
      return put(message, field, parsed<uint32_t>(text), &Reflection::SetUInt32,
                 &Reflection::AddUInt32);
    case FieldDescriptor::CPPTYPE_UINT64:
      return put(message, field, parsed<uint64_t>(text), &Reflection::SetUInt64,
                 &Reflection::AddUInt64);
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return put(message, field, parsed<double>(text), &Reflection::SetDouble,
                 &Reflection::AddDouble);
    case FieldDescriptor::CPPTYPE_FLOAT:
      return put(message, field, parsed<float>(text), &Reflection::SetFloat, &Reflection::AddFloat);
    case FieldDescriptor::CPPTYPE_BOOL:
      return put(message, field, to_bool(text), &Reflection::SetBool, &Reflection::AddBool);
    case FieldDescriptor::CPPTYPE_ENUM:
      return put(message, field, to_enum(field, text), &Reflection::SetEnumValue,
                 &Reflection::AddEnumValue);
    case FieldDescriptor::CPPTYPE_STRING:
      field.is_repeated() ? message.GetReflection()->AddString(&message, &field, text)
                          : message.GetReflection()->SetString(&message, &field, text);
      return true;
    case FieldDescriptor::CPPTYPE_MESSAGE:
      break;
  }
  return false;
}

/// Adds a JSON value of a field to its message; false if the value does not fit.
bool merge_json(Message& message, const FieldDescriptor& field, const std::string& value) {
  std::unique_ptr<Message> part{message.New()};
  if (!nlohmann::json::accept(value)
      || !google::protobuf::util::JsonStringToMessage(
            "{\"" + std::string{field.name()} + "\":" + value + '}', part.get())
            .ok())
    return false;
  message.MergeFrom(*part);
  return true;
}

/// The same for text that JSON has in quotes.
bool merge_quoted(Message& message, const FieldDescriptor& field, const std::string& text) {
  const auto value = nlohmann::json(text).dump();
  return merge_json(message, field, field.is_repeated() ? '[' + value + ']' : value);
}

/// Nesting that `find_json_fault` follows.
constexpr int max_json_depth = 16;

checked find_json_fault(const Message& owner, const FieldDescriptor& field, const std::string& path,
                        const nlohmann::json& value, int depth);

checked find_member_fault(const Descriptor& type, const std::string& path,
                          const nlohmann::json& object, int depth) {
  const auto& owner = *google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type);
  for (const auto& [name, value] : object.items()) {
    const auto* field = type.FindFieldByName(name);
    if (field == nullptr)
      field = type.FindFieldByCamelcaseName(name);
    if (field == nullptr && path.empty())
      continue;
    if (field == nullptr)
      return tl::unexpected{fmt::format("{} has no field \"{}\". It has {}.", path, excerpt(name),
                                        names_of_fields(type))};
    const auto inner = path.empty() ? name : fmt::format("{}.{}", path, name);
    if (auto fits = find_json_fault(owner, *field, inner, value, depth + 1); !fits)
      return fits;
  }
  return {};
}

/// Names the innermost field or value that does not fit, which Protobuf's parser does not.
checked find_json_fault(const Message& owner, const FieldDescriptor& field, const std::string& path,
                        const nlohmann::json& value, int depth) {
  if (depth > max_json_depth)
    return {};
  const auto* type = field.message_type();
  const auto has_parts = type != nullptr && !field.is_map() && !is_json_scalar(*type);
  const auto check = [&](const nlohmann::json& x, bool is_element) -> checked {
    if (has_parts && x.is_object())
      return find_member_fault(*type, path, x, depth);
    if (x.is_structured())
      return field.is_map() ? checked{} : wrong_value(path, field, x.is_array() ? "[…]" : "{…}");
    const std::unique_ptr<Message> trial{owner.New()};
    if (merge_json(*trial, field, is_element ? '[' + x.dump() + ']' : x.dump()))
      return {};
    return wrong_value(path, field, x.is_string() ? x.get<std::string>() : x.dump());
  };
  if (!field.is_repeated() || !value.is_array())
    return check(value, false);
  for (const auto& x : value)
    if (auto fits = check(x, true); !fits)
      return fits;
  return {};
}

checked put_value(Message& message, const FieldDescriptor& field, const std::string& path,
                  const std::string& value) {
  const auto* type = field.message_type();
  const auto is_list = field.is_repeated() && value.starts_with('[');
  const auto is_quoted
    = !is_list && (field.type() == FieldDescriptor::TYPE_BYTES || (type && is_json_scalar(*type)));
  if (type || is_list || is_quoted) {
    const auto done
      = is_quoted ? merge_quoted(message, field, value) : merge_json(message, field, value);
    if (done)
      return {};
    if (const auto json = nlohmann::json::parse(value, nullptr, false); json.is_structured())
      if (auto fits = find_json_fault(message, field, path, json, 0); !fits)
        return fits;
    return wrong_value(path, field, value);
  }
  if (!field.is_repeated())
    return put_scalar(message, field, value) ? checked{} : wrong_value(path, field, value);
  for (std::string_view left = value;;) {
    auto comma = left.find(',');
    if (!put_scalar(message, field, std::string{left.substr(0, comma)}))
      return wrong_value(path, field, value);
    if (comma == std::string_view::npos)
      return {};
    left.remove_prefix(comma + 1);
  }
}

// -- paths ----------------------------------------------------------------------------------------

/// The element of a list of parts, which is made when it is the next one.
tl::expected<Message*, std::string> element(Message& message, const FieldDescriptor& field,
                                            const std::string& place, const std::string& path) {
  const auto& access = *message.GetReflection();
  auto count = access.FieldSize(message, &field);
  auto index = parsed<uint64_t>(place);
  if (!index || *index > static_cast<uint64_t>(count)
      || *index >= static_cast<uint64_t>(max_list_elements))
    return tl::unexpected{path + " is a list with "
                          + counted(static_cast<uint64_t>(count), "element")
                          + " so far. The next element is " + std::string{field.name()} + '.'
                          + std::to_string(count) + '.'};
  if (*index == static_cast<uint64_t>(count))
    access.AddMessage(&message, &field);
  return access.MutableRepeatedMessage(&message, &field, static_cast<int>(*index));
}

/// Puts a value where a path leads to.
checked put_at(Message& root, const message_info& info, const std::string& path,
               const std::string& value) {
  auto parts = cut_path(path);
  auto* message = &root;
  for (size_t i = 0;; ++i) {
    const auto& type = *message->GetDescriptor();
    const auto* field = type.FindFieldByName(parts[i]);
    if (!field)
      return tl::unexpected{unknown_field(type, parts[i], i == 0 ? info.name : path)};
    if (i + 1 == parts.size())
      return put_value(*message, *field, path, value);
    if (field->cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE)
      return tl::unexpected{std::string{field->name()} + " in " + path
                            + " has no subfields. It must be " + describe_value(*field) + '.'};
    if (!field->is_repeated()) {
      message = message->GetReflection()->MutableMessage(message, field);
      continue;
    }
    auto found = element(*message, *field, parts[++i], path);
    if (!found)
      return tl::unexpected{found.error()};
    message = *found;
    if (i + 1 == parts.size())
      return tl::unexpected{
        fmt::format("{0} needs a field name after the index, such as {0}.{1}=….", path,
                    first_field(*field->message_type()))};
  }
}

checked check_receiver(const message_info& info, const Message& message) {
  const auto address = catalogue_data::first_address_of(info, message);
  if (address || is_query(info))
    return {};
  if (info.receivers.empty())
    return tl::unexpected{address.error().text.text()};
  std::string all;
  for (auto& name : receiver_fields(info))
    all += (all.empty() ? "" : " ") + name + "=…";
  return tl::unexpected{info.name + " needs " + all + ". These fields identify the receiver."};
}

} // namespace

std::optional<std::string> json_fault(const Descriptor& type, const std::string& text) {
  const auto json = nlohmann::json::parse(text, nullptr, false);
  const auto fits = json.is_object() ? find_member_fault(type, "", json, 0) : checked{};
  return fits ? std::nullopt : std::optional{fits.error()};
}

std::string unknown_message(const std::string& name, const std::string& list_command) {
  std::set<std::string> names;
  for (auto& x : catalogue_data::messages())
    names.insert(x.name);
  auto near = nearest_name(name, names);
  return "The catalogue has no message \"" + name + "\". "
         + (near ? "Did you mean " + *near + "?" : '`' + list_command + "` lists all messages.");
}

bool may_be_typed(const message_info& info) {
  return info.is_sent_by("outside")
         && !(is_for_built_in(info) && may_hold_secrets(*info.descriptor));
}

std::vector<std::string> receiver_fields(const message_info& info) {
  std::vector<std::string> out;
  for (auto& receiver : info.receivers)
    for (std::string_view left = receiver.key_template; left.find('{') != std::string_view::npos;) {
      left.remove_prefix(left.find('{') + 1);
      std::string name{left.substr(0, left.find_first_of(":}"))};
      if (std::ranges::find(out, name) == out.end())
        out.push_back(std::move(name));
    }
  return out;
}

std::string describe_value(const FieldDescriptor& field) {
  if (field.is_map())
    return "a map, as JSON: {\"KEY\":VALUE}";
  auto list = field.is_repeated() ? std::string{"a list, each element "} : std::string{};
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT32:
    case FieldDescriptor::CPPTYPE_INT64:
      return list + "a whole number";
    case FieldDescriptor::CPPTYPE_UINT32:
      return list + "a whole number from 0 to 4294967295";
    case FieldDescriptor::CPPTYPE_UINT64:
      return list + "a whole number from 0";
    case FieldDescriptor::CPPTYPE_DOUBLE:
    case FieldDescriptor::CPPTYPE_FLOAT:
      return list + "a number";
    case FieldDescriptor::CPPTYPE_BOOL:
      return list + "true or false";
    case FieldDescriptor::CPPTYPE_STRING:
      return list + (field.type() == FieldDescriptor::TYPE_BYTES ? "bytes in base64" : "text");
    case FieldDescriptor::CPPTYPE_ENUM:
      break;
    case FieldDescriptor::CPPTYPE_MESSAGE:
      if (const auto& type = *field.message_type(); is_json_scalar(type))
        return list
               + (type.name() == "Timestamp"  ? "a time such as 2026-12-23T14:30:00Z"
                  : type.name() == "Duration" ? "seconds such as 1.5s"
                                              : describe_value(*type.field(0)));
      return list + "an object with " + names_of_fields(*field.message_type()) + " ("
             + std::string{field.name()} + (field.is_repeated() ? ".0" : "") + '.'
             + first_field(*field.message_type()) + "=…, or JSON)";
  }
  auto names = values_of(field);
  std::string all;
  for (size_t i = 0; i < names.size(); ++i)
    all += (i == 0 ? "" : i + 1 == names.size() ? " or " : ", ") + names[i];
  return list + all;
}

const FieldDescriptor* find_field(const Descriptor& type, std::string_view path) {
  const auto* at = &type;
  const FieldDescriptor* field = nullptr;
  auto parts = cut_path(path);
  for (size_t i = 0; i < parts.size(); ++i) {
    if (field && field->is_repeated() && is_place(parts[i])) {
      if (i + 1 == parts.size())
        return nullptr;
      ++i;
    }
    if (!at)
      return nullptr;
    field = at->FindFieldByName(parts[i]);
    if (!field)
      return nullptr;
    at = field->message_type();
  }
  return field;
}

std::vector<field_choice> fields_at(const Descriptor& type, std::string_view path) {
  const auto* at = &type;
  if (auto point = path.rfind('.'); point != std::string_view::npos) {
    auto owner = path.substr(0, point);
    // A place in a list leads to the parts of its elements.
    if (auto last = owner.rfind('.');
        last != std::string_view::npos && is_place(owner.substr(last + 1)))
      owner = owner.substr(0, last);
    const auto* field = find_field(type, owner);
    at = field ? field->message_type() : nullptr;
  }
  std::vector<field_choice> out;
  for (int i = 0; at && i < at->field_count(); ++i)
    if (const auto& field = *at->field(i); policy().uses_field(field))
      out.push_back({std::string{field.name()}, field.message_type() && !field.is_map()
                                                  && !is_json_scalar(*field.message_type())});
  return out;
}

std::vector<std::string> values_of(const FieldDescriptor& field) {
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL)
    return {"false", "true"};
  std::vector<std::string> out;
  if (const auto* names = field.enum_type())
    for (int i = 0; i < names->value_count(); ++i)
      if (const auto& value = *names->value(i);
          names != Role_descriptor() || value.number() == 0 || policy().find_role(value.number()))
        out.emplace_back(value.name());
  return out;
}

tl::expected<std::unique_ptr<Message>, std::string> make_message(
  const message_info& info, const std::vector<std::string>& fields,
  std::vector<std::string>* warnings) {
  auto message = parse_message(info.number, {});
  std::set<std::string> given;
  for (auto& text : fields) {
    if (!count_code_points(text))
      return tl::unexpected{"The field \"" + excerpt(text) + "\" is not valid UTF-8."};
    auto equals = text.find('=');
    if (equals == std::string::npos || equals == 0)
      return tl::unexpected{"\"" + excerpt(text) + "\" is not in the form FIELD=VALUE, such as "
                            + first_field(*info.descriptor) + "=…. " + info.name + " has "
                            + names_of_fields(*info.descriptor) + '.'};
    auto path = text.substr(0, equals);
    const auto* field = find_field(*info.descriptor, path);
    if (field && !field->is_repeated() && !given.insert(path).second)
      return tl::unexpected{path + " is given twice."};
    if (auto done = put_at(*message, info, path, text.substr(equals + 1)); !done)
      return tl::unexpected{done.error()};
  }
  const auto said = json_of_fields(fields);
  mask_written_fields(said, *message);
  if (auto missing = find_missing(said, *info.descriptor, warnings))
    return tl::unexpected{missing->text};
  if (auto wrong = extension<message_rules>().check(*message))
    return tl::unexpected{wrong->text};
  if (auto known = check_receiver(info, *message); !known)
    return tl::unexpected{known.error()};
  return message;
}

} // namespace touchline::nodes
