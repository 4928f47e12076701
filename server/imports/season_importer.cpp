#include "server/imports/season_importer.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/cups/cup_import_planner.hpp"
#include "server/imports/cups/cup_sender.hpp"
#include "server/imports/import_limits.hpp"
#include "server/imports/reports/import_clashes.hpp"
#include "server/seasons/league_season.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <xxhash.h>

namespace touchline::nodes {

namespace {

std::string digits_of(uint64_t number) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out;
  for (size_t i = 0; i < 16; ++i)
    out += digits[number >> (4 * i) & 0xf];
  return out;
}

/// The id of an import: the same file says the same.
std::string id_of(const league::season_file& file) {
  std::string text = file.league + '|' + file.season + file.exported;
  for (auto& x : file.matches) {
    text += '|' + file.teams[x.home].name + '|' + file.teams[x.away].name + '|' + x.date.to_string()
            + '|' + x.time + '|' + std::to_string(static_cast<int>(x.status));
    if (x.full_time)
      text += '|' + std::to_string(x.full_time->home) + '-' + std::to_string(x.full_time->away);
  }
  return digits_of(XXH3_64bits(text.data(), text.size()));
}

/// What was said of a match at one time may be said again at another, and is another command then.
std::string scope_of(const std::string& season, const known_season& known) {
  uint64_t changes = known.list ? known.list->cup().revision() : 0;
  if (!known.imports)
    return season + '/' + std::to_string(changes);
  for (auto& x : known.imports->fixtures())
    changes += 1 + x.revision();
  const auto undone = known.imports->undone_imports();
  const auto removals = known.imports->removals();
  return season + '/' + std::to_string(changes)
         + (removals > 0 ? '/' + std::to_string(removals) : std::string{})
         + (undone > 0 ? "/undone-" + std::to_string(undone) : std::string{});
}

phrase numbered_match(uint32_t number) {
  return phrase("import.match-number", "match {number}", {{"number", number}});
}

/// "Ash v Bay 2-1".
phrase label_of(const match_change& x) {
  if (x.after.json().empty())
    return x.match + (x.after.empty() ? "" : ' ' + x.after);
  return phrase("import.match-change", "{match} {change}",
                {{"match", x.match}, {"change", x.after}});
}

/// What the league has refused did not happen to the match.
void tell_refusal(uint32_t number, const phrase& label, const phrase& why, season_update& plan) {
  auto& report = plan.report;
  // The file's word is new again next time.
  auto& said = *plan.said.mutable_said();
  if (auto at = std::ranges::find(said, number, &Fixture::number); at != said.end())
    said.erase(at);
  for (auto* list : {&report.moved, &report.called_off, &report.results, &report.corrected})
    std::erase_if(*list, [number](auto& x) { return x.number == number; });
  report.left_out.push_back({league::import_code::in_doubt, label + ": " + why, 0, 0, label, why});
}

/// Adds what a further plan of an import did. The first one has only announced the matches after a
/// split, and how the league had drawn them is of no interest.
void add_report(const season_update& next, update_report& to) {
  const auto is_announced = [](const match_change& x) { return x.number == 0; };
  const auto add
    = [](auto& list, const auto& more) { list.insert(list.end(), more.begin(), more.end()); };
  if (const auto count = std::erase_if(to.new_matches, is_announced); count > 0) {
    add(to.new_matches, next.after_split);
    if (next.after_split.empty())
      to.notes.push_back(
        phrase("import.after-split",
               "{count, plural, one {# match after the split is} other {# matches after the split "
               "are}} skipped until every match before the split has a result.",
               {{"count", count}}));
  }
  add(to.results, next.report.results);
  std::erase_if(to.results, is_announced);
  for (auto& x : next.report.called_off)
    if (std::ranges::count(next.removed, x.number, &FixtureRemove::number) == 0)
      to.called_off.push_back(x);
  for (auto& x : next.report.left_out)
    if (std::ranges::count(to.left_out, x.message, &league::import_error::message) == 0)
      to.left_out.push_back(x);
  for (auto& x : next.report.notes)
    if (std::ranges::count(to.notes, x) == 0)
      to.notes.push_back(x);
}

/// Whether there will be something to take back.
bool changes_season(const season_update& plan) {
  return !plan.record.before().empty() || !plan.record.added().empty() || !plan.rules.empty()
         || !plan.adjustments.empty() || !plan.leaving.empty() || plan.end;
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

Aliases without_aliases(const Teams& teams) {
  Aliases out;
  for (auto& x : teams.teams()) {
    auto& names = *out.add_teams();
    names.set_team(x.team());
    names.set_name(x.name());
  }
  return out;
}

} // namespace

season_importer::season_importer(league_access& access, double per_second, progress& display,
                                 std::function<bool()> stop)
  : access_{access},
    client_{access},
    pace_{per_second},
    display_{display},
    stop_{std::move(stop)} {}

template <class Message>
void season_importer::send(const season_update& plan, Message message) {
  message.set_league(plan.league);
  client_.send(scope_, std::move(message));
}

template <class Message>
void season_importer::remember(const season_update& plan, Message message) {
  message.set_league(plan.league);
  client_.post(scope_, std::move(message), [this](const answer& reply) {
    if (reply.code == UNSUPPORTED)
      is_upgrading_ = true;
    else if (!reply.ok())
      client_.fail({reply.code, reply.text});
  });
}

template <class Message>
void season_importer::send_match(season_update& plan, Message message, const phrase& label) {
  message.set_league(plan.league);
  message.set_season(plan.season);
  // Points are about a team, and no match.
  uint32_t number = 0;
  if constexpr (requires { message.number(); })
    number = message.number();
  constexpr auto is_restore = std::is_same_v<Message, SeasonRestore>;
  if constexpr (is_restore)
    number = message.matches(0).fixture().number();
  // The previous release knows a match by its teams.
  if constexpr (std::is_same_v<Message, ResultCreate> || std::is_same_v<Message, ResultCorrect>)
    if (is_upgrading_ && !message.home().empty())
      message.clear_number();
  client_.post(scope_, std::move(message), [this, &plan, label, number](const answer& reply) {
    // An import must not be forgotten while an unfinished upgrade keeps its matches as they are.
    if (reply.code == UNAVAILABLE || reply.code == OVERLOADED
        || (is_restore && reply.code == UNSUPPORTED))
      client_.fail({reply.code, reply.text});
    else if (!reply.ok())
      tell_refusal(number, label, reply.text, plan);
    display_.advance(label);
  });
}

template <class Message>
void season_importer::send_each(season_update& plan, const std::vector<Message>& messages) {
  for (auto& x : messages)
    send_match(plan, x, numbered_match(x.number()));
  client_.wait();
}

tl::expected<known_season, refusal> season_importer::read_known(const std::string& league,
                                                                const std::string& season) {
  known_season out;
  auto read = [this](auto message, auto& into) -> tl::expected<void, refusal> {
    using reply = typename std::decay_t<decltype(into)>::value_type;
    auto answer = client_.read<reply>(std::move(message));
    if (answer)
      into = std::move(*answer);
    else if (answer.error().code == UNSUPPORTED)
      is_upgrading_ = true;
    else if (answer.error().code != NOT_FOUND)
      return tl::unexpected{answer.error()};
    return {};
  };
  AliasList teams;
  teams.set_league(league);
  if (auto done = read(std::move(teams), out.teams); !done)
    return tl::unexpected{done.error()};
  FixtureListGet list;
  list.set_league(league);
  list.set_season(season);
  if (auto done = read(std::move(list), out.list); !done)
    return tl::unexpected{done.error()};
  ImportList imports;
  imports.set_league(league);
  imports.set_season(season);
  if (auto done = read(std::move(imports), out.imports); !done)
    return tl::unexpected{done.error()};
  if (!is_upgrading_)
    return out;
  // A leader of the previous release has neither aliases nor imports.
  if (out.list && !out.imports)
    *out.imports.emplace().mutable_fixtures() = out.list->fixtures();
  TeamList members;
  members.set_league(league);
  std::optional<Teams> named;
  if (auto done = read(std::move(members), named); !done)
    return tl::unexpected{done.error()};
  if (named)
    out.teams = without_aliases(*named);
  return out;
}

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
    auto known = read_known(target.league, target.season);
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
  auto known = read_known(target->league, target->season);
  if (!known)
    return tl::unexpected{known.error()};
  const auto is_cup_there = known->list && known->list->has_cup();
  destination out{std::move(*target), std::move(*known), file.cup || is_cup_there};
  if (file.cup)
    if (auto done = place_in_league(file, out); !done)
      return tl::unexpected{done.error()};
  scope_ = scope_of(out.target.season, out.known);
  return out;
}

