#include "server/history/league_changes.hpp"

#include "actors/identity/identity.hpp"
#include "actors/match_desk/desk_reports.hpp"
#include "actors/site/site.hpp"
#include "actors/sponsor_manager/sponsor_manager.hpp"
#include "actors/team_manager/squad.hpp"
#include "actors/team_manager/team.hpp"
#include "actors/team_manager/team_manager.hpp"
#include "actors/transfer_manager/transfer_manager.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/records/whole_stream.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

using thing = std::shared_ptr<const google::protobuf::Message>;

template <class Message>
thing copy_of(const Message& x) {
  return std::make_shared<const Message>(x);
}

/// Goes through streams, remembers how each thing is, and keeps the newest changes.
class change_reader {
public:
  change_reader(const storage::store& from, const std::string& before)
    : from_{from},
      before_{before} {}

  storage::result<league_changes> read(const std::string& league, const std::string& season) {
    const std::string pyramid{pyramid_of(league)};
    follow<actors::TeamManagerState, actors::TeamManagerEvent>("team-manager/" + pyramid);
    follow<actors::SponsorManagerState, actors::SponsorManagerEvent>("sponsor-manager/" + pyramid);
    follow<actors::TransferManagerState, actors::TransferManagerEvent>("transfer-manager/"
                                                                       + pyramid);
    follow<actors::SiteState, actors::SiteEvent>("site/" + pyramid);
    follow<actors::MatchDeskState, actors::MatchDeskEvent>("match-desk/" + league + '/' + season);
    for (auto& address : addresses("team/" + pyramid + '/'))
      follow<actors::TeamState, actors::TeamEvent>(address);
    for (auto& address : addresses("identity/" + pyramid + '/'))
      follow<actors::IdentityState, actors::IdentityEvent>(address);
    if (failure_)
      return tl::unexpected{*failure_};
    for (auto& [id, x] : kept_) {
      const auto& known = known_[{x.kind, x.team, x.key}];
      x.is_latest = known.id == id;
      if (x.is_latest)
        x.replaced = known.replaced;
      out_.changes.push_back(std::move(x));
    }
    std::ranges::reverse(out_.changes);
    return std::move(out_);
  }

private:
  /// Kind, team and key.
  using subject = std::tuple<std::string, std::string, std::string>;

  struct known_thing {
    thing now;
    /// Of its last change.
    std::string id;
    thing replaced;
  };

  std::vector<std::string> addresses(const std::string& prefix) {
    auto found = from_.addresses(prefix, {}, max_entities_with_changes + 1);
    if (!found) {
      failure_ = found.error();
      return {};
    }
    if (found->size() > max_entities_with_changes) {
      found->pop_back();
      out_.is_complete = false;
    }
    return std::move(*found);
  }

