// Builds a message in one expression:
//
//   make<Refund>({.parcel = ship.parcel(), .cents = 500})
//
// The headers of .proto files that import touchline/service.proto include this one. No other header
// may do so, because applications without services can have a `make` of their own.
#pragma once

#include <google/protobuf/message.h>

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace touchline {

namespace detail {

/// The generated headers specialise this as an aggregate with a member for each field.
template <class Message>
struct fields_of {
  static_assert(sizeof(Message) == 0,
                "make<Message> is only generated for files that import touchline/service.proto. "
                "Import it in the message's .proto file, and include the catalogue's .hpp file.");
};

/// A range may yield temporary strings, so they are copied.
template <class Value>
using owned_value = std::conditional_t<std::same_as<Value, std::string_view>, std::string, Value>;

/// Protobuf's repeated enum fields hold `int`.
template <class Element, class Value>
inline constexpr bool fits_field
  = std::is_convertible_v<Element,
                          Value> || (std::is_enum_v<Value> && std::is_same_v<Element, int>);

template <class Range, class Value>
concept range_of = fits_field<std::ranges::range_value_t<Range>, Value>;

/// Takes values in braces, or any range of them.
template <class Value>
class repeated_field {
public:
  repeated_field() = default;

  repeated_field(std::initializer_list<Value> values) : values_(values.begin(), values.end()) {}

  template <range_of<Value> Range>
  // NOLINTNEXTLINE(bugprone-forwarding-reference-overload): this class is not a range
  repeated_field(Range&& values) {
    for (const auto& x : values)
      values_.push_back(static_cast<owned_value<Value>>(x));
  }

  template <class Field>
  void move_to(Field& field) {
    field.Reserve(static_cast<int>(values_.size()));
    for (auto&& x : values_)
      field.Add(std::move(x));
  }

private:
  std::vector<owned_value<Value>> values_;
};

/// Takes pairs in braces, or any range of them. The last value of a key counts.
template <class Key, class Value>
class map_field {
public:
  map_field() = default;

  map_field(std::initializer_list<std::pair<Key, Value>> entries)
    : entries_(entries.begin(), entries.end()) {}

  template <std::ranges::input_range Range>
  // NOLINTNEXTLINE(bugprone-forwarding-reference-overload): this class is not a range
  map_field(Range&& entries) {
    for (const auto& x : entries)
      entries_.emplace_back(x.first, x.second);
  }

  template <class Field>
  void move_to(Field& field) {
    for (auto& [key, value] : entries_)
      field[key] = std::move(value);
  }

private:
  std::vector<std::pair<owned_value<Key>, owned_value<Value>>> entries_;
};

} // namespace detail

/// A message with these fields, which must be in the order of their declaration. The others stay
/// unset. Of several fields of a `oneof`, the last one counts.
template <std::derived_from<google::protobuf::Message> Message>
[[nodiscard]] Message make(detail::fields_of<Message>&& fields) {
  return std::move(fields).Build();
}

} // namespace touchline
