#include "actors/league/compatibility/old_records.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <memory>
#include <vector>

namespace touchline::actors {

namespace {

/// Part of the reason of every match that a withdrawal decided.
constexpr std::string_view old_withdrawal_words = " withdrew";

/// The reason of every match that was voided when the season was ended.
std::string old_ending_reason(const SeasonRules& rules) {
  return rules.ending_reason().empty() ? "the season was ended" : rules.ending_reason();
}

/// Calls `visit` for every message of the type `Part` in `whole`.
template <class Part, class Visit>
void visit_parts(google::protobuf::Message& whole, const Visit& visit) {
  std::vector<google::protobuf::Message*> parts{&whole};
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  while (!parts.empty()) {
    auto& part = *parts.back();
    parts.pop_back();
    if (part.GetDescriptor() == Part::descriptor()) {
      visit(static_cast<Part&>(part));
      continue;
    }
    // A match contains neither matches nor adjustments, and seasons have many of them.
    if (part.GetDescriptor() == Fixture::descriptor())
      continue;
    const auto& access = *part.GetReflection();
    access.ListFields(part, &fields);
    for (const auto* field : fields) {
      if (field->message_type() == nullptr || field->is_map())
        continue;
      if (!field->is_repeated())
        parts.push_back(access.MutableMessage(&part, field));
      else
        for (int i = 0; i < access.FieldSize(part, field); ++i)
          parts.push_back(access.MutableRepeatedMessage(&part, field, i));
    }
  }
}

/// "DATE|TIME|ROUND|GROUND".
void read_listed_text(Fixture& match) {
  if (!match.listed().empty() && !match.has_listed_slot()) {
    std::string_view text = match.listed();
    auto& slot = *match.mutable_listed_slot();
    for (auto* part : {slot.mutable_date(), slot.mutable_time(), slot.mutable_round()}) {
      const auto end = std::min(text.find('|'), text.size());
      *part = text.substr(0, end);
      text.remove_prefix(std::min(end + 1, text.size()));
    }
    slot.set_ground(std::string{text});
  }
  match.clear_listed();
}

void read_old_cause(const SeasonRules& rules, Fixture& match) {
  if (match.cause() != NO_CAUSE || match.state() == REMOVED)
    return;
  // Of two teams that withdrew, the first one decided their match.
  const auto withdrawal = std::ranges::find_if(rules.withdrawn(), [&match](auto& x) {
    return x.team() == match.home() || x.team() == match.away();
  });
  if (rules.ending() != PLAYED_OUT && match.state() == VOID && !match.has_score()
      && match.reason() == old_ending_reason(rules)) {
    match.set_cause(SEASON_ENDED);
  } else if (withdrawal != rules.withdrawn().end()
             && match.reason().find(old_withdrawal_words) != std::string::npos) {
    match.set_cause(TEAM_WITHDREW);
    match.set_cause_team(withdrawal->team());
  }
}

/// The reverse of `read_old_fields`.
void write_old_fields(google::protobuf::Message& message) {
  visit_parts<Fixture>(message, [](Fixture& x) {
    add_listed_text(x);
    x.clear_listed_slot();
    x.clear_cause();
    x.clear_cause_team();
    x.clear_abandoned_on();
  });
  visit_parts<Adjustment>(message, [](Adjustment& x) {
    if (x.cause() == SPLIT_HALVING)
      x.set_reason(std::string{old_halving_reason});
    x.clear_cause();
  });
}

/// Makes a match's reason say what its cause says, in the words that release 0.2.0 looks for.
void write_old_cause(const SeasonRules& rules, Fixture& match) {
  if (match.cause() == SEASON_ENDED && rules.ending() != PLAYED_OUT)
    match.set_reason(old_ending_reason(rules));
  if (match.cause() == TEAM_WITHDREW
      && match.reason().find(old_withdrawal_words) == std::string::npos)
    match.set_reason("A team" + std::string{old_withdrawal_words}
                     + (match.reason().empty() ? "" : ": " + match.reason()));
}

} // namespace

void add_listed_text(Fixture& match) {
  if (const auto& slot = match.listed_slot(); match.has_listed_slot())
    match.set_listed(slot.date() + '|' + slot.time() + '|' + slot.round() + '|' + slot.ground());
}

void read_old_fields(google::protobuf::Message& message) {
  visit_parts<Fixture>(message, read_listed_text);
  visit_parts<Adjustment>(message, [](Adjustment& x) {
    if (x.reason() == old_halving_reason)
      x.set_cause(SPLIT_HALVING);
  });
}

FixtureManagerState with_typed_causes(FixtureManagerState state) {
  if (state.typed_causes())
    return state;
  state.set_typed_causes(true);
  read_old_fields(state);
  for (auto& match : *state.mutable_fixtures())
    read_old_cause(state.rules(), match);
  for (auto& made : *state.mutable_decisions())
    for (auto& match : *made.mutable_before())
      read_old_cause(made.has_rules() ? made.rules() : state.rules(), match);
  return state;
}

void write_old_decision(const SeasonRules& before, decision<FixtureManagerEvent>& made) {
  const auto* rules = &before;
  for (auto& x : made.events) {
    if (x.has_ruled())
      rules = &x.ruled();
    if (x.has_changed())
      for (auto& match : *x.mutable_changed()->mutable_fixtures())
        write_old_cause(*rules, match);
    write_old_fields(x);
  }
  for (auto& sent : made.messages) {
    std::shared_ptr<google::protobuf::Message> copy{sent.body->New()};
    copy->CopyFrom(*sent.body);
    write_old_fields(*copy);
    sent.body = std::move(copy);
  }
}

} // namespace touchline::actors
