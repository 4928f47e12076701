#include "actors/league/mail_alerts.hpp"

#include "messages/league/pyramid.hpp"

namespace touchline::actors {

mail_alerts::mail_alerts(std::string league, std::string season)
  : league_{std::move(league)},
    season_{std::move(season)} {
  alert_.set_pyramid(std::string{pyramid_of(league_)});
}

MailItem& mail_alerts::add(MailItem::Topic topic, uint32_t number) {
  auto& item = *alert_.add_items();
  item.set_topic(topic);
  item.set_league(league_);
  item.set_season(season_);
  item.set_number(number);
  return item;
}

MailItem& mail_alerts::to_team(const std::string& team, MailItem::Topic topic, uint32_t number) {
  auto& item = add(topic, number);
  item.set_to_team(team);
  return item;
}

MailItem& mail_alerts::to_account(const std::string& account, MailItem::Topic topic,
                                  uint32_t number) {
  auto& item = add(topic, number);
  item.set_to_account(account);
  return item;
}

MailItem& mail_alerts::to_administrators(MailItem::Topic topic, uint32_t number) {
  auto& item = add(topic, number);
  item.set_to_administrators(true);
  return item;
}

Fixture arrangement_of(const Fixture& match) {
  Fixture out;
  out.set_home(match.home());
  out.set_away(match.away());
  out.set_date(match.date());
  out.set_time(match.time());
  out.set_ground(match.ground());
  out.set_ground_id(match.ground_id());
  out.set_pitch(match.pitch());
  out.set_state(match.state());
  return out;
}

bool has_same_arrangement(const Fixture& a, const Fixture& b) {
  return arrangement_of(a).SerializeAsString() == arrangement_of(b).SerializeAsString();
}

} // namespace touchline::actors
