#include "actors/runtime/entities/entity.hpp"

#include "messages/runtime/operations.hpp"

#include "messages/runtime/calls.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/effects.hpp"

#include <algorithm>
#include <array>

namespace touchline::actors {

static_assert(deadline_passed_number == number_of<DeadlinePassed>);

deadline_passed to_deadline_passed(const google::protobuf::Message& body) {
  return {dynamic_cast<const DeadlinePassed&>(body).deadline_ms()};
}

namespace {

entity_kinds& kinds_of_process() {
  static entity_kinds kinds{{}};
  return kinds;
}

} // namespace

const entity_kinds& installed_kinds() {
  return kinds_of_process();
}

void install_kinds(std::vector<entity_kind> kinds) {
  kinds_of_process() = entity_kinds{std::move(kinds)};
}

bool entity_kind::can_handle(uint32_t number) const {
  constexpr std::array for_every_kind{number_of<EntityDelete>, number_of<EntityReply>,
                                      number_of<EffectsFail>, number_of<CallInvite>,
                                      number_of<CallWithdraw>};
  return std::ranges::contains(handles, number) || std::ranges::contains(for_every_kind, number);
}

const entity_kind* entity_kinds::find(std::string_view name) const {
  auto at = std::ranges::find(kinds_, name, &entity_kind::name);
  return at == kinds_.end() ? nullptr : &*at;
}

} // namespace touchline::actors
