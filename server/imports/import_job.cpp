#include "server/imports/import_job.hpp"

#include "league/files/checks/plan_check.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/unicode_text.hpp"
#include "league/files/seasons/season_naming.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/imports/compatibility/former_keys.hpp"
#include "server/imports/import_check.hpp"
#include "server/imports/import_limits.hpp"
#include "server/imports/outcome_check.hpp"
#include "server/imports/remembered_choices.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/shared/formats/digest.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

/// An error if two competitions would go into one season of one division. Cups beside a division
/// get keys of their own, and an existing cup takes the matches of all of a file's groups.
std::optional<phrase> check_distinct_targets(const std::vector<imported_season>& seasons) {
  const auto has_cup = seasons.back().file.cup != nullptr;
  std::map<std::pair<std::string, std::string>, const std::string*> taken;
  for (const auto& x : seasons) {
    const auto* first
      = taken.try_emplace({x.plan.league, x.plan.season}, &x.file.league).first->second;
    const auto is_new_cup = x.file.cup && x.plan.league != x.choice.league;
    if (*first != x.file.league && !is_new_cup && !(x.plan.cup && !has_cup))
      return phrase("import.several-divisions",
                    "The file contains several divisions, including \"{first}\" and \"{second}\", "
                    "so it cannot be imported into {division, division}. Choose where each one "
                    "goes, or skip all but one.",
                    {{"first", *first}, {"second", x.file.league}, {"division", x.plan.league}});
  }
  return std::nullopt;
}

/// For a file that is refused because its competitions do not fit into the league together.
void offer_single_competitions(const phrase& refusal, league::interpretation& how) {
  auto all = how.decisions();
  std::erase_if(all, [](const league::decision& x) {
    return x.about != league::topic::competition || x.subject.empty() || x.value == "skip";
  });
  league::open_question question{league::topic::competition, "", refusal};
  for (const auto& kept :
       std::span{all}.first(all.size() > league::max_named_in_finding ? 0 : all.size())) {
    auto& added = question.remedies.emplace_back(
      league::remedy{phrase("import.only", "Import only {name}", {{"name", kept.value}})});
    for (const auto& x : all)
      if (&x != &kept)
        added.statements.push_back({x.about, x.subject, "skip"});
  }
  if (question.remedies.size() > 1)
    how.ask(std::move(question));
}

/// A name that resembles only names in an earlier season of the same file is spelt so on purpose.
/// Once the import has begun, every other question has been answered.
tl::expected<season_update, refusal> plan_season(season_importer& importer, imported_season& x,
                                                 const std::string& file_name,
                                                 bool has_begun = false) {
  const auto is_earlier = [&](const std::string& name) {
    return has_begun || std::ranges::count(x.choice.earlier_teams, name, &TeamCreate::name) > 0;
  };
  auto plan = importer.preview(x.file, x.choice, file_name);
  if (!plan)
    return plan;
  const auto answers = x.choice.teams.size();
  for (const auto& asked : plan->report.team_questions)
    if (std::ranges::all_of(asked.similar, is_earlier)
        && x.choice.teams.emplace(asked.name, "").second)
      x.file.notes.push_back(reported_new_team(asked.question));
  return x.choice.teams.size() == answers ? plan : importer.preview(x.file, x.choice, file_name);
}

} // namespace

import_job::import_job(import_request request) : request_{std::move(request)} {
  request_.choice.own_league = request_.is_replay;
  read({});
}

void import_job::answer(import_choice choice) {
  request_.choice = std::move(choice);
  read({});
}

void import_job::refuse(refusal why, std::string field) {
  if (!refused_)
    refused_ = import_refusal{std::move(why), std::move(field)};
}

std::string import_job::stored_name() const {
  const auto& name = request_.file_name;
  return name.substr(name.rfind('/') + 1);
}

