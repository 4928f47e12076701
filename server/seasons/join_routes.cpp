// Routes that join a separate league to another as its divisions, and separate it again.

#include "actors/league/ground_manager/ground_manager.hpp"
#include "actors/league/league_values.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/text.hpp"
#include "server/accounts/confirmations.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/old_registrations.hpp"
#include "server/seasons/season_routes.hpp"
#include "server/shared/gateway/league_route.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "touchline/entity.hpp"

#include <algorithm>
#include <functional>
#include <set>

namespace touchline::server {

namespace {

using league_outcome = tl::expected<League, refusal>;

constexpr field_name other_league_key{"route.other-league-key", "The other league's key"};

std::string display_name_of(const League& league) {
  if (!league.settings().name().empty())
    return league.settings().name();
  return league.divisions().empty() ? league.pyramid() : league.divisions(0).name();
}

/// "Vale League" for "Vale League 2026/27". A single year goes only if it is one of `seasons`,
/// because it may be a year of birth.
std::string lasting_name(const std::string& name, const std::set<std::string>& seasons) {
  const auto [rest, season] = league::split_league_name(name);
  return season && (season->text.find('-') != std::string::npos || seasons.contains(season->text))
           ? std::string{rest}
           : name;
}

/// A separate league was named after its season, but a described one keeps its names for ever.
void name_joined_league(const JoinRequest& request, const std::set<std::string>& seasons,
                        PyramidUpdate& update) {
  std::set<std::string> taken;
  for (const auto& x : update.divisions())
    taken.insert(x.name());
  for (auto& x : *update.mutable_divisions())
    if (auto name = lasting_name(x.name(), seasons); taken.insert(name).second)
      x.set_name(std::move(name));
  auto& settings = *update.mutable_settings();
  settings.set_name(request.name().empty() ? lasting_name(settings.name(), seasons)
                                           : request.name());
  if (request.has_separate_club_teams())
    settings.set_separate_club_teams(request.separate_club_teams());
}

/// The ids that the teams of a joining league's club or ground get in the host, except those that
/// one of the host's `items` has already.
template <class Item>
actors::text_list unplaced_ids(const Item& item, const std::string& joining,
                               const google::protobuf::RepeatedPtrField<Item>& items) {
  actors::text_list ids;
  for (const auto& team : item.teams())
    if (team.find('/') == std::string::npos)
      ids.Add(team_id({}, joining, team));
  for (const auto& other : items)
    actors::remove_all(ids, other.teams());
  return ids;
}

template <class Item>
const Item* find_namesake(const Item& item, const google::protobuf::RepeatedPtrField<Item>& items) {
  const auto at = std::ranges::find(items, actors::comparable_name(item.name()), [](const Item& x) {
    return actors::comparable_name(x.name());
  });
  return at == items.end() ? nullptr : &*at;
}

bool are_same_dates(const DateRange& a, const DateRange& b) {
  return a.start() == b.start() && a.end() == b.end()
         && a.times().SerializeAsString() == b.times().SerializeAsString();
}

/// Both leagues describe the same place, so the host's address and pitches win.
GroundUpdate merged_ground(const Ground& ours, const Ground& theirs) {
  GroundUpdate command;
  command.set_ground_id(ours.ground_id());
  command.set_revision(ours.revision());
  auto& ground = *command.mutable_ground() = ours;
  if (ours.address().empty())
    ground.set_address(theirs.address());
  if (ours.pitches().empty())
    *ground.mutable_pitches() = theirs.pitches();
  for (const auto& range : theirs.closed())
    if (std::ranges::none_of(ours.closed(), std::bind_front(are_same_dates, range)))
      *ground.add_closed() = range;
  for (const auto& closure : theirs.closed_pitches()) {
    const auto pitch = actors::find_pitch(ground, closure.pitch());
    const auto is_same = [&](const PitchClosure& x) {
      return actors::find_pitch(ground, x.pitch()) == pitch
             && are_same_dates(x.dates(), closure.dates());
    };
    if (pitch && std::ranges::none_of(ours.closed_pitches(), is_same))
      *ground.add_closed_pitches() = closure;
  }
  // During an upgrade, older nodes refuse a mask that names this field.
  if (!ground.closed_pitches().empty())
    command.add_mask("closed_pitches");
  for (const auto* field : {"address", "pitches", "closed", "teams"})
    command.add_mask(field);
  return command;
}

/// Joins and separates leagues for one caller. Blocks.
class league_joiner {
public:
  explicit league_joiner(const league_query& query)
    : query_{query},
      caller_{query.who},
      client_{query.services.client(query.current.caller())} {}

