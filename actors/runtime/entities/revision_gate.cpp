#include "actors/runtime/entities/revision_gate.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

bool fits_revision(const entity& x, const encoded_decision& decided, revision_pair in_use) {
  const auto fits = [in_use](const google::protobuf::Message& effect) {
    return unknown_effect_at(in_use, effect).empty();
  };
  return std::ranges::all_of(decided.messages, [&](auto& message) { return fits(*message.body); })
         && std::ranges::all_of(decided.events,
                                [&](auto& event) { return fits(*x.event_message(event)); });
}

} // namespace

tl::expected<encoded_decision, refusal> decide_at_revision(const entity& x, revision_pair in_use,
                                                           header head, uint32_t number,
                                                           const google::protobuf::Message& body,
                                                           const decider& decide) {
  head.revision = in_use.application;
  head.runtime_revision = in_use.runtime;
  const auto& info = *catalogue_data::find(number);
  if (info.mode == message_mode::read)
    return decide(head);
  if (auto unknown = head.from_outside() ? unknown_at(in_use, body) : ""; !unknown.empty())
    return tl::unexpected{needs_finished_upgrade(unknown)};
  auto decided = decide(head);
  if (decided && !fits_revision(x, *decided, in_use))
    return tl::unexpected{
      needs_finished_upgrade("the change that this " + info.name + " would make")};
  return decided;
}

} // namespace touchline::actors