void import_job::read(std::vector<league::statement> remembered) {
  auto given = request_.choice.reading;
  if (divisions_
      && given.statements.end()
           != std::ranges::find(given.statements, league::topic::within, &league::statement::about)
      && request_.choice.league.empty())
    given.divisions = divisions_->of_teams;
  given.statements.insert(given.statements.begin(), remembered.begin(), remembered.end());
  how_ = league::interpretation{std::move(given)};
  seasons_.clear();
  refused_.reset();
  const auto refuse_file = [this](const league::import_error& why) {
    refuse({INVALID_ARGUMENT, why.message},
           why.match > 0 ? "matches[" + std::to_string(why.match - 1) + ']' : std::string{});
  };
  const auto& name = request_.file_name;
  auto contents = league::read_seasons(request_.bytes, name.empty() ? "The body" : name, how_);
  if (!contents) {
    // A mistyped option is the likelier cause.
    if (auto wrong = how_.mistake_in_layout())
      return refuse({INVALID_ARGUMENT, std::move(*wrong)});
    if (const auto& open = how_.questions();
        open.empty() || (open[0].text == contents.error().message && !open[0].remedies.empty()))
      return refuse_file(contents.error());
    refused_ = import_refusal{{INVALID_ARGUMENT, contents.error().message}, {}, true};
    return;
  }
  format_ = contents->format;
  if (request_.is_replay && contents->is_json_without_utf8)
    refuse({INVALID_ARGUMENT,
            stored_name() + " is not valid UTF-8, which JSON must be. Save it as UTF-8."});
  for (auto& file : contents->seasons) {
    if (request_.is_replay && !file.left_out.empty())
      refuse_file(file.left_out.front());
    seasons_.push_back({std::move(file), request_.choice});
    seasons_.back().choice.points = contents->points;
  }
  choose_targets();
  if (auto wrong = how_.mistake())
    refuse({INVALID_ARGUMENT, std::move(*wrong)});
}

bool import_job::recall(season_client& client) {
  const auto& choice = request_.choice;
  std::vector<std::string> keys{choice.league};
  for (const auto& x : seasons_)
    if (const auto target = target_of(x.file, x.choice); target && target->league != keys.back())
      keys.push_back(target->league);
  // Without its choices the file may not be readable, but its name still leads to its league.
  if (seasons_.empty() && choice.league.empty())
    keys.push_back(league::key_of_unread_file(choice.reading.name, request_.file_name));
  const auto is_within = divisions_ && how_.find(league::topic::within) != nullptr;
  const auto last_target = std::ssize(keys) - 1;
  if (is_within)
    for (const auto& x : divisions_->league.divisions())
      keys.push_back(x.league());
  const auto& check = request_.check_permission;
  remembered_choices all;
  for (const auto& key : keys) {
    if (check_key(field_names::division_key, key) || (check && check(key, "any")))
      continue;
    auto saved = recall_choices(client, key);
    if (!saved) {
      refuse(saved.error());
      return false;
    }
    // The first division gives the layout, and the others add their corrections.
    if (all.statements.empty())
      all = std::move(*saved);
    else
      std::ranges::copy_if(
        saved->statements, std::inserter(all.statements, all.statements.begin()),
        [](auto& x) { return x.about >= league::topic::row && x.about <= league::topic::status; });
    if (!all.statements.empty() && (!is_within || &key - keys.data() >= last_target))
      break;
  }
  // One division's name for its reserves may be that of the first team in another.
  std::erase_if(all.statements, [&](const league::statement& x) {
    if (!is_within || x.about != league::topic::rename)
      return false;
    const auto& teams = divisions_->of_teams;
    const auto from = teams.find(league::name_key(x.subject));
    const auto to = teams.find(league::name_key(x.value));
    return from != teams.end() && to != teams.end() && from->second != to->second;
  });
  if (all.statements.empty())
    return false;
  read(all.statements);
  if (layout_of(how_) != all.layout && std::erase_if(all.statements, is_positional) > 0)
    read(all.statements);
  return true;
}

void import_job::choose_targets() {
  const auto is_one_competition = std::ranges::all_of(
    seasons_, [this](const auto& x) { return x.file.league == seasons_.front().file.league; });
  for (auto& x : seasons_) {
    const auto derived = target_of(x.file, x.choice);
    if (!derived)
      return refuse({INVALID_ARGUMENT, derived.error()});
    x.into_subject = is_one_competition ? std::string{} : x.file.league;
    // One key cannot hold for several competitions, so their own remembered keys come first.
    const auto is_stated
      = !x.choice.league.empty()
        && (is_one_competition || how_.find(league::topic::into, x.file.league) == nullptr);
    const auto key
      = how_.decide({.about = league::topic::into,
                     .subject = x.into_subject,
                     .value = derived->league,
                     .why = is_stated ? league::basis::stated : league::basis::certain},
                    x.file.league);
    // The planner changes an existing season's meetings only if it is told to.
    if (const auto* said = how_.find(league::topic::meetings, x.file.league);
        said != nullptr && !said->is_remembered)
      x.choice.reading.meetings = x.file.meetings;
    if (key != derived->league)
      x.choice.league = key;
    if (auto wrong = check_key(field_names::division_key, key))
      refuse({INVALID_ARGUMENT, std::move(*wrong)}, "into");
    if (auto wrong = check_key(field_names::season_key, derived->season))
      refuse({INVALID_ARGUMENT, std::move(*wrong)}, "into");
  }
}