  template <class State, class Event>
  void follow(const std::string& address) {
    if (failure_)
      return;
    address_ = address;
    facts_ = 0;
    State now;
    auto done = read_whole_stream(from_, address, 1, [&](uint64_t, std::string_view bytes) {
      if (record_.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
        for (auto& event : record_.event())
          if (Event fact; fact.ParseFromString(event)) {
            ++facts_;
            take(now, fact);
          }
      return true;
    });
    if (!done)
      failure_ = done.error();
  }

  /// A thing is so from now on. What follows from something else is not shown.
  void note(const subject& about, thing after, bool is_shown = true) {
    auto& known = known_[about];
    if (known.now && after && known.now->SerializeAsString() == after->SerializeAsString())
      return;
    auto before = std::exchange(known.now, after);
    known.id = fmt::format("{:015}/{}/{:012}", record_.handled_ms(), address_, facts_);
    if (!is_shown || (!before_.empty() && known.id >= before_))
      return;
    const auto& [kind, team, key] = about;
    kept_[known.id] = {known.id, record_.handled_ms(), record_.cause().by(), kind, team,
                       key,      std::move(before),    std::move(after)};
    if (kept_.size() > max_league_changes) {
      kept_.erase(kept_.begin());
      out_.has_more = true;
    }
  }

  /// The same for what has a value before anybody sets one; or none each time, as a fine.
  void note_from(const subject& about, thing before, thing after) {
    known_[about].now = std::move(before);
    note(about, std::move(after));
  }

  bool is_from_outside() const { return record_.cause().from().empty(); }

  void take(actors::TeamManagerState& now, const actors::TeamManagerEvent& fact) {
    if (fact.has_entered() || fact.has_updated()) {
      const auto& entry = fact.has_entered() ? fact.entered() : fact.updated();
      TeamUpdate club;
      club.set_league(entry.league());
      club.set_team(entry.team());
      club.set_name(entry.name());
      club.set_short_name(entry.short_name());
      club.set_stadium(entry.stadium());
      note({"club", entry.team(), {}}, copy_of(club), is_from_outside());
    }
    if (fact.has_configured())
      note_from({"rules", {}, {}}, copy_of(std::exchange(*now.mutable_rules(), fact.configured())),
                copy_of(fact.configured()));
  }

  void take(actors::TeamState& now, const actors::TeamEvent& fact) {
    const auto& team = now.details().team();
    const auto change = [&](uint32_t shirt_number, thing after) {
      if (const auto* was = actors::find_shirt(now.details(), shirt_number))
        note_from({"player", team, was->player()}, copy_of(*was), std::move(after));
    };
    if (fact.has_player_added())
      note_from({"player", team, fact.player_added().player()}, nullptr,
                copy_of(fact.player_added()));
    if (fact.has_player_updated())
      change(fact.player_updated().shirt_number(), copy_of(fact.player_updated().player()));
    if (fact.has_player_removed())
      change(fact.player_removed(), nullptr);
    if (fact.transferred().has_player())
      note({"player", team, fact.transferred().player().player()}, nullptr, false);
    // Fines for cards go with their cards.
    if (fact.has_fined() && is_from_outside())
      note_from({"fine", team, fact.fined().reason()}, nullptr, copy_of(fact.fined()));
    actors::team::apply(now, fact);
  }

  void take(actors::TransferManagerState& now, const actors::TransferManagerEvent& fact) {
    const auto completed = now.completed();
    for (auto& x : now.open())
      if (x.has_released())
        known_[{"transfer", {}, x.released().player()}].replaced = copy_of(x.released());
    actors::transfer_manager::apply(now, fact);
    if (now.completed() > completed) {
      const auto& done = *now.closed().rbegin();
      note_from({"transfer", {}, done.player().player()}, nullptr, copy_of(done));
    }
  }

  void take(actors::SponsorManagerState& now, const actors::SponsorManagerEvent& fact) {
    actors::sponsor_manager::apply(now, fact);
    if (fact.has_removed())
      note({"sponsor", {}, fact.removed()}, nullptr);
    const auto& deal = fact.has_created() ? fact.created().details() : fact.updated();
    const auto kept = std::ranges::find(now.deals(), deal.sponsor(),
                                        [](auto& x) { return x.details().sponsor(); });
    if (kept == now.deals().end())
      return;
    SponsorCreate terms;
    terms.set_league(kept->league());
    terms.set_sponsor(deal.sponsor());
    terms.set_name(deal.name());
    terms.set_team(deal.team());
    terms.set_start(deal.start());
    terms.set_end(deal.end());
    *terms.mutable_amount_per_season() = deal.amount_per_season();
    *terms.mutable_bonuses() = deal.bonuses();
    note({"sponsor", {}, deal.sponsor()}, copy_of(terms));
  }

  /// Of an account's events only its rights leave here: never a password or a token.
  void take(actors::IdentityState& now, const actors::IdentityEvent& fact) {
    const auto account = address_.substr(address_.find('/') + 1);
    if (fact.has_created() || fact.has_changed()) {
      *now.mutable_rights() = fact.has_created() ? fact.created() : fact.changed();
      now.mutable_rights()->clear_without_mail();
      note({"account", {}, account}, copy_of(now.rights()), is_from_outside());
    }
    if (fact.has_invited() && record_.cause().message() == number_of<AccountInvite>)
      note_from({"invitation", {}, account}, nullptr, copy_of(now.rights()));
  }

  void take(actors::SiteState& now, const actors::SiteEvent& fact) {
    auto before = copy_of(now.look());
    if (fact.changed().has_crest()) {
      Crest former;
      former.set_image(now.crest());
      known_[{"site", {}, {}}].replaced = copy_of(former);
    }
    actors::site::apply(now, fact);
    if (fact.has_changed())
      note_from({"site", {}, {}}, std::move(before), copy_of(now.look()));
    if (fact.has_hidden())
      note({"hidden", {}, std::to_string(fact.hidden().person())}, copy_of(fact.hidden()));
    if (fact.has_shown())
      note({"hidden", {}, std::to_string(fact.shown())}, nullptr);
  }

  void take(actors::MatchDeskState& now, const actors::MatchDeskEvent& fact) {
    if (fact.has_ruled()) {
      auto before = copy_of(actors::rules_of(now));
      *now.mutable_rules() = fact.ruled();
      note_from({"desk", {}, {}}, std::move(before), copy_of(actors::rules_of(now)));
    }
    if (const auto& x = fact.suspended(); fact.has_suspended())
      note({"suspension", x.team(), fmt::format("{}/{}/{}", x.number(), x.player(), x.name())},
           copy_of(x));
  }

  const storage::store& from_;
  const std::string& before_;
  /// What is being read, and how many events of its stream were.
  std::string address_;
  Record record_;
  uint64_t facts_ = 0;
  std::map<subject, known_thing> known_;
  std::map<std::string, league_change> kept_;
  league_changes out_;
  std::optional<storage::storage_error> failure_;
};

} // namespace

storage::result<league_changes> read_league_changes(const storage::store& from,
                                                    const std::string& league,
                                                    const std::string& season,
                                                    const std::string& before) {
  return change_reader{from, before}.read(league, season);
}

} // namespace touchline::nodes
