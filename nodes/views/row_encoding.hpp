// Numbers and texts within the values that views store.
#pragma once

#include "storage/varint.hpp"

#include <string>
#include <string_view>

namespace touchline::nodes {

inline void add_stored_field(std::string& out, uint64_t number) {
  storage::add_varint(out, number);
}

inline void add_stored_field(std::string& out, std::string_view text) {
  storage::add_varint(out, text.size());
  out += text;
}

/// Appends each field to `out`.
template <class... Fields>
void add_stored_fields(std::string& out, const Fields&... fields) {
  (add_stored_field(out, fields), ...);
}

template <class... Fields>
std::string stored_fields(const Fields&... fields) {
  std::string out;
  add_stored_fields(out, fields...);
  return out;
}

/// Reads fields in the order in which they were added. Missing ones are 0 or empty.
struct stored_field_reader {
  std::string_view rest;

  uint64_t number() { return storage::take_varint(rest).value_or(0); }
  std::string_view text() { return storage::take_bytes(rest, number()).value_or(""); }
};

} // namespace touchline::nodes