void import_job::plan(nodes::league_access& access, season_importer& importer,
                      imported_season& season) {
  const auto target = target_of(season.file, season.choice);
  if (!target)
    return;
  if (const auto& check = request_.check_permission)
    if (auto why = check(target->league, target->season))
      return refuse(std::move(*why));
  for (const auto& x : std::span{seasons_.data(), &season})
    if (!request_.is_replay
        && (season.file.cup ? pyramid_of(x.plan.league) == pyramid_of(target->league)
                            : x.plan.league == target->league))
      std::ranges::copy(x.plan.teams, std::back_inserter(season.choice.earlier_teams));
  auto planned = plan_season(importer, season, stored_name());
  if (!planned)
    return refuse(planned.error());
  // A cup's key is known only now.
  stored_seasons stored{access, planned->league};
  stored.read_around(season.file.start_year);
  if (continue_season(season, seasons_, stored, how_))
    planned = plan_season(importer, season, stored_name());
  if (const auto& failure = stored.failure())
    return refuse(*failure);
  if (!planned)
    return refuse(planned.error());
  if (const auto& name = planned->league_name;
      league::fault_of_name(name) == league::name_fault::too_long)
    return refuse({INVALID_ARGUMENT, league::name_problem(league::in_quotes(name), name)}, "name");
  season.plan = std::move(*planned);
  if (auto& asked = season.plan.report.questions;
      season.plan.lacks_dates && how_.find(league::topic::start) == nullptr) {
    how_.ask({league::topic::start, "", asked.back()});
    asked.pop_back();
  }
  if (request_.is_replay && season.plan.other_result && !season.choice.keep_recorded)
    return refuse(*season.plan.other_result);
  check_season(season, stored, how_);
  if (request_.is_replay || !season.plan.cup)
    warn_of_clashes(season, !request_.is_replay, how_);
}

void import_job::read_divisions(nodes::league_access& access) {
  const auto* within = how_.find(league::topic::within);
  const auto& into = request_.choice.league;
  const auto pyramid = within != nullptr ? within->value : std::string{pyramid_of(into)};
  if (divisions_ || pyramid.empty() || check_key("", pyramid))
    return;
  auto known = read_league_divisions(access, pyramid, request_.check_permission);
  if (!known)
    return refuse(known.error());
  if (within != nullptr && known->league.divisions().empty())
    return refuse(
      {NOT_FOUND, phrase("import.unknown-league",
                         "There is no league {league} with a division that you can import into.",
                         {{"league", league::in_quotes(pyramid)}})},
      "within");
  // A cup takes the matches of all of a file's groups.
  if (std::ranges::count(known->league.cups(), into, &Division::league) == 0)
    divisions_ = std::move(*known);
  if (within != nullptr && divisions_)
    read({});
}

void import_job::move_into_own_league(nodes::league_access& access) {
  const auto& own = request_.own_league;
  const auto is_elsewhere = [&](const imported_season& x) {
    const auto target = target_of(x.file, x.choice);
    return target && x.choice.league.empty() && pyramid_of(target->league) != own
           && how_.find(league::topic::into, x.into_subject) == nullptr
           && request_.check_permission(target->league, target->season);
  };
  if (own.empty() || how_.find(league::topic::within) != nullptr
      || std::ranges::none_of(seasons_, is_elsewhere))
    return;
  const auto known = read_league_divisions(access, own, request_.check_permission);
  if (!known)
    return refuse(known.error());
  match_divisions(*known, seasons_, how_);
  add_as_new_divisions(*known, seasons_, is_elsewhere, how_);
}

