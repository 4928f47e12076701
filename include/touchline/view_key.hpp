// The keys by which the rows of a view are sorted and found.
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace touchline {

/// A sequence of texts and whole numbers, such as {"ann", 2026}. Keys are compared part by part:
/// numbers by value, texts by their bytes, and numbers before texts. Negate a number to get the
/// highest first.
class view_key {
public:
  view_key() = default;
  view_key(std::string_view text);
  view_key(const std::string& text) : view_key(std::string_view{text}) {}
  view_key(const char* text) : view_key(std::string_view{text}) {}

  template <std::integral Number>
  view_key(Number number) {
    if constexpr (std::is_signed_v<Number>)
      add_number(number < 0, static_cast<uint64_t>(number));
    else
      add_number(false, number);
  }

  template <class Enum>
    requires std::is_enum_v<Enum> view_key(Enum value) : view_key(static_cast<int64_t>(value)) {}

    /// The parts of all the keys, in order.
    view_key(std::initializer_list<view_key> parts);

    bool empty() const noexcept {
      return bytes_.empty();
    }

    /// The key with these `bytes()`.
    static view_key from_bytes(std::string encoded) {
      view_key out;
      out.bytes_ = std::move(encoded);
      return out;
    }

    /// An encoding that sorts as the keys do.
    const std::string& bytes() const noexcept {
      return bytes_;
    }

  private:
    void add_number(bool is_negative, uint64_t bits);

    std::string bytes_;
};

} // namespace touchline
