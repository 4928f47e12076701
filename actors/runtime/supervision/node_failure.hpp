// Why a node cannot go on, and the watch over the actors without which it cannot.
#pragma once

#include "messages/runtime/error.hpp"

#include <caf/actor.hpp>

#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace touchline::actors {

/// The first reason that was given. Thread safe.
class node_failure {
public:
  void set(refusal why) {
    std::lock_guard guard{mutex_};
    if (!why_)
      why_ = std::move(why);
  }

  std::optional<refusal> get() const {
    std::lock_guard guard{mutex_};
    return why_;
  }

private:
  mutable std::mutex mutex_;
  std::optional<refusal> why_;
};

/// When this actor ends though nobody told it to, the node has failed. `name` is for people: "The
/// NAME ended: ...".
void watch(const caf::actor& who, std::string name, std::shared_ptr<node_failure> failure);

} // namespace touchline::actors
