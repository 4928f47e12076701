#include "server/simulation/pyramid_player.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/season_rules.hpp"
#include "league/cups/playing.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/privacy/who_plays.hpp"
#include "nodes/telemetry/resident_memory.hpp"
#include "server/seasons/season_plan.hpp"
#include "server/simulation/outcome_check.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

/// A year, in milliseconds: how a transfer ends must not depend on how long the process is stopped,
/// or waits to be started again, in the middle of it.
constexpr int64_t deadline_ms = 31'536'000'000;

constexpr actors::client_options patient{1'024, deadline_ms, 20};

/// Without a network, more commands at a time would save no syncs, and only wait in the outboxes.
constexpr size_t local_window = 256;
constexpr actors::client_options within_process{local_window, deadline_ms, patient.retry_ms};

/// Scope of the commands that come before the first season.
constexpr const char* setup = "setup";

/// More than the rounds and legs that any play-offs have.
constexpr int most_play_off_days = 16;

/// Finished seasons are unloaded after so many, at the latest. That unloads the teams as well.
constexpr uint32_t seasons_in_memory = 10;

} // namespace

pyramid_player::pyramid_player(nodes::league_access& access, const pyramid_configuration& config,
                               pyramid_model model, uint64_t seed, double per_second,
                               progress& display)
  : config_{config},
    model_{std::move(model)},
    access_{access},
    client_{access, access.routes().here(0) ? within_process : patient},
    pace_{per_second},
    display_{display},
    creation_{config.pyramid} {
  creation_.set_seed(seed);
  creation_.set_simulation_model(recorded_model(model_.number()));
}

// -- creation -------------------------------------------------------------------------------------

tl::expected<void, refusal> pyramid_player::open() {
  pace_.begin();
  // What an earlier run left under way.
  if (auto rested = client_.settle_messages(); !rested)
    return rested;
  auto known = read_pyramid();
  if (!known && known.error().code != NOT_FOUND)
    return tl::unexpected{known.error()};
  if (known)
    return create_pyramid();
  return create_teams()
    .and_then([this] { return create_sponsors(); })
    .and_then([this] { return client_.settle_messages(); })
    .and_then([this] { return create_pyramid(); });
}

tl::expected<void, refusal> pyramid_player::create_teams() {
  LeagueConfigure rules;
  rules.set_league(creation_.tiers(0).league());
  *rules.mutable_rules() = config_.rules;
  // Simulated seasons lie in the future, where dates of birth would make everybody a child.
  auto for_adults = rules;
  for (const auto& tier : creation_.tiers()) {
    auto& answer = *for_adults.mutable_rules()->mutable_disclosure()->add_competitions();
    answer.set_league(tier.league());
    answer.set_players(std::string{adult_players});
  }
  client_.send(setup, std::move(for_adults));
  auto configured = client_.finish();
  if (!configured && configured.error().code == UNSUPPORTED) {
    client_.send("setup-while-upgrading", std::move(rules));
    configured = client_.finish();
  }
  if (!configured)
    return configured;
  for (auto& tier : creation_.tiers())
    for (auto& x : tier.teams()) {
      TeamCreate team;
      team.set_league(tier.league());
      team.set_team(x.team());
      team.set_name(x.name());
      for (auto& member : model_.squads()[model_.place_of(x.team())].members)
        *team.add_squad() = to_player(member);
      if (config_.capital.minor_units() > 0)
        *team.mutable_balance() = config_.capital;
      client_.send(setup, std::move(team));
    }
  return client_.finish();
}

tl::expected<void, refusal> pyramid_player::create_sponsors() {
  for (auto& x : config_.sponsors)
    client_.send(setup, x);
  return client_.finish();
}

/// The same pyramid again is recognised, so this also tells whether the one that exists is ours.
tl::expected<void, refusal> pyramid_player::create_pyramid() {
  client_.post(setup, creation_, [this](const answer& x) {
    if (x.code == CONFLICT)
      client_.fail(
        {x.code, x.text + " Use a new data directory for a different configuration or seed."});
    else if (!x.ok())
      client_.fail({x.code, x.text});
  });
  return client_.settle_messages();
}