void import_job::review(nodes::league_access& access, season_importer& importer) {
  const auto find_keys = [&] {
    const auto has_several = std::ranges::any_of(seasons_, [this](auto& x) {
      return !x.file.cup && x.file.league != seasons_.front().file.league;
    });
    // Reading the divisions costs a check of permission for each.
    if (has_several || how_.find(league::topic::within) != nullptr) {
      read_divisions(access);
      if (divisions_)
        match_divisions(*divisions_, seasons_, how_);
    }
    if (auto kept = keep_former_keys(access, seasons_, request_.check_permission, how_); !kept)
      refuse(kept.error());
    move_into_own_league(access);
  };
  find_keys();
  if (!request_.is_replay && !request_.forget) {
    // The choices are remembered under those keys, and the file is then read again.
    if (recall(importer.client()))
      find_keys();
  }
  for (auto& x : seasons_)
    if (!refused_)
      plan(access, importer, x);
  if (refused_)
    return;
  // What the league has may change how the file is read.
  auto& reading = request_.choice.reading;
  const auto skipped
    = request_.is_replay ? std::vector<league::statement>{} : skip_partial_cups(planned());
  reading.statements.insert(reading.statements.begin(), skipped.begin(), skipped.end());
  const auto is_first = reading.distinct_rows.empty();
  for (const auto& x : std::span{seasons_}.first(is_first ? seasons_.size() : 0))
    reading.distinct_rows.merge(league::find_distinct_rows(x.file, x.plan.planned));
  if (!skipped.empty() || (is_first && !reading.distinct_rows.empty())) {
    read({});
    return review(access, importer);
  }
  if (auto checked = check_new_divisions(access, seasons_, request_.check_permission, how_);
      !checked)
    return refuse(checked.error());
  report_findings(check_outcome(planned()), seasons_.front(), how_);
  if (auto wrong = check_distinct_targets(seasons_)) {
    offer_single_competitions(*wrong, how_);
    return refuse({INVALID_ARGUMENT, std::move(*wrong)}, "into");
  }
  auto excess = check_league_limits(access, seasons_);
  // This refusal is about the file as a whole, and not one of its seasons.
  if (excess && excess->text.code() == "import.not-started")
    offer_single_competitions(excess->text, how_);
  if (excess)
    refuse(std::move(*excess));
  else if (auto full
           = request_.check_quotas && !refused_ ? request_.check_quotas(seasons_) : std::nullopt)
    refuse(std::move(*full));
  if (!request_.plan.empty() && request_.plan != fingerprint())
    refuse({CONFLICT, phrase("import.plan-outdated",
                             "The season has changed since the preview, so nothing was imported. "
                             "Check the new preview, then import the file again.")},
           "plan");
}

std::string import_job::fingerprint() const {
  std::string all;
  for (const auto& x : seasons_)
    all += x.plan.fingerprint();
  return digest_of(all);
}

bool import_job::has_questions() const {
  return !how_.questions().empty() || std::ranges::any_of(seasons_, [](const auto& x) {
    return !x.plan.report.questions.empty();
  });
}

void import_job::add_preview_clashes(nodes::league_access& access) {
  for (auto& x : seasons_)
    if (x.plan.cup)
      warn_of_clashes(x, false, how_);
    else
      add_clash_notes(access, x.plan, true);
}

tl::expected<void, refusal> import_job::import(nodes::league_access& access,
                                               season_importer& importer) {
  std::set<std::string> changed;
  for (auto& x : seasons_) {
    // An earlier season of the file may relegate teams that a later one, or a cup, needs.
    const std::string pyramid{pyramid_of(x.plan.league)};
    const auto is_outdated = changed.contains(x.plan.cup ? pyramid : x.plan.league + '/');
    changed.insert({pyramid, x.plan.league + '/'});
    x.choice.earlier_teams.clear();
    auto done = is_outdated ? plan_season(importer, x, stored_name(), true) : std::move(x.plan);
    if (done)
      done = importer.apply(std::move(*done));
    if (!done)
      return tl::unexpected{done.error()};
    if (!done->report.questions.empty())
      return tl::unexpected{refusal{CONFLICT, done->report.questions.front()}};
    x.plan = std::move(*done);
    add_clash_notes(access, x.plan, false);
    if (auto saved = remember_choices(importer.client(), x.plan.league, how_, request_.forget);
        !saved)
      return saved;
  }
  return {};
}

tl::expected<std::vector<played_season>, refusal> import_job::replay(
  season_importer& importer, const std::vector<SponsorCreate>& sponsors, const LeagueRules& rules) {
  std::vector<played_season> out;
  for (const auto& x : seasons_) {
    auto played = importer.replay(x.file, x.choice, stored_name(), sponsors, rules);
    if (!played)
      return tl::unexpected{played.error()};
    out.push_back(std::move(*played));
  }
  return out;
}

} // namespace touchline::server
