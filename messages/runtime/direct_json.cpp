#include "messages/runtime/direct_json.hpp"

#include "messages/runtime/message_json.hpp"
#include "messages/runtime/query_options.pb.h"
#include "messages/runtime/redact.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace touchline {

namespace {

/// What the writer needs to know about a type. Finding it out takes longer than writing a message.
struct json_layout {
  using field_info = google::protobuf::FieldDescriptor;

  explicit json_layout(const google::protobuf::Descriptor& type)
    : has_secrets{may_hold_secrets(type)},
      is_supported{type.file()->package() != "google.protobuf"} {
    for (int i = 0; i < type.field_count(); ++i) {
      declared.push_back(type.field(i));
      has_map = has_map || type.field(i)->is_map();
      is_supported = is_supported && can_write(*type.field(i));
      has_special_field = has_special_field || is_special(*type.field(i));
    }
    printed = declared;
    std::ranges::stable_sort(printed, {}, [](const field_info* x) {
      return x->containing_oneof() && !x->message_type() ? x->number() : 0;
    });
  }

  static const json_layout& of(const google::protobuf::Message& message) {
    thread_local std::unordered_map<const google::protobuf::Descriptor*, json_layout> known;
    const auto* type = message.GetDescriptor();
    return known.try_emplace(type, *type).first->second;
  }

  static bool can_write(const field_info& field) {
    if (field.is_map())
      return field.message_type()->map_key()->type() == field_info::TYPE_STRING
             && field.message_type()->map_value()->type() == field_info::TYPE_STRING;
    return field.type() != field_info::TYPE_BYTES && field.type() != field_info::TYPE_FLOAT
           && field.type() != field_info::TYPE_DOUBLE;
  }

  /// Protobuf's printer has its own rules for the scalars of proto2, and for NullValue.
  static bool is_special(const field_info& field) {
    return (field.has_presence() && !field.containing_oneof() && !field.message_type())
           || (field.enum_type() && field.enum_type()->file()->package() == "google.protobuf");
  }

  std::vector<const field_info*> declared;
  /// In the order of Protobuf's printer, which has the optional scalars last.
  std::vector<const field_info*> printed;
  bool has_secrets;
  bool is_supported;
  bool has_map = false;
  bool has_special_field = false;
};

/// Writes integers, booleans, enums, text, maps of text and messages. Messages with other fields
/// are left to `message_json`.
class direct_json_writer {
public:
  using any_message = google::protobuf::Message;
  using field_info = google::protobuf::FieldDescriptor;

  direct_json_writer(std::string& out, bool is_plain) : out_{out}, is_plain_{is_plain} {}

  void write(const any_message& message) {
    const auto& layout = json_layout::of(message);
    if (!layout.is_supported || (is_plain_ && layout.has_special_field)) {
      out_ += message_json(message);
      return;
    }
    if (layout.has_map && !is_plain_)
      return direct_json_writer{out_, true}.write(message);
    const auto& values = *message.GetReflection();
    out_ += '{';
    for (const auto* field : is_plain_ ? layout.printed : layout.declared) {
      const bool is_null
        = !field->is_repeated() && has_option(field, json_null) && !values.HasField(message, field);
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

  bool has_option(const field_info* field, const auto& option) const {
    return !is_plain_ && field->options().GetExtension(option);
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
      // The letters of the characters from \b to \r. JSON has none for \v.
      if (c >= '\b' && c <= '\r' && c != '\v') {
        out_ += '\\';
        out_ += std::string_view{"btnvfr"}[code - size_t{'\b'}];
        continue;
      }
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

  void write_map(const any_message& x, const field_info* field) {
    std::map<std::string, std::string> sorted;
    const auto& type = *field->message_type();
    for (int item = 0; item < x.GetReflection()->FieldSize(x, field); ++item) {
      const auto& entry = x.GetReflection()->GetRepeatedMessage(x, field, item);
      sorted[entry.GetReflection()->GetString(entry, type.map_key())]
        = entry.GetReflection()->GetString(entry, type.map_value());
    }
    out_ += '{';
    for (const auto& [key, value] : sorted) {
      write_text(key);
      out_ += ':';
      write_text(value);
      out_ += ',';
    }
    close('}');
  }

  void write_field(const any_message& x, const google::protobuf::Reflection& values,
                   const field_info* field) {
    if (!field->is_repeated())
      return write_value(x, values, field, singular);
    if (field->is_map())
      return write_map(x, field);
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
                     has_option(field, json_number));
        break;
      case field_info::CPPTYPE_UINT64:
        write_scalar(std::to_string(is_single ? values.GetUInt64(x, field)
                                              : values.GetRepeatedUInt64(x, field, item)),
                     has_option(field, json_number));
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
                     has_option(field, json_embedded));
        break;
      default:
        write_part(is_single ? values.GetMessage(x, field)
                             : values.GetRepeatedMessage(x, field, item),
                   has_option(field, json_embedded));
    }
    if (out_.back() != ',')
      out_ += ',';
  }

  std::string& out_;
  bool is_plain_;
};

std::string write_json(const google::protobuf::Message& message, bool is_plain) {
  if (json_layout::of(message).has_secrets)
    return message_json(message);
  std::string out;
  direct_json_writer{out, is_plain}.write(message);
  return out;
}

} // namespace

std::string direct_json(const google::protobuf::Message& message) {
  return write_json(message, false);
}

std::string plain_json(const google::protobuf::Message& message) {
  return has_payloads(message) ? message_json(message) : write_json(message, true);
}

} // namespace touchline
