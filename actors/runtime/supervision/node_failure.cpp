#include "actors/runtime/supervision/node_failure.hpp"

#include <caf/abstract_actor.hpp>
#include <caf/actor_cast.hpp>
#include <caf/exit_reason.hpp>

#include <spdlog/spdlog.h>

namespace touchline::actors {

void watch(const caf::actor& who, std::string name, std::shared_ptr<node_failure> failure) {
  caf::actor_cast<caf::abstract_actor*>(who)->attach_functor(
    [name = std::move(name), failure = std::move(failure)](const caf::error& why) {
      if (!why || why == caf::exit_reason::user_shutdown || failure->get())
        return;
      auto text = "The " + name + " stopped unexpectedly: " + to_string(why) + '.';
      spdlog::critical("{}", text);
      failure->set({HANDLER_FAILED, std::move(text)});
    });
}

} // namespace touchline::actors
