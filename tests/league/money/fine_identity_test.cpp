// The treasury finds fines by their keys and IDs, and write-offs by the charges that they name.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/team_manager/ledger_fines.hpp"
#include "tests/league/money/lone_treasury.hpp"

#include <array>
#include <functional>
#include <optional>
#include <random>

using namespace touchline;
using namespace touchline::testing;

namespace {

TeamFine manual(const std::string& team, int64_t amount, uint32_t undoes = 0) {
  TeamFine fine;
  fine.set_team(team);
  *fine.mutable_amount() = in_sterling(amount);
  fine.set_reason("No team sheet");
  fine.set_undoes(undoes);
  return fine;
}

TeamFine cards(const std::string& team, int64_t amount, uint32_t match = 1) {
  auto fine = manual(team, amount);
  fine.mutable_cause()->set_league("sun.1");
  fine.mutable_cause()->set_season("2026-27");
  fine.mutable_cause()->set_number(match);
  fine.mutable_cause()->set_other_team("fir");
  return fine;
}

TeamFine proposed(TeamFine fine) {
  fine.mutable_cause()->set_proposed(true);
  return fine;
}

TeamFine refund(TeamFine fine) {
  fine.mutable_amount()->set_minor_units(-fine.amount().minor_units());
  return fine;
}

TeamFine reissued(TeamFine fine) {
  fine.mutable_cause()->set_reissued(true);
  return fine;
}

/// Removes a fine's cause and undoes that, twice, while time passes.
void check_cycles(lone_treasury& x, const TeamFine& fine, const std::string& league = "sun") {
  const auto before = x.reads(league);
  for (int i = 0; i < 2; ++i) {
    x.day += 9;
    x.send(refund(fine));
    x.day += 9;
    x.send(reissued(fine));
    BOOST_TEST_REQUIRE(x.reads(league) == before);
  }
}

void correct(lone_treasury& x, const TeamFine& from, const TeamFine& to) {
  x.send(refund(from));
  x.send(reissued(to));
}

} // namespace

BOOST_AUTO_TEST_CASE(an_invoice_comes_back_as_it_was_whatever_had_happened_to_it) {
  const std::vector<std::pair<std::function<void(lone_treasury&)>, int64_t>> cases{
    {[](auto&) {}, 50},
    {[](auto& x) { x.reverse(1); }, 50},
    {[](auto& x) { x.pay("bay", 10); }, 40},
    {[](auto& x) { x.write_off("bay", 10); }, 50},
    {[](auto& x) { x.write_off("bay", 25); }, 50},
    {[](auto& x) { x.write_off("bay", 45); }, 30}};
  for (const auto& [treat, without_fine] : cases) {
    lone_treasury x;
    x.send(cards("bay", 25));
    x.charge({"bay"}, 50);
    treat(x);
    check_cycles(x, cards("bay", 25));
    x.send(refund(cards("bay", 25)));
    BOOST_TEST(x.owes("bay") == without_fine);
  }
}

BOOST_AUTO_TEST_CASE(a_proposal_comes_back_with_its_number_and_state) {
  lone_treasury x;
  for (const auto match : {1U, 2U, 3U, 4U})
    x.send(proposed(cards("bay", 25, match)));
  x.decide_proposal(2, false);
  x.decide_proposal(3, true);
  for (const auto match : {1U, 2U, 3U}) {
    check_cycles(x, proposed(cards("bay", 25, match)));
    // The league may have stopped proposing fines.
    check_cycles(x, cards("bay", 25, match));
  }
  BOOST_TEST(x.owes("bay") == 25);
}

BOOST_AUTO_TEST_CASE(the_key_has_a_walkovers_ruling_and_a_late_results_date) {
  for (const auto offence : {FineCause::WALKOVER, FineCause::LATE_RESULT}) {
    const auto fine = [offence](uint32_t n) {
      auto out = cards("bay", 25);
      out.mutable_cause()->set_offence(offence);
      out.mutable_cause()->set_ruling(n);
      out.mutable_cause()->set_date(fmt::format("2026-12-0{}", n));
      return out;
    };
    lone_treasury x;
    x.send(fine(1));
    x.reverse(1);
    x.send(refund(fine(1)));
    x.send(fine(2));
    BOOST_TEST(x.owes("bay") == 25);
    correct(x, fine(2), fine(1));
    BOOST_TEST(x.owes("bay") == 0);
  }
}

