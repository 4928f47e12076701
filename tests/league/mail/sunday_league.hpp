// A league on a real node that sends its emails to a real mail server, with a clock that the test
// sets.
#pragma once

#include "actors/league/mail_manager/mail_manager.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/mail/league_jobs.hpp"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::testing {

/// A running clock in December 2026. It begins on Monday the 7th at 12:00 UTC.
class december final : public actors::clock {
public:
  december() { set(7, 12); }

  int64_t now_ms() const override { return offset_ms_ + steady_ms(); }
  int64_t steady_ms() const override { return actors::system_clock().steady_ms(); }

  /// In UTC.
  void set(int day, int hour) {
    constexpr int64_t first_of_month = 1'796'083'200'000;
    offset_ms_ = first_of_month + (int64_t{day - 1} * 24 + hour) * 3'600'000 - steady_ms();
  }

  void advance(int64_t ms) { offset_ms_ += ms; }

private:
  std::atomic<int64_t> offset_ms_ = 0;
};

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// The emails that arrived in one step of a test.
struct inbox {
  std::vector<nlohmann::json> emails;

  /// "ash: SUBJECT", without the league's name at its end.
  static std::string label_of(const nlohmann::json& email) {
    const auto to = email["to"].get<std::string>();
    auto subject = email["headers"]["subject"].get<std::string>();
    if (const std::string end = " | Millbrook League"; subject.ends_with(end))
      subject.resize(subject.size() - end.size());
    return to.substr(0, to.find('@')) + ": " + subject;
  }

  /// Checks that exactly these emails arrived, in any order.
  const inbox& are(std::vector<std::string> expected) const {
    std::vector<std::string> labels;
    labels.reserve(emails.size());
    for (const auto& email : emails)
      labels.push_back(label_of(email));
    const auto wanted = listed(std::move(expected));
    BOOST_TEST(listed(labels) == wanted);
    return *this;
  }

  /// The plain text of all emails to one person.
  std::string text_to(const std::string& name) const {
    std::string out;
    for (const auto& email : emails)
      if (email["to"] == name + "@league.test")
        out += email["text"].get<std::string>();
    return out;
  }

  const inbox& tell(const std::string& name, const std::vector<std::string>& parts) const {
    const auto text = text_to(name);
    for (const auto& part : parts)
      BOOST_TEST(has(text, part), name << " does not read \"" << part << "\" in:\n" << text);
    return *this;
  }

  const inbox& withhold(const std::string& name, const std::string& part) const {
    BOOST_TEST(!has(text_to(name), part), name << " reads \"" << part << '"');
    return *this;
  }

private:
  static std::string listed(std::vector<std::string> labels) {
    std::ranges::sort(labels);
    std::string out = "\n";
    for (const auto& label : labels)
      out.append(label).append("\n");
    return out;
  }
};

/// Millbrook League, with one division of six teams in the time zone of Berlin. Nobody has an email
/// address yet.
class sunday_league {
public:
  sunday_league() {
    nodes::cluster_node_setup setup;
    setup.config = configuration();
    setup.seams.time = &time;
    setup.has_door = true;
    node_ = std::move(nodes::cluster_node::start(setup).value());
    client_ = std::make_unique<actors::client>(node_->system(), node_->runtime().routes(), time);
    open_season("sunday", "Premier Division");
    send("pyramid.update", "pyramid: 'sunday' settings { name: 'Millbrook League' "
                           "time_zone: 'Europe/Berlin' } "
                           "divisions { league: 'sunday' name: 'Premier Division' tier: 1 }");
    auto settings = mail_settings_for(server);
    settings.sender_domains = {"sunday.test"};
    jobs_.emplace(*node_, settings);
  }

  /// Creates the teams and the fixtures of a division that has no league around it.
  void open_season(const std::string& league, const std::string& name) {
    auto list = "league: '" + league + "' season: '2026-27' league_name: '" + name + "' ";
    for (const std::string team : {"Ash", "Birch", "Cedar", "Elm", "Fir", "Gum"}) {
      ask(team_create(team, league));
      auto key = team;
      key[0] = static_cast<char>(std::tolower(key[0]));
      list.append("teams { team: '").append(key).append("' name: '").append(team).append("' } ");
    }
    send("fixturelist.generate",
         list
           + "fixtures { number: 1 home: 'ash' away: 'birch' date: '2026-12-12' time: '15:00' } "
             "fixtures { number: 2 home: 'cedar' away: 'elm' date: '2026-12-12' time: '15:00' } "
             "fixtures { number: 3 home: 'fir' away: 'gum' date: '2026-12-12' time: '15:00' } "
             "fixtures { number: 4 home: 'elm' away: 'fir' date: '2026-12-13' time: '11:00' } "
             "fixtures { number: 5 home: 'gum' away: 'cedar' date: '2026-12-13' time: '11:00' } "
             "fixtures { number: 6 home: 'birch' away: 'cedar' date: '2026-12-19' time: '15:00' } "
             "fixtures { number: 7 home: 'elm' away: 'ash' date: '2026-12-19' time: '15:00' }");
  }

