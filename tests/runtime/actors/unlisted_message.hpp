// Makes Money a message whose file was left out of the catalogue.
#pragma once

#include "messages/league/values.hpp"
#include "touchline/message.hpp"

template <>
struct touchline::detail::message_traits<touchline::Money> {
  static constexpr uint32_t number = 60'000;
  using reply = google::protobuf::Empty;
};