// -- a season -------------------------------------------------------------------------------------

tl::expected<PyramidDetails, refusal> pyramid_player::read_pyramid() {
  PyramidGet query;
  query.set_pyramid(creation_.pyramid());
  return client_.read<PyramidDetails>(std::move(query));
}

tl::expected<void, refusal> pyramid_player::read_fixtures(bool only_with_play_offs) {
  std::vector<FixtureListGet> queries;
  std::vector<size_t> tiers;
  for (int tier = 0; tier < creation_.tiers_size(); ++tier) {
    if (only_with_play_offs && creation_.tiers(tier).play_offs() == 0)
      continue;
    tiers.push_back(static_cast<size_t>(tier));
    queries.emplace_back().set_league(creation_.tiers(tier).league());
    queries.back().set_season(now_.key);
  }
  now_.lists.resize(static_cast<size_t>(creation_.tiers_size()));
  return client_.read_all<FixtureList>(std::move(queries)).map([&](auto lists) {
    for (size_t i = 0; i < tiers.size(); ++i)
      now_.lists[tiers[i]] = std::move(lists[i]);
  });
}

tl::expected<season_report, refusal> pyramid_player::play_season() {
  auto year = creation_.first_year() + static_cast<int32_t>(season_);
  auto days = actors::days_of_season(creation_, year);
  if (!days)
    return tl::unexpected{
      refusal{INVALID_ARGUMENT, "There is no season that starts in " + std::to_string(year) + "."}};
  now_ = {actors::key_of_season(creation_, year), *days, {}, {}};
  auto details = read_pyramid();
  if (!details)
    return tl::unexpected{details.error()};
  if (auto wrong = check_membership(creation_, *details))
    return tl::unexpected{refusal{DAMAGED, *wrong}};
  if (details->completed_seasons() > season_) {
    pass_over_season();
    if (auto read = read_fixtures(true); !read)
      return tl::unexpected{read.error()};
  } else {
    auto played = take_up(*details).and_then([this] { return play_to_the_end(); });
    display_.end();
    if (!played)
      return tl::unexpected{played.error()};
  }
  ++season_;
  auto ended = report();
  if (!ended)
    return ended;
  std::vector<std::string> ranking;
  for (auto& tier : ended->leagues)
    for (auto& row : tier.table.rows())
      ranking.push_back(row.team());
  model_.end_season(ranking);
  return ended;
}

void pyramid_player::pass_over_season() {
  model_.begin_season(season_, now_.days.start);
  for (auto& window : windows_of(config_, now_.days))
    model_.hold_window(window);
}

tl::expected<void, refusal> pyramid_player::take_up(const PyramidDetails& details) {
  if (details.season() != now_.key)
    return tl::unexpected{refusal{DAMAGED, "The league is in season " + details.season()
                                             + ", but the simulation expected " + now_.key + "."}};
  for (auto& tier : details.tiers())
    for (auto& team : tier.teams())
      now_.leagues[team.team()] = tier.league();
  return read_fixtures(false).map([this] { show_progress(); });
}

void pyramid_player::show_progress() {
  size_t total = 0;
  size_t recorded = 0;
  for (int tier = 0; tier < creation_.tiers_size(); ++tier) {
    const auto& list = now_.lists[static_cast<size_t>(tier)].fixtures();
    total += static_cast<size_t>(std::ranges::count(list, false, &Fixture::play_off))
             + cups::play_off_matches(creation_.tiers(tier).play_offs());
    recorded += static_cast<size_t>(std::ranges::count(list, true, &Fixture::has_score));
  }
  display_.begin(creation_.name() + ' ' + now_.key, static_cast<uint32_t>(total),
                 static_cast<uint32_t>(recorded));
}

tl::expected<void, refusal> pyramid_player::play_to_the_end() {
  return renew_squads()
    .and_then([this] { return create_cup(); })
    .and_then([this] { return hold_windows(); })
    .and_then([this] { return play_play_offs(); })
    .and_then([this] { return check_completed(); });
}

