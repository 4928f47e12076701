// Not part of the API: rejects parameters that would dangle once their coroutine waits.
#pragma once

#include "touchline/task.hpp"

#include <coroutine>
#include <cstddef>
#include <span>
#include <string_view>
#include <type_traits>

namespace touchline::detail {

/// Whether a coroutine with a parameter of this type is checked. Released applications pass
/// references beside a `workflow`, so only `workflow_for` asks for it.
template <class Parameter>
inline constexpr bool checks_parameters = false;

template <class Parameter>
inline constexpr bool is_borrowed = std::is_reference_v<Parameter>;

template <class Character, class Traits>
inline constexpr bool is_borrowed<std::basic_string_view<Character, Traits>> = true;

template <class Element, std::size_t Extent>
inline constexpr bool is_borrowed<std::span<Element, Extent>> = true;

/// The empty class is that of a lambda without captures, which is passed like a first parameter.
template <class Parameter, class Type = std::remove_cvref_t<Parameter>>
inline constexpr bool outlives_wait
  = !is_borrowed<Parameter> || checks_parameters<Type> || std::is_empty_v<Type>;

template <class... Parameters>
concept has_checked_parameter = (checks_parameters<std::remove_cvref_t<Parameters>> || ...);

/// A function, so that it is instantiated later than the traits, when a lambda's class is complete.
template <class... Parameters>
void check_parameters() {
  static_assert((outlives_wait<Parameters> && ...),
                "A workflow's coroutine outlives its call, so a reference, string_view, span, "
                "lambda capture or `this` would dangle. Pass everything except `w` by value.");
}

} // namespace touchline::detail

template <class T, class... Parameters>
  requires touchline::detail::has_checked_parameter<Parameters...>
struct std::coroutine_traits<touchline::task<T>, Parameters...> {
  using checked
    = std::integral_constant<void (*)(), &touchline::detail::check_parameters<Parameters...>>;
  using promise_type = typename touchline::task<T>::promise_type;
};
