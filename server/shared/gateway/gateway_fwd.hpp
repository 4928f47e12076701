// Declares the gateway's private types, for headers that only pass them on.
#pragma once

#include <cstdint>

namespace touchline::front {

enum class consistency : uint8_t;
class chat_writer;
class gateway_hooks;
class job_queue;
class lookup_cache;
class message_handler;
struct custom_route;
struct exchange;
struct gateway;
struct route_list;

} // namespace touchline::front
