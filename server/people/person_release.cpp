#include "server/people/person_release.hpp"

#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/league/revisions.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "actors/runtime/identity/identity.pb.h"
#include "messages/league/administration/mail.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/pseudonym.hpp"
#include "nodes/access/league_access.hpp"
#include "server/people/league_states.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <optional>

namespace touchline::people {

namespace {

class person_releaser {
public:
  person_releaser(nodes::league_access& access, const people_directory& directory,
                  const person& who, const origin& by)
    : store_{access.store()},
      tenants_{directory.tenants},
      who_{who},
      client_{access.system(), access.routes(), actors::system_clock(), access.sending()} {
    client_.speak_for(by);
    for (const auto& name : all_names(who))
      names_.insert(comparable_name(name));
  }

  tl::expected<std::vector<std::string>, refusal> run() {
    for (const auto& team : who_.teams)
      if (team.from_ms != 0 && team.until_ms == 0)
        leave_squad(team);
    if (std::ranges::any_of(who_.keys, [](const auto& x) { return x.kind != key_kind::player; })) {
      // The account goes first, so that nothing below sends it an email.
      close_accounts();
      end_appointments();
    }
    if (failure_)
      return tl::unexpected{std::move(*failure_)};
    return std::move(unreleased_);
  }

private:
  /// Returns false if a rule of the league refused it, which must not hold up an erasure.
  template <class Message>
  bool send(Message message) {
    constexpr size_t id_bytes = 16;
    if (failure_)
      return false;
    const auto reply = client_.ask(random_hex(id_bytes), std::move(message));
    if (!reply.ok() && reply.code != CONFLICT && reply.code != NOT_FOUND
        && reply.code != INVALID_ARGUMENT)
      failure_ = refusal{reply.code, reply.text};
    return reply.ok();
  }

  void leave_squad(const person_team& team) {
    for (const auto& key : who_.keys) {
      if (key.kind != key_kind::player || key.tenant != team.tenant)
        continue;
      TeamGet question;
      question.set_league(team.tenant);
      question.set_team(team.team);
      const auto reply = client_.ask("squad", std::move(question));
      TeamDetails details;
      if (!reply.ok() || !details.ParseFromString(reply.body))
        failure_ = refusal{reply.code, reply.text};
      const auto* player = actors::find_player(details, key.id);
      if (!player)
        continue;
      PlayerDelete release;
      release.set_league(details.league());
      release.set_team(team.team);
      release.set_shirt_number(player->shirt_number());
      release.set_revision(actors::squad_revision(details));
      if (!send(std::move(release)))
        unreleased_.push_back(team.name);
    }
  }

  bool is_theirs(const std::string& account, const std::string& name) const {
    return has_key(who_, key_kind::account, account)
           || (has_key(who_, key_kind::shared_account, account)
               && names_.contains(comparable_name(name)));
  }

  /// Removing the address in any other way would send a security notice to it. Until an upgrade is
  /// finished, neither this message nor those notices exist.
  void forget_address(const std::string& account) {
    if (failure_)
      return;
    AccountForgetMail forget;
    forget.set_account(account);
    if (!send(std::move(forget)) && failure_ && failure_->code == UNSUPPORTED)
      failure_.reset();
  }

  /// Removing the email address also removes it from the index of addresses.
  void close_accounts() {
    for (const auto& key : who_.keys) {
      if (key.kind == key_kind::player || std::ranges::count(tenants_, key.tenant) == 0)
        continue;
      const auto state
        = nodes::read_state_of<actors::IdentityState>(store_, account_address(key.id));
      if (!state || !is_theirs(key.id, state->rights().name()))
        continue;
      forget_address(key.id);
      AccountUpdate update;
      update.set_account(key.id);
      update.set_mail("");
      if (key.kind == key_kind::account)
        update.set_suspended(true);
      send(std::move(update));
    }
  }

  void end_appointments() {
    const auto free_matches = [this](auto&, auto&, const actors::MatchDeskState& desk) {
      for (const auto& match : desk.matches()) {
        if (!is_open(match.fixture())
            || !is_theirs(match.appointment().account(), match.appointment().name()))
          continue;
        RefereeAppoint nobody;
        nobody.set_league(desk.league());
        nobody.set_season(desk.season());
        nobody.set_number(match.fixture().number());
        send(std::move(nobody));
      }
    };
    if (auto done
        = visit_states<actors::MatchDeskState>(store_, tenants_, "match-desk/", free_matches);
        !done)
      failure_ = std::move(done.error());
  }

  const storage::store& store_;
  const std::vector<std::string>& tenants_;
  const person& who_;
  std::set<std::string> names_;
  actors::client client_;
  std::vector<std::string> unreleased_;
  std::optional<refusal> failure_;
};

} // namespace

tl::expected<std::vector<std::string>, refusal> release_person(nodes::league_access& access,
                                                               const people_directory& directory,
                                                               const person& who,
                                                               const origin& by) {
  return person_releaser{access, directory, who, by}.run();
}

} // namespace touchline::people
