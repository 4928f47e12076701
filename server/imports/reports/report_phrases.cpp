#include "server/imports/reports/report_phrases.hpp"

namespace touchline::nodes {

phrase reported_state(FixtureState state) {
  if (state == POSTPONED)
    return phrase("import.postponed", "postponed");
  return state == VOID ? phrase("import.void", "void") : phrase("import.abandoned", "abandoned");
}

phrase reported_no_result() {
  return phrase("import.no-result", "no result");
}

phrase reported_place(const std::string& date, const std::string& time, const std::string& ground) {
  auto details = time.empty() ? std::string{} : ' ' + time;
  if (!ground.empty())
    details += ", " + ground;
  if (date.empty())
    return phrase("import.no-date", "no date{details}", {{"details", details}});
  return phrase("import.date", "{date, date}{details}", {{"date", date}, {"details", details}});
}

phrase reported_other_name(const std::string& name, const std::string& team) {
  return phrase("import.other-name", "{name} is treated as {team}",
                {{"name", name}, {"team", team}});
}

phrase reported_new_team(const phrase& question) {
  return phrase("import.assumed-new-team", "{question} It is treated as a new team.",
                {{"question", question}});
}

phrase reported_no_time_zone() {
  return phrase(
    "import.no-time-zone",
    "The file gives times in UTC, with an offset or in several time zones, but the season has no "
    "time zone, so they are not converted. Set the season's time zone, then import the file "
    "again.");
}

} // namespace touchline::nodes
