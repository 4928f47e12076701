#include "messages/league/privacy/account_rights.hpp"

#include "messages/league/administration/joining.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline {

namespace {

using subject_list = google::protobuf::RepeatedPtrField<std::string>;

constexpr char extension_mark = '@';

/// "@five/ash" for a team or sponsor of another league, "@five/" for that league itself.
std::string extended_right(std::string_view pyramid, std::string_view key = {}) {
  return std::string{extension_mark}.append(pyramid).append("/").append(key);
}

bool has_subject(const subject_list& subjects, const std::string& subject) {
  return std::ranges::find(subjects, subject) != subjects.end();
}

void add_subject(subject_list& subjects, std::string subject) {
  if (!has_subject(subjects, subject))
    subjects.Add(std::move(subject));
}

bool is_own_subject(const Grant& who, const subject_list& subjects, std::string_view pyramid,
                    const std::string& key) {
  if (key.empty() || subjects.empty() || key.find('/') != std::string::npos)
    return false;
  return has_subject(
    subjects, tenant_of_account(who.account()) == pyramid ? key : extended_right(pyramid, key));
}

/// The keys among `subjects` that are of one league.
subject_list subjects_in(const Grant& who, const subject_list& subjects,
                         const std::string& pyramid) {
  subject_list out;
  for (const auto& subject : subjects)
    if (auto key = subject.substr(subject.rfind('/') + 1);
        is_own_subject(who, subjects, pyramid, key))
      add_subject(out, std::move(key));
  return out;
}

} // namespace

std::optional<phrase> check_team_id(std::string_view id) {
  const auto slash = id.find('/');
  if (slash != std::string_view::npos && !check_key("", id.substr(0, slash)))
    id.remove_prefix(slash + 1);
  return check_key(field_names::team_key, id);
}

std::string carried_sponsor_key(std::string_view from, std::string_view sponsor) {
  // The sponsor comes first, so that cutting a long key keeps the keys of one league apart.
  return std::string{sponsor}.append(".").append(from).substr(0, max_key_bytes);
}

void extend_rights(Grant& who, const std::vector<std::string>& joined,
                   const carried_places& carried) {
  const auto stored = who;
  const auto own = std::string{tenant_of_account(stored.account())};
  for (const auto& pyramid : joined) {
    who.add_teams(extended_right(pyramid));
    for (const auto& id : stored.teams())
      if (id.starts_with(pyramid + '/'))
        who.add_teams(extension_mark + id);
  }
  if (carried.empty())
    return;
  for (const auto& x : present_teams(stored, joined, carried))
    add_subject(*who.mutable_teams(),
                x.pyramid == own ? x.team : extended_right(x.pyramid, x.team));
  if (const auto at = carried.lower_bound(own + '/');
      at != carried.end() && at->first.starts_with(own + '/'))
    for (const auto& sponsor : stored.sponsors())
      who.add_sponsors(extended_right(at->second.pyramid, carried_sponsor_key(own, sponsor)));
}

std::vector<team_place> present_teams(const Grant& stored, const std::vector<std::string>& joined,
                                      const carried_places& carried) {
  const auto own = std::string{tenant_of_account(stored.account())};
  std::vector<team_place> out;
  for (const auto& id : stored.teams()) {
    const auto slash = id.find('/');
    const auto is_own = slash == std::string::npos;
    const team_place named{is_own ? own : id.substr(0, slash), is_own ? id : id.substr(slash + 1)};
    if (!is_own && std::ranges::count(joined, named.pyramid) == 0)
      continue;
    const auto at = carried.find(std::string{named.pyramid}.append("/").append(named.team));
    out.push_back(at == carried.end() ? named : at->second);
  }
  return out;
}

bool belongs_to(const Grant& who, std::string_view pyramid) {
  return tenant_of_account(who.account()) == pyramid
         || (!who.teams().empty() && has_subject(who.teams(), extended_right(pyramid)));
}

bool acts_for(const Grant& who, std::string_view pyramid, const std::string& team) {
  return is_own_subject(who, who.teams(), pyramid, team);
}

bool acts_for_sponsor(const Grant& who, std::string_view pyramid, const std::string& sponsor) {
  return is_own_subject(who, who.sponsors(), pyramid, sponsor);
}

Rights rights_of(const Grant& who) {
  Rights out;
  if (const auto own = tenant_of_account(who.account()); !own.empty())
    out.add_leagues()->set_pyramid(std::string{own});
  for (const auto& right : who.teams())
    if (right.starts_with(extension_mark) && right.ends_with('/'))
      out.add_leagues()->set_pyramid(right.substr(1, right.size() - 2));
  for (auto& league : *out.mutable_leagues()) {
    *league.mutable_teams() = subjects_in(who, who.teams(), league.pyramid());
    *league.mutable_sponsors() = subjects_in(who, who.sponsors(), league.pyramid());
  }
  return out;
}

} // namespace touchline
