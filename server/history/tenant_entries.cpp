// The entries about a tenant's teams, players, money, accounts and public pages and about a
// division's match desk, and the commands that undo them.
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/referee_manager/referee_manager.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/site/site.hpp"
#include "actors/league/sponsor_manager/sponsor_manager.hpp"
#include "actors/league/team_manager/ledger_fines.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "actors/league/transfer_manager/transfer_manager.hpp"
#include "actors/runtime/identity/identity.hpp"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/history/change_stream.hpp"
#include "server/history/notice_entries.hpp"
#include "server/history/people_entries.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstdlib>

namespace touchline::server {

namespace {

/// An approval's changes are listed like those from outside. Once its application has expired, a
/// league's file no longer tells them apart.
bool is_from_approval(const Record& record) {
  return kind_of(record.cause().from()) == "entry";
}

// -- teams and their rules ------------------------------------------------------------------------

LeagueRules comparable_rules(LeagueRules rules) {
  rules.clear_revision();
  rules.mutable_disclosure();
  return rules;
}

void offer_team_undo(history_entry& entry, const actors::TeamManagerState& teams) {
  const auto& fact = entry.facts.front();
  const auto team = std::ranges::find(teams.teams(), fact.team, &actors::TeamEntry::team);
  if (team == teams.teams().end())
    return;
  auto command = history_as<TeamUpdate>(fact.before);
  command.set_league(team->league());
  command.set_revision(team->revision());
  if (std::ranges::any_of(teams.teams(), [&](const actors::TeamEntry& x) {
        return x.name() == command.name() && x.team() != fact.team;
      }))
    return note_overtaken(entry,
                          phrase("history.team-name-taken",
                                 "This cannot be undone, because another team now has that name."));
  offer_undo(entry, command);
}

class team_list_stream final : public change_stream_of<actors::TeamManagerEvent> {
public:
  using change_stream_of::change_stream_of;

  std::shared_ptr<const history_names> names() const { return names_; }

private:
  void take_event(const actors::TeamManagerEvent& event) override {
    if (event.has_entered() || event.has_updated()) {
      const auto& entry = event.has_entered() ? event.entered() : event.updated();
      TeamUpdate team;
      team.set_team(entry.team());
      team.set_name(entry.name());
      team.set_short_name(entry.short_name());
      team.set_stadium(entry.stadium());
      team.set_league(entry.league());
      const auto after = history_copy(team);
      const auto before = std::exchange(known_[entry.team()], after);
      (*names_)[entry.team()] = entry.name();
      note({HistoryEntry::TEAM, before, after, entry.team()},
           {.league = entry.league(),
            .is_shown = is_from_outside() || is_from_approval(record()),
            .is_tracked = before != nullptr},
           compared_as<TeamUpdate>([](TeamUpdate x) {
             x.clear_league();
             return x;
           }));
    }
    if (event.has_configured())
      note(
        {HistoryEntry::SQUAD_RULES, history_copy(teams_.rules()), history_copy(event.configured())},
        {}, compared_as<LeagueRules>(comparable_rules));
    if (!event.has_resized())
      actors::team_manager::apply(teams_, event);
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    if (fact.kind == HistoryEntry::TEAM)
      return offer_team_undo(entry, teams_);
    LeagueConfigure command;
    command.set_league(owner());
    *command.mutable_rules() = comparable_rules(history_as<LeagueRules>(fact.before));
    auto& shown = *command.mutable_rules()->mutable_disclosure();
    *shown.mutable_competitions() = choices_between(teams_.rules().disclosure(), shown);
    command.set_revision(teams_.rules().revision());
    offer_undo(entry, command);
  }

  std::size_t own_bytes() const override {
    return teams_.SpaceUsedLong() + bytes_of_values(known_);
  }

