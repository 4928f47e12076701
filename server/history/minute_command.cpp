#include "server/history/minute_command.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/shell/command_families.hpp"
#include "server/history/minute_book.hpp"
#include "server/shared/terminal/league_names.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

using nlohmann::json;
using result = tl::expected<reports::report, std::string>;

constexpr uint64_t usual_minutes = 100;

/// Whether a word is an address and not a league: addresses begin with the kind of an entity.
bool is_address(const std::string& word) {
  auto kind = kind_of(word);
  return word.find('/') != std::string::npos
         && std::ranges::any_of(catalogue_data::messages(), [kind](auto& message) {
              return std::ranges::any_of(message.receivers,
                                         [kind](auto& x) { return x.kind == kind; });
            });
}

json minute_json(const minute& x) {
  json out{{"position", x.position}, {"handled_ms", x.handled_ms}, {"text", x.text}};
  if (!x.by.account().empty())
    out["by"] = x.by.account();
  if (!x.by.from().empty())
    out["from"] = x.by.from();
  if (!x.reason.empty())
    out["reason"] = x.reason;
  if (x.match > 0)
    out["match"] = x.match;
  if (!x.teams.empty())
    out["teams"] = x.teams;
  return out;
}

/// The account, or what a certificate names.
std::string name_of(const Origin& by) {
  constexpr std::string_view certificate = "certificate:";
  const auto& who = by.account().empty() ? by.from() : by.account();
  return who.starts_with(certificate) ? who.substr(certificate.size()) : who;
}

/// "sunday" or "sunday/2026-27".
result show_minutes(shell::session& with, const shell::invocation& how) {
  const auto& word = how.argument(0);
  auto slash = std::min(word.find('/'), word.size());
  auto league = word.substr(0, slash);
  auto season = season_of(with, league, word.substr(std::min(slash + 1, word.size())));
  if (!season)
    return tl::unexpected{season.error()};
  minute_filter wanted;
  wanted.match = static_cast<uint32_t>(how.number("--match", 0));
  wanted.team = how.value("--team");
  wanted.limit = std::clamp<uint64_t>(how.number("--limit", usual_minutes), 1, max_minutes);
  history_reader reader{with.store()};
  auto minutes = read_minutes(reader, "fixture-manager/" + league + '/' + *season, wanted);
  if (!minutes)
    return tl::unexpected{with.explain(minutes.error())};
  reports::report out{
    json::array(),
    reports::text_table{
      {{"When (UTC)", false, 12}, {"Who", false, 8}, {"What", false, 24}, {"Why", false, 12}}, {}}};
  for (auto& x : minutes->minutes) {
    out.data.push_back(minute_json(x));
    out.table->rows.push_back({nodes::time_text(x.handled_ms), name_of(x.by), x.text, x.reason});
  }
  if (minutes->minutes.empty())
    out.after = "There are no matching changes in " + league + ' ' + *season + ".\n";
  return out;
}

result show_minutes_or_records(shell::session& with, const shell::invocation& how) {
  if (!is_address(how.argument(0)))
    return show_minutes(with, how);
  if (how.has("--match") || how.has("--team"))
    return tl::unexpected{
      std::string{"--match and --team need a division, as in `history sunday --match 3`."}};
  return shell::show_history(with, how);
}

} // namespace

void add_minute_book(shell::command& history) {
  history.options.insert(
    std::ranges::find(history.options, "--limit", &shell::option::name),
    {{"--match", "N", shell::word_kind::number,
      "for a division: show only the match with this number"},
     {"--team", "TEAM", shell::word_kind::text, "for a division: show only this team"}});
  history.summary = "Show a division's change history, or an entity's records";
  history.help
    = "Give a division's key for its current season (`history sunday`), add a season for another\n"
      "one (`history sunday/2026-27`), or give an entity's address. The newest 100 entries are\n"
      "shown by default. `at ADDRESS N` shows the state after record N, and `flow ID` shows the\n"
      "other records of the same flow.";
  history.example = "history sunday --match 3";
  history.run = show_minutes_or_records;
}

} // namespace touchline::server
