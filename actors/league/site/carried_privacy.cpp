// Privacy rules follow a team that is carried into another league (messages/league/administration/joining.proto).
#include "actors/league/site/site.hpp"
#include "messages/league/privacy/shown_people.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

void add_hidden_person(PeopleRules& rules, const std::string& name, const std::string& team,
                       const std::string& player) {
  auto& person = *rules.add_hidden();
  person.set_name(name);
  person.set_team(team);
  person.set_player(player);
}

} // namespace

decided<SiteEvent> site::decide(const state& now, const PrivacyHandOver& message, const header&) {
  const auto& carry = message.carry();
  PrivacyAdopt next;
  next.set_league(carry.to_league());
  *next.mutable_carry() = carry;
  *next.mutable_belongings() = message.belongings();
  auto& rules = *next.mutable_rules();
  rules.set_shown(now.look().people());
  rules.set_youth_names(now.look().youth_names());
  *rules.mutable_struck() = now.struck();
  for (const auto& person : now.hidden())
    if (person.team().empty() || person.team() == carry.team())
      add_hidden_person(rules, person.name(), person.team().empty() ? "" : carry.to_team(), {});
  // Any team's entry counts: the player may have been hidden before a transfer.
  for (int i = 0; i < message.former_keys_size(); ++i) {
    const auto& player = message.belongings().squad(i);
    if (std::ranges::any_of(now.hidden(), [&](const HiddenPerson& x) {
          return x.player() == message.former_keys(i)
                 || folded_name(x.name()) == folded_name(player.name());
        }))
      add_hidden_person(rules, player.name(), carry.to_team(), player.player());
  }
  return decision<event>{}.send(std::move(next));
}

decided<SiteEvent> site::decide(const state& now, const PrivacyAdopt& message, const header&) {
  decision<event> result;
  auto after = now;
  const auto record = [&](event change) {
    apply(after, change);
    result.record(std::move(change));
  };
  const auto& rules = message.rules();
  // The higher value shows less.
  const bool shows_youth = now.look().youth_names() && rules.youth_names();
  if (rules.shown() > now.look().people() || shows_youth != now.look().youth_names()) {
    event change;
    change.mutable_changed()->set_people(std::max(rules.shown(), now.look().people()));
    change.mutable_changed()->set_youth_names(shows_youth);
    record(std::move(change));
  }
  for (const auto& text : rules.struck())
    if (std::ranges::count(after.struck(), text) == 0) {
      event change;
      change.set_struck(text);
      record(std::move(change));
    }
  // Backwards, so that an entry with a player's key makes the one without it unnecessary.
  for (auto person = rules.hidden().rbegin(); person != rules.hidden().rend(); ++person)
    if (std::ranges::none_of(after.hidden(), [&person](const HiddenPerson& x) {
          return x.name() == person->name() && x.team() == person->team()
                 && (person->player().empty() || x.player() == person->player());
        })) {
      event change;
      *change.mutable_hidden() = *person;
      change.mutable_hidden()->set_person(after.last_person() + 1);
      record(std::move(change));
    }
  TeamAdopt next;
  next.set_league(message.league());
  *next.mutable_carry() = message.carry();
  *next.mutable_belongings() = message.belongings();
  return std::move(result.send(std::move(next)));
}

} // namespace touchline::actors
