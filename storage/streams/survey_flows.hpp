// Fills a `flow_survey` from a store.
#pragma once

#include "storage/streams/flow_survey.hpp"

#include <cstdint>

namespace touchline::storage {

/// How many records a survey reads after an archived block's deferred commands to find their
/// answers. Any command that is still open is reported as possibly unanswered.
inline constexpr std::uint64_t max_records_to_answer = 4'096;

/// Surveys the entities that satisfy `filter`, or all. Reads the index, the records that are not
/// archived yet, and the blocks that end with unanswered commands. Fails with `incompatible` if the
/// store cannot be surveyed.
result<flow_survey> survey_flows(const store& from, const flow_query& query,
                                 const address_filter& filter = {});

} // namespace touchline::storage
