// Changing and reading a league's settings and divisions, and joining another league.
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_facts.hpp"
#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/field_mask.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

bool is_same_message(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

/// The league as a message asks for it. `known` is its own directory.
tl::expected<League, refusal> updated_league(const League& before, const PyramidUpdate& message,
                                             const TeamDirectory& known) {
  const auto added = std::max(message.divisions_size() - before.divisions_size(), 0);
  if (auto wrong = check_room_for_divisions(static_cast<size_t>(before.divisions_size()),
                                            static_cast<size_t>(added)))
    return refuse(INVALID_ARGUMENT, *wrong);
  const division_finder find_before{before};
  auto league = before;
  if (message.has_settings()) {
    auto settings = with_masked(before.settings(), message.settings(), message.mask());
    if (!settings)
      return tl::unexpected{settings.error()};
    *league.mutable_settings() = std::move(*settings);
  }
  if (!message.divisions().empty()) {
    // Keys of dropped divisions and keys that the message chooses are both taken.
    league.mutable_divisions()->MergeFrom(message.divisions());
    division_keys keys{league, known};
    *league.mutable_divisions() = message.divisions();
    for (auto& division : *league.mutable_divisions()) {
      division.clear_former_keys();
      division.clear_cup();
      if (const auto* old = find_before(division.league()))
        *division.mutable_former_keys() = old->former_keys();
      if (division.league().empty())
        division.set_league(keys.next());
      if (!find_before(division.league())
          && std::ranges::count(known.cups(), division.league()) > 0)
        return refuse(ALREADY_EXISTS,
                      phrase("league.key-of-cup",
                             "The key \"{key}\" belongs to a cup. Choose another key for "
                             "{division}, or leave it empty.",
                             {{"key", division.league()}, {"division", excerpt(division.name())}}));
      if (division.tier() == 0)
        division.set_tier(1);
      if (division.promotion().ByteSizeLong() == 0)
        division.clear_promotion();
    }
    complete_parallel_paths(before, known, league);
  }
  if (before.automatic_rollover()
      && !std::ranges::equal(league.divisions(), before.divisions(), is_same_message))
    return refuse(
      CONFLICT,
      phrase("league.automatic-divisions",
             "{league} starts each season automatically, so its divisions cannot be changed.",
             {{"league", before.settings().name()}}));
  for (const auto& wrong : {check_league(league), check_parallel_paths(before, league)})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  return league;
}

refusal league_exists(const std::string& pyramid) {
  return {ALREADY_EXISTS, league_phrases::key_taken(pyramid)};
}

/// Revision 0 is also that of an old league that was never described. A sender who knows that
/// league lists one of its divisions; one who lists none means to create another league.
bool would_take_over(const PyramidUpdate& message, const TeamDirectory& known) {
  const auto is_listed = [&message](const TeamDirectory::Seasons& x) {
    return std::ranges::count(message.divisions(), x.league(), &Division::league) > 0;
  };
  return message.has_revision() && message.revision() == 0 && !message.divisions().empty()
         && !known.divisions().empty() && std::ranges::none_of(known.divisions(), is_listed);
}

bool lists_league(const League& league, std::string_view pyramid) {
  return std::ranges::count(member_pyramids(league), pyramid) > 0;
}

/// A joined league may be dropped as a whole: it becomes a separate league again, with its teams.
std::optional<refusal> check_dropped_divisions(const League& before, const League& after,
                                               const LeagueFacts& facts) {
  const auto& known = directory_of(facts, before.pyramid());
  const division_finder find_after{after};
  for (const auto& division : before.divisions()) {
    if (find_after(division.league()))
      continue;
    // Only a league that has joined reports its directory.
    if (lists_league(after, directory_of(facts, division.league()).pyramid()))
      return refusal{
        CONFLICT,
        phrase("league.remove-joined-division",
               "{division} cannot be removed on its own, because it joined together with other "
               "divisions from the same league. Separate that whole league, or keep the division.",
               {{"division", division.name()}})};
    const auto plays_there = [&division](const TeamDirectory::Team& x) {
      return !x.former() && x.league() == division.league();
    };
    if (std::ranges::any_of(known.teams(), plays_there))
      return refusal{CONFLICT, phrase("league.remove-division-with-teams",
                                      "{division} still has teams. Move them to other divisions, "
                                      "now or when you start the next season, and then remove it.",
                                      {{"division", division.name()}})};
    if (!division.former_keys().empty())
      return refusal{
        CONFLICT,
        phrase("league.remove-division-with-history",
               "{division} cannot be removed, because it holds the past seasons of a league that "
               "joined this one. If you leave it empty, it will not run next season.",
               {{"division", division.name()}})};
  }
  return std::nullopt;
}

DivisionTerms terms_under_key(const League& league,
                              const std::map<std::string, DivisionTerms>& described,
                              const std::string& key) {
  if (const auto at = described.find(key); at != described.end())
    return at->second;
  DivisionTerms terms;
  if (pyramid_of(key) == league.pyramid())
    terms.set_time_zone(league.settings().time_zone());
  return terms;
}

/// The divisions whose promotion places must be reviewed, even if their terms are the same.
std::set<std::string> keys_to_review(const League& before, const League& after) {
  const auto has_new_bar
    = before.settings().separate_club_teams() != after.settings().separate_club_teams();
  const division_finder find_before{before};
  std::set<std::string> keys;
  for (const auto& x : after.divisions()) {
    const auto* old = find_before(x.league());
    if (old
        && (!is_same_message(old->promotion(), x.promotion())
            || (has_new_bar && x.has_promotion())))
      keys.insert(x.league());
  }
  return keys;
}

void configure_changed_divisions(const League& before, const TeamDirectory& known,
                                 league_task& work) {
  std::set<std::string> keys;
  for (const auto* league : {&before, &work.league()})
    for (const auto& x : league->divisions())
      keys.insert(x.league());
  for (const auto& x : known.divisions())
    keys.insert(x.league());
  const auto old_terms = terms_by_key(before);
  const auto new_terms = terms_by_key(work.league());
  const auto reviewed = keys_to_review(before, work.league());
  for (const auto& key : keys) {
    DivisionConfigure message;
    message.set_league(key);
    message.set_pyramid(before.pyramid());
    *message.mutable_terms() = terms_under_key(work.league(), new_terms, key);
    if (reviewed.contains(key)
        || !is_same_message(message.terms(), terms_under_key(before, old_terms, key)))
      work.ask(std::move(message));
  }
}

/// Runs after their divisions have lost this league's terms, so that their own apply in the end.
void release_dropped_leagues(league_task& work) {
  for (const auto& directory : work.task().facts().directories()) {
    const auto& key = directory.pyramid();
    if (key == work.league().pyramid() || lists_league(work.league(), key))
      continue;
    PyramidJoin release;
    release.set_pyramid(key);
    work.send(std::move(release));
    // Its answer confirms the release.
    PyramidSurvey survey;
    survey.set_league(key);
    survey.set_pyramid(work.league().pyramid());
    work.ask(std::move(survey));
  }
  work.enter(PyramidTask::FINISHING);
}

std::optional<refusal> check_can_join(const PyramidState& state, const PyramidJoin& message) {
  const auto league = league_of(state, message.pyramid());
  if (auto wrong = check_can_start(state, message.pyramid()))
    return wrong;
  if (auto wrong = check_can_start({}, message.joined_to()))
    return wrong;
  if (message.joined_to() == message.pyramid())
    return refusal{INVALID_ARGUMENT, phrase("league.join-itself", "A league cannot join itself.")};
  if (league.automatic_rollover())
    return refusal{
      CONFLICT,
      phrase("league.join-automatic",
             "{league} starts each season automatically, so it cannot join another league.",
             {{"league", league.settings().name()}})};
  const auto has_joined
    = [&league](const Division& x) { return is_joined(league, x) || !x.former_keys().empty(); };
  if (std::ranges::any_of(league.divisions(), has_joined))
    return refusal{CONFLICT, phrase("league.join-has-members",
                                    "Other leagues have joined {league}, so it cannot join another "
                                    "league itself. Add the other league to {league} instead.",
                                    {{"league", league.settings().name()}})};
  return std::nullopt;
}

MailJoin mail_join(const std::string& league, const std::string& joining, bool has_left) {
  MailJoin out;
  out.set_pyramid(league);
  out.set_joining(joining);
  out.set_left(has_left);
  return out;
}

} // namespace

