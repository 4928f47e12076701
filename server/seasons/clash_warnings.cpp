#include "server/seasons/clash_warnings.hpp"

#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/league_season.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

namespace {

/// Gives a cup its previewed teams and format. The season may not have the cup yet.
void put_previewed_cup(LeagueSeason& season, const Cup& cup) {
  auto& entry = division_in(season, cup.league());
  entry.mutable_division()->set_name(cup.league_name());
  entry.mutable_division()->set_cup(true);
  *entry.mutable_list()->mutable_teams() = cup.teams();
  *entry.mutable_list()->mutable_cup()->mutable_format() = cup.format();
  share_home_grounds(season, entry);
}

/// Takes a team's open matches out of the other divisions, and its ground along to the new one.
void put_moved_team(LeagueSeason& season, const std::string& team, const std::string& to_league) {
  auto& target = division_in(season, to_league);
  for (auto& entry : *season.mutable_divisions()) {
    if (&entry == &target || entry.division().cup()
        || pyramid_of(entry.division().league()) != pyramid_of(to_league))
      continue;
    for (auto& x : *entry.mutable_list()->mutable_fixtures())
      if (is_open(x) && (x.home() == team || x.away() == team))
        x.set_state(VOID);
    if (const auto home = entry.home_grounds().find(team); home != entry.home_grounds().end())
      (*target.mutable_home_grounds())[team] = home->second;
  }
}

using match_numbers = std::set<std::pair<std::string, uint32_t>>;

void add_to_answer(const message_info& info, const std::vector<Clash>& warnings,
                   std::string& reply) {
  const std::unique_ptr<google::protobuf::Message> added{
    google::protobuf::MessageFactory::generated_factory()
      ->GetPrototype(info.reply_descriptor)
      ->New()};
  const auto* field = info.reply_descriptor->FindFieldByName("warnings");
  for (const auto& warning : warnings)
    added->GetReflection()->AddMessage(added.get(), field)->CopyFrom(warning);
  // Protobuf reads two messages in a row as one.
  added->AppendToString(&reply);
}

} // namespace

std::vector<Clash> clashes_after(LeagueSeason season, const changed_matches& changed) {
  match_numbers numbers;
  if (!changed.moved_team.empty())
    put_moved_team(season, changed.moved_team, changed.divisions.front());
  if (changed.previewed_cup)
    put_previewed_cup(season, *changed.previewed_cup);
  for (const auto& x : changed.closed)
    *season.mutable_calendar()->add_closed() = x;
  for (const auto& x : changed.matches)
    numbers.emplace(x.league(), changed.is_preview ? put_previewed(season, x.league(), x.after())
                                                   : x.after().number());
  if (changed.is_preview)
    for (const auto& x : season.divisions())
      add_named_grounds(season, x.list());
  auto out = changed.is_preview
               ? find_clashes(season)
               : std::vector<Clash>{season.clashes().begin(), season.clashes().end()};
  const auto is_changed = [&](const Clash::Match& x) {
    return changed.is_about_all || numbers.contains({x.league(), x.number()})
           || std::ranges::count(changed.divisions, x.league()) > 0;
  };
  std::erase_if(out, [&](const Clash& x) { return std::ranges::none_of(x.matches(), is_changed); });
  if (const auto all = out.size(); all > max_clash_warnings) {
    out.resize(max_clash_warnings);
    set_sentence(out.emplace_back(),
                 phrase("clash.more", "Not shown: {count} more. The Fixtures page lists them all.",
                        {{"count", all - max_clash_warnings}}));
  }
  if (season.incomplete_clashes())
    out.push_back(partly_checked_warning());
  return out;
}

season_focus focus_on(const changed_matches& changed) {
  season_focus focus{.competitions = changed.divisions, .matches = changed.matches};
  if (!changed.moved_team.empty())
    focus.teams.push_back(changed.moved_team);
  if (const auto& cup = changed.previewed_cup)
    for (const auto& x : cup->teams())
      focus.teams.push_back(x.team());
  return changed.is_about_all ? season_focus{} : focus;
}

Clash partly_checked_warning() {
  Clash out;
  set_sentence(out, phrase("clash.partly-checked",
                           "Only {most} divisions and cups were checked for double bookings. Look "
                           "for others on each division's Fixtures page.",
                           {{"most", max_read_competitions}}));
  return out;
}

Clash unchecked_warning() {
  Clash out;
  set_sentence(out,
               phrase("clash.unchecked",
                      "Double bookings could not be checked. Look for them on the Fixtures page."));
  return out;
}

std::vector<Clash> read_clash_warnings(entity_access& access, const changed_matches& changed) {
  auto season = read_league_season(access, changed.pyramid, changed.season, focus_on(changed));
  return season ? clashes_after(std::move(*season), changed) : std::vector{unchecked_warning()};
}

void skip_clash_warnings(const message_info& info, std::string& reply) {
  add_to_answer(info, {unchecked_warning()}, reply);
}

void add_clash_warnings(entity_access& access, const message_info& info,
                        const google::protobuf::Message& command, std::string& reply) {
  if (!may_book_matches(info.number))
    return;
  const auto changed = commanded_matches(access, info.number, command, reply);
  if (!changed)
    return;
  auto warnings = read_clash_warnings(access, *changed);
  // A club that asks for a date is not told about the referee's other matches or dates.
  if (info.number == number_of<FixtureRequestCreate>)
    std::erase_if(warnings, [](const Clash& x) {
      return x.kind() == REFEREE_CLASH || x.kind() == REFEREE_UNAVAILABLE;
    });
  add_to_answer(info, warnings, reply);
}

} // namespace touchline::server
