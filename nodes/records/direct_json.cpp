#include "nodes/records/direct_json.hpp"

#include "messages/runtime/query_options.pb.h"
#include "messages/runtime/redact.hpp"
#include "nodes/records/message_json.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <string_view>
#include <unordered_map>

namespace touchline::nodes {

namespace {

/// Writes integers, booleans, enums, text and messages. Messages with other fields are left to
/// `message_json`.
class direct_json_writer {
public:
  using any_message = google::protobuf::Message;
  using field_info = google::protobuf::FieldDescriptor;

  explicit direct_json_writer(std::string& out) : out_{out} {}

  void write(const any_message& message) {
    const auto& type = *message.GetDescriptor();
    if (!is_supported(type)) {
      out_ += message_json(message);
      return;
    }
    const auto& values = *message.GetReflection();
    out_ += '{';
    for (int i = 0; i < type.field_count(); ++i) {
      const auto* field = type.field(i);
      const bool is_null = !field->is_repeated() && field->options().GetExtension(json_null)
                           && !values.HasField(message, field);
      if (!is_null && field->has_presence() && !values.HasField(message, field))
        continue;
      out_.append("\"").append(field->name()).append("\":");
      if (is_null)
        out_ += "null";
      else
        write_field(message, values, field);
      if (out_.back() != ',')
        out_ += ',';
    }
    close('}');
  }

private:
  static constexpr int singular = -1;

  static bool is_supported(const google::protobuf::Descriptor& type) {
    for (int i = 0; i < type.field_count(); ++i)
      if (const auto* field = type.field(i);
          field->is_map() || field->type() == field_info::TYPE_BYTES
          || field->type() == field_info::TYPE_FLOAT || field->type() == field_info::TYPE_DOUBLE)
        return false;
    return type.file()->package() != "google.protobuf";
  }

  void close(char bracket) {
    if (out_.back() == ',')
      out_.pop_back();
    out_ += bracket;
  }

  void write_text(std::string_view text) {
    constexpr std::string_view digits = "0123456789abcdef";
    out_ += '"';
    for (const char c : text) {
      const auto code = static_cast<unsigned char>(c);
      if (code < ' ' || c == '<' || c == '>') {
        out_ += "\\u00";
        out_ += digits[code / digits.size()];
        out_ += digits[code % digits.size()];
        continue;
      }
      if (c == '"' || c == '\\')
        out_ += '\\';
      out_ += c;
    }
    out_ += '"';
  }

  void write_field(const any_message& x, const google::protobuf::Reflection& values,
                   const field_info* field) {
    if (!field->is_repeated())
      return write_value(x, values, field, singular);
    out_ += '[';
    for (int item = 0; item < values.FieldSize(x, field); ++item)
      write_value(x, values, field, item);
    close(']');
  }

  void write_scalar(std::string_view text, bool is_json) {
    if (is_json)
      out_ += text.empty() ? "null" : text;
    else
      write_text(text);
  }

  void write_part(const any_message& part, bool is_embedded) {
    if (is_embedded)
      write_field(part, *part.GetReflection(), part.GetDescriptor()->field(0));
    else
      write(part);
  }

  /// Writes a comma after it.
  void write_value(const any_message& x, const google::protobuf::Reflection& values,
                   const field_info* field, int item) {
    const auto is_single = item == singular;
    std::string scratch;
    switch (field->cpp_type()) {
      case field_info::CPPTYPE_INT32:
        out_ += std::to_string(is_single ? values.GetInt32(x, field)
                                         : values.GetRepeatedInt32(x, field, item));
        break;
      case field_info::CPPTYPE_UINT32:
        out_ += std::to_string(is_single ? values.GetUInt32(x, field)
                                         : values.GetRepeatedUInt32(x, field, item));
        break;
      case field_info::CPPTYPE_INT64:
        write_scalar(std::to_string(is_single ? values.GetInt64(x, field)
                                              : values.GetRepeatedInt64(x, field, item)),
                     field->options().GetExtension(json_number));
        break;
      case field_info::CPPTYPE_UINT64:
        write_scalar(std::to_string(is_single ? values.GetUInt64(x, field)
                                              : values.GetRepeatedUInt64(x, field, item)),
                     field->options().GetExtension(json_number));
        break;
      case field_info::CPPTYPE_BOOL:
        out_ += (is_single ? values.GetBool(x, field) : values.GetRepeatedBool(x, field, item))
                  ? "true"
                  : "false";
        break;
      case field_info::CPPTYPE_ENUM: {
        const auto number
          = is_single ? values.GetEnumValue(x, field) : values.GetRepeatedEnumValue(x, field, item);
        if (const auto* known = field->enum_type()->FindValueByNumber(number))
          write_text(known->name());
        else
          out_ += std::to_string(number);
        break;
      }
      case field_info::CPPTYPE_STRING:
        write_scalar(is_single ? values.GetStringReference(x, field, &scratch)
                               : values.GetRepeatedStringReference(x, field, item, &scratch),
                     field->options().GetExtension(json_embedded));
        break;
      default:
        write_part(is_single ? values.GetMessage(x, field)
                             : values.GetRepeatedMessage(x, field, item),
                   field->options().GetExtension(json_embedded));
    }
    if (out_.back() != ',')
      out_ += ',';
  }

  std::string& out_;
};

} // namespace

std::string direct_json(const google::protobuf::Message& message) {
  // Searching a type for secrets takes longer than writing a small message.
  thread_local std::unordered_map<const google::protobuf::Descriptor*, bool> has_secrets;
  const auto [known, is_new] = has_secrets.try_emplace(message.GetDescriptor());
  if (is_new)
    known->second = may_hold_secrets(*known->first);
  if (known->second)
    return message_json(message);
  std::string out;
  direct_json_writer{out}.write(message);
  return out;
}

} // namespace touchline::nodes