  nodes::configuration configuration() const {
    nodes::configuration out;
    out.data_directory = folder_.path() / "data";
    out.runtime = test_node::quick_options();
    return out;
  }

  /// Sends a command in Protobuf's text format, waits for all that follows from it, and returns the
  /// answer's body.
  std::string send(const std::string& name, const std::string& text) {
    const auto* info = catalogue_data::find(name);
    BOOST_TEST_REQUIRE(info != nullptr, name);
    const std::shared_ptr<google::protobuf::Message> body{
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(info->descriptor)->New()};
    BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, body.get()), text);
    answer reply;
    client_->post(next_id(), info->number, body, [&reply](const answer& x) { reply = x; });
    client_->finish();
    BOOST_TEST_REQUIRE(reply.ok(), name << ": " << reply.text);
    settle();
    return reply.body;
  }

  std::string in_division(const std::string& name, const std::string& text) {
    return send(name, "league: 'sunday' season: '2026-27' " + text);
  }

  /// The email address of an account is the last part of its name.
  void give_address(const std::string& account, const std::string& more = {}) {
    const auto name = account.substr(account.find('/') + 1);
    send("account.setmail", "account: '" + account + "' mail: '" + name + "@league.test' " + more);
  }

  void add_account(const std::string& account, const std::string& name, const std::string& role) {
    send("account.create", "account: '" + account + "' name: '" + name + "' role: " + role);
    give_address(account);
  }

  /// Gives teams' officials addresses, and discards their invitations.
  void subscribe(const std::vector<std::string>& teams) {
    for (const auto& team : teams)
      give_address("sunday/" + team);
    collect();
  }

  /// Lets the longest gathering pass, and returns what has arrived since the last call.
  inbox collect() {
    time.advance(actors::longest_gathering_ms);
    return collect_due();
  }

  /// Sets the clock, and returns the emails that this causes.
  inbox collect_at(int day, int hour) {
    time.set(day, hour);
    auto first = collect_due();
    for (auto& email : collect().emails)
      first.emails.push_back(std::move(email));
    return first;
  }

  /// Waits until no queued email is due.
  inbox collect_due() {
    BOOST_TEST_REQUIRE(eventually([this] { return is_idle(); }));
    auto all = server.letters();
    inbox out{{all.begin() + collected_, all.end()}};
    collected_ = std::ssize(all);
    return out;
  }

  /// Frees the data directory.
  void stop() {
    jobs_.reset();
    client_.reset();
    node_.reset();
  }

  december time;
  mail_server server;

private:
  std::string next_id() { return "command/" + std::to_string(++sent_); }
  void settle() { BOOST_TEST_REQUIRE(node_->runtime().settle(60'000)); }

  template <class Message>
  std::string ask(const Message& message) {
    auto reply = client_->ask(next_id(), message);
    BOOST_TEST_REQUIRE(reply.ok(), reply.text);
    return reply.body;
  }

  /// Deadlines are noticed on a tick of the partition, and only the store says whether one is still
  /// pending.
  bool is_idle() {
    settle();
    if (has_due_deadline())
      return false;
    settle();
    return std::ranges::all_of(std::vector{"sunday", "pub", "_"}, [this](const char* queue) {
      MailGet get;
      get.set_pyramid(queue);
      Mail mail;
      mail.ParseFromString(ask(get));
      BOOST_TEST_REQUIRE(mail.failed().empty(), mail.DebugString());
      return std::ranges::all_of(mail.letters(), [this](const MailLetter& x) {
        return x.attempts() == 0 && x.due_ms() > time.now_ms();
      });
    });
  }

  bool has_due_deadline() const {
    const auto all = node_->runtime().store().deadlines({}, 1'000).value();
    return std::ranges::any_of(
      all, [this](const auto& x) { return std::cmp_less_equal(x.deadline_ms, time.now_ms()); });
  }

  temporary_folder folder_;
  std::unique_ptr<nodes::cluster_node> node_;
  std::unique_ptr<actors::client> client_;
  std::optional<league_jobs> jobs_;
  int sent_ = 0;
  std::ptrdiff_t collected_ = 0;
};

} // namespace touchline::testing
