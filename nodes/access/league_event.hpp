// A record as a live event, and the filter with which a client selects events.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/records/record_json.hpp"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::nodes {

/// The facts of a live event, in bytes of JSON; larger ones are left out, as can be read at the
/// entity.
inline constexpr size_t max_fact_bytes = size_t{64} << 10;

/// One message that an entity handled.
struct league_event {
  /// In the catalogue: "account.create".
  std::string message;
  /// JSON on one line.
  std::string data;
  /// Every text in it that could be a key.
  std::set<std::string, std::less<>> named;
  /// Of the entity.
  std::string address = {};
  int64_t handled_ms = 0;
};

/// Whether the record that deletes an entity is an event even without facts. Its data then has
/// "deleted".
enum class deletions { ignored, reported };

/// Whether a record that was loaded from a file or a backup is an event. It is part of the history,
/// but it is not news.
enum class loaded_records { ignored, reported };

/// The event of a record; nothing for one that cannot be read, and for one without facts. Facts of
/// more than `max_facts` bytes are left out, and whatever `filter` empties.
std::optional<league_event> event_of(const cluster::TailRecord& x,
                                     size_t max_facts = max_fact_bytes,
                                     const fact_filter& filter = {},
                                     deletions ends = deletions::ignored,
                                     loaded_records loaded = loaded_records::ignored);

/// Whether the entity at an address records loads and restores (actors::replacements).
bool is_replacement(std::string_view address);

/// The event "tenant.replaced" of a record of such an entity, unless the record is silent.
std::optional<league_event> replacement_event_of(const cluster::TailRecord& x);

/// The address whose rules decide who sees an entity's events. For a replacement, it is one within
/// the replaced tenant.
std::string ruling_address(const std::string& address);

/// Which events a client wants; empty for all.
struct event_filter {
  /// A kind of entity, or the address of one.
  std::string entity;
  /// Texts that an event must all name.
  std::set<std::string, std::less<>> mentions;
  /// Of messages.
  std::set<std::string, std::less<>> names;

  bool wants_entity(std::string_view address) const;
  bool wants(const league_event& x) const;
};

/// The event as server-sent events have it (WHATWG HTML, 9.2), with the id that a client goes on
/// from. Without its name, browsers take it for a message.
std::string event_text(const league_event& x, const std::string& id, bool is_named = true);

} // namespace touchline::nodes
