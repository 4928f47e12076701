#include "server/site/league_home.hpp"

#include "messages/league/privacy/committee.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/gateway/league_problems.hpp"
#include "server/site/home_reader.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

/// The rules of the leagues that a caller may read, by key.
using readable_leagues = std::map<std::string, publication, std::less<>>;

/// Cuts between words, so that no link or character is left incomplete.
void shorten_notice(Notice& notice) {
  auto& text = *notice.mutable_text();
  if (text.size() <= max_home_notice_bytes)
    return;
  const auto gap = text.find_last_of(" \n", max_home_notice_bytes);
  text.resize(gap == std::string::npos ? 0 : gap);
  text += " \u2026";
}

void keep_newest_notices(LeagueHome& home) {
  auto& notices = *home.mutable_notices();
  if (notices.size() > max_home_notices) {
    notices.DeleteSubrange(max_home_notices, notices.size() - max_home_notices);
    home.set_more_notices(true);
  }
  std::ranges::for_each(notices, shorten_notice);
}

void keep_top_rows(HomeCompetition& division) {
  google::protobuf::RepeatedPtrField<Standing> all;
  all.Swap(division.mutable_table()->mutable_rows());
  std::map<std::string, int> rows_by_group;
  for (auto& row : all)
    if (++rows_by_group[row.group()] <= top_home_rows)
      *division.mutable_table()->add_rows() = std::move(row);
  division.set_more_rows(static_cast<uint32_t>(all.size() - division.table().rows_size()));
}

/// A team is listed once: in its newest division, or else in its first cup.
void list_teams_once(LeagueHome& home) {
  std::vector<HomeCompetition*> ranked{home.mutable_competitions()->pointer_begin(),
                                       home.mutable_competitions()->pointer_end()};
  std::ranges::stable_partition(ranked, [&home](const HomeCompetition* x) {
    return !x->cup() && x->season() >= home.season();
  });
  std::set<std::pair<std::string, std::string>> listed;
  for (auto* competition : ranked) {
    google::protobuf::RepeatedPtrField<TeamRef> all;
    all.Swap(competition->mutable_teams());
    for (auto& team : all)
      if (listed.emplace(pyramid_of(competition->league()), team.team()).second)
        *competition->add_teams() = std::move(team);
  }
}

/// `asked` is a readable league: the material's own, or one that has joined it.
LeagueHome compose_home(const home_material& material, const std::string& asked, const Grant& who,
                        const readable_leagues& readable) {
  LeagueHome out;
  const auto own = readable.find(material.league.pyramid());
  if (own != readable.end()) {
    out = material.league;
    filter_message(who, own->first, own->second, out);
  }
  for (auto part : material.parts) {
    const auto rules = readable.find(pyramid_of(part.competitions(0).league()));
    if (rules == readable.end() || (own == readable.end() && rules->first != asked))
      continue;
    filter_message(who, rules->first, rules->second, part);
    out.MergeFrom(part);
  }
  // The league that it has joined is not for this caller, so it stands alone.
  if (own == readable.end()) {
    out.set_pyramid(asked);
    if (!out.competitions().empty()) {
      out.set_name(out.competitions(0).name());
      out.set_season(out.competitions(0).season());
    }
  }
  if (sees_no_players(who))
    out.clear_notices();
  keep_newest_notices(out);
  keep_nearest_matches(out);
  list_teams_once(out);
  if (std::ranges::count(out.competitions(), false, &HomeCompetition::cup) > max_whole_home_tables)
    for (auto& competition : *out.mutable_competitions())
      if (competition.has_table())
        keep_top_rows(competition);
  return out;
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void league_homes::find(const std::string& pyramid, const Grant& who, callback done) {
  if (check_key("", pyramid) || pyramid_of(pyramid) != pyramid)
    return done(tl::unexpected{removed_league()});
  published_.find_access(
    "site/" + pyramid, [this, pyramid, who, done = std::move(done)](
                         const tl::expected<publication, http_problem>& rules) {
      if (!rules)
        return done(tl::unexpected{rules.error()});
      if (!may_read(who, pyramid, rules->disclosure, services_.base.config.public_reads))
        return done(
          tl::unexpected{rules->is_suspended ? suspended_league(who) : private_league(who)});
      std::unique_lock guard{mutex_};
      if (reads_.post([this, pyramid] { answer_callers(pyramid); },
                      services_.base.tenants.visitors_of(pyramid)))
        return waiting_[pyramid].push_back({who, done});
      guard.unlock();
      done(tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())});
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void league_homes::answer_callers(const std::string& pyramid) {
  std::unique_lock guard{mutex_};
  const auto callers = waiting_.extract(pyramid);
  guard.unlock();
  if (!callers)
    return;
  const directory_reader leagues{services_.directory, level_, {}};
  const auto& failure = leagues.failure();
  const auto material = failure ? tl::unexpected{*failure}
                                : read_home_material(services_, leagues.views(), level_, pyramid);
  for (const auto& [who, done] : callers.mapped())
    done(material ? filter(pyramid, who, *material)
                  : tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())});
}

tl::expected<LeagueHome, http_problem> league_homes::filter(const std::string& pyramid,
                                                            const Grant& who,
                                                            const home_material& material) {
  if (!material.exists)
    return tl::unexpected{removed_league()};
  std::set<std::string> tenants{pyramid, material.league.pyramid()};
  for (const auto& part : material.parts)
    tenants.emplace(pyramid_of(part.competitions(0).league()));
  readable_leagues readable;
  for (const auto& key : tenants) {
    auto rules = published_.wait_for_access("site/" + key);
    if (!rules)
      return tl::unexpected{rules.error()};
    if (!may_read_entity(who, key, *rules, services_.base.config.public_reads))
      continue;
    if (material.changed_ms > rules->covers_until_ms)
      return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
    readable.emplace(key, std::move(*rules));
  }
  if (!readable.contains(pyramid))
    return tl::unexpected{removed_league()};
  return compose_home(material, pyramid, who, readable);
}

} // namespace touchline::server
