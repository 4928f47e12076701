// Brings a feed up to date from the store, where the partitions' logs cannot.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/feeds.hpp"
#include "nodes/access/league_access.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The streams in one `feed.extend`.
inline constexpr size_t max_feed_extension = 2'000;

/// The ends of all streams that have live events, including those of deleted entities and of
/// replacements: of one
/// tenant, or of all if it is empty. They cover everything that was committed before the call.
tl::expected<std::vector<StreamEnd>, refusal> scan_streams(league_access& access,
                                                           const std::string& tenant);

/// Adds records to a feed. The reply's `ahead` is that of the whole list.
tl::expected<FeedExtended, refusal> extend_feed(actors::client& client, const std::string& feed,
                                                std::span<const StreamEnd> ends);

/// Both of them, for the feed of one tenant or of all.
tl::expected<FeedExtended, refusal> update_feed(league_access& access, actors::client& client,
                                                const std::string& tenant);

/// Corrects a feed that is `ahead` of streams because a restore has shortened them. Usually they
/// have only grown since they were scanned, and nothing changes.
tl::expected<void, refusal> correct_feed(league_access& access, actors::client& client,
                                         const std::string& feed, const FeedExtended& reply);

} // namespace touchline::nodes
