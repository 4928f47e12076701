// Who sees which fields of an answer: each kind of reader, closed and opened leagues.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/runtime/catalogue.hpp"

#include <google/protobuf/text_format.h>

using namespace touchline;

namespace {

Grant holder(const std::string& account, Role role, const std::string& own = {}) {
  Grant out;
  out.set_account(account);
  out.set_role(role);
  if (role == TEAM_OWNER)
    out.add_teams(own);
  if (role == SPONSOR)
    out.add_sponsors(own);
  return out;
}

template <class Message>
Message of(const std::string& text) {
  Message out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &out));
  return out;
}

const std::string child
  = "{ name: 'Kim' position: 'GK' date_of_birth: '2012-03-04' wage_minor_units: 500 }";

TeamDetails alpha() {
  return of<TeamDetails>("league: 'en.1' team: 'alpha' name: 'Alpha' squad " + child
                         + " balances { minor_units: 7 currency: 'GBP' }"
                           " ledger { kind: 'capital' amount { minor_units: 7 currency: 'GBP' } }"
                           " totals { kind: 'capital' amount { minor_units: 7 currency: 'GBP' } }"
                           " transfers { transfer: 't' player "
                         + child + " } former_players { player " + child + " transfer: 'u' }");
}

template <class Message>
std::string seen_by(const Grant& who, Message message, const Disclosure& shown = {}) {
  conceal(who, "en", shown, message);
  return message.ShortDebugString();
}

bool has_birth(const std::string& text) {
  return text.find("2012") != std::string::npos;
}

const Grant nobody;

} // namespace

BOOST_AUTO_TEST_CASE(a_club_its_league_and_operators_see_everything_and_nobody_else_does) {
  const auto all = alpha().ShortDebugString();
  for (auto& who :
       {holder("en/alpha", TEAM_OWNER, "alpha"), holder("en/boss", LEAGUE_ADMINISTRATOR),
        holder("boss", LEAGUE_ADMINISTRATOR), holder("chief", OPERATOR)})
    BOOST_TEST(seen_by(who, alpha()) == all, who.account());
  const std::string open = "league: \"en.1\" team: \"alpha\" name: \"Alpha\" squad { name: \"Kim\" "
                           "position: \"GK\" } former_players { player { name: \"Kim\" position: "
                           "\"GK\" } transfer: \"u\" }";
  for (auto& who :
       {nobody, holder("en/bravo", TEAM_OWNER, "bravo"), holder("no/alpha", TEAM_OWNER, "alpha"),
        holder("no/boss", LEAGUE_ADMINISTRATOR), holder("en/vera", VIEWER), holder("vera", VIEWER),
        holder("en/paper", SPONSOR, "paper"), holder("", LEAGUE_ADMINISTRATOR)})
    BOOST_TEST(seen_by(who, alpha()) == open, who.account());
}

BOOST_AUTO_TEST_CASE(a_league_opens_what_it_wants_to) {
  auto shown = of<Disclosure>("opened: WAGES");
  auto seen = seen_by(nobody, alpha(), shown);
  BOOST_TEST(seen.find("wage_minor_units: 500") != std::string::npos);
  BOOST_TEST(!has_birth(seen));
  BOOST_TEST(seen.find("balances") == std::string::npos);
  shown = of<Disclosure>("opened: WAGES opened: DATES_OF_BIRTH opened: FINANCES");
  BOOST_TEST(seen_by(nobody, alpha(), shown) == alpha().ShortDebugString());
}

BOOST_AUTO_TEST_CASE(a_player_is_shown_to_the_club_that_he_leaves_and_to_the_next_one) {
  auto transfers = of<Transfers>(
    "league: 'en.1' open { transfer: 't' from_team: 'alpha' to_team: 'bravo' player " + child
    + " } proposals { proposal: 'p' team: 'alpha' with: 'delta' player: 'alpha.1' }"
      " proposals { proposal: 'q' team: 'bravo' with: 'delta' player: 'bravo.1' }");
  for (auto* team : {"alpha", "bravo", "delta"}) {
    auto seen = seen_by(holder("en/owner", TEAM_OWNER, team), transfers);
    auto has = [&seen](const char* what) { return seen.find(what) != std::string::npos; };
    const std::string own{team};
    BOOST_TEST(has_birth(seen) == (own != "delta"), own);
    BOOST_TEST(has("\"p\"") == (own != "bravo"), own);
    BOOST_TEST(has("\"q\"") == (own != "alpha"), own);
  }
}

BOOST_AUTO_TEST_CASE(why_a_transfer_was_called_off_is_for_its_two_clubs) {
  const auto off = of<TransferDetails>(
    "from_team: 'alpha' to_team: 'bravo' reason: 'Kim is in a transfer that is not paid yet.'");
  for (const std::string team : {"alpha", "bravo", "delta"})
    BOOST_TEST((seen_by(holder("en/owner", TEAM_OWNER, team), off).find("Kim") != std::string::npos)
                 == (team != "delta"),
               team);
  BOOST_TEST(seen_by(nobody, off).find("Kim") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(every_answer_with_a_player_in_it_is_known_to_be_confidential) {
  for (auto& message : catalogue_data::messages())
    if (message.reply_descriptor
        && (message.reply == "Player" || message.reply == "TeamDetails"
            || message.reply == "TransferDetails" || message.reply == "Transfers"))
      BOOST_TEST(may_be_confidential(*message.reply_descriptor), message.name);
  BOOST_TEST(!may_be_confidential(*Teams::descriptor()));
}

BOOST_AUTO_TEST_CASE(a_federation_shows_others_nothing_unless_it_wants_to) {
  const auto own = holder("en/vera", VIEWER);
  const auto other = holder("no/vera", VIEWER);
  const auto of_none = holder("vera", VIEWER);
  const Disclosure by_front;
  const auto closed = of<Disclosure>("audience: OWN_ACCOUNTS");
  const auto open = of<Disclosure>("audience: ALL_ACCOUNTS");
  for (auto* shown : {&by_front, &closed, &open})
    for (auto is_public : {false, true}) {
      BOOST_TEST(may_read(own, "en", *shown, is_public));
      BOOST_TEST(may_read(of_none, "en", *shown, is_public));
      BOOST_TEST(may_read(nobody, "en", *shown, is_public) == (is_public && shown != &closed));
      BOOST_TEST(may_read(other, "en", *shown, is_public)
                 == (shown == &open || (is_public && shown == &by_front)));
    }
}
