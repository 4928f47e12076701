#include "server/accounts/account_matches.hpp"

#include "actors/league/local_date.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/site.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/reads/suspended_offers.hpp"
#include "server/shared/structure/league_structure.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

template <class Message>
Message season_question(const FixtureList& list) {
  Message question;
  question.set_league(list.league());
  question.set_season(list.season());
  return question;
}

template <class Item, class Filter>
void keep_only(google::protobuf::RepeatedPtrField<Item>& items, const Filter& is_kept) {
  items.erase(std::remove_if(items.begin(), items.end(), std::not_fn(is_kept)), items.end());
}

/// The matches of the account's teams and its appointments, with the other legs of their ties.
std::set<uint32_t> own_match_numbers(const AccountMatches::Competition& x) {
  std::set<uint32_t> numbers;
  for (const auto& appointment : x.refereed().appointments())
    numbers.insert(appointment.number());
  std::set<std::pair<uint32_t, uint32_t>> ties;
  for (const auto& match : x.list().fixtures()) {
    for (const auto& own : x.teams())
      if (match.home() == own.team() || match.away() == own.team())
        numbers.insert(match.number());
    if (match.tie() > 0 && numbers.contains(match.number()))
      ties.emplace(match.stage(), match.tie());
  }
  for (const auto& match : x.list().fixtures())
    if (ties.contains({match.stage(), match.tie()}))
      numbers.insert(match.number());
  return numbers;
}

bool is_refereed(const AccountMatches::Competition& x, uint32_t number) {
  return std::ranges::count(x.refereed().appointments(), number, &Appointment::number) > 0;
}

/// The teams of the referee's matches that are still to be played, or were played since a date.
std::set<std::string> refereed_teams(const AccountMatches::Competition& x,
                                     const std::string& since) {
  std::set<std::string> teams;
  for (const auto& match : x.list().fixtures())
    if (is_refereed(x, match.number()) && is_open_or_recent(x.list(), match, since))
      teams.insert({match.home(), match.away()});
  return teams;
}