  actors::TeamManagerState teams_;
  std::map<std::string, history_value> known_;
  std::shared_ptr<history_names> names_ = std::make_shared<history_names>();
};

// -- players and fines ----------------------------------------------------------------------------

template <class Command>
Command squad_command(const TeamDetails& team) {
  Command command;
  command.set_league(team.league());
  command.set_team(team.team());
  command.set_revision(actors::squad_revision(team));
  return command;
}

void note_player_erased(history_entry& entry) {
  entry.state = HistoryEntry::IRREVERSIBLE;
  entry.obstacle = phrase("history.player-erased",
                          "This cannot be undone, because the player's details have been erased.");
}

void offer_player_undo(history_entry& entry, const history_fact& fact, const TeamDetails& team) {
  const auto& before = history_as<Player>(fact.before);
  const auto* present = actors::find_player(team, fact.key);
  const auto* wearer = fact.before ? actors::find_shirt(team, before.shirt_number()) : nullptr;
  if (!fact.after && !present && is_removed_name(before.name()))
    return note_player_erased(entry);
  if (team.relegated() || (present ? content_hash(0, *present) : 0) != value_of(fact.after))
    return note_overtaken(entry, {});
  if (wearer && wearer != present)
    return note_overtaken(
      entry, phrase("history.shirt-number-taken",
                    "This cannot be undone, because {player} now has that shirt number.",
                    {{"player", wearer->name()}}));
  if (!present) {
    auto command = squad_command<PlayerAdd>(team);
    *command.mutable_player() = before;
    return offer_undo(entry, command);
  }
  if (!fact.before) {
    auto command = squad_command<PlayerDelete>(team);
    command.set_shirt_number(present->shirt_number());
    return offer_undo(entry, command);
  }
  auto command = squad_command<PlayerUpdate>(team);
  command.set_shirt_number(present->shirt_number());
  command.set_without_position(before.position().empty());
  auto& change = *command.mutable_player();
  change.set_name(before.name());
  change.set_position(before.position());
  change.set_shirt_number(before.shirt_number());
  change.set_date_of_birth(before.date_of_birth());
  change.set_wage_minor_units(before.wage_minor_units());
  offer_undo(entry, command);
}

/// The ID of the manual fine that a record issues, refunds or reinstates; 0 for none.
uint32_t fine_named_by(const TeamFine& fine) {
  return fine.id() != 0 ? fine.id() : fine.undoes();
}

/// Only records without an ID are paired by amount and reason.
std::string fine_subject(const TeamFine& fine) {
  if (const auto id = fine_named_by(fine); id != 0)
    return fmt::format("fine/{}", id);
  return fmt::format("fine/{}/{}/{}", std::abs(fine.amount().minor_units()),
                     fine.amount().currency(), fine.reason());
}

void offer_fine_undo(history_entry& entry, const history_fact& fact,
                     const actors::TeamState& team) {
  auto command = history_as<TeamFine>(fact.after);
  command.set_undoes(fine_named_by(command));
  command.clear_id();
  command.mutable_amount()->set_minor_units(-command.amount().minor_units());
  command.set_revision(actors::ledger_revision(team.details()));
  const auto refused = actors::check_fine_undo(team, command);
  if (!refused)
    return offer_undo(entry, command);
  entry.state = refused->code == NOT_FOUND ? HistoryEntry::IRREVERSIBLE : HistoryEntry::UNDONE;
  entry.obstacle = refused->text;
}

class team_stream final : public change_stream_of<actors::TeamEvent> {
public:
  using change_stream_of::change_stream_of;

