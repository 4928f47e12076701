#include "server/people/known_people.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "server/people/account_holders.hpp"
#include "server/people/applicants.hpp"

#include <algorithm>
#include <tuple>

namespace touchline::people {

namespace {

/// What the records say about a player key, or about a name without one.
struct name_trace {
  std::map<std::string_view, int64_t> last_named_ms;
  std::set<std::pair<std::string_view, std::string_view>> teams;
  /// Where the name first appears. It identifies a person who has no key.
  const nodes::trace_use* first = nullptr;
  /// The times in squads, and the player as the latest of those had them.
  std::vector<person_team> spells;
  const Player* player = nullptr;
  int64_t listed_ms = 0;
};

/// The time, the address and the applicant's name of each application.
using sent_applications = std::set<std::tuple<int64_t, std::string, std::string>>;

class people_collector {
public:
  explicit people_collector(const std::vector<std::string>& tenants) : tenants_{tenants} {}

  void add_trace(const std::string& tenant, const nodes::indexed_trace& found) {
    const auto& x = found.what;
    if (x.id().find('/') != std::string::npos)
      for (const auto& value : x.values())
        if (value.kind() == PERSON_DETAIL && value.text().find('@') != std::string::npos)
          account_addresses_[x.id()].insert(value.text());
    if (x.name().empty() || is_removed_name(x.name()))
      return;
    if (x.type() == "Applicant")
      return add_applicant(found);
    const auto& first = found.first();
    const auto is_appointment = x.type() == "Appointment";
    if (!x.id().empty() && (is_appointment || x.id().find('/') != std::string::npos)) {
      auto& name = accounts_[x.id()].names[x.name()];
      name.first_ms = name.first_ms == 0 ? first.first_ms : std::min(name.first_ms, first.first_ms);
      name.last_ms = std::max(name.last_ms, found.last_ms());
      name.has_refereed = name.has_refereed || is_appointment;
      return;
    }
    auto& trace = x.id().empty() ? unkeyed_[comparable_name(x.name())] : players_[tenant][x.id()];
    if (!trace.first || first.order() < trace.first->order())
      trace.first = &first;
    auto& last_ms = trace.last_named_ms[x.name()];
    last_ms = std::max(last_ms, found.last_ms());
    if (!x.group().empty())
      trace.teams.emplace(tenant, x.group());
  }

  void add_entity(const std::string& tenant, const std::string& address,
                  const server::EntityPeople& entity) {
    if (!entity.team_names().empty())
      add_team({tenant, address.substr(address.rfind('/') + 1)}, entity);
    if (!entity.account().empty())
      add_account_history(entity, accounts_[address.substr(address.find('/') + 1)]);
    // The old league's records have the new keys too.
    for (const auto& x : entity.carried())
      for (const auto& holder : {tenant, tenants_.front()})
        out_.carried.push_back({{tenant, x.former()}, {holder, x.present()}});
    for (const auto& merged : entity.identities().people())
      for (const auto& id : merged.ids())
        out_.merged.push_back({{tenant, id}, {tenant, merged.ids(0)}});
    for (const auto& pair : entity.identities().different())
      out_.different.insert({{tenant, pair.person()}, {tenant, pair.other()}});
  }

  known_people take() {
    for (auto& [tenant, players] : players_)
      for (auto& [id, trace] : players)
        if (trace.first)
          add_player({tenant, id}, trace);
    for (const auto& [name, trace] : unkeyed_) {
      const auto place = *trace.first->address + '@' + std::to_string(trace.first->part);
      out_.unkeyed.push_back(named_person(hashed_id("name", place), trace));
    }
    for (const auto& [account, trace] : accounts_)
      for (auto& holder :
           holders_of(account, trace, tenants_, teams_ever_named_, out_.team_names)) {
        for (const auto& name : all_names(holder))
          holders_.emplace(comparable_name(name), out_.keyed.size());
        out_.keyed.push_back(std::move(holder));
      }
    for (auto& [key, applications] : applicants_)
      place_applicant(key.first, key.second, applications);
    return std::move(out_);
  }

private:
  /// An application whose address an erasure has cleared is not joined with any other.
  void add_applicant(const nodes::indexed_trace& found) {
    const auto mail = applicant_address(found.what);
    const auto name = comparable_name(found.what.name());
    // A name of punctuation alone identifies nobody.
    if (name.empty())
      return;
    for (const auto& use : found.uses)
      applicants_[{name, mail.empty() ? *use.address : actors::email_digest(mail)}].emplace(
        use.first_ms, *use.address, found.what.name());
  }

