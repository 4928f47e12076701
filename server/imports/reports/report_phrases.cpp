#include "server/imports/reports/report_phrases.hpp"

#include "actors/league/season_phrases.hpp"

namespace touchline::server {

phrase reported_outcome(const Fixture& match) {
  if (match.has_score())
    return actors::score_phrase(match.score());
  if (match.state() == POSTPONED)
    return phrase("import.postponed", "postponed");
  if (match.state() == ABANDONED)
    return phrase("import.abandoned", "abandoned");
  return match.state() == VOID ? phrase("import.void", "void")
                               : phrase("import.no-result", "no result");
}

phrase reported_slot(const MatchSlot& slot) {
  const auto& date = slot.date();
  auto details = slot.time().empty() ? std::string{} : ' ' + slot.time();
  for (const auto* part : {&slot.ground(), &slot.pitch()})
    if (!part->empty())
      details += ", " + *part;
  if (date.empty())
    return phrase("import.no-date", "no date{details}", {{"details", details}});
  return phrase("import.date", "{date, date}{details}", {{"date", date}, {"details", details}});
}

phrase reported_new_team(const phrase& question) {
  return phrase("import.assumed-new-team", "{question} It is treated as a new team.",
                {{"question", question}});
}

league::import_error refused_command(const phrase& label, const phrase& why) {
  return {league::import_code::in_doubt, label + ": " + why, 0, 0, label, why};
}

phrase reported_no_time_zone() {
  return phrase(
    "import.no-time-zone",
    "The file gives times in UTC, with an offset or in several time zones, but the season has no "
    "time zone, so they are not converted. Set the season's time zone, then import the file "
    "again.");
}

} // namespace touchline::server
