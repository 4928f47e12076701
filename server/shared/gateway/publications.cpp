#include "server/shared/gateway/publications.hpp"

#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/privacy/query_subject.hpp"
#include "messages/runtime/queries.hpp"
#include "server/shared/gateway/league_problems.hpp"
#include "server/shared/structure/rules_view.hpp"
#include "touchline/http_problem.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <future>

namespace touchline::server {

namespace {

/// Stale rules also cover what was recorded this much later, because partitions do not lose their
/// leaders at the same moment.
constexpr int64_t stale_rules_margin_ms = 2'000;

/// Hides people's names and free text, as when the rules about them are unknown.
publication without_people(publication rules) {
  rules.people.Clear();
  rules.people.set_shown(NO_NAMES);
  rules.knows_struck = false;
  rules.is_assumed = true;
  return rules;
}

publication strictest_rules() {
  auto out = without_people({});
  out.disclosure.set_audience(OWN_ACCOUNTS);
  out.knows_choices = false;
  return out;
}

publication under_terms(publication rules, const LeagueHosting& terms) {
  rules.is_suspended = terms.has_suspension();
  if (rules.is_suspended)
    rules.disclosure.set_audience(OWN_ACCOUNTS);
  return rules;
}

/// A lookup of what the function `Read` of `privacy_facts` says about an address.
template <class Value, auto Read, class... More>
tl::expected<Value, http_problem> read_fact(front::lookup_source& from, const std::string& address,
                                            More... more) {
  privacy_facts facts{from.store(), from.summaries(),
                      std::bind_front(&front::lookup_source::prepare_stream, &from)};
  if (auto found = std::invoke(Read, facts, address, more...))
    return std::move(*found);
  return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
}

using shared_children = std::shared_ptr<const known_children>;

/// A clock that has jumped ahead must not turn children into adults.
tl::expected<shared_children, http_problem> read_children(front::lookup_source& from,
                                                          const std::string& address) {
  auto found
    = read_fact<shared_children, &privacy_facts::children_of>(from, address, from.earliest_ms());
  if (found && *found && !(*found)->is_complete())
    from.mark_provisional();
  return found;
}

constexpr front::lookup<entity_standing> standing_lookup{
  "standing", read_fact<entity_standing, &privacy_facts::standing_of>,
  front::lookup_reuse::also_on_failure};
constexpr front::lookup<bool> earlier_choice_lookup{
  "earlier-choice", read_fact<bool, &privacy_facts::chose_names_earlier>};
constexpr front::lookup<int64_t> invitation_lookup{
  "invitation", read_fact<int64_t, &privacy_facts::invited_ms>, front::lookup_reuse::never};
constexpr front::lookup<session_history> sessions_lookup{
  "sessions", read_fact<session_history, &privacy_facts::sessions_of>, front::lookup_reuse::never};
/// Never reused: a hidden player must not show at the new club even for a moment.
constexpr front::lookup<std::shared_ptr<const player_careers>> careers_lookup{
  "careers", read_fact<std::shared_ptr<const player_careers>, &privacy_facts::careers_of>,
  front::lookup_reuse::never};
constexpr front::lookup<shared_children> children_lookup{"children", read_children,
                                                         front::lookup_reuse::also_on_failure};

/// Adds the rules of the view to the audience. Without them, tables are shown, but people are not.
publication complete_rules(front::lookup_source& from, const std::string& pyramid,
                           const LeagueRules& known) {
  std::vector addresses{"site/" + pyramid, "team-manager/" + pyramid};
  if (withholds_results(known.disclosure()))
    addresses.push_back("pyramid/" + pyramid);
  auto all
    = from.read_views(addresses, [&](view_reader& x) { return read_league_rules(x, pyramid); });
  const auto has_chosen = all && !all->youth().competitions().empty()
                            ? earlier_choice_lookup.read(from, addresses.front())
                            : false;
  if (!all || all->incomplete() || !has_chosen || from.is_stale()) {
    from.mark_provisional();
    return without_people({known.disclosure(), {}});
  }
  // A load may have begun to delete the league since its audience was read.
  *all->mutable_rules() = known;
  return publication_of(*all, *has_chosen);
}

/// The team manager is asked for the audience, because unlike a view it refuses during a load, and
/// a replica of it answers without a leader.
publications::result read_publication(front::lookup_source& from, const std::string& address) {
  LeagueGet question;
  question.set_league(pyramid_of_address(address));
  const auto found = from.ask(question);
  const auto& x = found.reply;
  // Nothing is stored under an invalid key. The entity's own refusal says what is wrong with it.
  if (x.code == INVALID_ARGUMENT) {
    from.mark_provisional();
    return publication{};
  }
  LeagueRules rules;
  if (!x.ok() || !rules.ParseFromString(x.body)) {
    auto why = problem_of({x.ok() ? DAMAGED : x.code,
                           x.ok() ? "The server could not decode the league's rules." : x.text});
    why.retry_after_ms = found.retry_after_ms;
    return tl::unexpected{std::move(why)};
  }
  if (found.stale_ms == 0)
    return complete_rules(from, question.league(), rules);
  auto last = without_people({rules.disclosure(), {}});
  last.covers_until_ms = from.now_ms() - found.stale_ms + stale_rules_margin_ms;
  return last;
}

constexpr front::lookup<publication> league_lookup{"league", read_publication};

void add_careers(publication& rules, const decltype(careers_lookup)::result& all) {
  rules.is_assumed = rules.is_assumed || !all;
  follow_transfers(rules.people, all ? (*all)->get() : nullptr);
}

/// Visitors see no names while it is unknown who is a child.
void add_children(publication& rules, const decltype(children_lookup)::result& found) {
  if (found) {
    rules.youth.by_birth = **found;
    return;
  }
  rules.people.set_shown(NO_NAMES);
  rules.is_assumed = true;
}

} // namespace

std::string published_address(const message_info& info, const google::protobuf::Message& body) {
  if (is_query(info))
    return query_address(info, body);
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
  return lists_teams ? team_list_address(key) : league_address(key);
}

bool may_hide(const message_info& info, const google::protobuf::Message& body) {
  if (info.number == number_of<LeagueUpdate>)
    return static_cast<const LeagueUpdate&>(body).has_disclosure();
  if (info.number == number_of<LeagueConfigure>)
    return static_cast<const LeagueConfigure&>(body).rules().has_disclosure();
  constexpr std::array hiding{number_of<PersonHide>, number_of<TextStrike>, number_of<SiteUpdate>,
                              number_of<HostingSuspend>, number_of<HostingSetQuotas>};
  return std::ranges::count(hiding, info.number) > 0;
}

front::lookup_options rule_cache_options() {
  return {rules_lease_ms,
          {"erasures", "fixture-manager", "people", "pyramid", "site", "team", "team-manager"}};
}

void forget_changed_rules(front::lookup_cache& cache, const message_info& info,
                          const google::protobuf::Message& body) {
  constexpr std::array others{number_of<LeagueUpdate>,        number_of<LeagueConfigure>,
                              number_of<DeskUpdate>,          number_of<TeamCreate>,
                              number_of<SeasonRemove>,        number_of<SeasonNext>,
                              number_of<FixtureListGenerate>, number_of<CupCreate>};
  const auto& kind = info.receivers.front().kind;
  const bool changes_squad = kind.starts_with("team") && may_name_people(*body.GetDescriptor());
  // A rollover also changes the leagues that have joined, and a team decision can undo one.
  if (info.number
        == number_of<
          RolloverConfirm> || info.number == number_of<RolloverUndo> || kind == "decisions")
    cache.forget();
  else if (kind == "site" || kind == "pyramid" || std::ranges::count(others, info.number) > 0
           || changes_squad)
    cache.forget(subject_of(info, body).pyramid);
}

publication publications::without_stale_parts(publication rules) const {
  if (replicas_
      && replicas_->staleness_since(std::chrono::steady_clock::now() - rules_lifetime) > 0)
    return without_people(std::move(rules));
  return rules;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void publications::find_league(const std::string& pyramid, std::function<void(result)> done) const {
  cache_.find(league_lookup, "site/" + pyramid, level_,
              [this, pyramid, done = std::move(done)](const auto& found) {
                if (!found || hosting_.is_unused())
                  return done(found.map([](const auto& rules) { return *rules; }));
                hosting_.find(pyramid, level_, [rules = *found, done](const auto& terms) {
                  done(terms.map([&rules](const auto& x) { return under_terms(*rules, *x); }));
                });
              });
}

publication publications::wait_for_league(const std::string& pyramid) const {
  if (pyramid.empty())
    return {};
  const auto found = cache_.wait_for(league_lookup, "site/" + pyramid, level_, rules_timeout_ms);
  if (!found)
    return strictest_rules();
  const auto terms = hosting_.wait_for(pyramid, level_, rules_timeout_ms);
  return terms ? under_terms(**found, **terms) : strictest_rules();
}

void publications::find_access(const std::string& address,
                               std::function<void(const result&)> done) const {
  find_league(pyramid_of_address(address), [this, address, done = std::move(done)](result league) {
    if (!league)
      return done(league);
    auto add_standing
      = [this, address, rules = std::move(*league), done](const auto& found) mutable {
          if (!found)
            return done(tl::unexpected{found.error()});
          rules.is_removed = (*found)->is_removed;
          rules.locate(address, (*found)->division);
          done(without_stale_parts(std::move(rules)));
        };
    cache_.find(standing_lookup, address, level_, std::move(add_standing));
  });
}

publications::result publications::wait_for_access(const std::string& address) const {
  const auto told = std::make_shared<std::promise<result>>();
  auto found = told->get_future();
  find_access(address, [told](const result& x) { told->set_value(x); });
  return found.get();
}

void publications::find_filter(const std::string& address, const google::protobuf::Descriptor& type,
                               std::function<void(const publication&)> done) const {
  const auto pyramid = pyramid_of_address(address);
  auto follow_hidden = [this, pyramid, &type, done = std::move(done)](publication rules) {
    if (rules.people.hidden().empty() || !may_name_people(type))
      return done(without_stale_parts(std::move(rules)));
    cache_.find(careers_lookup, "people/" + pyramid, level_,
                [this, rules = std::move(rules), done](const auto& all) mutable {
                  add_careers(rules, all);
                  done(without_stale_parts(std::move(rules)));
                });
  };
  auto finish = [this, pyramid, &type, next = std::move(follow_hidden)](publication rules) {
    if (rules.people.shown() == NO_NAMES || !may_name_people(type))
      return next(std::move(rules));
    cache_.find(children_lookup, "team-manager/" + pyramid, level_,
                [rules = std::move(rules), next](const auto& found) mutable {
                  add_children(rules, found);
                  next(std::move(rules));
                });
  };
  find_league(pyramid, [this, address, &type, finish = std::move(finish)](result league) {
    auto rules = league ? std::move(*league) : strictest_rules();
    rules.locate(address);
    rules.youth.narrow_to(address);
    if (!may_hold_matches(type))
      return finish(std::move(rules));
    cache_.find(standing_lookup, address, level_,
                [rules = std::move(rules), finish](const auto& found) mutable {
                  rules.copied = found ? (*found)->copied : nullptr;
                  finish(std::move(rules));
                });
  });
}

tl::expected<bool, http_problem> publications::is_session_revoked(const std::string& account,
                                                                  int64_t issued_ms) const {
  const auto found = cache_.wait_for(sessions_lookup, "identity/" + account, level_);
  if (!found)
    return tl::unexpected{found.error()};
  return (*found)->is_revoked(issued_ms);
}

publication publications::wait_for(const std::string& address) const {
  const auto pyramid = pyramid_of_address(address);
  auto rules = wait_for_league(pyramid);
  const auto found = cache_.wait_for(standing_lookup, address, level_);
  const auto standing = found ? **found : entity_standing{.is_removed = true};
  standing.apply_to(rules, address);
  rules.is_assumed = rules.is_assumed || !found;
  if (!pyramid.empty() && rules.people.shown() != NO_NAMES)
    add_children(rules, cache_.wait_for(children_lookup, "team-manager/" + pyramid, level_));
  if (!rules.people.hidden().empty())
    add_careers(rules, cache_.wait_for(careers_lookup, "people/" + pyramid, level_));
  return without_stale_parts(std::move(rules));
}

void publications::find_link_refusal(const std::string& pyramid,
                                     std::function<void(std::optional<http_problem>)> done) const {
  hosting_.find(pyramid, level_, [done = std::move(done)](const auto& terms) {
    if (!terms)
      return done(terms.error());
    done((*terms)->has_suspension() ? std::optional{suspended_league({})} : std::nullopt);
  });
}

void publications::find_earlier_choice(const std::string& pyramid,
                                       std::function<void(bool)> done) const {
  cache_.find(
    earlier_choice_lookup, "site/" + pyramid, level_,
    [done = std::move(done)](const auto& has_chosen) { done(has_chosen && **has_chosen); });
}

void publications::find_handed_on(const std::string& account, const std::string& link,
                                  std::function<void(std::optional<bool>)> done) const {
  auto compare = [this, link, done = std::move(done)](const auto& invited) {
    cache_.find(invitation_lookup, "identity/" + link, level_, [invited, done](const auto& made) {
      done(invited && made ? std::optional{**invited > **made} : std::nullopt);
    });
  };
  cache_.find(invitation_lookup, "identity/" + account, level_, std::move(compare));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace touchline::server