void continue_update(league_task& work) {
  if (work.task().step().stage() == PyramidTask::FINISHING)
    return work.finish(work.league());
  if (work.task().step().stage() == PyramidTask::LEAVING)
    return release_dropped_leagues(work);
  const auto before = work.league();
  const auto known = directory_of(work.task().facts(), before.pyramid());
  if (would_take_over(work.task().update(), known))
    return work.fail(league_exists(before.pyramid()));
  auto league = updated_league(before, work.task().update(), known);
  if (!league)
    return work.fail(league.error());
  if (auto wrong = check_dropped_divisions(before, *league, work.task().facts()))
    return work.fail(*wrong);
  if (!is_same_message(*league, before))
    work.describe(std::move(*league));
  configure_changed_divisions(before, known, work);
  work.enter(PyramidTask::LEAVING);
}

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidUpdate& message,
                                      const header& head) {
  if (auto wrong = check_can_start(now, message.pyramid()))
    return tl::unexpected{*wrong};
  const auto league = league_of(now, message.pyramid());
  if (message.has_revision() && message.revision() == 0 && league.has_settings()
      && league.revision() > 0)
    return tl::unexpected{league_exists(message.pyramid())};
  constexpr field_name subject{"league.subject", "The league"};
  if (auto wrong = check_seen_revision(
        message, [&] { return league.revision(); }, subject))
    return tl::unexpected{*wrong};
  if (auto checked = updated_league(league, message, {}); !checked)
    return tl::unexpected{checked.error()};
  PyramidTask task;
  *task.mutable_update() = message;
  return start_task(now, message.pyramid(), std::move(task), head);
}

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidDescribe& message,
                                      const header&) {
  return decision<event>{}.answer_with(league_of(now, message.pyramid()));
}

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidJoin& message, const header&) {
  auto league = league_of(now, message.pyramid());
  decision<event> result;
  if (league.joined_to() == message.joined_to())
    return std::move(result.answer_with(league));
  if (auto wrong = message.joined_to().empty() ? std::nullopt : check_can_join(now, message))
    return tl::unexpected{*wrong};
  if (!league.joined_to().empty())
    result.send(mail_join(league.joined_to(), message.pyramid(), true));
  if (!message.joined_to().empty())
    result.send(mail_join(message.joined_to(), message.pyramid(), false));
  league.set_joined_to(message.joined_to());
  league.set_revision(league.revision() + 1);
  // Its own description applies again.
  if (message.joined_to().empty())
    for (const auto& division : league.divisions()) {
      DivisionConfigure own;
      own.set_league(division.league());
      *own.mutable_terms() = terms_of(league, division);
      result.send(std::move(own));
    }
  event described;
  *described.mutable_described() = league;
  return std::move(result.answer_with(league).record(std::move(described)));
}

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidSurvey& message,
                                      const header& head) {
  if (now.league().joined_to() != message.pyramid())
    return answer_task<event>({}, head, message.pyramid());
  TeamSurvey survey;
  survey.set_league(message.league());
  survey.set_pyramid(message.pyramid());
  return forward_request<event>({}, head, std::move(survey));
}

decided<PyramidEvent> pyramid::decide(const state& now, const ScheduleDivisions& message,
                                      const header&) {
  ScheduleDivisionsListed answer;
  answer.set_pyramid(message.pyramid());
  answer.set_season(message.season());
  answer.set_operation(message.operation());
  const auto league = league_of(now, message.pyramid());
  for (const auto& division : league.divisions()) {
    answer.add_leagues(division.league());
    answer.mutable_leagues()->MergeFrom(division.former_keys());
  }
  return decision<event>{}.send(std::move(answer));
}

} // namespace touchline::actors
