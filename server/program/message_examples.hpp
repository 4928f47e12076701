// Examples for `help MESSAGE`. They are optional: help shows the fields of every message.
#pragma once

#include <string_view>

namespace touchline::server {

/// What follows `send MESSAGE` on a line of the shell; empty for a message without an example.
std::string_view example_of(std::string_view message);

} // namespace touchline::server
