#include "nodes/erasure/text_scanner.hpp"

#include "messages/runtime/revision.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <unordered_map>
#include <vector>

namespace touchline::nodes {

namespace {

using wire_format = google::protobuf::internal::WireFormatLite;

/// Higher field numbers and deeper messages are left to the parser.
constexpr size_t highest_scanned_field = 1'024;
constexpr int deepest_scanned_message = 32;

struct scanned_type {
  struct field {
    bool is_known = false;
    bool is_text = false;
    Personal kind = UNCLASSIFIED;
    const scanned_type* message = nullptr;
  };
  /// By number.
  std::vector<field> fields;
  bool is_numbered = false;
};

/// The cache is bounded by the application's types.
const scanned_type& scanned_type_of(const google::protobuf::Descriptor& type) {
  constexpr revision_pair with_first_ids{3, touchline_0_3};
  thread_local std::unordered_map<const google::protobuf::Descriptor*, scanned_type> known;
  const auto [at, is_new] = known.try_emplace(&type);
  auto& out = at->second;
  for (int i = 0; is_new && i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    const auto is_text = field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING;
    out.is_numbered = out.is_numbered || (is_text && with_first_ids.includes(added_in(field)));
    const auto kind = is_text ? personal_class(field) : UNCLASSIFIED;
    const auto number = static_cast<size_t>(field.number());
    if (number > highest_scanned_field || kind == EMBEDDED_MESSAGE)
      continue;
    const auto* inner = field.message_type() ? &scanned_type_of(*field.message_type()) : nullptr;
    out.fields.resize(std::max(out.fields.size(), number + 1));
    out.fields[number] = {true, is_text, kind, inner};
  }
  return out;
}

class text_scan {
public:
  text_scan(std::string_view bytes, const text_test& test)
    : bytes_{bytes},
      input_{reinterpret_cast<const uint8_t*>(bytes.data()), static_cast<int>(bytes.size())},
      test_{test} {}

  scan_result run(const scanned_type& type) {
    const auto is_clear = skip_message(type, bytes_.size(), 0);
    return {!is_clear, parts_};
  }

private:
  size_t position() const { return static_cast<size_t>(input_.CurrentPosition()); }

  /// Both return false as soon as the message needs parsing.
  bool skip_message(const scanned_type& type, size_t end, int depth) {
    parts_ += type.is_numbered ? 1U : 0U;
    while (position() < end) {
      const auto tag = input_.ReadTagNoLastTag();
      const auto number = static_cast<size_t>(wire_format::GetTagFieldNumber(tag));
      const auto encoding = wire_format::GetTagWireType(tag);
      if (number >= type.fields.size() || !type.fields[number].is_known
          || encoding == wire_format::WIRETYPE_START_GROUP)
        return false;
      if (encoding == wire_format::WIRETYPE_LENGTH_DELIMITED
            ? !skip_value(type.fields[number], depth)
            : !wire_format::SkipField(&input_, tag))
        return false;
    }
    return position() == end;
  }

  bool skip_value(const scanned_type::field& field, int depth) {
    uint32_t size = 0;
    if (!input_.ReadVarint32(&size) || size > bytes_.size() - position())
      return false;
    if (field.message)
      return depth < deepest_scanned_message
             && skip_message(*field.message, position() + size, depth + 1);
    if (field.is_text && size > 0 && test_(field.kind, bytes_.substr(position(), size)))
      return false;
    return input_.Skip(static_cast<int>(size));
  }

  std::string_view bytes_;
  google::protobuf::io::CodedInputStream input_;
  const text_test& test_;
  uint64_t parts_ = 0;
};

} // namespace

bool is_numbered_part(const google::protobuf::Descriptor& type) {
  return scanned_type_of(type).is_numbered;
}

scan_result scan_texts(const google::protobuf::Descriptor& type, std::string_view bytes,
                       const text_test& test) {
  return text_scan{bytes, test}.run(scanned_type_of(type));
}

} // namespace touchline::nodes