  league_outcome join(const std::string& pyramid, const JoinRequest& request) {
    if (auto wrong = check_key(other_league_key, request.joining()))
      return refuse(INVALID_ARGUMENT, *wrong);
    const std::string key{pyramid_of(request.joining())};
    if (!administers(key, request.token()))
      return refuse(FORBIDDEN, phrase("route.join-needs-both",
                                      "Only an administrator of both leagues can join them. Sign "
                                      "in as an administrator of the other league too."));
    auto host = read_administered(pyramid);
    auto joining = host ? read_existing(key) : host;
    if (!joining)
      return joining;
    const auto seasons = current_seasons(*host);
    if (auto why = check_joinable(*host, *joining, key, seasons))
      return tl::unexpected{*why};
    auto update = update_of(*host);
    if (auto why = add_divisions(*joining, request, update))
      return tl::unexpected{*why};
    name_joined_league(request, seasons, update);
    // The league agrees first: a division that is only listed gives nobody any rights.
    auto joined = client_->ask(update);
    if (!joined)
      return joined;
    const auto marked = set_joined_to(key, host->pyramid());
    auto why = marked ? copy_grounds_and_clubs(key, host->pyramid()) : marked.error();
    if (!why)
      why = end_old_registrations(*joined);
    if (why) {
      auto restore = update_of(*host);
      restore.set_revision(joined->revision());
      // The first refusal is the one to report. If this fails too, the league can be separated.
      static_cast<void>(client_->ask(restore));
      return tl::unexpected{*why};
    }
    return joined;
  }

  league_outcome separate(const std::string& pyramid, const std::string& key) {
    // A league can always withdraw itself, even after the other one has stopped listing it.
    auto host = pyramid == key ? read_existing(pyramid) : read_administered(pyramid);
    if (!host)
      return host;
    const auto is_leaving = [&key](const std::string& x) { return pyramid_of(x) == key; };
    for (const auto& division : host->divisions())
      if (std::ranges::any_of(division.former_keys(), is_leaving))
        return refuse(CONFLICT, phrase("route.separate-too-late",
                                       "{division} can no longer be separated, because its teams "
                                       "moved into this league when the new season started.",
                                       {{"division", division.name()}}));
    auto update = update_of(*host);
    auto& divisions = *update.mutable_divisions();
    divisions.erase(std::remove_if(divisions.begin(), divisions.end(),
                                   [&](const Division& x) { return is_leaving(x.league()); }),
                    divisions.end());
    for (auto& division : divisions)
      if (is_leaving(division.promotion().league()))
        division.clear_promotion();
    optional_reads reads{query_.access};
    const bool is_listed = divisions.size() < host->divisions_size();
    const bool is_marked
      = reads.of_league<League, PyramidDescribe>(key).joined_to() == host->pyramid();
    if (const auto& failure = reads.failure())
      return tl::unexpected{*failure};
    if (key == host->pyramid() || (!is_listed && !is_marked))
      return refuse(NOT_FOUND, phrase("route.not-joined", "That league has not joined {league}.",
                                      {{"league", display_name_of(*host)}}));
    auto separated = is_listed ? client_->ask(update) : host;
    if (auto unmarked = separated && is_marked ? set_joined_to(key, {}) : separated; !unmarked)
      return unmarked;
    return separated;
  }

private:
  /// Whether the caller, or the holder of a second token, administers a league.
  bool administers(const std::string& pyramid, const std::string& token) {
    return sees_all(caller_, pyramid)
           || is_administrator_token(query_.services.base, query_.exchange(), token, pyramid);
  }

  league_outcome read_existing(const std::string& pyramid) {
    auto league = read_league(query_.access, pyramid);
    if (league && league->divisions().empty())
      return refuse(NOT_FOUND, phrase("route.unknown-league", "There is no league \"{key}\".",
                                      {{"key", excerpt(pyramid)}}));
    if (league)
      league->clear_cups();
    return league;
  }

  league_outcome read_administered(const std::string& pyramid) {
    auto league = read_existing(pyramid);
    if (league && !sees_all(caller_, league->pyramid()))
      return refuse(FORBIDDEN, administrators_only().detail);
    return league;
  }

  /// The seasons that a league's divisions are playing, or played last.
  std::set<std::string> current_seasons(const League& league) {
    optional_reads reads{query_.access};
    std::set<std::string> out;
    for (const auto& division : league.divisions()) {
      TeamList question;
      question.set_league(division.league());
      out.insert(reads.read<Teams>(question).season());
    }
    out.erase("");
    return out;
  }