/// A young player may wear the shirt of one who has retired: that one goes first.
tl::expected<void, refusal> pyramid_player::renew_squads() {
  auto renewals = model_.begin_season(season_, now_.days.start);
  for (size_t place = 0; place < renewals.size(); ++place)
    for (auto& member : renewals[place].retired) {
      const auto& team = model_.squads()[place].team;
      PlayerDelete message;
      message.set_league(now_.leagues.at(team));
      message.set_team(team);
      message.set_shirt_number(member.shirt);
      client_.send(now_.key, std::move(message));
    }
  if (auto retired = client_.finish(); !retired)
    return retired;
  for (size_t place = 0; place < renewals.size(); ++place)
    for (auto& member : renewals[place].youth) {
      const auto& team = model_.squads()[place].team;
      PlayerAdd message;
      message.set_league(now_.leagues.at(team));
      message.set_team(team);
      *message.mutable_player() = to_player(member);
      client_.send(now_.key, std::move(message));
    }
  take_contenders();
  return client_.settle_messages();
}

/// The windows of the season, each after the matches of the days before it, and the other matches.
tl::expected<void, refusal> pyramid_player::hold_windows() {
  std::string played_to;
  for (auto& window : windows_of(config_, now_.days)) {
    auto opens = actors::to_text(window.opens);
    if (auto played = play_dates(played_to, opens); !played)
      return played;
    if (auto moved = move_players(window); !moved)
      return moved;
    played_to = std::move(opens);
  }
  // After every date.
  return play_dates(played_to, ":");
}

tl::expected<void, refusal> pyramid_player::move_players(const season_window& window) {
  for (auto& x : model_.hold_window(window)) {
    const auto& buyer = model_.squads()[x.buyer].team;
    TransferIn message;
    message.set_league(now_.leagues.at(buyer));
    message.set_team(buyer);
    message.set_from_team(model_.squads()[x.seller].team);
    message.mutable_player()->set_player(x.player);
    message.mutable_player()->set_shirt_number(x.shirt);
    message.mutable_fee()->set_minor_units(x.fee);
    message.mutable_fee()->set_currency(config_.capital.currency());
    message.set_date(actors::to_text(window.day));
    client_.send(now_.key, std::move(message));
  }
  take_contenders();
  return client_.settle_messages();
}

// -- matches --------------------------------------------------------------------------------------

void pyramid_player::take_contenders() {
  contenders_.clear();
  for (size_t place = 0; place < model_.squads().size(); ++place)
    contenders_.push_back(model_.contender_at(place));
}

ResultCreate pyramid_player::draw(int tier, const Fixture& fixture) const {
  return draw_result(contenders_[model_.place_of(fixture.home())],
                     contenders_[model_.place_of(fixture.away())],
                     model_.key_of(static_cast<uint32_t>(tier), fixture.number()));
}

void pyramid_player::wait_for_turn() {
  // Shows each match as it is played rather than when the window is full.
  if (pace_.is_bounded())
    client_.wait();
  pace_.wait(played_now_, [this] { return access_.failure().has_value(); });
  ++played_now_;
}

void pyramid_player::send_result(const std::string& scope, int tier, ResultCreate result) {
  auto label = result.home() + ' ' + actors::score_text(result.score()) + ' ' + result.away();
  wait_for_turn();
  result.set_league(creation_.tiers(tier).league());
  result.set_season(now_.key);
  client_.send(scope, std::move(result), [this, label] { display_.advance(label); });
}

tl::expected<void, refusal> pyramid_player::create_cup() {
  if (!config_.cup)
    return {};
  return cup_.emplace(client_, config_, model_, now_.lists, [this] { wait_for_turn(); }).create();
}

/// Plays the league and cup matches from a date on and before another one. On one date the cup
/// comes first, so that it is over before the last league match starts the next season.
tl::expected<void, refusal> pyramid_player::play_dates(const std::string& from,
                                                       const std::string& to) {
  auto played_to = from;
  for (const auto& date : cup_ ? cup_->dates() : std::vector<std::string>{}) {
    if (date < from || date >= to)
      continue;
    auto played = play_matches(played_to, date).and_then([&] { return cup_->play_day(date); });
    if (!played)
      return played;
    played_to = date;
  }
  return play_matches(played_to, to);
}