  const TeamDetails& team() const { return state_.details(); }

private:
  void take_event(const actors::TeamEvent& event) override {
    if (event.has_fixture_changed() || event.has_season_opened())
      return;
    if (event.has_player_added())
      note_player(nullptr, history_copy(event.player_added()));
    if (const auto* before = actors::find_shirt(team(), event.player_updated().shirt_number());
        before && event.has_player_updated())
      note_player(before, history_copy(event.player_updated().player()));
    if (const auto* before = actors::find_shirt(team(), event.player_removed());
        before && event.has_player_removed())
      note_player(before, nullptr);
    if (event.transferred().has_player())
      overtake({HistoryEntry::PLAYER, team().team(), event.transferred().player().player()});
    // Fines for cards go with their cards.
    if (const auto& fine = event.fined(); event.has_fined() && is_from_outside())
      note_sum({HistoryEntry::FINE, nullptr, history_copy(fine), team().team(), fine.reason(),
                fine.reason()},
               {.league = team().league(), .subject = fine_subject(fine)},
               static_cast<uint64_t>(fine.amount().minor_units()));
    actors::team::apply(state_, event);
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    if (fact.kind == HistoryEntry::PLAYER)
      return offer_player_undo(entry, fact, team());
    offer_fine_undo(entry, fact, state_);
  }

  void note_player(const Player* before, const history_value& after) {
    const auto& player = before ? before->player() : history_as<Player>(after).player();
    note({HistoryEntry::PLAYER, before ? history_copy(*before) : nullptr, after, team().team(),
          player},
         {.league = team().league()});
  }

  std::size_t own_bytes() const override { return state_.SpaceUsedLong(); }

  actors::TeamState state_;
};

// -- transfers ------------------------------------------------------------------------------------

/// The same transfer the other way, on its date and for its fee.
template <class Command>
Command opposite_terms(const TransferDetails& done, const std::string& team, uint32_t revision) {
  Command command;
  command.set_league(done.league());
  command.set_team(team);
  command.set_date(done.date());
  if (done.fee().minor_units() != 0)
    *command.mutable_fee() = done.fee();
  command.set_revision(revision);
  return command;
}

void offer_transfer_undo(history_entry& entry, const history_fact& fact, uint32_t revision) {
  const auto& done = history_as<TransferDetails>(fact.after);
  if (done.from_team().empty()) {
    auto command = opposite_terms<TransferOut>(done, done.to_team(), revision);
    command.set_player(fact.key);
    return offer_undo(entry, command);
  }
  auto command = opposite_terms<TransferIn>(done, done.from_team(), revision);
  command.set_from_team(done.to_team());
  auto& player = *command.mutable_player()
    = fact.before ? history_as<Player>(fact.before) : done.player();
  player.clear_transfer();
  // A player from outside the league always gets a new key.
  if (done.to_team().empty())
    player.clear_player();
  offer_undo(entry, command);
}

class transfer_stream final : public change_stream_of<actors::TransferManagerEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::TransferManagerEvent& event) override {
    const auto open = std::ranges::find(state_.open(), event.confirmed().transfer(),
                                        [](auto& x) { return x.details().transfer(); });
    const auto sides = open == state_.open().end() ? actors::OpenTransfer{} : *open;
    const auto completed = state_.completed();
    actors::transfer_manager::apply(state_, event);
    if (state_.completed() == completed)
      return;
    const auto& done = *state_.closed().rbegin();
    const auto released = sides.has_released() ? history_copy(sides.released()) : nullptr;
    // The opposite transfer for the same fee brings the sum back to what it was.
    const auto weight = [&done](const std::string& team) {
      return std::hash<std::string>{}(fmt::format("{}/{}", team, done.fee().minor_units()));
    };
    note_sum({HistoryEntry::TRANSFER, released, history_copy(done), {}, done.player().player()},
             {.league = sides.buyer().league(),
              .other_league = sides.seller().league(),
              .subject = done.player().name(),
              .replaced = released},
             weight(done.to_team()) - weight(done.from_team()));
  }

  void offer(history_entry& entry, const history_fact& fact, history_log& log) const override {
    const auto& done = history_as<TransferDetails>(fact.after);
    if (is_removed_name(done.player().name()))
      return note_player_erased(entry);
    if (const auto& buyer = done.to_team(); !buyer.empty()) {
      const auto stream = log.open<team_stream>(fmt::format("team/{}/{}", owner(), buyer));
      if (std::ranges::count(stream->team().squad(), fact.key, &Player::player) == 0)
        return note_overtaken(entry, {});
    }
    offer_transfer_undo(entry, fact, actors::seen_transfers_revision(state_));
  }

