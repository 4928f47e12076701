#include "league/files/dates/kick_offs.hpp"

#include "league/files/dates/time_zones.hpp"
#include "league/files/file_text.hpp"

#include <algorithm>
#include <set>

namespace touchline::league {

namespace {

constexpr int midday = 12;

bool is_on_bare_clock(const written_kick_off& x) {
  return !x.time.has_am_or_pm && !x.time.offset && !x.is_utc && x.match->time_zone.empty();
}

// The latest hour that means the afternoon or evening, or 0 if the times are read as written.
int decide_afternoon(std::span<const written_kick_off> kick_offs, bool& shifts_padded,
                     interpretation& how, std::vector<phrase>& notes) {
  constexpr int last_evening_hour = 8;
  std::set<int> hours;
  const written_time* example = nullptr;
  for (const auto& x : kick_offs)
    if (is_on_bare_clock(x)) {
      hours.insert(x.time.hour);
      if (example == nullptr && !x.time.is_padded && x.time.hour > 0
          && x.time.hour < last_evening_hour)
        example = &x.time;
    }
  const auto has
    = [&hours](int from, int to) { return hours.lower_bound(from) != hours.upper_bound(to); };
  const auto has_full_clock = has(midday + 1, 2 * midday);
  decision made{.about = topic::times,
                .value = "written",
                .why = basis::certain,
                .alternatives = {"written", "afternoon"}};
  if (example != nullptr && !has_full_clock) {
    made.value = "afternoon";
    made.why = basis::guessed;
    made.reason = phrase(
      "file.afternoon-times",
      "The file has no 24-hour times, so kick-offs such as {written} are read as {meant}.",
      {{"written", example->to_string().substr(1)},
       {"meant", written_time{example->hour + midday, example->minute, std::nullopt}.to_string()}});
  }
  const auto* said = how.find(topic::times);
  const auto is_disproved = said != nullptr && said->is_remembered && has_full_clock;
  if (said == nullptr && made.why == basis::guessed)
    notes.push_back(made.reason);
  shifts_padded = said != nullptr;
  if ((is_disproved ? how.record(made).value : how.decide(made)) == "written")
    return 0;
  return has(last_evening_hour + 1, midday - 1) ? last_evening_hour - 1 : last_evening_hour;
}

} // namespace

std::optional<phrase> set_kick_offs(std::span<const written_kick_off> kick_offs,
                                    interpretation& how, std::vector<phrase>& notes) {
  const auto lacks_zone
    = [](const written_kick_off& x) { return !x.time.offset && x.match->time_zone.empty(); };
  const auto* said = how.find(topic::time_zone);
  std::string zone;
  if (said != nullptr || std::ranges::any_of(kick_offs, lacks_zone)) {
    const auto is_utc = std::ranges::any_of(kick_offs, &written_kick_off::is_utc);
    const auto value
      = how.decide({.about = topic::time_zone,
                    .value = is_utc ? "UTC" : "local",
                    .why = is_utc ? basis::certain : basis::guessed,
                    .reason = is_utc ? phrase{}
                                     : phrase("file.local-times",
                                              "The file names no time zone for its kick-offs.")});
    zone = value == "local" ? "" : iana_time_zone(value);
    if (zone.empty() && value != "local")
      return phrase(
        "file.unknown-time-zone",
        "{zone} is not a known time zone. Use a name such as Europe/London, or 'local'.",
        {{"zone", in_quotes(value)}});
  }
  if (kick_offs.empty() && how.find(topic::times) == nullptr)
    return std::nullopt;
  auto shifts_padded = false;
  const auto last_hour = decide_afternoon(kick_offs, shifts_padded, how, notes);
  for (const auto& x : kick_offs) {
    auto time = x.time;
    if (is_on_bare_clock(x) && time.hour > 0 && time.hour <= last_hour
        && (shifts_padded || !time.is_padded))
      time.hour += midday;
    x.match->time = time.to_string();
    if (lacks_zone(x) && (said != nullptr || x.is_utc))
      x.match->time_zone = zone;
    x.match->utc_offset = time.offset;
    if (!time.offset && x.match->time_zone == "UTC") {
      x.match->utc_offset = 0;
      x.match->time_zone.clear();
    }
  }
  return std::nullopt;
}

} // namespace touchline::league