/// Plays the league matches of all tiers, day by day, from a date on and before another one.
tl::expected<void, refusal> pyramid_player::play_matches(const std::string& from,
                                                         const std::string& to) {
  std::vector<std::pair<const Fixture*, int>> matches;
  for (int tier = 0; tier < creation_.tiers_size(); ++tier)
    for (auto& x : now_.lists[static_cast<size_t>(tier)].fixtures())
      if (!x.play_off() && from <= x.date() && x.date() < to)
        matches.emplace_back(&x, tier);
  std::ranges::stable_sort(matches, {}, [](auto& x) { return std::string_view{x.first->date()}; });
  for (auto& [fixture, tier] : matches) {
    auto result = draw(tier, *fixture);
    // The fixture manager then need not search for the teams.
    result.set_number(fixture->number());
    if (!fixture->has_score())
      send_result(now_.key, tier, std::move(result));
    else if (auto wrong = check_recorded(*fixture, result))
      client_.fail(*wrong);
    if (client_.failed())
      break;
  }
  return matches.empty() ? client_.finish() : client_.settle_messages();
}

/// Every round follows from the results of the one before.
tl::expected<void, refusal> pyramid_player::play_play_offs() {
  for (int day = 0; day < most_play_off_days; ++day) {
    if (auto read = read_fixtures(true); !read)
      return read;
    size_t played = 0;
    for (int tier = 0; tier < creation_.tiers_size(); ++tier)
      if (creation_.tiers(tier).play_offs() > 0)
        played += play_open_play_offs(tier);
    if (auto rested = client_.settle_messages(); !rested || played == 0)
      return rested;
  }
  return tl::unexpected{refusal{DAMAGED, "The play-offs of " + now_.key + " did not finish."}};
}

/// Plays the play-off matches of a tier that can be played now, and says how many they are. Two
/// teams may meet in the play-offs with the result that they had in the league: so the scope of the
/// command is another one.
size_t pyramid_player::play_open_play_offs(int tier) {
  const auto& list = now_.lists[static_cast<size_t>(tier)];
  const auto model = actors::model_of_play_offs(list);
  size_t sent = 0;
  for (auto& x : list.fixtures()) {
    if (!x.play_off() || x.has_score())
      continue;
    auto result = draw(tier, x);
    const auto problem = actors::problem_with_result(model, x, result.score());
    if (problem == cups::tie_problem::first_leg_missing)
      continue;
    if (problem == cups::tie_problem::needs_shoot_out)
      draw_shoot_out(model_.key_of(static_cast<uint32_t>(tier), x.number()),
                     *result.mutable_score());
    send_result(now_.key + "/play-off/" + std::to_string(x.number()), tier, std::move(result));
    ++sent;
  }
  return sent;
}

// -- the end of a season --------------------------------------------------------------------------

tl::expected<void, refusal> pyramid_player::check_completed() {
  auto details = read_pyramid();
  if (!details)
    return tl::unexpected{details.error()};
  if (auto wrong = check_membership(creation_, *details))
    return tl::unexpected{refusal{DAMAGED, *wrong}};
  if (details->completed_seasons() == season_ + 1 && details->season() != now_.key)
    return {};
  std::string why;
  for (auto& tier : details->tiers())
    if (!tier.completed())
      why += (why.empty() ? " It is waiting for " : ", ") + tier.league();
  for (auto& team : details->moving())
    why += (why.empty() ? " It is waiting for these teams to change division: " : ", ") + team;
  return tl::unexpected{refusal{
    DAMAGED, "Every match of " + now_.key + " has been played, but the next season has not started."
               + why + (why.empty() ? "" : ".")}};
}

