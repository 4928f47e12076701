#include "server/seasons/cup_family.hpp"

#include "actors/league/cups/cup_view.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"
#include "server/shared/formats/cup_output.hpp"
#include "server/shared/terminal/league_names.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <span>
#include <sstream>

namespace touchline::server {

namespace {

using nlohmann::json;
using result = tl::expected<reports::report, std::string>;

// -- reading --------------------------------------------------------------------------------------

result show_cups(shell::session& with, const shell::invocation&) {
  constexpr size_t narrowest = 10;
  reports::report out{json::array(), reports::text_table{{{"Cup", false, 0, "league"},
                                                          {"Season"},
                                                          {"Name", false, narrowest},
                                                          {"Teams", true},
                                                          {"Status", false, narrowest}},
                                                         {}}};
  const auto keys = known_leagues(with);
  if (!keys)
    return tl::unexpected{keys.error()};
  for (const auto& key : *keys) {
    const auto season = season_of(with, key, {});
    if (!season)
      return tl::unexpected{season.error()};
    const auto list = with.read<FixtureList>(about_season<FixtureListGet>(key, *season));
    if (!list)
      return tl::unexpected{list.error()};
    if (!list->rules().cup())
      continue;
    const auto cup = actors::whole_cup(*list);
    out.data.push_back({{"league", key},
                        {"season", *season},
                        {"name", cup.league_name()},
                        {"teams", cup.teams_size()},
                        {"winner", cup.winner()}});
    out.table->rows.push_back(
      {key, *season, cup.league_name(), std::to_string(cup.teams_size()), cup_status(cup)});
  }
  if (with.stopped())
    return tl::unexpected{std::string{"Stopped."}};
  if (out.data.empty())
    out.after = "There are no cups yet. Create one with `cup create`.\n";
  return out;
}

result show_cup(shell::session& with, const shell::invocation& how) {
  return read_season<Cup, CupGet>(with, how).map(
    [](const Cup& cup) { return bracket_report(cup); });
}

// -- changing -------------------------------------------------------------------------------------

/// Sends a command, and notes it in the audit log as `send` does.
template <class Command>
tl::expected<Cup, std::string> send_to_cup(shell::session& with, const Command& command) {
  constexpr size_t id_bytes = 16;
  const auto& info = *catalogue_data::find(number_of<Command>);
  const auto id = random_hex(id_bytes);
  const auto what = info.name + ' ' + command.league() + ' ' + command.season() + ", id " + id;
  const auto body = std::make_shared<const Command>(command);
  auto reply
    = command.preview() ? with.send(id, body, info) : with.send_audited(what, id, body, info);
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text})};
  add_clash_warnings(with.access(), info, command, reply.body);
  Cup out;
  if (!out.ParseFromString(reply.body))
    return tl::unexpected{std::string{"The reply is not a valid cup."}};
  return out;
}

reports::report cup_change_report(const Cup& cup, uint32_t stage, bool is_preview) {
  auto out = bracket_report(cup, stage);
  if (!is_preview)
    out.after.append(cup.text()).append("\n");
  for (const auto& warning : cup.warnings())
    out.after.append("Warning: ").append(warning.text()).append("\n");
  return out;
}

/// Each word is the key of a division, or the key or name of a team. No word means all divisions.
void add_cup_teams(const LeagueSeason& season, std::span<const std::string> words, CupCreate& out) {
  const auto add = [&out](const TeamRef& team) {
    auto& added = *out.add_teams();
    added.set_team(team.team());
    added.set_name(team.name());
  };
  std::map<std::string, std::vector<TeamRef>> known;
  for (const auto& entry : season.divisions())
    for (const auto& team : entry.list().teams()) {
      if (pyramid_of(entry.division().league()) != pyramid_of(out.league()))
        continue;
      known[team.team()] = known[team.name()] = {team};
      const auto& rules = entry.list().rules();
      if (entry.division().cup() || is_expelled(rules, team.team())
          || std::ranges::count(rules.withdrawn(), team.team(), &Withdrawal::team) > 0)
        continue;
      known[entry.division().league()].push_back(team);
      if (words.empty())
        add(team);
    }
  for (const auto& word : words) {
    TeamRef guest;
    guest.set_team(league::team_key(word));
    guest.set_name(word);
    std::ranges::for_each(known.try_emplace(word, std::vector{guest}).first->second, add);
  }
}