  bool has_address(const person& holder, const std::string& digest) const {
    const auto at = account_addresses_.find(holder.keys.front().id);
    return at != account_addresses_.end()
           && std::ranges::count(at->second, digest, actors::email_digest) > 0;
  }

  /// The name must fit too, because a family or a club can share a mailbox.
  void place_applicant(const std::string& name, const std::string& digest,
                       const sent_applications& applications) {
    person applicant;
    applicant.roles = {"applicant"};
    for (const auto& [time_ms, address, spelling] : applications) {
      applicant.name = spelling;
      applicant.earlier_names.insert(spelling);
      if (const auto id = applicant_id(address); std::ranges::count(applicant.ids, id) == 0)
        applicant.ids.push_back(id);
    }
    applicant.earlier_names.erase(applicant.name);
    applicant.id = applicant.ids.front();
    for (auto [at, end] = holders_.equal_range(name); at != end; ++at)
      if (auto& holder = out_.keyed[at->second]; has_address(holder, digest)) {
        applicant.left_ms = holder.left_ms;
        return absorb(holder, applicant);
      }
    out_.applicants.push_back(std::move(applicant));
  }

  void add_team(const tenant_key& team, const server::EntityPeople& entity) {
    const auto& name = out_.team_names[team] = *entity.team_names().rbegin();
    for (const auto& earlier : entity.team_names())
      if (!earlier.empty())
        teams_ever_named_.insert(comparable_name(earlier));
    for (const auto& spell : entity.spells()) {
      auto& trace = players_[team.first][spell.player().player()];
      trace.spells.push_back({team.first, team.second, name, spell.from_ms(), spell.until_ms()});
      if (const auto ms = spell.until_ms() == 0 ? INT64_MAX : spell.until_ms();
          ms >= trace.listed_ms) {
        trace.player = &spell.player();
        trace.listed_ms = ms;
      }
    }
  }

  person named_person(const std::string& id, const name_trace& trace) const {
    person out;
    out.id = id;
    out.ids = {id};
    out.roles = {"player"};
    for (const auto& [name, time_ms] : trace.last_named_ms) {
      out.earlier_names.emplace(name);
      if (time_ms >= out.left_ms) {
        out.name = name;
        out.left_ms = time_ms;
      }
    }
    out.earlier_names.erase(out.name);
    for (const auto& key : trace.teams)
      if (const auto team = out_.team_names.find(tenant_key{key}); team != out_.team_names.end())
        out.teams.push_back({team->first.first, team->first.second, team->second, 0, 0});
    return out;
  }

  void add_player(const tenant_key& key, name_trace& trace) {
    const auto id = key.first == tenants_.front() ? key.second : key.first + '~' + key.second;
    auto& out = out_.keyed.emplace_back(named_person(id, trace));
    out.keys = {{key_kind::player, key.first, key.second}};
    if (!trace.player)
      return;
    if (!is_removed_name(trace.player->name())) {
      out.earlier_names.insert(std::exchange(out.name, trace.player->name()));
      out.earlier_names.erase(out.name);
    }
    out.date_of_birth = trace.player->date_of_birth();
    out.teams = std::move(trace.spells);
    std::ranges::stable_sort(out.teams, {}, &person_team::from_ms);
    out.left_ms = trace.listed_ms == INT64_MAX ? 0 : trace.listed_ms;
  }

  const std::vector<std::string>& tenants_;
  known_people out_;
  /// By tenant and key.
  std::map<std::string, std::map<std::string, name_trace>> players_;
  /// By `comparable_name`.
  std::map<std::string, name_trace> unkeyed_;
  std::map<std::string, account_trace> accounts_;
  /// The email addresses that each account has had.
  std::map<std::string, std::set<std::string>> account_addresses_;
  /// The positions of accounts' holders in `out_.keyed`, by `comparable_name`.
  std::multimap<std::string, size_t> holders_;
  /// By `comparable_name` and `email_digest`.
  std::map<std::pair<std::string, std::string>, sent_applications> applicants_;
  std::set<std::string> teams_ever_named_;
};

} // namespace

known_people people_in_records(const std::vector<std::string>& tenants,
                               const std::map<std::string, tenant_records>& by_tenant) {
  people_collector found{tenants};
  for (const auto& tenant : tenants) {
    const auto& records = by_tenant.at(tenant);
    for (const auto& [bytes, trace] : records.traces.all())
      found.add_trace(tenant, trace);
    for (const auto& [address, entity] : records.entities)
      found.add_entity(tenant, address, entity);
  }
  return found.take();
}

} // namespace touchline::people
