// The work of a search and of a list does not grow with the number of leagues.
#include <boost/test/unit_test.hpp>

#include "server/shared/gateway/league_table.hpp"
#include "server/shared/gateway/search_index.hpp"

#include <fmt/format.h>

using namespace touchline;
using namespace touchline::server;

namespace {

constexpr int indexed_leagues = 2'000;
constexpr audience_set only_public{false, false, false, true};

/// "District 0007 League" has "Ash 0007 FC" and "Bay 0007 FC". One in ten leagues is public.
shared_listed_league district(int number, const std::string& first_team = "ash") {
  listed_league out;
  out.pyramid = fmt::format("d{:04}", number);
  out.exists = true;
  out.audience = number % 10 == 0 ? EVERYBODY : OWN_ACCOUNTS;
  out.words = fmt::format("-district-{:04}-league", number);
  out.divisions.emplace_back().words = "-premier";
  const auto append = [&out](std::string_view text) {
    return static_cast<uint32_t>(out.team_text.append(text).size());
  };
  for (const auto& team : {std::string{"bay"}, first_team})
    out.teams.push_back(
      {append({}), append(fmt::format("-{}-{:04}-fc", team, number)), append({}), append(team)});
  return std::make_shared<const listed_league>(std::move(out));
}

struct indexed_districts {
  indexed_districts() {
    for (int i = indexed_leagues - 1; i >= 0; --i)
      put(district(i));
  }

  void put(const shared_listed_league& x) { index.put(x->pyramid, x); }

  /// The first three leagues that are visited, with their positions.
  std::string first_for(const std::vector<std::string>& words,
                        const std::optional<std::string>& leagues_after = {}) {
    std::string out;
    const auto add = [&out, count = 0](const auto&, const std::string& position) mutable {
      out += position.substr(0, position.find(',')) + ' ';
      return ++count < 3;
    };
    if (leagues_after)
      index.find_leagues(words, only_public, *leagues_after, add);
    else
      index.find_teams(words, only_public, add);
    return out;
  }

  search_index index;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_common_word_begins_with_the_first_readable_results, indexed_districts) {
  BOOST_TEST(first_for({"-fc"}) == "team-ash-0000-fc team-ash-0010-fc team-ash-0020-fc ");
  BOOST_TEST(first_for({"-b"}) == "team-bay-0000-fc team-bay-0010-fc team-bay-0020-fc ");
  BOOST_TEST(first_for({}, search_order(*district(1'970)))
             == "league-district-1980-league league-district-1990-league ");
}

BOOST_FIXTURE_TEST_CASE(the_rarest_word_chooses_the_leagues, indexed_districts) {
  BOOST_TEST(first_for({"-fc", "-1230"}) == "team-ash-1230-fc team-ash-1230-fc ");
  BOOST_TEST(first_for({"-league", "-1230"}, "") == "league-district-1230-league ");
  BOOST_TEST(first_for({"-fc", "-1231"}) == "");
  // No team has this word in its own name.
  BOOST_TEST(first_for({"-premier"}) == "");
}

BOOST_FIXTURE_TEST_CASE(changed_and_removed_leagues_leave_the_index, indexed_districts) {
  BOOST_TEST(first_for({"-fc"}).starts_with("team-ash-0000-fc"));
  put(district(1'500, "abbey"));
  index.put("d0000", nullptr);
  BOOST_TEST(first_for({"-fc"}) == "team-abbey-1500-fc team-ash-0010-fc team-ash-0020-fc ");
  for (int i = 0; i < indexed_leagues - 10; ++i)
    put(district(i, "elm"));
  BOOST_TEST(first_for({"-a"}) == "team-ash-1990-fc ");
}

BOOST_AUTO_TEST_CASE(a_list_passes_over_private_leagues_unless_they_have_changed) {
  league_table table;
  for (int i = 0; i < 30; ++i)
    table.keep(district(i));
  auto member = *district(15);
  member.related = {"d0027"};
  table.keep(std::make_shared<const listed_league>(member));
  BOOST_TEST(table.next("d0001", only_public, {}).value() == "d0010");
  BOOST_TEST(table.next("d0001", only_public, {"d0004"}).value() == "d0004");
  BOOST_TEST(!table.next("d0021", only_public, {}).has_value());
  table.changed().clear();
  table.forget("d0027");
  BOOST_TEST(table.next("d0011", only_public, {}).value() == "d0015");
  BOOST_TEST((table.changed() == league_table::keys{"d0015", "d0027"}));
}