  std::size_t own_bytes() const override { return state_.SpaceUsedLong(); }

  actors::TransferManagerState state_;
};

// -- sponsors -------------------------------------------------------------------------------------

history_value terms_of_deal(const actors::SponsorManagerState& state, const std::string& sponsor) {
  const auto kept
    = std::ranges::find(state.deals(), sponsor, [](auto& x) { return x.details().sponsor(); });
  if (kept == state.deals().end())
    return nullptr;
  const auto& deal = kept->details();
  SponsorCreate terms;
  terms.set_league(kept->league());
  terms.set_sponsor(deal.sponsor());
  terms.set_name(deal.name());
  terms.set_team(deal.team());
  terms.set_start(deal.start());
  terms.set_end(deal.end());
  *terms.mutable_amount_per_season() = deal.amount_per_season();
  *terms.mutable_bonuses() = deal.bonuses();
  return history_copy(terms);
}

void offer_sponsor_undo(history_entry& entry, const history_fact& fact,
                        const actors::SponsorManagerState& state) {
  const auto offer = [&](auto command) {
    command.set_league(history_as<SponsorCreate>(fact.before ? fact.before : fact.after).league());
    command.set_sponsor(fact.key);
    command.set_revision(actors::deal_revision(state, fact.key));
    if (const auto tried = actors::sponsor_manager::decide(state, command, {}); !tried)
      return note_overtaken(entry, tried.error().text);
    offer_undo(entry, command);
  };
  const auto& before = history_as<SponsorCreate>(fact.before);
  if (!fact.before)
    return offer(SponsorRemove{});
  if (!fact.after)
    return offer(before);
  SponsorUpdate command;
  command.set_name(before.name());
  *command.mutable_amount_per_season() = before.amount_per_season();
  *command.mutable_bonuses() = before.bonuses();
  command.set_without_bonuses(before.bonuses().empty());
  command.set_start(before.start());
  command.set_end(before.end());
  offer(command);
}

class sponsor_stream final : public change_stream_of<actors::SponsorManagerEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::SponsorManagerEvent& event) override {
    const auto& deal = event.has_created() ? event.created().details() : event.updated();
    const auto& sponsor = event.has_removed() ? event.removed() : deal.sponsor();
    const auto before = terms_of_deal(state_, sponsor);
    actors::sponsor_manager::apply(state_, event);
    const auto after = terms_of_deal(state_, sponsor);
    if (before || after)
      note({HistoryEntry::SPONSOR, before, after, {}, sponsor},
           {.league = history_as<SponsorCreate>(after ? after : before).league()});
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    offer_sponsor_undo(entry, fact, state_);
  }

  std::size_t own_bytes() const override { return state_.SpaceUsedLong(); }

  actors::SponsorManagerState state_;
};

// -- accounts -------------------------------------------------------------------------------------

/// Of an account's events only its rights leave here: never a password or a token.
class account_stream final : public change_stream_of<actors::IdentityEvent> {
public:
  using change_stream_of::change_stream_of;

  bool exists() const { return rights_ != nullptr; }
  const std::string& holder() const { return state_.rights().name(); }

