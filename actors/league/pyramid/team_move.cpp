// team.move: a team leaves one division's season and enters another's.
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "actors/league/pyramid/rollover_messages.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// A task's move, with what the league has learned about it.
class move_in_progress {
public:
  explicit move_in_progress(league_task& work)
    : work_{work},
      request_{work.task().move()},
      facts_{work.task().facts()} {
    const auto& directory = directory_of(facts_, request_.to_league());
    registered_ = find_registered(directory, request_.team());
    if (registered_ && request_.from_league().empty())
      request_.set_from_league(registered_->league());
  }

  void go_on() {
    switch (work_.task().step().stage()) {
      case PyramidTask::GATHERING:
        return check();
      case PyramidTask::CHECKING:
        return leave();
      case PyramidTask::LEAVING:
        return enter();
      case PyramidTask::ENTERING:
        return register_team();
      case PyramidTask::RETURNING:
        return work_.fail(refusal_of(request_.to_league()).value_or(refusal{}));
      default:
        return work_.finish(summary());
    }
  }

private:
  bool changes_division() const { return request_.from_league() != request_.to_league(); }

  /// A division whose fixtures have not been generated yet only has a list of teams.
  bool plays_season(const std::string& division) const {
    const auto& seasons = seasons_in(facts_, division);
    return request_.season() == std::max(seasons.season(), seasons.earlier_season())
           || request_.season() == seasons.season();
  }

  phrase name_of(const std::string& division) const {
    if (const auto* listed = find_division(work_.league(), division))
      return listed->name();
    return phrase("division.by-key", "{division, division}", {{"division", excerpt(division)}});
  }

  std::optional<refusal> check_divisions() const {
    // A guest joins a division from no other.
    const auto from = registered_ && registered_->guest() ? std::string{} : request_.from_league();
    for (const auto& key : {request_.to_league(), from}) {
      const auto is_own = pyramid_of(key) == request_.pyramid();
      if (!key.empty() && !find_division(work_.league(), key)
          && (!is_own || seasons_in(facts_, key).season().empty()))
        return refusal{NOT_FOUND, league_phrases::unknown_division(key)};
    }
    if (!request_.from_league().empty()
        && pyramid_of(request_.from_league()) != pyramid_of(request_.to_league()))
      return refusal{CONFLICT, phrase("team.move-between-leagues",
                                      "{from} and {to} began this season as separate leagues. "
                                      "Teams can move between them when you start the next season.",
                                      {{"from", name_of(request_.from_league())},
                                       {"to", name_of(request_.to_league())}})};
    return std::nullopt;
  }

  std::optional<refusal> check_team() const {
    if (!registered_ || registered_->former())
      return refusal{NOT_FOUND, league_phrases::unknown_team(request_.team())};
    if (registered_->league() != request_.from_league())
      return refusal{CONFLICT,
                     phrase("team.in-other-division", "{team} play in {actual}, not in {division}.",
                            {{"team", registered_->name()},
                             {"actual", name_of(registered_->league())},
                             {"division", name_of(request_.from_league())}})};
    const auto is_other_season = [this](const std::string& division) {
      return !plays_season(division) && seasons_in(facts_, division).season() > request_.season();
    };
    const auto has_no_such_season = !plays_season(request_.from_league())
                                    && !plays_season(request_.to_league())
                                    && !seasons_in(facts_, request_.from_league()).season().empty();
    if (is_other_season(request_.from_league()) || is_other_season(request_.to_league())
        || has_no_such_season)
      return refusal{
        CONFLICT,
        phrase("team.move-in-other-season",
               "{season} is not the current season. Teams can only be moved in the current season.",
               {{"season", excerpt(request_.season())}})};
    return std::nullopt;
  }

  std::optional<refusal> check_new_division() const {
    if (!request_.replaces().empty() && !plays_season(request_.to_league()))
      return refusal{CONFLICT, phrase("team.move-without-dates",
                                      "{division} has no fixtures yet, so there are no dates to "
                                      "take. Move {team} without replacing a team.",
                                      {{"division", name_of(request_.to_league())},
                                       {"team", registered_->name()}})};
    const auto id_of = [&](const TeamDirectory::Team& x) {
      return team_id(request_.pyramid(), x.league(), x.team());
    };
    const auto* club = find_club_of(facts_, id_of(*registered_));
    size_t others = 0;
    for (const auto& x : directory_of(facts_, request_.to_league()).teams()) {
      if (x.former() || x.league() != request_.to_league() || &x == registered_)
        continue;
      ++others;
      if (club && std::ranges::count(club->teams(), id_of(x)) > 0)
        return refusal{
          CONFLICT,
          phrase("team.club-in-division",
                 "{team} already play in {division}, and this league keeps {club}'s teams in "
                 "separate divisions. Move them first, or change that setting.",
                 {{"team", x.name()}, {"division", name_of(x.league())}, {"club", club->name()}})};
    }
    if (others >= league::max_teams)
      return refusal{
        CONFLICT,
        phrase("team.move-to-full-division", "{division} is full: it has {limit} teams.",
               {{"division", name_of(request_.to_league())}, {"limit", league::max_teams}})};
    return std::nullopt;
  }

