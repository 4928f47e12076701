#include "server/demo/demo_teams.hpp"

#include "league/simulation/counter_draw.hpp"

namespace touchline::demo {

const std::vector<team>& teams() {
  static const std::vector<team> all{
    {0, "Northgate Rovers", "Northgate Park", "Northgate Rovers"},
    {0, "AFC Millbrook", "Mill Lane"},
    {0, "Park Rangers", "Victoria Park", "Park Rangers"},
    {0, "Red Lion", "The Rec", "Red Lion"},
    {0, "Eastfield United", "Eastfield Road"},
    {0, "Railway Athletic", "Station Meadow"},
    {0, "St Mary's Old Boys", "St Mary's School"},
    {0, "Ashby Town", "Ashby Green"},
    {0, "Harbour Wanderers", "Quay Fields"},
    {0, "Crown and Anchor", "Victoria Park"},
    {1, "Weston Albion", "Weston Common"},
    {1, "Oakwood", "Oakwood Sports Ground"},
    {1, "Northgate Rovers Reserves", "Northgate Park", "Northgate Rovers"},
    {1, "Brookside Celtic", "Brookside"},
    {1, "Market Tavern", "Victoria Park"},
    {1, "Hillcrest", "Hillcrest Playing Fields"},
    {1, "Foundry Sports", "Foundry Lane"},
    {1, "Elm Town", "Elm Park"},
    {2, "Riverside Dynamos", "Riverside"},
    {2, "Red Lion Reserves", "The Rec", "Red Lion"},
    {2, "Castle Hill", "Castle Meadow"},
    {2, "Park Rangers Reserves", "Victoria Park", "Park Rangers"},
    {2, "White Hart", "Mill Lane"},
    {2, "Southfield", "Southfield Road"},
    {2, "Post Office", "Station Meadow"},
    {2, "Abbey Vale", "Abbey Fields"}};
  return all;
}

std::vector<Player> squad_of(std::string_view seed) {
  constexpr std::array first_names{"Adam",  "Ben",   "Callum", "Dan",    "Emeka", "Finn",  "George",
                                   "Harry", "Imran", "Jamie",  "Kofi",   "Liam",  "Marek", "Nathan",
                                   "Owen",  "Pete",  "Ravi",   "Reece",  "Sam",   "Tariq", "Tom",
                                   "Will",  "Yusuf", "Zak",    "Connor", "Lewis", "Ollie", "Josh"};
  constexpr std::array last_names{
    "Abbott", "Ahmed",  "Bailey", "Boateng", "Clarke",  "Cooper", "Davies", "Doyle",  "Evans",
    "Fisher", "Grant",  "Hughes", "Hussain", "Jenkins", "Kelly",  "Khan",   "Lloyd",  "Mason",
    "Murphy", "Nowak",  "Okafor", "Palmer",  "Patel",   "Quinn",  "Reid",   "Shaw",   "Singh",
    "Taylor", "Turner", "Walsh",  "Ward",    "Webb",    "Wright", "Young",  "Barker", "Holmes"};
  constexpr std::array positions{"GK", "DF", "DF", "DF", "DF", "DF", "MF",
                                 "MF", "MF", "MF", "MF", "FW", "FW", "FW"};
  const auto draw = league::counter_draw{0, league::draw_purpose::squad}.stream(seed);
  const auto first = draw.stream("first").shuffled(first_names.size());
  const auto last = draw.stream("last").shuffled(last_names.size());
  std::vector<Player> out(positions.size());
  for (uint32_t i = 0; i < out.size(); ++i) {
    out[i].set_name(
      std::string{first_names.at(first[i])}.append(" ").append(last_names.at(last[i])));
    out[i].set_position(positions.at(i));
    out[i].set_shirt_number(i + 1);
  }
  return out;
}

} // namespace touchline::demo