tl::expected<season_update, refusal> season_importer::preview(const league::season_file& file,
                                                              const import_choice& choice,
                                                              const std::string& file_name) {
  const auto to = find_destination(file, choice);
  if (!to)
    return tl::unexpected{to.error()};
  if (to->is_cup) {
    auto cup = plan_cup_import(file, to->target, to->known, choice, file_name);
    if (auto excess = cup ? check_cup_limits(*cup) : std::nullopt)
      return tl::unexpected{std::move(*excess)};
    return std::move(cup).map(preview_cup);
  }
  auto plan = plan_update(file, to->target, to->known, choice, id_of(file), file_name);
  if (to->known.list)
    *plan.record.mutable_rules_before() = to->known.list->rules();
  if (auto excess = check_season_limits(plan, to->known))
    return tl::unexpected{std::move(*excess)};
  return plan;
}

tl::expected<season_update, refusal> season_importer::import_cup(const league::season_file& file,
                                                                 const import_choice& choice,
                                                                 const std::string& file_name) {
  const auto run = [&]() -> tl::expected<season_update, refusal> {
    const auto to = find_destination(file, choice);
    if (!to)
      return tl::unexpected{to.error()};
    auto plan = plan_cup_import(file, to->target, to->known, choice, file_name);
    if (!plan)
      return tl::unexpected{plan.error()};
    return send_cup(std::move(*plan), {client_, pace_, display_, stop_, scope_, id_of(file)});
  };
  auto done = run();
  if (!done || !done->goes_on)
    return done;
  // The corrections may have made the cup's later rounds those of the file.
  auto rest = run();
  if (rest) {
    auto& report = rest->report;
    report.corrected = std::move(done->report.corrected);
    for (const auto list :
         {&update_report::new_matches, &update_report::moved, &update_report::results})
      (report.*list)
        .insert((report.*list).begin(), (done->report.*list).begin(), (done->report.*list).end());
    rest->changes_cup = true;
  }
  return rest;
}

