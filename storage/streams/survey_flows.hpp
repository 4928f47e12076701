// Fills a `flow_survey` from a store.
#pragma once

#include "storage/streams/flow_survey.hpp"

namespace touchline::storage {

/// Surveys the entities that satisfy `filter`, or all. Reads the index and the records that are not
/// archived yet. Fails with `incompatible` if the store cannot be surveyed.
result<flow_survey> survey_flows(const store& from, const flow_query& query,
                                 const address_filter& filter = {});

} // namespace touchline::storage