BOOST_AUTO_TEST_CASE(corrected_cards_are_charged_only_beyond_what_was_waived) {
  lone_treasury x;
  x.send(cards("bay", 24));
  x.reverse(1);
  correct(x, cards("bay", 24), cards("bay", 12));
  BOOST_TEST(x.owes("bay") == 0);
  check_cycles(x, cards("bay", 12));
  correct(x, cards("bay", 12), cards("bay", 36));
  BOOST_TEST(x.owes("bay") == 12);
  check_cycles(x, cards("bay", 36));
  correct(x, cards("bay", 36), cards("bay", 48));
  BOOST_TEST(x.owes("bay") == 24);
  correct(x, cards("bay", 48), cards("bay", 24));
  BOOST_TEST(x.owes("bay") == 0);
}

BOOST_AUTO_TEST_CASE(a_dismissal_counts_as_a_waiver) {
  lone_treasury x;
  x.send(proposed(cards("bay", 12)));
  x.decide_proposal(1, false);
  correct(x, proposed(cards("bay", 12)), proposed(cards("bay", 30)));
  x.decide_proposal(2, true);
  BOOST_TEST(x.owes("bay") == 18);
  check_cycles(x, proposed(cards("bay", 30)));
}

BOOST_AUTO_TEST_CASE(a_fine_is_found_after_a_merger_and_after_its_undo) {
  lone_treasury x;
  x.send(cards("bay", 25));
  x.merge("bay", "elm");
  x.send(cards("elm", 10, 2));
  check_cycles(x, cards("elm", 25));
  x.merge("bay", "");
  check_cycles(x, cards("bay", 10, 2));
  x.send(refund(cards("bay", 10, 2)));
  BOOST_TEST(x.owes("elm") == 0);
  BOOST_TEST(x.owes("bay") == 25);
}

BOOST_AUTO_TEST_CASE(a_waiver_counts_if_a_merged_teams_corrected_fine_overtakes_the_refund) {
  lone_treasury x;
  x.send(cards("bay", 12));
  x.reverse(1);
  x.merge("bay", "elm");
  x.send(reissued(cards("elm", 30)));
  x.send(refund(cards("bay", 12)));
  BOOST_TEST(x.owes("elm") == 18);
  BOOST_TEST(x.owes("bay") == 0);
}

BOOST_AUTO_TEST_CASE(a_fine_that_followed_its_team_to_another_league_keeps_its_due_date) {
  lone_treasury x;
  x.charge({"bay"}, 50, "2027-01-05");
  x.day = 10;
  x.send(cards("bay", 25));
  x.send(cards("bay", 7, 2));
  x.send(refund(cards("bay", 7, 2)));
  x.move_to_moon("bay");
  check_cycles(x, cards("bay", 25), "moon");
  x.send(reissued(cards("bay", 7, 2)));
  BOOST_TEST(x.statement("bay", "moon").club().balance() == 82);
  BOOST_TEST(x.records("moon").entries().rbegin()->due() == "2027-01-25");
  BOOST_TEST(x.owes("bay") == 0);
}

BOOST_AUTO_TEST_CASE(a_fine_from_before_the_accounts_is_refunded_and_comes_back) {
  lone_treasury x;
  x.revision = 3;
  x.send(cards("bay", 12));
  x.revision = UINT32_MAX;
  x.charge({"bay"}, 50);
  x.send(refund(cards("bay", 12)));
  BOOST_TEST(x.owes("bay") == 50);
  x.send(reissued(cards("bay", 12)));
  BOOST_TEST(x.owes("bay") == 62);
  check_cycles(x, cards("bay", 12));
}

BOOST_AUTO_TEST_CASE(until_an_upgrade_is_finished_entries_are_linked_as_before) {
  lone_treasury x;
  x.revision = 4;
  x.send(cards("bay", 25));
  x.send(manual("bay", 10));
  x.write_off("bay", 35);
  x.send(refund(cards("bay", 25)));
  BOOST_TEST(x.owes("bay") == 0);
  BOOST_TEST(x.records().entries_size() == 6);
  for (const auto& entry : x.records().entries())
    BOOST_TEST(entry.fine_id() + entry.follows() + entry.reinstates() == 0U);
  BOOST_TEST(x.records().entries(2).parts(0).charges().empty());
}

BOOST_AUTO_TEST_CASE(an_old_write_off_gives_no_credit_and_applies_again) {
  lone_treasury x;
  x.revision = 4;
  x.send(cards("bay", 25));
  x.send(cards("bay", 10, 2));
  x.write_off("bay", 35);
  x.revision = UINT32_MAX;
  check_cycles(x, cards("bay", 25));
  x.send(refund(cards("bay", 25)));
  check_cycles(x, cards("bay", 10, 2));
  x.send(refund(cards("bay", 10, 2)));
  BOOST_TEST(x.owes("bay") == 0);
}

BOOST_AUTO_TEST_CASE(a_write_off_that_is_reversed_meanwhile_does_not_apply_again) {
  lone_treasury x;
  x.send(cards("bay", 25));
  x.charge({"bay"}, 50);
  x.write_off("bay", 45);
  x.send(refund(cards("bay", 25)));
  x.reverse(3);
  BOOST_TEST(x.owes("bay") == 50);
  x.send(reissued(cards("bay", 25)));
  BOOST_TEST(x.owes("bay") == 75);
}