  /// An account can be handed over, and its new holder did not make the earlier changes.
  const std::string& holder_at(int64_t time_ms) const {
    const auto former = former_holders_.upper_bound(time_ms);
    return former == former_holders_.end() ? holder() : former->second;
  }

private:
  void take_event(const actors::IdentityEvent& event) override {
    if (event.has_changed() && event.changed().name() != holder())
      former_holders_.emplace(record().handled_ms(), holder());
    if (event.has_created() || event.has_changed()) {
      auto shown = *state_.mutable_rights()
        = event.has_created() ? event.created() : event.changed();
      shown.clear_without_mail();
      shown.clear_language();
      const auto before = std::exchange(rights_, history_copy(shown));
      // Records name an account for good, so the undo of a new one suspends it.
      shown.set_suspended(true);
      note({HistoryEntry::ACCOUNT, before, rights_, {}, account()},
           {.is_shown = is_from_outside() || is_from_approval(record())},
           [&shown](const history_value& x) { return x ? value_of(x) : content_hash(0, shown); });
    }
    if (event.has_invited() && record().cause().message() == number_of<AccountInvite>)
      note({HistoryEntry::INVITATION, nullptr, rights_, {}, account()}, {.is_tracked = false});
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    const auto& before = history_as<actors::AccountRights>(fact.before);
    AccountUpdate command;
    command.set_account(account());
    command.set_revision(content_revision(state_.rights()));
    if (!fact.before) {
      command.set_suspended(true);
      confirm_undo_with(
        entry, phrase("history.confirm-account", "Accounts cannot be deleted. Suspend this one?"));
      return offer_undo(entry, command);
    }
    command.set_name(before.name());
    command.set_role(before.role());
    *command.mutable_teams() = before.teams();
    *command.mutable_sponsors() = before.sponsors();
    *command.mutable_duties() = before.duties();
    command.set_without_duties(before.duties().empty() && !state_.rights().duties().empty());
    command.set_suspended(before.suspended());
    command.set_contact(before.contact());
    command.set_mail(before.mail());
    offer_undo(entry, command);
  }

  std::string account() const { return owner() + '/' + key(); }

  std::size_t own_bytes() const override {
    return (2 + former_holders_.size()) * state_.SpaceUsedLong();
  }

  actors::IdentityState state_;
  /// By the time at which each name was replaced.
  std::map<int64_t, std::string> former_holders_;
  history_value rights_;
};

class availability_stream final : public change_stream_of<actors::RefereeManagerEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::RefereeManagerEvent& event) override {
    const auto& account = event.saved().account();
    const auto before = history_copy(actors::availability_of(state_, account));
    actors::referee_manager::apply(state_, event);
    const auto after = history_copy(actors::availability_of(state_, account));
    note({HistoryEntry::AVAILABILITY, before, after, {}, account}, {.is_shown = is_from_outside()});
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    AvailabilitySet command;
    command.set_pyramid(owner());
    command.set_account(fact.key);
    *command.mutable_unavailable() = history_as<Availability>(fact.before).unavailable();
    command.set_revision(actors::availability_of(state_, fact.key).revision());
    offer_undo(entry, command);
  }

  std::shared_ptr<const history_names> names_for(const history_fact& fact,
                                                 history_log& log) const override {
    if (!fact.key.starts_with(owner() + '/'))
      return nullptr;
    const auto account = log.open<account_stream>("identity/" + fact.key);
    if (!account->exists())
      return nullptr;
    return std::make_shared<history_names>(history_names{{fact.key, account->holder()}});
  }

  std::size_t own_bytes() const override { return state_.SpaceUsedLong(); }

  actors::RefereeManagerState state_;
};

// -- people ---------------------------------------------------------------------------------------

class people_stream final : public change_stream_of<actors::PeopleEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::PeopleEvent& event) override {
    note_people_event(*this, state_, event);
    actors::people_register::apply(state_, event);
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    offer_people_undo(entry, fact, owner(), state_);
  }

  std::shared_ptr<const history_names> names_for(const history_fact& fact,
                                                 history_log& log) const override {
    auto names = std::make_shared<history_names>();
    for (const auto& id : ids_in(fact))
      if (auto name = name_of(id, log); !name.empty())
        names->emplace(id, std::move(name));
    return names;
  }

  std::string name_of(const std::string& id, history_log& log) const {
    if (id.starts_with(owner() + '/'))
      return log.open<account_stream>("identity/" + id)->holder();
    const auto teams = team_names_of(log, owner());
    for (const auto& [team, team_name] : *teams) {
      if (!actors::is_own_key(team, id))
        continue;
      const auto stream = log.open<team_stream>(fmt::format("team/{}/{}", owner(), team));
      const auto* player = actors::find_player(stream->team(), id);
      for (const auto& former : stream->team().former_players())
        if (!player && former.player().player() == id)
          player = &former.player();
      if (player)
        return fmt::format("{} ({})", player->name(), team_name);
    }
    return {};
  }

  std::size_t own_bytes() const override { return state_.SpaceUsedLong(); }

  actors::PeopleState state_;
};