  std::optional<refusal> check_joinable(const League& host, const League& joining,
                                        const std::string& key, const std::set<std::string>& ours) {
    if (joining.pyramid() == host.pyramid() || joining.pyramid() != key)
      return refusal{CONFLICT,
                     phrase("route.already-joined", "That league is already part of {league}.",
                            {{"league", display_name_of(joining)}})};
    if (std::ranges::any_of(joining.divisions(),
                            [&key](const Division& x) { return pyramid_of(x.league()) != key; }))
      return refusal{CONFLICT, phrase("route.join-has-members",
                                      "Other leagues have joined {league}. Separate them first, or "
                                      "have your league join {league} instead.",
                                      {{"league", display_name_of(joining)}})};
    const auto theirs = current_seasons(joining);
    if (!ours.empty() && !theirs.empty() && !ours.contains(*theirs.rbegin()))
      return refusal{CONFLICT, phrase("route.join-seasons-differ",
                                      "{joining} is in the {theirs} season, but {league} is in "
                                      "{ours}. Join them when both are in the same season.",
                                      {{"joining", display_name_of(joining)},
                                       {"theirs", *theirs.rbegin()},
                                       {"league", display_name_of(host)},
                                       {"ours", *ours.rbegin()}})};
    return std::nullopt;
  }

  /// A command that describes a league as it is, unless it has changed meanwhile.
  static PyramidUpdate update_of(const League& league) {
    PyramidUpdate out;
    out.set_pyramid(league.pyramid());
    out.set_revision(league.revision());
    *out.mutable_divisions() = league.divisions();
    *out.mutable_settings() = league.settings();
    out.mutable_settings()->set_name(display_name_of(league));
    if (league.revision() > 0)
      for (const auto* field : {"name", "separate_club_teams"})
        out.add_mask(field);
    return out;
  }

  static std::optional<refusal> add_divisions(const League& joining, const JoinRequest& request,
                                              PyramidUpdate& update) {
    for (const auto& given : request.divisions())
      if (std::ranges::count(joining.divisions(), given.league(), &Division::league) == 0)
        return refusal{
          INVALID_ARGUMENT,
          phrase("route.join-unknown-division", "{league} has no division \"{key}\".",
                 {{"league", display_name_of(joining)}, {"key", excerpt(given.league())}})};
    auto& all = *update.mutable_divisions();
    const auto lowest = std::ranges::max(all, {}, &Division::tier).tier();
    for (auto division : joining.divisions()) {
      division.set_tier(lowest + division.tier());
      if (const auto given
          = std::ranges::find(request.divisions(), division.league(), &Division::league);
          given != request.divisions().end()) {
        const auto usual = std::exchange(division, *given);
        if (division.name().empty())
          division.set_name(usual.name());
        if (division.tier() == 0)
          division.set_tier(usual.tier());
      }
      all.Add(std::move(division));
    }
    return std::nullopt;
  }

  /// Does nothing until an upgrade from a release without team.retire is finished.
  std::optional<refusal> end_old_registrations(const League& joined) {
    optional_reads reads{query_.access};
    const auto commands = find_old_registrations(reads, joined);
    if (reads.failure())
      return reads.failure();
    for (const auto& command : commands)
      if (const auto reply = client_->ask(command); !reply && reply.error().code != UNSUPPORTED)
        return reply.error();
    return std::nullopt;
  }

  /// Merges by name. A second call changes nothing, even if the copies have been renamed.
  std::optional<refusal> copy_grounds_and_clubs(const std::string& joining,
                                                const std::string& host) {
    optional_reads reads{query_.access};
    const auto their_grounds = reads.of_league<Grounds, GroundList>(joining);
    const auto our_grounds = reads.of_league<Grounds, GroundList>(host);
    const auto their_clubs = reads.of_league<Clubs, ClubList>(joining);
    const auto our_clubs = reads.of_league<Clubs, ClubList>(host);
    if (reads.failure())
      return reads.failure();
    for (const auto& ground : their_grounds.grounds())
      if (auto why = copy_ground(ground, joining, host, our_grounds))
        return why;
    for (const auto& club : their_clubs.clubs())
      if (auto why = copy_club(club, joining, host, our_clubs))
        return why;
    return std::nullopt;
  }

