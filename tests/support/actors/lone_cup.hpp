// A cup's fixture manager on its own. Its teams have the keys a, b, c and the names A, B, C.
#pragma once

#include "actors/league/fixture_manager/stored_fixture_manager.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/error.hpp"

#include <google/protobuf/text_format.h>

#include <stdexcept>
#include <string>

namespace touchline::testing {

class lone_cup {
public:
  using context = actors::stored_fixture_manager;

  /// The fields of cup.create that name so many teams.
  static std::string teams(int count) {
    std::string text;
    for (int i = 0; i < count; ++i) {
      const auto suffix = i < 26 ? std::string{} : std::to_string(i / 26);
      text.append("teams { team: '").append(1, static_cast<char>('a' + i % 26)).append(suffix);
      text.append("' name: '").append(1, static_cast<char>('A' + i % 26)).append(suffix);
      text.append("' } ");
    }
    return text;
  }

  /// Sends a message in Protobuf's text format. Returns "" or the refusal's code and text.
  template <class Message>
  std::string send(const std::string& fields = {}) {
    Message message;
    if (!google::protobuf::TextFormat::ParseFromString(fields, &message))
      throw std::invalid_argument{fields};
    message.set_league("town.101");
    message.set_season("2026-27");
    header head;
    head.id = "command-" + std::to_string(++commands_);
    head.time_ms = 1'798'761'600'000; // 2027-01-01
    auto made = context::decide(state, message, head);
    if (!made)
      return std::string{error_name(made.error().code)} + ": " + made.error().text;
    for (const auto& event : made->events)
      context::apply(state, event);
    last = std::move(*made);
    return {};
  }

  std::string create(int count, const std::string& fields = {}) {
    return send<CupCreate>("league_name: 'Town Cup' " + teams(count) + fields);
  }

  /// The answer to the last message that was accepted.
  template <class Reply = Cup>
  Reply reply() const {
    Reply result;
    result.ParseFromString(last.reply);
    return result;
  }

  Cup cup() {
    send<CupGet>();
    return reply();
  }

  /// "a-b 2-1, c-d" for the matches that are not void, in the order of their numbers.
  std::string matches() const {
    std::string text;
    for (const auto& x : state.fixtures()) {
      if (is_void(x))
        continue;
      text.append(text.empty() ? "" : ", ").append(x.home()).append("-").append(x.away());
      if (x.has_score())
        text.append(" ").append(score_text(x.score()));
    }
    return text;
  }

  context::state state;
  decision<context::event> last;

private:
  int commands_ = 0;
};

} // namespace touchline::testing