// -- public pages ---------------------------------------------------------------------------------

void offer_site_undo(history_entry& entry, const history_fact& fact, const std::string& tenant,
                     const actors::SiteState& state, const std::string* former_crest) {
  const auto offer = [&](auto command) {
    command.set_league(tenant);
    command.set_revision(content_revision(state));
    offer_undo(entry, command);
  };
  if (fact.kind == HistoryEntry::SITE) {
    const auto& before = history_as<Site>(fact.before);
    SiteUpdate command;
    command.set_colour(before.colour());
    command.set_second_colour(before.second_colour());
    command.set_shown_elsewhere(before.shown_elsewhere());
    command.set_people(before.people());
    if (before.youth_names() != state.look().youth_names())
      command.set_youth_names(before.youth_names());
    command.set_without_forecast(before.without_forecast());
    if (former_crest)
      command.set_crest(*former_crest);
    return offer(command);
  }
  const auto& person = history_as<HiddenPerson>(fact.after ? fact.after : fact.before);
  if (!fact.after) {
    PersonHide command;
    command.set_name(person.name());
    command.set_team(person.team());
    command.set_player(person.player());
    return offer(command);
  }
  // Someone who was shown and hidden again has a new number.
  for (const auto& x : state.hidden())
    if (x.name() == person.name() && x.team() == person.team() && x.player() == person.player()) {
      PersonShow command;
      command.set_person(x.person());
      return offer(command);
    }
}

class site_stream final : public change_stream_of<actors::SiteEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::SiteEvent& event) override {
    const auto before = history_copy(state_.look());
    if (event.changed().has_crest()) {
      Crest former;
      former.set_image(state_.crest());
      former_crest_ = history_copy(former);
    }
    if (const auto shown = std::ranges::find(state_.hidden(), event.shown(), &HiddenPerson::person);
        shown != state_.hidden().end())
      note_person(*shown, false);
    note_notice_event(*this, state_, event);
    actors::site::apply(state_, event);
    if (event.has_hidden())
      note_person(event.hidden(), true);
    if (!event.changed().crest().empty()) {
      crests_[state_.look().crest()] = state_.crest();
      crest_values_[state_.look().crest()]
        = static_cast<uint32_t>(std::hash<std::string>{}(state_.crest()));
      if (crests_.size() > max_undo_depth)
        crests_.erase(crests_.begin());
    }
    if (event.has_changed())
      note({HistoryEntry::SITE, before, history_copy(state_.look())}, {.replaced = former_crest_},
           compared_as<Site>([this](Site look) {
             look.set_crest(crest_values_[look.crest()]);
             return look;
           }));
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    if (is_about_notice(fact))
      return offer_notice_undo(entry, fact, owner(), state_);
    const auto earlier = history_as<Site>(fact.before).crest();
    const auto has_new_crest = earlier != history_as<Site>(fact.after).crest();
    const auto crest = crests_.find(earlier);
    if (has_new_crest && earlier != 0 && crest == crests_.end())
      return;
    const auto picture = has_new_crest && earlier != 0 ? crest->second : std::string{};
    offer_site_undo(entry, fact, owner(), state_, has_new_crest ? &picture : nullptr);
  }

  void note_person(HiddenPerson person, bool is_hidden) {
    const auto value = history_copy(person);
    const auto number = std::to_string(person.person());
    person.clear_person();
    note_sum({HistoryEntry::HIDDEN_PERSON,
              is_hidden ? nullptr : value,
              is_hidden ? value : nullptr,
              {},
              number},
             {.subject = person.SerializeAsString()}, is_hidden ? 1 : ~uint64_t{0});
  }

  std::size_t own_bytes() const override {
    auto out = state_.SpaceUsedLong();
    for (const auto& [number, picture] : crests_)
      out += picture.size();
    return out;
  }

  actors::SiteState state_;
  history_value former_crest_;
  /// Pictures by the number that Site gives them, and their hashes.
  std::map<uint32_t, std::string> crests_;
  std::map<uint32_t, uint32_t> crest_values_;
};