template <class Value>
tl::expected<Value, std::string> chosen_value(const shell::invocation& how,
                                              const std::string& option,
                                              const std::map<std::string, Value>& choices) {
  if (!how.has(option))
    return Value{};
  if (const auto found = choices.find(how.value(option)); found != choices.end())
    return found->second;
  std::string names;
  for (const auto& choice : choices)
    names.append(names.empty() ? "" : ", ").append(choice.first);
  return tl::unexpected{option + " must be one of " + names + ", not \"" + how.value(option)
                        + "\"."};
}

/// Too large a number is refused by the cup, and must not wrap round to a valid one.
uint32_t small_number(const shell::invocation& how, const std::string& option, uint32_t otherwise) {
  return static_cast<uint32_t>(
    std::min<uint64_t>(how.number(option, otherwise), std::numeric_limits<uint32_t>::max()));
}

tl::expected<CupFormat, std::string> cup_format_of(const shell::invocation& how) {
  const auto draw = chosen_value<DrawMethod>(how, "--draw",
                                             {{"each-round", DRAW_EACH_ROUND},
                                              {"bracket", DRAWN_BRACKET},
                                              {"seeded", SEEDED_BRACKET},
                                              {"reseeded", RESEEDED}});
  const auto ties = chosen_value<TieFormat>(
    how, "--ties", {{"one-match", ONE_MATCH}, {"replay", REPLAY}, {"two-legs", TWO_LEGS}});
  if (!draw || !ties)
    return tl::unexpected{draw ? ties.error() : draw.error()};
  CupFormat out;
  out.set_draw(*draw);
  out.mutable_rules()->set_format(*ties);
  out.mutable_rules()->set_extra_time(how.has("--extra-time"));
  out.set_third_place(how.has("--third-place"));
  out.set_plate(how.has("--plate"));
  out.set_every_place(how.has("--every-place"));
  if (how.has("--groups")) {
    auto& groups = *out.add_rounds()->mutable_groups();
    groups.set_count(small_number(how, "--groups", 0));
    groups.set_advance(small_number(how, "--advance", 2));
  } else if (how.has("--advance")) {
    return tl::unexpected{std::string{"--advance needs --groups."}};
  }
  return out;
}

result create_cup(shell::session& with, const shell::invocation& how) {
  constexpr size_t first_team = 3;
  const auto format = cup_format_of(how);
  if (!format)
    return tl::unexpected{format.error()};
  auto command = about_season<CupCreate>(how.argument(0), how.argument(1));
  // Each argument is a division or a team.
  season_focus focus;
  for (const auto& x : std::span{how.arguments}.subspan(first_team)) {
    focus.competitions.push_back(x);
    focus.teams.push_back(league::team_key(x));
  }
  const auto season = read_league_season(with.access(), std::string{pyramid_of(command.league())},
                                         command.season(), focus);
  if (!season)
    return tl::unexpected{with.explain(season.error())};
  add_cup_teams(*season, std::span{how.arguments}.subspan(first_team), command);
  command.set_league_name(how.argument(2));
  *command.mutable_format() = *format;
  command.mutable_rules()->set_time_zone(season->league().settings().time_zone());
  command.set_start(how.value("--start"));
  command.set_end(how.value("--end"));
  command.set_preview(how.has("--preview"));
  return send_to_cup(with, command).map([&command](const Cup& cup) {
    auto out = cup_change_report(cup, 0, command.preview());
    if (command.preview())
      out.after += "This is a preview. Leave out --preview to create the cup.\n";
    return out;
  });
}

/// Reads "ash:bay,cove:dale".
tl::expected<void, std::string> add_typed_ties(const std::string& text, CupDraw& out) {
  std::istringstream list{text};
  for (std::string tie; std::getline(list, tie, ',');) {
    const auto colon = tie.find(':');
    if (colon == std::string::npos)
      return tl::unexpected{'"' + tie + "\" is not a tie. Write the two teams' keys as HOME:AWAY."};
    auto& added = *out.add_ties();
    added.set_home(tie.substr(0, colon));
    added.set_away(tie.substr(colon + 1));
  }
  return {};
}

