#include "server/demo/demo_visitors.hpp"

#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"

namespace touchline::demo {

namespace {

constexpr std::chrono::milliseconds visit_interval{100};
constexpr size_t teams_per_visit = 3;

/// A visit waits for its answers, so a short deadline keeps an outage from delaying the next one.
constexpr actors::client_options visitor_options{.deadline_ms = 300};

enum class popular_read : uint8_t { featured, teams, sponsors, transfers, league, count };

std::vector<std::string> team_keys_of(const PyramidCreate& league) {
  std::vector<std::string> out;
  for (const auto& tier : league.tiers())
    for (const auto& team : tier.teams())
      out.push_back(team.team());
  return out;
}

template <class Message>
Message about_division(const std::string& division) {
  Message out;
  out.set_league(division);
  return out;
}

} // namespace

demo_visitors::demo_visitors(nodes::league_access& access, const PyramidCreate& league)
  : client_{access.system(), access.routes(), actors::system_clock(), visitor_options},
    pyramid_{league.pyramid()},
    division_{league.tiers(0).league()},
    teams_{team_keys_of(league)},
    thread_{visit_interval, [this] { visit(); }} {}

template <class Message>
void demo_visitors::read(Message message) {
  client_.post("visit/" + std::to_string(++reads_), std::move(message), [](const answer&) {});
}

void demo_visitors::visit() {
  for (size_t i = 0; i < teams_per_visit; ++i)
    read_team(teams_[(visits_ * teams_per_visit + i) % teams_.size()]);
  read_popular();
  client_.finish();
  ++visits_;
}

void demo_visitors::read_popular() {
  switch (static_cast<popular_read>(visits_ % static_cast<size_t>(popular_read::count))) {
    case popular_read::featured:
      return read_team(featured_team);
    case popular_read::teams:
      return read(about_division<TeamList>(division_));
    case popular_read::sponsors:
      return read(about_division<SponsorList>(division_));
    case popular_read::transfers:
      return read(about_division<TransferList>(division_));
    default:
      PyramidGet league;
      league.set_pyramid(pyramid_);
      read(std::move(league));
  }
}

void demo_visitors::read_team(const std::string& team) {
  auto message = about_division<TeamGet>(division_);
  message.set_team(team);
  read(std::move(message));
}

} // namespace touchline::demo