// -- the match desk -------------------------------------------------------------------------------

/// No fine and a fine of nothing are the same.
DeskRules comparable_desk_rules(DeskRules rules) {
  for (auto* fine : {rules.mutable_yellow_card_fine(), rules.mutable_red_card_fine(),
                     rules.mutable_walkover_fine(), rules.mutable_late_result_fine()})
    if (fine->minor_units() == 0)
      fine->Clear();
  rules.set_suspension_scope(rules.suspension_scope());
  rules.set_conceded_walkovers_serve(rules.conceded_walkovers_serve());
  rules.set_propose_fines(rules.propose_fines());
  if (!rules.has_late_result_days())
    rules.set_late_result_days(actors::default_late_result_days);
  rules.mutable_yellow_card_steps();
  return rules;
}

/// A rule that is absent from a request stays as it is, so an undo must name the ones it removes.
void restore_absent_desk_rules(const DeskRules& present, DeskRules& earlier) {
  if (present.has_conceded_walkovers_serve())
    earlier.set_conceded_walkovers_serve(earlier.conceded_walkovers_serve());
  if (present.has_yellow_card_steps())
    earlier.mutable_yellow_card_steps();
  if (present.has_yellow_card_reset())
    earlier.mutable_yellow_card_reset();
  if (present.has_walkover_fine())
    earlier.mutable_walkover_fine();
  if (present.has_late_result_fine())
    earlier.mutable_late_result_fine();
  if (present.has_late_result_days() && !earlier.has_late_result_days())
    earlier.set_late_result_days(actors::default_late_result_days);
  if (present.has_propose_fines())
    earlier.set_propose_fines(earlier.propose_fines());
}

uint64_t suspension_value(const history_value& value) {
  const auto& x = history_as<Suspension>(value);
  // A carried suspension without a date is one that the league has left as it was.
  if (x.number() == 0 && (x.carried_from().empty() ? x.matches() == 0 : x.date().empty()))
    return 0;
  return std::hash<std::string>{}(fmt::format("{}/{}", x.matches(), x.reason()));
}

class desk_stream final : public change_stream_of<actors::MatchDeskEvent> {
public:
  using change_stream_of::change_stream_of;

private:
  void take_event(const actors::MatchDeskEvent& event) override {
    // A cup's settings follow its division's.
    if (event.has_linked() || event.has_shared() || event.has_cleared() || event.has_carried())
      actors::match_desk::apply(state_, event);
    // Undoing the start of the season discards its suspensions and settings.
    if (event.has_cleared()) {
      suspensions_.clear();
      cleared_serial_ = new_entry().serial;
    }
    // Ordinary approvals are too many to list.
    if (const auto& x = event.registered(); x.dispensation() || x.state() == REJECTED)
      note({HistoryEntry::REGISTRATION, nullptr, history_copy(x), x.team(), x.player(), x.reason(),
            true},
           {.league = owner(), .is_tracked = false});
    if (!event.has_ruled() && !event.has_suspended())
      return;
    const auto rules = history_copy(actors::rules_of(state_));
    actors::match_desk::apply(state_, event);
    if (event.has_ruled())
      return note({HistoryEntry::DESK_RULES, rules, history_copy(actors::rules_of(state_))},
                  {.league = owner()}, compared_as<DeskRules>(comparable_desk_rules));
    const auto& x = event.suspended();
    auto subject = fmt::format("{}/{}/{}", x.number(), x.player(), x.name());
    if (!x.carried_from().empty())
      subject += '/' + x.carried_from(0);
    const auto after = history_copy(x);
    note({HistoryEntry::SUSPENSION, std::exchange(suspensions_[x.team() + '/' + subject], after),
          after, x.team(), subject, x.reason()},
         {.league = owner()}, suspension_value);
  }