tl::expected<season_update, refusal> season_importer::import(const league::season_file& file,
                                                             const import_choice& choice,
                                                             const std::string& file_name) {
  auto plan = preview(file, choice, file_name);
  if (!plan || !plan->report.questions.empty())
    return plan;
  if (plan->cup)
    return import_cup(file, choice, file_name);
  return carry_out(std::move(*plan), file, choice);
}

tl::expected<season_update, refusal> season_importer::carry_out(season_update plan,
                                                                const league::season_file& file,
                                                                const import_choice& choice) {
  if (auto done = send_plan(plan); !done)
    return tl::unexpected{done.error()};
  // The new teams are the league's now.
  auto again = choice;
  std::erase_if(again.teams, [](auto& x) { return x.second.empty(); });
  while (plan.goes_on) {
    auto next = preview(file, again, plan.record.file());
    if (!next)
      return next;
    const auto has_drawn = next->fixtures_before > plan.fixtures_after;
    if (has_drawn) {
      // What the league drew came with this import, and goes with it.
      for (auto number = plan.fixtures_after + 1; number <= next->fixtures_before; ++number)
        next->record.add_added(number);
      if (auto done = send_plan(*next); !done)
        return tl::unexpected{done.error()};
      plan.waiting = std::move(next->waiting);
    } else {
      *next = {};
    }
    add_report(*next, plan.report);
    plan.results.insert(plan.results.end(), next->results.begin(), next->results.end());
    plan.fixtures_after = next->fixtures_after;
    plan.goes_on = next->goes_on;
  }
  std::ranges::move(std::exchange(plan.waiting, {}), std::back_inserter(plan.report.skipped));
  return plan;
}

