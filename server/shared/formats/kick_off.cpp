#include "server/shared/formats/kick_off.hpp"

#include "actors/league/calendar.hpp"
#include "messages/runtime/text.hpp"

#include <date/tz.h>
#include <google/protobuf/message.h>

#include <charconv>
#include <stdexcept>
#include <vector>

namespace touchline::server {

namespace {

/// Of "HH:MM".
std::optional<std::chrono::minutes> time_of_day(const std::string& text) {
  constexpr size_t length = 5;
  int hours = 0;
  int minutes = 0;
  if (text.size() != length || text[2] != ':')
    return std::nullopt;
  const auto* begin = text.data();
  if (std::from_chars(begin, begin + 2, hours).ptr != begin + 2
      || std::from_chars(begin + 3, begin + length, minutes).ptr != begin + length)
    return std::nullopt;
  return std::chrono::hours{hours} + std::chrono::minutes{minutes};
}

} // namespace

const date::time_zone* find_zone(std::string_view name) {
  if (name.empty())
    return nullptr;
  try {
    return date::locate_zone(name);
  } catch (const std::runtime_error&) {
    return nullptr;
  }
}

std::optional<int64_t> kick_off_ms(const Fixture& match, std::string_view time_zone) {
  auto day = actors::parse_date(match.date());
  auto time = time_of_day(match.time());
  const auto* zone = find_zone(time_zone);
  if (!day || !time || !zone)
    return std::nullopt;
  const date::local_time<std::chrono::minutes> local{std::chrono::sys_days{*day}.time_since_epoch()
                                                     + *time};
  return std::chrono::duration_cast<std::chrono::milliseconds>(
           zone->to_sys(local, date::choose::earliest).time_since_epoch())
    .count();
}

std::optional<phrase> check_time_zones(const google::protobuf::Message& message) {
  const auto& access = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  access.ListFields(message, &fields);
  for (const auto* field : fields) {
    if (field->is_repeated())
      continue;
    if (field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_MESSAGE) {
      if (auto wrong = check_time_zones(access.GetMessage(message, field)))
        return wrong;
    } else if (field->name() == "time_zone") {
      if (auto name = access.GetString(message, field); !find_zone(name))
        return phrase("history.unknown-time-zone",
                      "\"{zone}\" is not a known time zone. Use a name such as Europe/London.",
                      {{"zone", excerpt(name)}});
    }
  }
  return std::nullopt;
}

} // namespace touchline::server