  void ask_season(const std::string& division, bool enters, bool preview) {
    if (!plays_season(division) || (!enters && !changes_division()))
      return;
    SeasonMoveTeam message;
    message.set_league(division);
    message.set_season(request_.season());
    message.set_pyramid(request_.pyramid());
    message.mutable_team()->set_team(registered_->team());
    message.mutable_team()->set_name(registered_->name());
    message.set_enters(enters);
    if (enters && division == request_.to_league())
      message.set_replaces(request_.replaces());
    message.set_reason(request_.reason());
    message.set_preview(preview);
    work_.ask(std::move(message), division);
  }

  /// A season's newest answer; an empty one if it was not asked.
  const MoveResult& result_in(const std::string& division) const {
    const auto& all = work_.task().moves();
    const auto at = std::ranges::find(all.rbegin(), all.rend(), division, &MoveResult::league);
    return at == all.rend() ? MoveResult::default_instance() : *at;
  }

  std::optional<refusal> refusal_of(const std::string& division) const {
    const auto& result = result_in(division);
    if (result.code() == OK)
      return std::nullopt;
    return refusal{static_cast<ErrorCode>(result.code()),
                   phrase::restored(result.changes().text(), result.changes().phrase())};
  }

  void check() {
    for (const auto rule : {&move_in_progress::check_divisions, &move_in_progress::check_team,
                            &move_in_progress::check_new_division})
      if (auto wrong = (this->*rule)())
        return work_.fail(*wrong);
    ask_season(request_.from_league(), false, true);
    ask_season(request_.to_league(), true, true);
    work_.enter(PyramidTask::CHECKING);
  }

  void leave() {
    for (const auto& division : {request_.from_league(), request_.to_league()})
      if (auto wrong = refusal_of(division))
        return work_.fail(*wrong);
    if (request_.preview())
      return work_.finish(summary());
    ask_season(request_.from_league(), false, false);
    work_.enter(PyramidTask::LEAVING);
  }

  void enter() {
    if (auto wrong = refusal_of(request_.from_league()))
      return work_.fail(*wrong);
    ask_season(request_.to_league(), true, false);
    work_.enter(PyramidTask::ENTERING);
  }

  uint32_t tier_of(const std::string& division) const {
    const auto* listed = find_division(work_.league(), division);
    return listed ? listed->tier() : tier_in_key(division);
  }

  /// Suspensions follow the team.
  void link_desks() {
    TeamMoveLink link;
    link.set_league(request_.from_league());
    link.set_season(request_.season());
    link.set_team(request_.team());
    link.set_to_league(request_.to_league());
    work_.send(std::move(link));
  }

  void register_team() {
    // The season has changed since it was checked.
    if (refusal_of(request_.to_league())) {
      if (changes_division())
        ask_season(request_.from_league(), true, false);
      return work_.enter(PyramidTask::RETURNING);
    }
    if (changes_division())
      send_move({request_.team(), request_.from_league(), request_.to_league(), 0,
                 tier_of(request_.to_league()) > tier_of(request_.from_league())},
                request_.season(), {}, work_);
    if (changes_division() && !registered_->guest() && work_.allows(4))
      link_desks();
    if (changes_division() || result_in(request_.to_league()).changes().changed() > 0) {
      PyramidEvent event;
      *event.mutable_team_moved() = request_;
      work_.record(std::move(event));
    }
    work_.await_team_manager(request_.to_league());
    for (const auto& division : {request_.from_league(), request_.to_league()})
      if (plays_season(division))
        work_.await_season(division, request_.season());
    work_.enter(PyramidTask::FINISHING);
  }

  Changes summary() const {
    Changes reply;
    phrase text;
    const auto add = [&](const std::string& division) {
      const auto& changes = result_in(division).changes();
      reply.set_changed(reply.changed() + changes.changed());
      reply.mutable_matches()->MergeFrom(changes.matches());
      text = followed_by(text, phrase::restored(changes.text(), changes.phrase()));
    };
    if (changes_division())
      add(request_.from_league());
    add(request_.to_league());
    if (!plays_season(request_.to_league()))
      text = followed_by(text, phrase("team.moved-before-fixtures",
                                      "{team} {preview, select, true {would be} other {are "
                                      "now}} in {division}, which has no fixtures yet.",
                                      {{"team", registered_->name()},
                                       {"preview", request_.preview()},
                                       {"division", name_of(request_.to_league())}}));
    reply.set_text(text);
    reply.set_phrase(text.json());
    return reply;
  }

  league_task& work_;
  TeamMove request_;
  LeagueFacts facts_;
  const TeamDirectory::Team* registered_ = nullptr;
};

} // namespace

void continue_team_move(league_task& work) {
  move_in_progress{work}.go_on();
}

decided<PyramidEvent> pyramid::decide(const state& now, const TeamMove& message,
                                      const header& head) {
  if (auto wrong = check_can_start(now, message.pyramid()))
    return tl::unexpected{*wrong};
  for (const auto& wrong : {check_key(field_names::season_key, message.season()),
                            check_key(field_names::team_key, message.team()),
                            check_key(field_names::division_key, message.to_league())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = message.replaces().empty()
                     ? std::nullopt
                     : check_key(field_names::team_key, message.replaces()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (now.has_created())
    return refuse(CONFLICT, phrase("team.move-in-automatic-league",
                                   "{league} starts each season automatically, so its teams move "
                                   "only by promotion and relegation.",
                                   {{"league", now.created().name()}}));
  PyramidTask task;
  *task.mutable_move() = message;
  return start_task(now, message.pyramid(), std::move(task), head);
}

} // namespace touchline::actors