tl::expected<void, refusal> season_importer::send_plan(season_update& plan) {
  if (auto done = open(plan); !done)
    return done;
  if (auto done = send_matches(plan); !done)
    return done;
  if (is_upgrading_ && !plan.is_empty())
    plan.report.notes.push_back(
      phrase("import.no-undo",
             "This import cannot be undone in one step, because a server upgrade is in progress."));
  return client_.settle();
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
  auto update = is_cup ? import_cup(file, under_rules, file_name)
                       : carry_out(std::move(*plan), file, under_rules);
  if (!update)
    return tl::unexpected{update.error()};
  played_season out;
  out.played_now
    = static_cast<uint32_t>(is_cup ? update->report.results.size() : update->results.size());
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

/// Teams, the list, and what the season was before.
tl::expected<void, refusal> season_importer::open(const season_update& plan) {
  for (auto& x : plan.teams)
    send(plan, x);
  if (auto done = client_.finish(); !done)
    return done;
  for (auto& x : plan.aliases)
    remember(plan, x);
  if (auto done = client_.finish(); !done)
    return done;
  for (auto& x : plan.rules) {
    send(plan, x);
    if (auto done = client_.finish(); !done)
      return done;
  }
  if (plan.list)
    send(plan, *plan.list);
  if (auto done = client_.finish(); !done)
    return done;
  // New matches get their numbers one after the other.
  for (auto x : plan.additions) {
    x.set_season(plan.season);
    send(plan, std::move(x));
    if (auto done = client_.finish(); !done)
      return done;
  }
  if (changes_season(plan)) {
    auto record = plan.record;
    record.set_season(plan.season);
    remember(plan, std::move(record));
  }
  return client_.finish();
}

tl::expected<void, refusal> season_importer::send_matches(season_update& plan) {
  std::map<uint32_t, phrase> labels;
  for (auto* list : {&plan.report.results, &plan.report.corrected, &plan.report.called_off})
    for (auto& x : *list)
      labels[x.number] = label_of(x);
  const auto count = plan.results.size() + plan.corrections.size() + plan.called_off.size()
                     + plan.adjustments.size() + plan.withdrawn.size() + plan.removed.size()
                     + plan.moves.size() + plan.leaving.size() + (plan.end ? 1 : 0);
  display_.begin(league::season_title(plan.league_name, plan.season),
                 plan.report.known_results + static_cast<uint32_t>(count),
                 plan.report.known_results);
  pace_.begin();
  send_each(plan, plan.withdrawn);
  send_each(plan, plan.removed);
  send_each(plan, plan.moves);
  for (auto& x : plan.adjustments)
    send_match(
      plan, x,
      phrase("import.points-label", "points adjustment for {team, team}", {{"team", x.team()}}));
  for (auto& x : plan.called_off)
    send_match(plan, x, labels[x.number()]);
  for (auto& x : plan.corrections)
    send_match(plan, x, labels[x.number()]);
  uint32_t sent = 0;
  for (auto& x : plan.results) {
    // Shows each match as it is played rather than when the window is full.
    if (pace_.is_bounded())
      client_.wait();
    auto is_told_to_stop = [this] { return stop_ && stop_(); };
    pace_.wait(sent, [&] { return access_.failure().has_value() || is_told_to_stop(); });
    if (is_told_to_stop()) {
      client_.wait();
      client_.fail({UNAVAILABLE, "The import was stopped. Run the same command again to resume."});
    }
    if (client_.failed())
      break;
    send_match(plan, x, labels[x.number()]);
    ++sent;
  }
  client_.wait();
  for (auto& x : plan.leaving) {
    send_match(
      plan, x,
      phrase("import.withdrawal-label", "withdrawal of {team, team}", {{"team", x.team()}}));
    client_.wait();
  }
  if (plan.end)
    send_match(plan, *plan.end, phrase("import.end-label", "end of the season"));
  auto done = client_.finish();
  display_.end();
  if (!done || (plan.said.said().empty() && !changes_season(plan)))
    return done;
  // The last result may divide the league, a moment after it is answered.
  if (auto settled = client_.settle(); !settled)
    return settled;
  auto said = plan.said;
  said.set_finished(true);
  said.set_season(plan.season);
  remember(plan, std::move(said));
  return client_.finish();
}

tl::expected<update_report, refusal> season_importer::undo(const std::string& league,
                                                           const std::string& season,
                                                           const std::string& import) {
  auto known = read_known(league, season);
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
  if (auto lost = check_undo(*known->imports, known->list->rules(), *at))
    return tl::unexpected{*lost};
  if (known->list->has_cup() && (at->has_rules_before() || all.size() > 1))
    return tl::unexpected{refusal{
      CONFLICT,
      phrase("cup-file.undo-later-import",
             "An import can be undone only if it created the cup and no other import has followed. "
             "Remove the results and cancel the draws that you do not want, or remove the cup and "
             "import the earlier file again.")}};
  scope_ = scope_of(season, *known);
  if (at->has_rules_before() && at->rules_before().ending() == PLAYED_OUT
      && at->rules_after().ending() != PLAYED_OUT && known->list->rules().ending() != PLAYED_OUT) {
    SeasonReopen reopen;
    reopen.set_league(league);
    reopen.set_season(season);
    client_.send(scope_, std::move(reopen));
    if (auto done = client_.finish(); !done)
      return tl::unexpected{done.error()};
    auto reopened = read_known(league, season);
    if (!reopened)
      return tl::unexpected{reopened.error()};
    if (reopened->imports)
      *known->imports->mutable_fixtures() = reopened->imports->fixtures();
  }
  season_update plan = plan_undo(*known->imports, *known->list, *at);
  if (known->list->has_cup())
    plan.removal.emplace().set_with_results(true);
  plan.league = league;
  plan.season = season;
  if (plan.removal) {
    send_match(plan, *plan.removal, phrase("import.season-label", "the season"));
  } else {
    for (const auto& x : plan.restored)
      send_match(plan, x, numbered_match(x.matches(0).fixture().number()));
    if (auto done = client_.finish(); !done)
      return tl::unexpected{done.error()};
    // A team with a match that stays is still in the table.
    if (!plan.report.left_out.empty())
      plan.report.notes.clear();
    else if (!plan.rules.empty())
      send_match(plan, plan.rules.front(), phrase("import.teams-label", "teams with no matches"));
    client_.wait();
    auto record = plan.said;
    record.set_season(season);
    send(plan, std::move(record));
  }
  if (auto done = client_.finish(); !done)
    return tl::unexpected{done.error()};
  if (auto done = client_.settle(); !done)
    return tl::unexpected{done.error()};
  if (!plan.removal)
    add_clash_notes_after_undo(access_, plan);
  return std::move(plan.report);
}

} // namespace touchline::nodes