result draw_cup_round(shell::session& with, const shell::invocation& how) {
  const auto season = season_of(with, how.argument(0), how.argument(1));
  if (!season)
    return tl::unexpected{season.error()};
  auto command = about_season<CupDraw>(how.argument(0), *season);
  if (const auto typed = add_typed_ties(how.value("--ties"), command); !typed)
    return tl::unexpected{typed.error()};
  const auto before = with.read<Cup>(about_season<CupGet>(command.league(), *season));
  if (!before)
    return tl::unexpected{before.error()};
  const auto next = std::ranges::find(before->stages(), true, &CupStage::ready_to_draw);
  command.set_stage(
    small_number(how, "--round", next == before->stages().end() ? 0 : next->stage()));
  if (how.has("--seed"))
    command.set_seed(how.number("--seed", 0));
  command.set_preview(how.has("--preview"));
  return send_to_cup(with, command).map([&command](const Cup& cup) {
    auto out = cup_change_report(cup, command.stage(), command.preview());
    const auto drawn = std::ranges::find(cup.stages(), command.stage(), &CupStage::stage);
    if (command.preview() && drawn != cup.stages().end() && drawn->has_seed())
      out.after += "This is a preview. To make this draw, replace --preview with --seed "
                   + std::to_string(drawn->seed()) + ".\n";
    else if (command.preview())
      out.after += "This is a preview. Leave out --preview to record the draw.\n";
    return out;
  });
}

} // namespace

std::vector<shell::command> cup_family() {
  return {
    {"cups", {}, {}, "List the cups and how far they have got", "", "cups", nullptr, show_cups},
    {"cup",
     {{"CUP", league_word}, {"SEASON", season_word, false}},
     {},
     "Show a cup's rounds, ties and winner",
     "SEASON defaults to the current or most recent season. `table` shows the groups' tables.",
     "cup en.101",
     nullptr,
     show_cup}};
}

std::vector<shell::command> cup_action_family() {
  const shell::parameter cup{"CUP", league_word};
  const shell::option preview{"--preview", "", shell::word_kind::text,
                              "show the outcome without saving it"};
  return {
    {"cup create",
     {cup, {"SEASON", season_word}, {"NAME"}, {"TEAM", team_word, false, true}},
     {{"--start", "DATE", shell::word_kind::text, "date of the first round"},
      {"--end", "DATE", shell::word_kind::text, "date of the final (default: one round a week)"},
      {"--draw", "HOW", shell::word_kind::text,
       "each-round (default), bracket, seeded or reseeded"},
      {"--ties", "HOW", shell::word_kind::text, "one-match (default), replay or two-legs"},
      {"--extra-time", "", shell::word_kind::text, "play extra time before penalties"},
      {"--groups", "N", shell::word_kind::number, "start with this many groups"},
      {"--advance", "N", shell::word_kind::number,
       "teams that qualify from each group (default: 2)"},
      {"--third-place", "", shell::word_kind::text, "add a third-place match"},
      {"--plate", "", shell::word_kind::text, "add a plate for the first round's losers"},
      {"--every-place", "", shell::word_kind::text,
       "let the teams that go out play for every place"},
      preview},
     "Create a cup",
     "CUP is the league's key, a dot and an unused number, such as en.101. Each TEAM is a\n"
     "division's key, a team's key or name, or the name of a guest, best seed first. By default,\n"
     "all of the league's teams enter. For other formats, use `send cup.create`.",
     R"(cup create en.101 2022-23 "League Cup" en.1 "Harbour Town" --start 2022-09-20)",
     nullptr,
     create_cup},
    {"cup draw",
     {cup, {"SEASON", season_word, false}},
     {{"--round", "N", shell::word_kind::number,
       "the round's number (default: the next to be drawn)"},
      {"--seed", "N", shell::word_kind::number, "random seed (default: a new one)"},
      {"--ties", "LIST", shell::word_kind::text, "a draw made by hand, such as ash:bay,cove:dale"},
      preview},
     "Draw a round of a cup",
     "Teams that --ties does not list have byes. To cancel a draw, use `send cup.canceldraw`.",
     "cup draw en.101 --preview",
     nullptr,
     draw_cup_round}};
}

} // namespace touchline::server