tl::expected<season_report, refusal> pyramid_player::report() {
  season_report result{now_.key, {}};
  for (int tier = 0; tier < creation_.tiers_size(); ++tier) {
    const auto& x = creation_.tiers(tier);
    LeagueTableGet query;
    query.set_league(x.league());
    query.set_season(now_.key);
    auto table = client_.read<LeagueTable>(std::move(query));
    if (!table)
      return tl::unexpected{table.error()};
    const auto& list
      = x.play_offs() > 0 ? now_.lists[static_cast<size_t>(tier)] : FixtureList::default_instance();
    result.leagues.push_back(report_league(creation_, tier, std::move(*table), list));
  }
  if (config_.cup) {
    auto cup = report_cup(client_, config_, now_.key);
    if (!cup)
      return tl::unexpected{cup.error()};
    result.cup = std::move(*cup);
  }
  return result;
}

tl::expected<void, refusal> pyramid_player::release_memory() {
  // An entity leaves memory only once the store has its records.
  return client_.settle().map([this] {
    access_.passivate_all();
    nodes::release_free_memory();
  });
}

tl::expected<void, refusal> pyramid_player::check() {
  auto sound = client_.settle().and_then([this] { return check_store(access_.store()); });
  return played_now_ > 0 && sound ? check_outcome(client_, config_, model_) : sound;
}

std::optional<std::string> check_membership(const PyramidCreate& creation,
                                            const PyramidDetails& details) {
  std::set<std::string> missing;
  for (auto& tier : creation.tiers())
    for (auto& team : tier.teams())
      missing.insert(team.team());
  for (int i = 0; i < details.tiers_size(); ++i) {
    const auto& tier = details.tiers(i);
    for (auto& team : tier.teams())
      if (missing.erase(team.team()) == 0)
        return "The team " + team.name() + " in " + tier.league()
               + " is also in another division, or does not belong to this league.";
    if (i >= creation.tiers_size() || tier.teams_size() != creation.tiers(i).teams_size())
      return "The division " + tier.league() + " has " + std::to_string(tier.teams_size())
             + " teams, which is not the number it started with.";
  }
  if (!missing.empty())
    return "The team " + *missing.begin() + " is no longer in any division.";
  return std::nullopt;
}

namespace {

tl::expected<std::vector<season_report>, refusal> play_seasons(pyramid_player& player,
                                                               uint32_t count) {
  std::vector<season_report> reports;
  for (uint32_t i = 0; i < count; ++i) {
    auto season = player.play_season();
    if (!season)
      return tl::unexpected{season.error()};
    reports.push_back(std::move(*season));
    if ((i + 1) % seasons_in_memory == 0 || i + 1 == count)
      if (auto released = player.release_memory(); !released)
        return tl::unexpected{released.error()};
  }
  if (auto sound = player.check(); !sound)
    return tl::unexpected{sound.error()};
  return reports;
}

} // namespace

tl::expected<played_pyramid, refusal> play_pyramid(nodes::league_access& access,
                                                   const pyramid_configuration& config,
                                                   const simulation& what, double pace,
                                                   progress& display) {
  PyramidGet query;
  query.set_pyramid(config.pyramid.pyramid());
  auto begun = season_client{access}.read<PyramidDetails>(std::move(query));
  auto number = choose_model(what, begun.map(&PyramidDetails::simulation_model));
  if (!number)
    return tl::unexpected{number.error()};
  auto model = pyramid_model::make(config, what.seed, *number);
  if (!model)
    return tl::unexpected<refusal>{{INVALID_ARGUMENT, model.error()}};
  pyramid_player player{access, config, std::move(*model), what.seed, pace, display};
  if (auto opened = player.open(); !opened)
    return tl::unexpected{opened.error()};
  auto reports = play_seasons(player, what.seasons);
  if (!reports)
    return tl::unexpected{reports.error()};
  return played_pyramid{std::move(*reports), player.played_now()};
}

std::optional<std::string> check_seasons(const pyramid_configuration& config, uint32_t seasons) {
  auto last_year = config.pyramid.first_year() + static_cast<int32_t>(seasons);
  if (actors::days_of_season(config.pyramid, last_year))
    return std::nullopt;
  return "The league starts in " + std::to_string(config.pyramid.first_year()) + ", so "
         + std::to_string(seasons) + " seasons would run past the last supported year.";
}

} // namespace touchline::server