  std::optional<refusal> copy_ground(const Ground& ground, const std::string& joining,
                                     const std::string& host, const Grounds& ours) {
    const auto teams = unplaced_ids(ground, joining, ours.grounds());
    if (const auto* same = find_namesake(ground, ours.grounds())) {
      auto command = merged_ground(*same, ground);
      command.mutable_ground()->mutable_teams()->MergeFrom(teams);
      return send_to(host, std::move(command));
    }
    if (teams.empty() && !ground.teams().empty())
      return std::nullopt;
    GroundCreate command;
    // The joining league's matches name the ground by its key.
    if (std::ranges::count(ours.grounds(), ground.ground_id(), &Ground::ground_id) == 0)
      command.set_ground_id(ground.ground_id());
    command.set_name(ground.name());
    command.set_address(ground.address());
    *command.mutable_pitches() = ground.pitches();
    *command.mutable_closed() = ground.closed();
    *command.mutable_closed_pitches() = ground.closed_pitches();
    *command.mutable_teams() = teams;
    return send_to(host, std::move(command));
  }

  /// Officials stay behind, because a club can only have accounts of its own league.
  std::optional<refusal> copy_club(const Club& club, const std::string& joining,
                                   const std::string& host, const Clubs& ours) {
    const auto teams = unplaced_ids(club, joining, ours.clubs());
    if (teams.empty())
      return std::nullopt;
    if (const auto* same = find_namesake(club, ours.clubs())) {
      ClubUpdate command;
      command.set_club(same->club());
      *command.mutable_add_teams() = teams;
      return send_to(host, std::move(command));
    }
    ClubCreate command;
    command.set_name(club.name());
    *command.mutable_teams() = teams;
    return send_to(host, std::move(command));
  }

  template <class Command>
  std::optional<refusal> send_to(const std::string& pyramid, Command command) {
    command.set_pyramid(pyramid);
    const auto reply = client_->ask(std::move(command));
    return reply ? std::nullopt : std::optional{reply.error()};
  }

  league_outcome set_joined_to(const std::string& key, const std::string& host) {
    PyramidJoin command;
    command.set_pyramid(key);
    command.set_joined_to(host);
    return client_->ask(command);
  }

  const league_query& query_;
  const Grant& caller_;
  std::unique_ptr<entity_client> client_;
};

league_outcome run_join_request(const route_request& request, const league_query& query,
                                const JoinRequest& asked) {
  const auto pyramid = request.parameter("pyramid");
  league_joiner joiner{query};
  if (request.method == "POST") {
    if (auto why = check_join_confirmed(query.services.base, query.exchange(), asked.token()))
      return tl::unexpected{std::move(*why)};
    return joiner.join(pyramid, asked);
  }
  const auto key = request.parameter("joined");
  if (auto why = check_key(other_league_key, key))
    return refuse(INVALID_ARGUMENT, *why);
  return joiner.separate(pyramid, std::string{pyramid_of(key)});
}

route_response serve_joined_leagues(const route_request& request, const league_query& query) {
  if (!sees_all(query.who, request.parameter("pyramid")))
    return problem_response(administrators_only());
  JoinRequest asked;
  if (request.method == "POST")
    if (auto read = read_body(request, asked); !read)
      return problem_response(read.error());
  if (const auto why = query.services.get<write_gate>().check_not_suspended(
        query.who, std::string{pyramid_of(asked.joining())}))
    return problem_response(problem_of(*why));
  const auto league = run_join_request(request, query, asked);
  query.services.rules.forget();
  if (!league)
    return problem_response(problem_of(league.error()));
  auto out = tagged_response(request, plain_json(*league), json_media_type);
  out.headers["Cache-Control"] = "private, no-cache";
  out.headers["Vary"] = "Accept, Accept-Encoding, Authorization";
  return out;
}

} // namespace

void add_join_routes(application& app) {
  constexpr route_parameter pyramid{"pyramid", "path", "The league's key"};
  add_league_route(app, "POST /v1/pyramids/{pyramid}/joined-leagues", serve_joined_leagues,
                   {.name = "league.join",
                    .allow = permission::signed_in,
                    .content_type = json_media_type,
                    .description = "Add another league's divisions to this league",
                    .queue = league_reads_queue,
                    .api = {.parameters = {pyramid},
                            .request = {"JoinRequest"},
                            .response = {"League"},
                            .messages = {JoinRequest::descriptor(), League::descriptor()}}});
  add_league_route(
    app, "DELETE /v1/pyramids/{pyramid}/joined-leagues/{joined}", serve_joined_leagues,
    {.name = "league.separate",
     .allow = permission::signed_in,
     .content_type = json_media_type,
     .description = "Separate a joined league again. This is possible only until the next rollover",
     .queue = league_reads_queue,
     .api = {.parameters = {pyramid, {"joined", "path", "The joined league's key"}},
             .response = {"League"},
             .messages = {League::descriptor()}}});
}

} // namespace touchline::server