class account_match_reader {
public:
  account_match_reader(entity_access& access, const Grant& who, const AccountMatchesRequest& asked,
                       const publication_lookup& published, int64_t now_ms)
    : reads_{access},
      who_{who},
      asked_{asked},
      published_{published},
      squads_since_ms_{now_ms - int64_t{referee_squad_days} * 24 * 60 * 60'000} {}

  tl::expected<AccountMatches, refusal> read(const league_structure& structure) {
    if (asked_.season().empty())
      add_current_seasons(structure);
    else
      add_asked_season(structure.league);
    add_suspended_offers();
    if (const auto& failure = reads_.failure())
      return tl::unexpected{*failure};
    return std::move(out_);
  }

private:
  FixtureList read_list(const std::string& key, const std::string& season) {
    return reads_.of_season<FixtureList, FixtureListGet>(key, season);
  }

  void add_asked_season(const League& league) {
    for (const auto* competitions : {&league.divisions(), &league.cups()})
      for (const auto& x : *competitions) {
        for (const auto& key : x.former_keys())
          add_list(read_list(key, asked_.season()));
        add_list(read_list(x.league(), asked_.season()));
      }
  }

  /// The league's latest season, and the competitions of the season before that are unfinished.
  void add_current_seasons(const league_structure& structure) {
    const auto& league = structure.league;
    std::vector<std::pair<std::string, std::string>> stored;
    // The last two seasons of each division. A league of only cups goes by those.
    std::set<std::string> recent;
    for (const auto* competitions : {&league.divisions(), &league.cups()})
      for (const auto& x : *competitions) {
        const auto* found = structure.find(x.league());
        if (!found)
          continue;
        for (const auto& season :
             std::span{found->seasons}.last(std::min<size_t>(found->seasons.size(), 2))) {
          stored.emplace_back(x.league(), season);
          if (!x.cup() || league.divisions().empty())
            recent.insert(season);
        }
      }
    for (const auto& [key, season] : stored) {
      const auto is_latest = recent.empty() || season >= *recent.rbegin();
      if (!is_latest && !recent.contains(season))
        continue;
      if (auto list = read_list(key, season); is_latest || !list.complete())
        add_list(std::move(list));
    }
  }

  bool is_wanted(const FixtureList& list, const std::string& team) const {
    const auto pyramid = pyramid_of(list.league());
    return asked_.team().empty() ? acts_for(who_, pyramid, team)
                                 : team == asked_.team() && pyramid == asked_.pyramid();
  }

  void add_list(FixtureList list) {
    if (list.teams().empty())
      return;
    AccountMatches::Competition x;
    for (const auto& team : list.teams()) {
      if (!is_wanted(list, team.team()))
        continue;
      auto question = season_question<DeskGet>(list);
      question.set_team(team.team());
      auto& own = *x.add_teams();
      own.set_team(team.team());
      *own.mutable_desk() = as_shown(question, reads_.read<Desk>(question));
    }
    if (asked_.team().empty()) {
      auto question = season_question<RefereeGet>(list);
      question.set_account(who_.account());
      if (const auto own = reads_.read<RefereeMatches>(question); !own.appointments().empty()) {
        *x.mutable_refereed() = as_shown(question, own);
        add_exchanged_line_ups(question, own, list, x);
      }
    }
    if (x.teams().empty() && !x.has_refereed())
      return;
    const auto list_question = season_question<FixtureListGet>(list);
    const auto goals_question = season_question<GoalList>(list);
    auto goals = reads_.read<Goals>(goals_question);
    *x.mutable_list() = std::move(list);
    const auto is_own = [numbers = own_match_numbers(x)](const auto& item) {
      return numbers.contains(item.number());
    };
    keep_only(*x.mutable_list()->mutable_fixtures(), is_own);
    keep_only(*x.mutable_list()->mutable_requests(), is_own);
    keep_only(*goals.mutable_matches(), is_own);
    *x.mutable_list() = as_shown(list_question, x.list());
    *x.mutable_goals() = as_shown(goals_question, goals);
    for (auto& shown : *x.mutable_goals()->mutable_matches())
      if (is_refereed(x, shown.number()))
        shown = *std::ranges::find(goals.matches(), shown.number(), &Goals::Match::number);
    add_squads(x);
    *out_.add_competitions() = std::move(x);
  }

  /// `as_shown` withholds the opponents' line-up from a referee who is an official of one of the
  /// teams. They need it for their report, so it is added once their team may see it.
  void add_exchanged_line_ups(const RefereeGet& question, const RefereeMatches& all,
                              const FixtureList& list, AccountMatches::Competition& x) const {
    for (const auto& line_up : all.line_ups()) {
      const auto is_same = [&line_up](const LineUp& other) {
        return other.number() == line_up.number() && other.team() == line_up.team();
      };
      const auto has_received = [&is_same](const auto& own) {
        return std::ranges::any_of(own.desk().opponent_line_ups(), is_same);
      };
      const auto is_played = [&line_up](const Fixture& match) {
        return match.number() == line_up.number() && match.has_score();
      };
      if (std::ranges::any_of(x.refereed().line_ups(), is_same)
          || (std::ranges::none_of(x.teams(), has_received)
              && std::ranges::none_of(list.fixtures(), is_played)))
        continue;
      RefereeMatches alone;
      *alone.add_line_ups() = line_up;
      x.mutable_refereed()->MergeFrom(as_shown(question, std::move(alone)));
    }
  }

  TeamDetails read_team(const std::string& league, const std::string& team) {
    TeamGet question;
    question.set_league(league);
    question.set_team(team);
    return reads_.read<TeamDetails>(question);
  }

  void add_squads(AccountMatches::Competition& x) {
    const auto since = actors::local_date(squads_since_ms_, x.list().rules().time_zone());
    for (const auto& team : refereed_teams(x, since)) {
      auto& squad = *x.add_squads();
      squad.set_team(team);
      const auto details = read_team(x.list().league(), team);
      for (const auto& player : details.squad()) {
        auto& shown = *squad.add_players();
        shown.set_player(player.player());
        shown.set_name(player.name());
        shown.set_shirt_number(player.shirt_number());
      }
    }
  }

  /// What a team's present division has on record about it.
  Desk read_team_desk(const std::string& pyramid, const std::string& team) {
    const auto details = read_team(pyramid, team);
    if (details.season().empty())
      return {};
    DeskGet question;
    question.set_league(details.league());
    question.set_season(details.season());
    question.set_team(team);
    return reads_.read<Desk>(question);
  }

  void add_suspended_offers() {
    // The teams of a joined league still trade under its own key.
    std::set<std::string> pyramids;
    if (sees_all(who_, asked_.pyramid()))
      pyramids.insert(asked_.pyramid());
    for (const auto& x : out_.competitions())
      if (!x.teams().empty())
        pyramids.emplace(pyramid_of(x.list().league()));
    for (const auto& pyramid : pyramids)
      add_suspended_offers(pyramid);
  }

  void add_suspended_offers(const std::string& pyramid) {
    TransferList question;
    question.set_league(pyramid);
    const auto transfers = reads_.read<Transfers>(question);
    std::map<std::string, Desk> desks;
    for (const auto& offer : transfers.proposals()) {
      const auto& seller = selling_team(offer);
      if (seller.empty()
          || !(sees_all(who_, pyramid) || acts_for(who_, pyramid, offer.team())
               || acts_for(who_, pyramid, offer.with())))
        continue;
      const auto [desk, is_new] = desks.try_emplace(seller);
      if (is_new)
        desk->second = read_team_desk(pyramid, seller);
      if (const auto left = matches_to_miss(desk->second, offer); left > 0) {
        auto& suspended = *out_.add_suspended_offers();
        suspended.set_proposal(offer.proposal());
        suspended.set_left(left);
      }
    }
  }

  /// An answer as the account would get it from the message's own route.
  template <class Message, class Reply>
  Reply as_shown(const Message& question, Reply reply) const {
    const auto& info = *catalogue_data::find(number_of<Message>);
    if (check_permission(who_, info, question))
      return {};
    const auto about = subject_of(info, question);
    if (sees_all(who_, about.pyramid))
      return reply;
    auto body = reply.SerializeAsString();
    filter_answer(who_, info, about,
                  published_(catalogue_data::addresses_of(info, question).front()), body);
    return reply.ParseFromString(body) ? std::move(reply) : Reply{};
  }

  optional_reads reads_;
  const Grant& who_;
  const AccountMatchesRequest& asked_;
  const publication_lookup& published_;
  int64_t squads_since_ms_;
  AccountMatches out_;
};

} // namespace

bool is_open_or_recent(const FixtureList& list, const Fixture& match, const std::string& since) {
  return !is_struck(list.rules(), match)
         && (match.has_score() ? match.date() >= since : is_open(match) && !list.complete());
}

tl::expected<AccountMatches, refusal> read_account_matches(entity_access& access,
                                                           view_reader& views, const Grant& who,
                                                           const AccountMatchesRequest& asked,
                                                           const publication_lookup& published,
                                                           int64_t now_ms) {
  if (!asked.season().empty())
    if (auto wrong = check_key(field_names::season_key, asked.season()))
      return tl::unexpected{refusal{INVALID_ARGUMENT, *wrong}};
  if (!asked.team().empty()) {
    DeskGet question;
    question.set_league(asked.pyramid());
    question.set_team(asked.team());
    if (auto why = check_permission(who, *catalogue_data::find(number_of<DeskGet>), question))
      return tl::unexpected{*why};
  }
  const auto league = read_joined_structure(views, asked.pyramid());
  if (!league)
    return tl::unexpected{league.error()};
  return account_match_reader{access, who, asked, published, now_ms}.read(*league);
}

} // namespace touchline::server
