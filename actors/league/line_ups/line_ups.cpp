#include "actors/league/line_ups/line_ups.hpp"

#include "messages/league/privacy/removed_person.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace touchline::actors {

decided<LineUpsEvent> line_ups::decide(const state&, const LineUpPublish& message, const header&) {
  event fact;
  auto& side = *fact.mutable_published();
  side.set_number(message.number());
  side.set_team(message.team());
  *side.mutable_players() = message.players();
  return decision<event>{}.record(std::move(fact));
}

decided<LineUpsEvent> line_ups::decide(const state& now, const LineUpGet& message, const header&) {
  LineUps reply;
  // Players who are in no squad are told apart by their names.
  std::map<std::pair<std::string, std::string>, Appearances> matches;
  for (auto& side : now.line_ups()) {
    if (message.number() == 0 || message.number() == side.number())
      *reply.add_line_ups() = side;
    for (auto& x : side.players()) {
      if (x.player().empty() && is_removed_name(x.name()))
        continue;
      auto& count = matches[{side.team(), x.player().empty() ? x.name() : x.player()}];
      count.set_team(side.team());
      count.set_player(x.player());
      count.set_name(x.name());
      count.set_matches(count.matches() + 1);
    }
  }
  for (auto& [who, count] : matches)
    *reply.add_appearances() = std::move(count);
  std::ranges::stable_sort(*reply.mutable_appearances(), std::ranges::greater{},
                           &Appearances::matches);
  return decision<event>{}.answer_with(reply);
}

void line_ups::apply(state& now, const event& fact) {
  const auto& side = fact.published();
  auto& all = *now.mutable_line_ups();
  auto is_same = [&side](const LineUps::Side& x) {
    return x.number() == side.number() && x.team() == side.team();
  };
  all.erase(std::remove_if(all.begin(), all.end(), is_same), all.end());
  if (side.players().empty())
    return;
  *all.Add() = side;
  std::ranges::stable_sort(all, {}, &LineUps::Side::number);
}

} // namespace touchline::actors
