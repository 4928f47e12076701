// Files that no server would write, and loads that meet dead letters, undelivered messages and
// restarts.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/mail_manager/mail_manager.pb.h"
#include "actors/league/pyramid/pyramid.pb.h"
#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/identity/identity.pb.h"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/tenants/tenant_download.hpp"
#include "nodes/tenants/tenant_load.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "storage/little_endian.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/actors/transfer_league.hpp"
#include "tests/support/eventually.hpp"

#include <atomic>
#include <thread>

#include <xxhash.h>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

const std::string fixtures_address = "fixture-manager/en.1/2022-23";
const std::string stats_address = "stats-manager/en.1/2022-23";

class server {
public:
  server() { restart(); }

  void restart(const std::string& blocked = {}) {
    access_.reset();
    configuration config;
    config.data_directory = folder_.path() / "data";
    config.runtime = test_node::quick_options();
    if (!blocked.empty())
      config.runtime.blocked_entities = {blocked};
    access_ = embedded_access::start(config).value();
  }

  league_access& access() { return *access_; }
  actors::client client() { return {access_->system(), access_->routes(), actors::system_clock()}; }

  template <class Message>
  answer ask(Message message, const std::string& id = load_command_id()) {
    return client().ask(id, std::move(message));
  }

  /// Four teams, and one result.
  void play() {
    const std::vector<std::string> teams{"ash", "birch", "cedar", "elm"};
    for (const auto& team : teams)
      ask(team_create(team));
    ask(fixture_list(teams));
    BOOST_TEST_REQUIRE(ask(result_create("ash", "elm", 2, 0), "first").ok());
    BOOST_TEST_REQUIRE(access_->settle(30'000));
  }

  std::string table() {
    BOOST_TEST(access_->settle(30'000));
    return ask(table_get()).body;
  }

  std::string download() {
    return download_tenants(*access_, tenants_to_download(*access_, "en").value()).value();
  }

  /// The error, or nothing.
  std::string load(const std::string& bytes, const load_request& request = {}) {
    const auto done = tenant_file::open(bytes).and_then([&](const tenant_file& file) {
      return check_tenant_file(file, file_source::anybody).and_then([&](const auto& checked) {
        return load_tenant_file(*access_, file, checked, request);
      });
    });
    return done ? std::string{} : done.error().text.text();
  }

  Record record(const std::string& address, uint64_t position) {
    Record out;
    out.ParseFromString(access_->store().read_record(address, position).value().value());
    return out;
  }

  uint64_t last(const std::string& address) {
    return access_->store().last_position(address).value();
  }

private:
  temporary_folder folder_;
  std::unique_ptr<embedded_access> access_;
};

/// A file taken apart, to be changed and written again with a correct checksum.
struct editable_file {
  std::map<std::string, std::vector<Record>> streams;
  std::vector<DeadLetter> letters;
  std::vector<std::string> deleted;

  explicit editable_file(const std::string& bytes) {
    const auto file = tenant_file::open(bytes).value();
    for (const auto& entity : file.entities())
      tenant_file::read(entity.second, [&](Record& x) {
        streams[entity.first].push_back(x);
        return tenant_outcome{};
      });
  }

  Record& append(const std::string& address) {
    auto& records = streams[address];
    records.emplace_back();
    records.back().set_position(records.size());
    return records.back();
  }

  template <class Message>
  void send(const std::string& from, const std::string& to, const Message& body) {
    auto& x = *append(from).add_outgoing();
    x.set_to(to);
    x.set_message(number_of<Message>);
    x.set_body(body.SerializeAsString());
  }

  std::string bytes() const {
    TenantFileHead head;
    head.add_tenant("en");
    head.mutable_deleted()->Add(deleted.begin(), deleted.end());
    std::vector<std::string> frames;
    for (const auto& [address, records] : streams) {
      auto& entity = *head.add_entity();
      entity.set_address(address);
      entity.set_first(1);
      entity.set_last(records.size());
      entity.set_blocks(1);
      for (const auto& letter : letters)
        if (letter.to() == address)
          entity.add_dead_letter(letter.SerializeAsString());
      TenantFileBlock block;
      for (const auto& record : records)
        block.add_record(record.SerializeAsString());
      add_tenant_block(frames.emplace_back(), block);
    }
    return make_tenant_file(head, frames).value();
  }
};

std::string with_checksum(std::string content) {
  storage::add_number<uint64_t>(content, XXH3_64bits(content.data(), content.size()));
  return content;
}

struct two_servers {
  server old;
  server fresh;
  std::string file;

  two_servers() {
    old.play();
    file = old.download();
  }

  void expect_refusal(const std::string& bytes, const std::string& words) {
    const auto error = fresh.load(bytes);
    BOOST_TEST(error.find(words) != std::string::npos, words << " is not in: " << error);
    BOOST_TEST(fresh.access().store().addresses("", "", 10).value().size() <= 1U);
  }

  void expect_refusal_of(const std::string& words,
                         const std::function<void(editable_file&)>& edit) {
    editable_file changed{file};
    edit(changed);
    expect_refusal(changed.bytes(), words);
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_damaged_foreign_or_newer_file_is_refused, two_servers) {
  expect_refusal("", "not a data file");
  expect_refusal("Home,Away\nAsh,Elm\n", "not a data file");
  for (size_t size = 15; size < file.size(); size += size < 40 ? 1 : 97)
    expect_refusal(file.substr(0, size), "incomplete or damaged");
  auto content = file.substr(0, file.size() - sizeof(uint64_t));
  expect_refusal(with_checksum(content + "xy"), "longer than the file");
  content[15] = 2;
  expect_refusal(with_checksum(content), "newer version");

  const auto with_head = [this](const std::function<void(TenantFileHead&)>& edit) {
    auto head = tenant_file::open(file).value().head();
    edit(head);
    // A block whose fields are the head's.
    TenantFileBlock frame;
    frame.GetReflection()->MutableUnknownFields(&frame)->ParseFromString(head.SerializeAsString());
    auto bytes = file.substr(0, 16);
    add_tenant_block(bytes, frame);
    return with_checksum(bytes);
  };
  expect_refusal(with_head([](auto& x) { x.set_application("bank"); }), "another application");
  expect_refusal(with_head([](auto& x) { x.set_revision(99); }), "newer version");
  expect_refusal(with_head([](auto& x) { x.set_tenant(0, "en.1"); }), "not a valid key");
  expect_refusal(with_head([](auto&) {}), "is not valid");

  // A frame that claims to hold 2^40 bytes.
  const std::string frame{"\x28\xb5\x2f\xfd\xe0\0\0\0\0\0\1\0\0", 13};
  auto bomb = file.substr(0, 16);
  storage::add_number(bomb, static_cast<uint32_t>(frame.size()));
  expect_refusal(with_checksum(bomb + frame), "too much data");
}

BOOST_FIXTURE_TEST_CASE(a_file_cannot_reach_beyond_its_league, two_servers) {
  for (const auto* address : {"team/fr/ash", "identity/en", "audit/en", "nothing/en"})
    expect_refusal_of("does not belong", [address](auto& x) { x.append(address); });
  expect_refusal_of("is an operator", [](auto& x) {
    actors::IdentityEvent event;
    event.mutable_created()->set_role(OPERATOR);
    x.append("identity/en/boss").add_event(event.SerializeAsString());
  });
  expect_refusal_of("refers to \"fr\"", [](auto& x) {
    actors::PyramidEvent event;
    event.mutable_described()->add_divisions()->set_league("fr.1");
    x.append("pyramid/en").add_event(event.SerializeAsString());
  });
  expect_refusal_of("undelivered message", [](auto& x) {
    x.send("site/en", "team-manager/en", team_create("x", "fr.1"));
  });
  expect_refusal_of("does not recognise", [](auto& x) { x.append("site/en").add_event("\xff"); });
  expect_refusal_of("never sent", [](auto& x) { x.streams[fixtures_address].pop_back(); });
  expect_refusal_of("is missing", [](auto& x) { x.append("site/en").set_position(7); });
  expect_refusal_of("deletes its entity",
                    [](auto& x) { x.append("site/en").set_ends_entity(true); });
}

BOOST_FIXTURE_TEST_CASE(a_file_cannot_send_a_request_through_a_waiting_call, two_servers) {
  const auto request = message_payload(number_of<TeamCreate>, team_create("Intruders", "fr.1"));
  expect_refusal_of("a call that is waiting", [&](auto& x) {
    auto& call = *x.append("site/en").mutable_calls()->add_opened();
    call.set_id(1);
    call.set_to("team-manager/fr");
    call.mutable_flow()->set_time_ms(1);
    *call.mutable_request() = request;
  });
  expect_refusal_of("waits for an overloaded receiver", [&](auto& x) {
    auto reply = addressed_to<EntityReply>("site/en");
    *reply.mutable_overload()->mutable_request() = request;
    x.send("team-manager/en", "site/en", reply);
  });
  expect_refusal_of("leads outside the file", [](auto& x) {
    *x.append("site/en").mutable_calls()->add_deferred() = actors::list_entry("site/fr", 1);
  });
}

BOOST_FIXTURE_TEST_CASE(links_to_other_leagues_are_cut, two_servers) {
  editable_file changed{file};
  changed.send("site/en", "team-manager/fr", team_create("Intruders", "fr.1"));
  auto& cause = *changed.append("team-manager/en").mutable_cause();
  cause.set_from("site/fr");
  cause.set_sequence(sequence_of(9, 0));
  BOOST_TEST(fresh.load(changed.bytes()) == "");
  BOOST_TEST(fresh.table() == old.table());
  BOOST_TEST(fresh.last("team-manager/fr") == 0U);
  BOOST_TEST(fresh.record("site/en", fresh.last("site/en")).outgoing().empty());
  BOOST_TEST(fresh.record("team-manager/en", fresh.last("team-manager/en")).cause().from() == "");
}

BOOST_FIXTURE_TEST_CASE(a_message_on_its_way_arrives_once_after_a_replacement, two_servers) {
  editable_file changed{file};
  changed.streams[stats_address].pop_back();
  fresh.play();
  fresh.ask(result_create("elm", "ash", 5, 0));
  const auto before = fresh.last(fixtures_address);
  BOOST_TEST(fresh.load(changed.bytes()).find("already in use") != std::string::npos);
  BOOST_TEST(fresh.load(changed.bytes(), {.replace = true}) == "");
  BOOST_TEST(fresh.table() == old.table());
  BOOST_TEST(fresh.last(fixtures_address) > before + old.last(fixtures_address));
  BOOST_TEST(
    sending_position(fresh.record(stats_address, fresh.last(stats_address)).cause().sequence())
    == fresh.last(fixtures_address));
  BOOST_TEST(fresh.ask(result_create("ash", "elm", 2, 0), "first").repeated);

  // A stream that starts after a tombstone moves on to a server without one.
  server third;
  BOOST_TEST(third.load(fresh.download()) == "");
  for (auto* x : {&old, &fresh, &third})
    BOOST_TEST(x->ask(result_create("birch", "cedar", 1, 1)).ok());
  BOOST_TEST(fresh.table() == old.table());
  BOOST_TEST(third.table() == old.table());
}

BOOST_FIXTURE_TEST_CASE(a_dead_letter_can_be_retried_at_its_new_position, two_servers) {
  editable_file changed{file};
  auto& record = changed.append("team-manager/en");
  auto& letter = changed.letters.emplace_back();
  letter.set_to("team-manager/en");
  letter.set_id("team-manager/en@" + std::to_string(record.position()));
  letter.mutable_cause()->set_message(number_of<TeamCreate>);
  letter.set_body(team_create("fir").SerializeAsString());
  record.set_dead_letter(letter.id());
  BOOST_TEST(old.load(changed.bytes(), {.replace = true}) == "");
  const auto stored = old.access().store().dead_letters("", 10).value();
  BOOST_TEST_REQUIRE(stored.size() == 1U);
  BOOST_TEST(stored[0].id == "team-manager/en@" + std::to_string(old.last("team-manager/en")));
  BOOST_TEST(fresh.load(old.download()) == "");
  BOOST_TEST(fresh.access().store().dead_letters("", 10).value().at(0).id == letter.id());
  letter.ParseFromString(stored[0].bytes);
  auto client = old.client();
  client.retry(letter, [](const answer& x) { BOOST_TEST(x.ok(), x.text); });
  client.finish();
  BOOST_TEST(old.access().settle(30'000));
  BOOST_TEST(old.ask(team_get("fir")).ok());
}

BOOST_FIXTURE_TEST_CASE(a_timer_that_is_due_fires_after_the_load, two_servers) {
  editable_file changed{file};
  actors::MailManagerEvent event;
  event.mutable_subscribed()->mutable_who()->set_account("en/ann");
  event.mutable_subscribed()->set_next_day_ms(1'000);
  const auto position = changed.streams["mail-manager/en"].size() + 1;
  changed.append("mail-manager/en").add_event(event.SerializeAsString());
  BOOST_TEST(fresh.load(changed.bytes()) == "");
  BOOST_TEST_REQUIRE(eventually([&] { return fresh.last("mail-manager/en") > position; }));
  BOOST_TEST(fresh.record("mail-manager/en", position + 1).cause().message()
             == number_of<DeadlinePassed>);
}

BOOST_FIXTURE_TEST_CASE(an_interrupted_load_stays_locked_until_it_is_repeated, two_servers) {
  const auto has_begun = [this] { return fresh.last("team-manager/en") > 0; };
  BOOST_TEST(fresh.load(file, {.stop = has_begun}).find("did not finish") != std::string::npos);
  fresh.restart();
  BOOST_TEST(fresh.ask(table_get()).code == CONFLICT);
  BOOST_TEST(fresh.ask(team_create("late")).code == CONFLICT);
  BOOST_TEST(!download_tenants(fresh.access(), {"en"}).has_value());
  BOOST_TEST(fresh.ask(team_create("other", "fr.1")).ok());
  BOOST_TEST(fresh.load(editable_file{file}.bytes()).find("being loaded") != std::string::npos);
  BOOST_TEST(fresh.load(file) == "");
  BOOST_TEST(fresh.table() == old.table());
}

BOOST_FIXTURE_TEST_CASE(a_load_that_died_while_unlocking_keeps_later_commands, two_servers) {
  BOOST_TEST(fresh.load(file) == "");
  BOOST_TEST(fresh.ask(result_create("elm", "ash", 5, 0)).ok());
  const auto table = fresh.table();
  TenantLock lock;
  lock.set_loader(actors::loader_key(0, fresh.access().routes().partitions()));
  lock.add_tenants("en");
  lock.set_job("dead");
  lock.set_checksum(tenant_file::open(file).value().checksum());
  for (const auto stage : {LOAD_CLEARING, LOAD_WRITING}) {
    lock.set_stage(stage);
    BOOST_TEST(fresh.ask(lock).ok());
  }
  BOOST_TEST(fresh.load(file, {.replace = true}) == "");
  BOOST_TEST(fresh.table() == table);
}

BOOST_FIXTURE_TEST_CASE(a_league_in_use_gives_consistent_files, two_servers) {
  std::atomic<int> created = 0;
  const std::jthread writer{[&](const std::stop_token& stop) {
    for (; !stop.stop_requested(); ++created) {
      auto season = fixture_list({"ash", "birch"});
      season.set_league("en." + std::to_string(created % 50 + 2));
      season.set_season("s" + std::to_string(created));
      old.ask(season);
    }
  }};
  for (int i = 0; i < 10 || created < 30; ++i) {
    const auto bytes = write_tenant_file(old.access().store(), {"en"}, 0).value();
    const auto checked = check_tenant_file(tenant_file::open(bytes).value(), file_source::anybody);
    BOOST_TEST_REQUIRE(checked.has_value(), (checked ? "" : checked.error().text.text()));
  }
}

namespace {

/// A file with a deleted workflow, a finished one, and one that waits for the seller.
struct trading_servers : two_servers {
  trading_servers() {
    old.ask(rules_of(1));
    old.ask(team_with_players("oak", {"ann", "abe"}));
    old.ask(team_with_players("yew", {"eve"}));
    BOOST_TEST_REQUIRE(old.access().settle(30'000));
    BOOST_TEST_REQUIRE(old.ask(buy("yew", "oak", "ann")).text == "");
    BOOST_TEST_REQUIRE(old.ask(buy("oak", "yew", "eve")).text == "");
    BOOST_TEST_REQUIRE(old.ask(addressed_to<EntityDelete>("transfer/en/1")).text == "");
    BOOST_TEST_REQUIRE(eventually(
      [this] { return old.access().store().read_tombstone("transfer/en/1").value().has_value(); }));
    old.restart("team/en/oak");
    auto client = old.client();
    client.post("open", buy("yew", "oak", "abe"), [](const answer&) {});
    BOOST_TEST_REQUIRE(eventually([&] {
      client.wait();
      return old.last("transfer/en/3") == 3;
    }));
    client.abandon();
    file = old.download();
  }

  /// The file with a change to the event in a record of the open workflow.
  std::string with_event(size_t record, const std::function<void(WorkflowEvent&)>& edit) const {
    editable_file changed{file};
    changed.deleted = {"transfer/en/1"};
    auto& bytes = *changed.streams.at("transfer/en/3").at(record).mutable_event(0);
    WorkflowEvent event;
    event.ParseFromString(bytes);
    edit(event);
    bytes = event.SerializeAsString();
    return changed.bytes();
  }

  std::string with_input(size_t record, const std::function<void(WorkflowInput&)>& edit) const {
    return with_event(record, [&](auto& event) { edit(*event.mutable_turn()->mutable_input()); });
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_loaded_workflow_continues_and_ended_ones_do_not_run_again,
                        trading_servers) {
  BOOST_TEST_REQUIRE(fresh.load(file) == "");
  BOOST_TEST(fresh.access().settle(30'000));
  TeamDetails buyer;
  buyer.ParseFromString(fresh.ask(team_get("yew")).body);
  BOOST_TEST(buyer.squad_size() == 2);
  BOOST_TEST(buyer.balances(0).minor_units() == 300);
  BOOST_TEST(buyer.transfers().empty());
  BOOST_TEST(fresh.last("transfer/en/1") == 0U);
  BOOST_TEST(fresh.ask(buy("oak", "yew", "ann")).text == "");
  BOOST_TEST(fresh.access().store().dead_letters("", 1).value().empty());
}

BOOST_FIXTURE_TEST_CASE(a_journal_cannot_refer_to_another_league, trading_servers) {
  TransferStart start;
  start.set_league("fr.1");
  TransferConfirm confirm;
  confirm.set_team_league("fr.1");
  const auto with_start = [&](const Payload& x) {
    return with_input(0, [&](auto& input) { *input.mutable_message() = x; });
  };
  const auto with_reply = [&](uint32_t number) {
    return with_input(1, [&](auto& input) {
      *input.mutable_outcome()->mutable_reply()
        = reply_payload(number, confirm.SerializeAsString());
    });
  };
  expect_refusal(with_start(message_payload(number_of<TransferStart>, start)), "refers to \"fr\"");
  expect_refusal(with_start(reply_payload(number_of<TransferReserve>, start.SerializeAsString())),
                 "is not valid");
  expect_refusal(with_reply(number_of<TransferReserve>), "refers to \"fr\"");

  // As another message's reply, the field is unknown. The workflow must not read it.
  BOOST_TEST_REQUIRE(fresh.load(with_reply(number_of<TransferList>)) == "");
  BOOST_TEST(fresh.access().settle(30'000));
  const auto letters = fresh.access().store().dead_letters("", 2).value();
  BOOST_TEST(letters.at(0).bytes.find("reply to another type of message") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_childs_stored_answer_is_checked_as_a_reply, trading_servers) {
  const auto with_answer = [&](const std::string& league) {
    TransferConfirm confirm;
    confirm.set_team_league(league);
    return with_event(2, [&](auto& event) {
      *event.mutable_parent()->mutable_answer()
        = reply_payload(number_of<TransferReserve>, confirm.SerializeAsString());
    });
  };
  expect_refusal(with_answer("fr.1"), "refers to \"fr\"");
  BOOST_TEST(fresh.load(with_answer("en.1")) == "");
}
