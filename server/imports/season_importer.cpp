#include "server/imports/season_importer.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/cups/cup_import_planner.hpp"
#include "server/imports/import_limits.hpp"
#include "server/imports/plan_sender.hpp"
#include "server/imports/rehearsal.hpp"
#include "server/imports/reports/import_clashes.hpp"
#include "server/imports/season_undo.hpp"
#include "server/seasons/league_season.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

/// The same command in another state of the season is another command.
std::string scope_of(const known_season& known) {
  return digest_of(known.teams.value_or(Aliases{}).SerializeAsString()
                   + known.list.value_or(FixtureList{}).SerializeAsString()
                   + known.imports.value_or(Imports{}).SerializeAsString());
}

/// Every import has its own ID, except that a file continues its import if that was interrupted.
void name_import(const known_season& known, season_update& plan) {
  plan.scope = scope_of(known);
  if (const auto* begun = known.unfinished_import();
      begun != nullptr && begun->file() == plan.record.file())
    return plan.record.set_import(begun->import());
  plan.record.set_import(
    digest_of(plan.scope + plan.fingerprint() + plan.record.SerializeAsString()));
  if (known.list)
    *plan.record.mutable_rules_before() = known.list->rules();
}

/// The key of the league's cup of that name, or else the first free one.
std::string key_for_cup(const League& league, const std::string& pyramid, const std::string& name) {
  for (const auto& x : league.cups())
    if (league::name_words(x.name()) == league::name_words(name))
      return x.league();
  constexpr int first_cup_number = 101;
  for (auto number = first_cup_number;; ++number)
    if (auto key = pyramid + '.' + std::to_string(number);
        std::ranges::count(league.divisions(), key, &Division::league) == 0
        && std::ranges::count(league.cups(), key, &Division::league) == 0)
      return key;
}

} // namespace

season_importer::season_importer(league_access& access, double per_second, progress& display,
                                 std::function<bool()> stop)
  : access_{access},
    client_{access},
    pace_{per_second},
    display_{display},
    stop_{std::move(stop)} {}

tl::expected<void, refusal> season_importer::place_in_league(const league::season_file& file,
                                                             destination& to) {
  auto& target = to.target;
  const std::string pyramid{pyramid_of(target.league)};
  const auto league = read_league(access_, pyramid);
  if (!league)
    return tl::unexpected{league.error()};
  const auto& list = to.known.list;
  target.time_zone = list ? actors::time_zone_of(list->rules()) : league->settings().time_zone();
  const auto names_division
    = !file.cup->division.empty() || (target.league == pyramid && !league->divisions().empty())
      || std::ranges::count(league->divisions(), target.league, &Division::league) > 0;
  if (list ? !list->has_cup() : names_division) {
    target.league = key_for_cup(*league, pyramid, file.league);
    auto known = read_known_season(client_, target.league, target.season);
    if (!known)
      return tl::unexpected{known.error()};
    to.known = std::move(*known);
  }
  // Any of the league's teams can enter.
  Aliases all = to.known.teams.value_or(Aliases{});
  std::set<std::string> keys;
  for (const auto& x : all.teams())
    keys.insert(x.team());
  for (const auto* competitions : {&league->divisions(), &league->cups()})
    for (const auto& competition : *competitions) {
      if (pyramid_of(competition.league()) != pyramid)
        continue;
      AliasList question;
      question.set_league(competition.league());
      const auto teams = client_.read<Aliases>(std::move(question));
      if (!teams)
        return tl::unexpected{teams.error()};
      for (const auto& x : teams->teams())
        if (keys.insert(x.team()).second)
          *all.add_teams() = x;
    }
  to.known.teams = std::move(all);
  return {};
}

tl::expected<season_importer::destination, refusal> season_importer::find_destination(
  const league::season_file& file, const import_choice& choice) {
  auto target = target_of(file, choice);
  if (!target)
    return tl::unexpected{refusal{INVALID_ARGUMENT, target.error()}};
  auto known = read_known_season(client_, target->league, target->season);
  if (!known)
    return tl::unexpected{known.error()};
  const auto is_cup_there = known->list && known->list->has_cup();
  destination out{std::move(*target), std::move(*known), file.cup || is_cup_there};
  if (file.cup)
    if (auto done = place_in_league(file, out); !done)
      return tl::unexpected{done.error()};
  return out;
}

tl::expected<season_update, refusal> season_importer::preview(const league::season_file& file,
                                                              const import_choice& choice,
                                                              const std::string& file_name) {
  const auto to = find_destination(file, choice);
  if (!to)
    return tl::unexpected{to.error()};
  auto plan = to->is_cup ? plan_cup_import(file, to->target, to->known, choice, file_name)
                         : plan_update(file, to->target, to->known, choice, file_name);
  if (!plan)
    return plan;
  name_import(to->known, *plan);
  if (auto wrong = check_season_limits(access_, *plan, to->known))
    return tl::unexpected{std::move(*wrong)};
  return plan;
}

