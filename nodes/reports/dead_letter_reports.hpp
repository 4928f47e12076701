// The commands that read dead letters.
#pragma once

#include "messages/runtime/record.pb.h"
#include "nodes/reports/record_source.hpp"
#include "nodes/reports/report.hpp"

namespace touchline::reports {

/// NOT_FOUND if there is none with this ID.
tl::expected<DeadLetter, refusal> find_dead_letter(const record_source& from,
                                                   const std::string& id);

/// One page. Its data has `dead_letters` and `next`, which is null on the last page.
report_result dead_letters_report(const record_source& from, std::string after, size_t limit);

/// A dead letter with its message, without secrets.
report_result dead_letter_report(const record_source& from, const std::string& id);

} // namespace touchline::reports