BOOST_AUTO_TEST_CASE(a_written_off_charge_is_not_open_even_if_a_later_one_is_due_first) {
  lone_treasury x;
  x.send(cards("bay", 25));
  x.write_off("bay", 25);
  x.charge({"bay"}, 50, "2027-01-02");
  BOOST_TEST(x.statement("bay").lines(0).unpaid() == 0);
  BOOST_TEST(x.statement("bay").lines(2).unpaid() == 50);
}

BOOST_AUTO_TEST_CASE(an_undo_names_its_manual_fine) {
  lone_treasury x;
  x.send(manual("bay", 10));
  x.send(manual("bay", 10));
  const auto before = x.reads();
  BOOST_TEST(x.send(manual("bay", 10, 1)).contains("has not been undone"));
  BOOST_TEST(x.send(manual("bay", -9, 1)).contains("Use that amount"));
  BOOST_TEST(x.send(manual("bay", -10, 3)).contains("unknown"));
  BOOST_TEST(x.send(manual("bay", -10, 1)) == "");
  BOOST_TEST(x.records().entries(0).withdrawn());
  BOOST_TEST(x.send(manual("bay", -10, 1)).contains("already been reversed"));
  BOOST_TEST(x.send(manual("bay", 10, 1)) == "");
  BOOST_TEST(x.reads() == before);
  x.reverse(2);
  BOOST_TEST(x.send(manual("bay", -10, 2)).contains("already been reversed"));
  BOOST_TEST(x.owes("bay") == 10);
}

BOOST_AUTO_TEST_CASE(only_the_most_recent_manual_fines_can_be_undone) {
  lone_treasury x;
  for (int i = 0; i <= actors::max_undoable_fines; ++i)
    x.send(manual("bay", 1));
  BOOST_TEST(x.send(manual("bay", -1, 1)).contains("too old"));
  BOOST_TEST(x.send(manual("bay", -1, 2)) == "");
  x.reverse(1);
  BOOST_TEST(x.owes("bay") == actors::max_undoable_fines - 1);
}

BOOST_AUTO_TEST_CASE(undoing_an_old_manual_fine_leaves_a_new_one_with_the_same_terms) {
  lone_treasury x;
  x.revision = 4;
  x.send(manual("bay", 10));
  x.reverse(1);
  x.revision = UINT32_MAX;
  x.send(manual("bay", 10));
  x.undo_from_history(manual("bay", -10));
  BOOST_TEST(x.owes("bay") == 10);
  x.undo_from_history(manual("bay", 10));
  BOOST_TEST(x.owes("bay") == 10);
  x.send(manual("bay", -10));
  BOOST_TEST(x.owes("bay") == 0);
}

BOOST_AUTO_TEST_CASE(after_any_steps_an_immediate_undo_restores_the_accounts) {
  for (unsigned seed = 0; seed < 30; ++seed) {
    BOOST_TEST_INFO_SCOPE("seed " << seed);
    std::mt19937 random{seed};
    const auto below = [&random](int64_t n) { return static_cast<int64_t>(random() >> 1U) % n; };
    lone_treasury x;
    x.revision = 4;
    x.charge({"ash", "elm", "bay"}, 5);
    std::map<std::pair<std::string, uint32_t>, std::optional<TeamFine>> issued;
    for (int step = 0; step < 60; ++step) {
      if (step == 10)
        x.revision = UINT32_MAX;
      const std::string team = std::array{"ash", "elm", "bay"}[static_cast<size_t>(below(3))];
      const auto match = static_cast<uint32_t>(1 + below(2));
      const auto& entry = x.records().entries(static_cast<int>(below(x.records().entries_size())));
      const auto action = below(7);
      if (action == 0) {
        x.charge({"ash", team}, 1 + below(40));
      } else if (action == 1) {
        x.pay(team, 1 + below(15));
      } else if (action == 2 && x.owes(team) > 0) {
        x.write_off(team, 1 + below(x.owes(team)));
      } else if (action == 3 && actors::is_in_force(entry)) {
        x.reverse(entry.entry());
      } else if (action > 3) {
        const auto [at, is_new] = issued.try_emplace({team, match});
        auto& fine = at->second;
        if (fine && step >= 10)
          check_cycles(x, *fine);
        if (fine)
          x.send(refund(*fine));
        fine
          = below(4) == 0 ? std::nullopt : std::optional{cards(team, 10 * (1 + below(3)), match)};
        if (fine)
          x.send(is_new || step < 10 ? *fine : reissued(*fine));
      }
    }
  }
}
