#include "server/routes/access/publications.hpp"

#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <future>

namespace touchline::front {

using standing = std::optional<nodes::entity_standing>;

namespace {

bool may_change_youth(const message_info& info) {
  return info.receivers.front().kind == "pyramid"
         || info.number == number_of<DeskUpdate> || info.number == number_of<TeamCreate>;
}

} // namespace

std::string published_address(const message_info& info, const google::protobuf::Message& body) {
  const auto addresses = catalogue_data::addresses_of(info, body);
  if (addresses.empty())
    return {};
  // An entity of a whole pyramid is asked about one of its leagues, which may be removed alone.
  const auto* league = body.GetDescriptor()->FindFieldByName("league");
  if (!league || info.receivers.front().key_template != "{league:pyramid}")
    return addresses.front();
  const auto key = body.GetReflection()->GetString(body, league);
  const bool lists_teams
    = info.number == number_of<TeamList> || info.number == number_of<AliasList>;
  return lists_teams ? nodes::team_list_address(key) : nodes::league_address(key);
}

bool sets_audience(const message_info& info) {
  return info.number == number_of<LeagueUpdate> || info.number == number_of<LeagueConfigure>;
}

bool may_hide(const message_info& info, const google::protobuf::Message& body) {
  if (info.number == number_of<LeagueUpdate>)
    return static_cast<const LeagueUpdate&>(body).has_disclosure();
  if (info.number == number_of<LeagueConfigure>)
    return static_cast<const LeagueConfigure&>(body).rules().has_disclosure();
  constexpr std::array hiding{number_of<PersonHide>, number_of<TextStrike>, number_of<SiteUpdate>};
  return std::ranges::count(hiding, info.number) > 0;
}

publications::publications(nodes::league_access& league, shown_leagues& shown,
                           const actors::clock& time, const replica_client* replicas)
  : shown_{shown},
    replicas_{replicas},
    facts_{league.store(),
           [&league](const std::string& address) { wait_for_records(league, address); }},
    standings_{thread_, time, shown_memory_ms,
               [this](const std::string& address) { return facts_.standing_of(address); }},
    careers_{thread_, time, 0,
             [this](const std::string& pyramid) { return facts_.careers_of(pyramid); }},
    invitations_{thread_, time, 0,
                 [this](const std::string& account) { return facts_.invited_ms(account); }},
    // A value is used for twice this time, which must not exceed the lease.
    earlier_choices_{thread_, time, rules_lease_ms / 2, [this](const std::string& pyramid) {
                       return facts_.chose_names_earlier(pyramid);
                     }} {}

void publications::find_access(
  const std::string& address, std::function<void(const tl::expected<publication, problem>&)> done) {
  shown_.ask(pyramid_of_address(address), [this, address, done = std::move(done)](
                                            const tl::expected<publication, problem>& shown) {
    if (!shown)
      return done(shown);
    standings_.ask(address, [this, address, rules = *shown, done](const standing& found) mutable {
      if (!found)
        return done(tl::unexpected{wrong(UNAVAILABLE, records_unavailable())});
      rules.is_removed = found->is_removed;
      rules.locate(address, found->division);
      done(without_stale_parts(std::move(rules)));
    });
  });
}

void publications::find_filter(const std::string& address, const google::protobuf::Descriptor& type,
                               std::function<void(const publication&)> done) {
  const auto pyramid = pyramid_of_address(address);
  auto finish = [this, done = std::move(done)](const publication& rules) {
    replicas_ ? done(without_stale_parts(rules)) : done(rules);
  };
  auto with_people = [this, address, names_people = may_name_people(type),
                      finish = std::move(finish)](publication rules) {
    if (names_people)
      return add_people(address, std::move(rules), finish);
    finish(rules);
  };
  shown_.ask(pyramid, [this, address, has_matches = may_hold_matches(type),
                       with_people](const tl::expected<publication, problem>& shown) {
    auto rules = shown.value_or(shown_to_own());
    rules.locate(address);
    if (!has_matches)
      return with_people(std::move(rules));
    standings_.ask(address, [rules, with_people](const standing& found) mutable {
      if (found)
        rules.copied = found->copied;
      with_people(std::move(rules));
    });
  });
}

publication publications::without_stale_parts(publication rules) const {
  if (replicas_
      && replicas_->staleness_since(std::chrono::steady_clock::now() - rules_lifetime) > 0)
    withhold_people(rules);
  return rules;
}

void publications::find_earlier_choice(const std::string& pyramid, std::function<void(bool)> done) {
  earlier_choices_.ask(pyramid, [done = std::move(done)](const std::optional<bool>& has_chosen) {
    done(has_chosen.value_or(false));
  });
}

void publications::add_people(const std::string& address, publication rules,
                              std::function<void(const publication&)> done) {
  const auto pyramid = pyramid_of_address(address);
  if (!rules.youth.league)
    return add_careers(pyramid, std::move(rules), std::move(done));
  find_earlier_choice(pyramid, [this, address, pyramid, rules = std::move(rules),
                                done = std::move(done)](bool has_chosen) mutable {
    if (has_chosen)
      rules.youth = {};
    rules.youth.narrow_to(address);
    add_careers(pyramid, std::move(rules), done);
  });
}

void publications::add_careers(const std::string& pyramid, publication rules,
                               std::function<void(const publication&)> done) {
  if (rules.people.hidden().empty())
    return done(rules);
  careers_.ask(pyramid, [rules = std::move(rules), done = std::move(done)](
                          const std::optional<std::shared_ptr<const player_careers>>& all) mutable {
    rules.is_assumed = rules.is_assumed || !all;
    follow_transfers(rules.people, all ? all->get() : nullptr);
    done(rules);
  });
}

publication publications::wait_for(const std::string& address) {
  const auto pyramid = pyramid_of_address(address);
  auto result = std::make_shared<std::promise<publication>>();
  auto found_rules = result->get_future();
  standings_.ask(
    address, [this, address, result, rules = shown_.known(pyramid)](const standing& found) mutable {
      rules.is_removed = !found || found->is_removed;
      rules.is_assumed = rules.is_assumed || !found;
      rules.locate(address, found ? found->division : std::string{});
      if (found)
        rules.copied = found->copied;
      add_people(address, std::move(rules),
                 [result](const publication& all) { result->set_value(all); });
    });
  return found_rules.get();
}

void publications::find_handed_on(const std::string& account, const std::string& link,
                                  std::function<void(std::optional<bool>)> done) {
  invitations_.ask(account, [this, link, done = std::move(done)](std::optional<int64_t> invited) {
    invitations_.ask(link, [invited, done](std::optional<int64_t> made) {
      done(invited && made ? std::optional{*invited > *made} : std::nullopt);
    });
  });
}

void publications::note_command(const message_info& info, const google::protobuf::Message& body) {
  if (info.number == number_of<SiteUpdate>)
    earlier_choices_.forget([](bool has_chosen) { return has_chosen; });
  if (info.number == number_of<SeasonRemove> || info.number == number_of<RolloverUndo>)
    standings_.forget([](const nodes::entity_standing&) { return true; });
  else if (
    info.number
      == number_of<FixtureListGenerate> || info.number == number_of<CupCreate> || info.number == number_of<RolloverConfirm> || info.number == number_of<SeasonNext>)
    standings_.forget([](const nodes::entity_standing& x) { return x.is_removed; });
  if (info.receivers.front().context == "site" || sets_audience(info) || may_change_youth(info))
    shown_.forget(subject_of(info, body).pyramid);
}

} // namespace touchline::front
