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

} // namespace touchline::actors