tl::expected<season_update, refusal> season_importer::apply(season_update plan) {
  if (!plan.report.questions.empty())
    return plan;
  if (auto done = send_plan(plan, {client_, pace_, display_, stop_}); !done)
    return tl::unexpected{done.error()};
  if (!plan.cup)
    return plan;
  CupGet question;
  question.set_league(plan.league);
  question.set_season(plan.season);
  auto cup = client_.read<Cup>(std::move(question));
  if (!cup)
    return tl::unexpected{cup.error()};
  plan.cup = std::move(*cup);
  return plan;
}

tl::expected<season_update, refusal> season_importer::import(const league::season_file& file,
                                                             const import_choice& choice,
                                                             const std::string& file_name) {
  return preview(file, choice, file_name).and_then(std::bind_front(&season_importer::apply, this));
}

tl::expected<played_season, refusal> season_importer::replay(
  const league::season_file& file, const import_choice& choice, const std::string& file_name,
  const std::vector<SponsorCreate>& sponsors, const LeagueRules& rules) {
  auto under_rules = choice;
  under_rules.own_league = true;
  auto plan = preview(file, under_rules, file_name);
  if (!plan)
    return tl::unexpected{plan.error()};
  if (!plan->report.questions.empty())
    return tl::unexpected{refusal{INVALID_ARGUMENT, plan->report.questions.front()}};
  if (plan->other_result && !choice.keep_recorded)
    return tl::unexpected{*plan->other_result};
  const auto is_cup = plan->cup.has_value();
  if (!is_cup)
    if (auto done = prepare(plan->league, sponsors, rules); !done)
      return tl::unexpected{done.error()};
  auto update = apply(std::move(*plan));
  if (!update)
    return tl::unexpected{update.error()};
  played_season out;
  out.played_now = static_cast<uint32_t>(update->report.results.size());
  out.recorded_before = update->report.known_results;
  out.report = std::move(update->report);
  out.cup = std::move(update->cup);
  if (is_cup)
    return out;
  LeagueTableGet table;
  table.set_league(update->league);
  table.set_season(update->season);
  auto rows = client_.read<LeagueTable>(std::move(table));
  SponsorList deals;
  deals.set_league(update->league);
  auto paid = client_.read<Sponsors>(std::move(deals));
  if (!rows || !paid)
    return tl::unexpected{rows ? paid.error() : rows.error()};
  out.table = std::move(*rows);
  out.sponsors = std::move(*paid);
  return out;
}

tl::expected<void, refusal> season_importer::prepare(const std::string& league,
                                                     const std::vector<SponsorCreate>& sponsors,
                                                     const LeagueRules& rules) {
  for (auto message : sponsors) {
    message.set_league(league);
    client_.post(league, std::move(message), [this](const answer& reply) {
      // A league that has played before has its sponsors.
      if (!reply.ok() && reply.code != ALREADY_EXISTS)
        client_.fail({reply.code, reply.text});
    });
  }
  if (auto done = client_.finish(); !done)
    return done;
  TeamList query;
  query.set_league(league);
  auto known = client_.read<Teams>(std::move(query));
  if (!known && known.error().code != NOT_FOUND)
    return tl::unexpected{known.error()};
  if (known && known->rules().SerializeAsString() == rules.SerializeAsString())
    return {};
  LeagueConfigure message;
  message.set_league(league);
  *message.mutable_rules() = rules;
  client_.send(league, std::move(message));
  return client_.finish();
}

tl::expected<update_report, refusal> season_importer::undo(const std::string& league,
                                                           const std::string& season,
                                                           const std::string& import) {
  auto known = read_known_season(client_, league, season);
  if (!known)
    return tl::unexpected{known.error()};
  if (!known->list || !known->imports || known->imports->imports().empty())
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("import.nothing-to-undo",
                                "Season {season} of {division, division} has no import to undo.",
                                {{"season", season}, {"division", league}})}};
  const auto& all = known->imports->imports();
  auto at
    = import.empty() ? std::prev(all.end()) : std::ranges::find(all, import, &SeasonImport::import);
  if (at == all.end())
    return tl::unexpected{refusal{
      NOT_FOUND, phrase("import.not-found",
                        "Season {season} of {division, division} has no import with the ID {id}.",
                        {{"season", season}, {"division", league}, {"id", import}})}};
  auto plan = read_season_state(access_, league, season).and_then([&at](auto state) {
    return plan_undo(std::move(state), *at);
  });
  if (!plan)
    return tl::unexpected{plan.error()};
  plan->scope = scope_of(*known);
  progress silent{nullptr};
  if (auto done = send_plan(*plan, {client_, pace_, silent, stop_}); !done)
    return tl::unexpected{done.error()};
  if (!std::holds_alternative<SeasonRemove>(plan->opening.back()))
    add_clash_notes_after_undo(access_, *plan);
  return std::move(plan->report);
}

} // namespace touchline::nodes