  void offer(history_entry& entry, const history_fact& fact, history_log&) const override {
    if (entry.serial < cleared_serial_)
      return note_overtaken(entry,
                            phrase("history.discarded-with-season",
                                   "This was discarded when the start of the season was undone."));
    if (fact.kind == HistoryEntry::DESK_RULES) {
      DeskUpdate command;
      auto& rules = *command.mutable_rules() = history_as<DeskRules>(fact.before);
      // An absent fine would stay as it is.
      if (state_.rules().has_yellow_card_fine())
        rules.mutable_yellow_card_fine();
      if (state_.rules().has_red_card_fine())
        rules.mutable_red_card_fine();
      if (state_.rules().has_age_limits())
        rules.mutable_age_limits();
      if (actors::rules_of(state_).has_suspension_scope())
        rules.set_suspension_scope(rules.suspension_scope());
      restore_absent_desk_rules(actors::rules_of(state_), rules);
      return offer_at(entry, command, content_revision(actors::rules_of(state_)));
    }
    const auto& after = history_as<Suspension>(fact.after);
    const auto& before = history_as<Suspension>(fact.before);
    // No command returns a match to what its cards say.
    if (!fact.before && after.number() > 0)
      return;
    PlayerSuspend command;
    command.set_team(after.team());
    command.set_player(after.player());
    command.set_name(after.name());
    command.set_number(after.number());
    command.set_matches(before.matches());
    command.set_reason(before.reason());
    command.set_this_competition_only(before.this_competition_only());
    *command.mutable_carried_from() = after.carried_from();
    command.set_restore_carried(!after.carried_from().empty() && before.date().empty());
    command.set_keep_carried(after.carried_from().empty() && !state_.carried().empty());
    if (after.number() == 0 && before.matches() > 0) {
      command.set_date(before.date());
      *command.mutable_already_played() = before.already_played();
      *command.mutable_played_elsewhere() = before.played_elsewhere();
    }
    offer_at(entry, command, actors::suspensions_revision(state_));
  }

  std::shared_ptr<const history_names> names_for(const history_fact&,
                                                 history_log& log) const override {
    return team_names_of(log, std::string{pyramid_of(owner())});
  }

  template <class Command>
  void offer_at(history_entry& entry, Command command, uint32_t revision) const {
    command.set_league(owner());
    command.set_season(key());
    command.set_revision(revision);
    offer_undo(entry, command);
  }

  std::size_t own_bytes() const override {
    return state_.SpaceUsedLong() + bytes_of_values(suspensions_);
  }

  actors::MatchDeskState state_;
  uint64_t cleared_serial_ = 0;
  std::map<std::string, history_value> suspensions_;
};

} // namespace

std::shared_ptr<const history_names> team_names_of(history_log& log, const std::string& tenant) {
  return log.open<team_list_stream>("team-manager/" + tenant)->names();
}

std::string holder_name_of(history_log& log, const std::string& account, int64_t time_ms) {
  return account.empty() ? std::string{}
                         : log.open<account_stream>("identity/" + account)->holder_at(time_ms);
}

void include_tenant_history(history_log& log, const std::string& tenant) {
  log.include<team_list_stream>("team-manager/" + tenant);
  log.include<transfer_stream>("transfer-manager/" + tenant);
  log.include<sponsor_stream>("sponsor-manager/" + tenant);
  log.include<site_stream>("site/" + tenant);
  log.include<availability_stream>("referee-manager/" + tenant);
  log.include<people_stream>("people/" + tenant);
  log.include_all<team_stream>("team/" + tenant + '/');
  log.include_all<account_stream>("identity/" + tenant + '/');
}

void include_desk_history(history_log& log, const std::string& division) {
  log.include<desk_stream>(fmt::format("match-desk/{}/{}", division, log.query.season));
}

} // namespace touchline::server
