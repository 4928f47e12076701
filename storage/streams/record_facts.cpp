#include "storage/streams/record_facts.hpp"

#include "storage/streams/stored_time.hpp"
#include "storage/varint.hpp"

#include <algorithm>

namespace touchline::storage {

namespace {

namespace record_field {
constexpr std::uint64_t ahead_ms = 20;
constexpr std::uint64_t cause = 2;
constexpr std::uint64_t event = 3;
constexpr std::uint64_t outgoing = 4;
constexpr std::uint64_t dead_letter = 6;
constexpr std::uint64_t deferred = 8;
constexpr std::uint64_t late_answer = 9;
constexpr std::uint64_t handled_ms = 10;
constexpr std::uint64_t timer = 12;
constexpr std::uint64_t ends_entity = 14;
constexpr std::uint64_t behind_ms = 15;
} // namespace record_field

namespace cause_field {
constexpr std::uint64_t message = 1;
constexpr std::uint64_t id = 2;
constexpr std::uint64_t from = 3;
constexpr std::uint64_t correlation = 5;
constexpr std::uint64_t causation = 6;
constexpr std::uint64_t time_ms = 7;
} // namespace cause_field

constexpr std::uint64_t late_answer_id_field = 1;

enum class wire_type : std::uint8_t { varint = 0, fixed64 = 1, bytes = 2, fixed32 = 5 };

struct wire_field {
  std::uint64_t number = 0;
  std::uint64_t integer = 0;
  std::string_view bytes;
  /// The field as it is encoded, with its tag.
  std::string_view encoded;
  wire_type type = wire_type::varint;

  // Protobuf treats a field with another wire type as unknown, and writes it back unchanged.
  bool is_integer(std::uint64_t wanted) const noexcept {
    return number == wanted && type == wire_type::varint;
  }
  bool is_bytes(std::uint64_t wanted) const noexcept {
    return number == wanted && type == wire_type::bytes;
  }

  std::int64_t time_ms() const noexcept { return bounded_time(static_cast<std::int64_t>(integer)); }
};

/// Removes the next field from `message`; nothing at its end, or where it is not valid.
std::optional<wire_field> take_field(std::string_view& message) noexcept {
  const auto start = message;
  const auto tag = take_varint(message);
  if (!tag)
    return std::nullopt;
  std::optional<std::uint64_t> integer = 0;
  std::optional<std::string_view> bytes;
  const auto type = static_cast<wire_type>(*tag & 7);
  switch (type) {
    case wire_type::varint:
      integer = take_varint(message);
      bytes.emplace();
      break;
    case wire_type::fixed64:
      bytes = take_bytes(message, 8);
      break;
    case wire_type::bytes:
      bytes = take_bytes(message, take_varint(message));
      break;
    case wire_type::fixed32:
      bytes = take_bytes(message, 4);
      break;
  }
  if (!integer || !bytes)
    return std::nullopt;
  return wire_field{*tag >> 3, *integer, *bytes, start.substr(0, start.size() - message.size()),
                    type};
}

std::string_view bytes_of_field(std::string_view message, std::uint64_t number) noexcept {
  while (const auto field = take_field(message))
    if (field->is_bytes(number))
      return field->bytes;
  return {};
}

void add_cause_facts(std::string_view cause, record_facts& facts) noexcept {
  facts.begins_flow = true;
  while (const auto field = take_field(cause)) {
    if (field->is_integer(cause_field::message))
      facts.message = static_cast<std::uint32_t>(field->integer);
    else if (field->is_bytes(cause_field::id))
      facts.command = field->bytes;
    else if (field->is_bytes(cause_field::from))
      facts.is_from_entity = !field->bytes.empty();
    else if (field->is_bytes(cause_field::correlation))
      facts.flow = field->bytes;
    else if (field->is_bytes(cause_field::causation))
      facts.begins_flow = field->bytes.empty();
    else if (field->is_integer(cause_field::time_ms))
      facts.began_ms = std::max<std::int64_t>(field->time_ms(), 0);
  }
}

} // namespace

bool record_facts::has_command(std::string_view id) const noexcept {
  return command == id || std::ranges::find(late_commands, id) != late_commands.end();
}

record_facts facts_of(std::string_view record) {
  record_facts facts;
  while (const auto field = take_field(record)) {
    if (field->is_bytes(record_field::cause)) {
      add_cause_facts(field->bytes, facts);
    } else if (field->is_integer(record_field::ahead_ms)) {
      facts.ahead_ms = field->time_ms();
    } else if (field->is_bytes(record_field::dead_letter)) {
      facts.is_set_aside = !field->bytes.empty();
    } else if (field->is_integer(record_field::deferred)) {
      facts.is_deferred = field->integer != 0;
    } else if (field->is_bytes(record_field::late_answer)) {
      facts.late_commands.push_back(bytes_of_field(field->bytes, late_answer_id_field));
    } else if (field->is_integer(record_field::handled_ms)) {
      facts.handled_ms = field->time_ms();
    } else if (field->is_integer(record_field::ends_entity)) {
      facts.ends_entity = field->integer != 0;
    } else if (field->is_integer(record_field::behind_ms)) {
      facts.behind_ms = field->time_ms();
    }
  }
  return facts;
}

std::string without_content(std::string_view record) {
  std::string out;
  while (const auto field = take_field(record))
    if (field->number != record_field::event && field->number != record_field::outgoing
        && field->number != record_field::timer)
      out += field->encoded;
  return out;
}

std::optional<std::string> only_events(std::string_view record) {
  std::string out;
  while (!record.empty()) {
    const auto field = take_field(record);
    if (!field)
      return std::nullopt;
    if (field->is_bytes(record_field::event))
      out += field->encoded;
  }
  return out;
}

} // namespace touchline::storage
