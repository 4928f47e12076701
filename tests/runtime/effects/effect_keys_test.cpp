// Keys of effects, the checks of their options, and the limits of a rate's state.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/effects/effect_key.hpp"
#include "actors/runtime/effects/permit_pool.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "actors/runtime/effects/rate_limits.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "messages/runtime/payload.hpp"
#include "nodes/application/application_check.hpp"
#include "nodes/application/installed_application.hpp"
#include "tests/runtime/effects/rates_application.hpp"

#include <google/protobuf/text_format.h>

#include <set>

using namespace std::chrono_literals;
using namespace rated;
using namespace touchline;

struct with_rates_application {
  with_rates_application() { BOOST_REQUIRE(!nodes::install(rates_application())); }
};

template <class Effect>
std::string key_of_call(const std::string& text, const std::string& caller = "depot/a",
                        uint64_t id = 1) {
  Effect request;
  BOOST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &request));
  OpenCall call;
  call.set_id(id);
  *call.mutable_request() = message_payload(number_of<Effect>, request);
  return actors::idempotency_key({}, caller, call, request);
}

/// What the start reports if Bill is registered like this.
std::string mistake_with(effect_rate rate, const std::string& key, const std::string& rate_key) {
  const auto& app = nodes::installed_application();
  auto effects = app.effects;
  auto& bill = *std::ranges::find(effects, number_of<Bill>, &detail::effect_definition::number);
  bill.options.rate = rate;
  bill.key = key;
  bill.rate_key = rate_key;
  actors::install_effects(effects);
  const auto mistake = nodes::check_application(app);
  actors::install_effects(app.effects);
  return mistake.value_or("");
}

EffectRateChange uses_of_keys(uint64_t first, uint64_t count, int64_t until_ms) {
  EffectRateChange change;
  auto& uses = *change.add_uses();
  uses.set_until_ms(until_ms);
  for (auto key = first; key < first + count; ++key) {
    uses.add_keys(key);
    uses.add_counts(1);
  }
  return change;
}

BOOST_FIXTURE_TEST_SUITE(installed, with_rates_application)

/// Services remember keys across releases, so neither computation may ever change.
BOOST_AUTO_TEST_CASE(keys_are_stable) {
  BOOST_TEST(key_of_call<Book>("parcel: 'p' courier: 'hare'")
             == "c131dcf4eb727cad076845c369f38c57");
  BOOST_TEST(key_of_call<Scan>("parcel: 'p'", "depot/a", 7)
             == actors::hex_hash("rated depot/a\n7 \n\x01p", number_of<Scan>));
}

BOOST_AUTO_TEST_CASE(a_chosen_key_depends_only_on_its_fields) {
  BOOST_TEST(key_of_call<Book>("parcel: 'p' courier: 'hare' note: 'x'", "depot/b", 9)
             == key_of_call<Book>("parcel: 'p' courier: 'hare'"));
  const std::set keys{
    key_of_call<Book>("parcel: 'a/b' courier: 'c'"),
    key_of_call<Book>("parcel: 'a' courier: 'b/c'"),
    key_of_call<Book>("parcel: 'a'"),
    key_of_call<Book>("courier: 'a'"),
    key_of_call<Bill>(""),
    key_of_call<Bill>("period {}"),
    key_of_call<Bill>("period { year: 1 }"),
    key_of_call<Bill>("period { speed: EXPRESS }"),
    key_of_call<Bill>("cents: -1"),
    key_of_call<Bill>("weight: 1e-9"),
    key_of_call<Bill>("is_final: true"),
  };
  BOOST_TEST(keys.size() == 11U);
  BOOST_TEST(key_of_call<Bill>("tags: 1", "depot/b") == key_of_call<Bill>(""));
}

BOOST_AUTO_TEST_CASE(calls_whose_values_are_all_empty_do_not_share_a_key) {
  BOOST_TEST(key_of_call<Book>("", "depot/a") != key_of_call<Book>("", "depot/b"));
}

BOOST_AUTO_TEST_CASE(wrong_options_are_refused_at_the_start) {
  BOOST_TEST(mistake_with({5, 1s}, "{cents}", "{period.year}") == "");
  for (const auto* key : {"{cent}", "{tags}", "{period}", "{period.}", "{cents.x}", "{}"}) {
    BOOST_TEST(mistake_with({}, key, "").contains(std::string{"courier.bill has "} + key), key);
    BOOST_TEST(mistake_with({5, 1s}, "", key).starts_with("The `rate.key`"), key);
  }
  for (const auto* key : {"cents", "{cents", "{cents}/weight}"})
    BOOST_TEST(mistake_with({}, key, "").contains("in braces"), key);
  for (const auto period : {0ms, -1ms, no_timeout})
    BOOST_TEST(mistake_with({5, period}, "", "").contains("period is above zero"));
  BOOST_TEST(mistake_with({0, 1s}, "", "{cents}").contains("no attempts"));
}

BOOST_AUTO_TEST_CASE(stored_permits_beyond_the_limit_become_a_pause) {
  EffectRateState stored;
  actors::rate_entity::apply(stored, uses_of_keys(0, actors::max_stored_permits - 1, 2'000));
  actors::rate_entity::apply(stored, uses_of_keys(0, 1, 1'000));
  actors::rate_entity::apply(stored, uses_of_keys(0, 1, 2'000));
  BOOST_TEST(stored.paused_until_ms() == 0);
  BOOST_TEST(stored.uses(1).counts(0) == 2U);
  BOOST_TEST(stored.ByteSizeLong() < max_message_bytes);
  actors::rate_entity::apply(stored, uses_of_keys(0, 1, 3'000));
  BOOST_TEST(stored.paused_until_ms() == 1'000);
  BOOST_TEST(stored.uses_size() == 2);
  EffectRateChange later;
  later.set_now_ms(3'000);
  actors::rate_entity::apply(stored, later);
  BOOST_TEST(stored.uses().empty());
}

BOOST_AUTO_TEST_CASE(a_leader_forgets_keys_whose_permits_have_expired) {
  actors::permit_pool pool{{}, 0};
  EffectPermitsRequest request;
  request.set_attempts(1);
  request.set_period_ms(1'000);
  request.set_valid_ms(1'000);
  request.set_limit(100);
  for (uint64_t key = 0; key < 100; ++key) {
    auto& demand = *request.add_demands();
    demand.set_key(key);
    demand.add_since_ms(0);
  }
  BOOST_TEST(pool.grant(request, 0).permits_size() == 100);
  BOOST_TEST(pool.grant(request, 2'000).permits_size() == 0);
  pool.expire(60'000);
  BOOST_TEST(pool.size() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
