#include "storage/streams/survey_flows.hpp"

#include "storage/archive/archive_reader.hpp"
#include "storage/streams/flow_rows.hpp"
#include "storage/streams/record_facts.hpp"
#include "storage/streams/unanswered_commands.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::storage {

namespace {

/// Records that are archived during a survey would be counted twice or not at all, so it starts
/// again. The last attempt is used whatever happens.
constexpr int max_survey_attempts = 3;

class table_survey {
public:
  table_survey(const ordered_store& from, const address_filter& filter) noexcept
    : reader_{from},
      filter_{filter} {}

  result<flow_survey> run(const flow_query& query) const {
    auto before = archived_counts();
    for (int attempt = 1; before; ++attempt) {
      flow_survey out{query};
      out.counts = *before;
      auto after = add_unarchived(out).and_then([this] { return archived_counts(); });
      if (after && (*after == *before || attempt == max_survey_attempts))
        return add_archived_beginnings(out)
          .and_then([&] { return add_archived_set_aside(out, query.set_aside); })
          .map([&out] { return std::move(out); });
      before = std::move(after);
    }
    return tl::unexpected{std::move(before.error())};
  }

private:
  bool includes(std::string_view address) const { return !filter_ || filter_(address); }

  result<record_counts> archived_counts() const {
    record_counts counts;
    return reader_
      .visit_rows(table::index, std::string(1, count_row_tag),
                  [&](std::string_view key, std::string_view payload) {
                    if (includes(owner_of_index_row(key)))
                      add_count_row(payload, counts);
                    return true;
                  })
      .map([&counts] { return std::move(counts); });
  }

  result<void> add_unarchived(flow_survey& out) const {
    std::string stream;
    unanswered_commands unanswered;
    const auto end_stream = [&] {
      for (const auto& [id, x] : unanswered.take())
        out.add_set_aside({x.first, stream, x.second});
    };
    const auto add = [&](std::string_view key, auto record) {
      const auto [address, suffix] = split_key(key);
      const auto facts = includes(address) ? facts_of(record) : record_facts{};
      if (facts.message == 0)
        return true;
      ++out.counts[class_of(facts).key()];
      if (facts.begins_flow)
        out.add_beginning({facts.began_ms, std::string{address}, read_big_endian(suffix)});
      if (facts.is_set_aside)
        out.add_set_aside({facts.began_ms, std::string{address}, read_big_endian(suffix)});
      if (address != stream) {
        end_stream();
        stream = address;
      }
      unanswered.add(facts, read_big_endian(suffix));
      return true;
    };
    return reader_.visit_rows(table::streams, {}, add).map(end_stream);
  }

  result<void> add_archived_beginnings(flow_survey& out) const {
    const auto add_beginnings = [&](std::string_view key, std::string_view payload) {
      if (!includes(owner_of_index_row(key)))
        return true;
      auto records = read_block_row(key, payload);
      // Rows are ordered by their newest record, so no later row has a newer one.
      const auto is_last = !records.empty() && out.is_too_old(records.front().began_ms);
      for (auto& x : records)
        if (!out.add_beginning(std::move(x)))
          break;
      return !is_last;
    };
    return reader_.visit_rows(table::index, std::string(1, beginnings_row_tag), add_beginnings);
  }

  result<void> add_archived_set_aside(flow_survey& out, std::size_t max_deferring_blocks) const {
    // Records are read after the visit, which has the store's read transaction.
    std::vector<record_range> deferring;
    const auto add = [&](std::string_view key, std::string_view payload) {
      if (!includes(owner_of_index_row(key)))
        return true;
      auto records = read_block_row(key, payload);
      if (records.empty() || !is_unanswered_row(key)) {
        for (auto& x : records)
          out.add_set_aside(std::move(x));
      } else if (deferring.size() < max_deferring_blocks) {
        const auto [first, last] = std::ranges::minmax(records, {}, &dated_record::position);
        deferring.push_back({first.address, first.position, last.position});
      } else {
        out.has_more_set_aside = true;
      }
      return !out.has_more_set_aside;
    };
    auto done = reader_.visit_rows(table::index, std::string(1, set_aside_row_tag), add);
    for (auto x = deferring.begin(); done && !out.has_more_set_aside && x != deferring.end(); ++x)
      done = add_unanswered(*x, out);
    return done;
  }

  /// Adds the deferred commands in `range` that the records after it do not answer.
  result<void> add_unanswered(const record_range& range, flow_survey& out) const {
    unanswered_commands unanswered;
    const auto add = [&](std::uint64_t position, std::string_view record) {
      auto facts = facts_of(record);
      facts.is_deferred = facts.is_deferred && position <= range.last;
      unanswered.add(facts, position);
      return position < range.last || !unanswered.empty();
    };
    return reader_.read_range(range.address, range.first, range.last + max_records_to_answer, add)
      .map([&] {
        for (const auto& [id, x] : unanswered.take())
          out.add_set_aside({x.first, range.address, x.second});
      });
  }

  archive_reader reader_;
  const address_filter& filter_;
};

} // namespace

result<flow_survey> survey_flows(const store& from, const flow_query& query,
                                 const address_filter& filter) {
  if (const auto* tables = dynamic_cast<const ordered_store*>(&from))
    return table_survey{*tables, filter}.run(query);
  if (const auto* surveyor = dynamic_cast<const flow_surveyor*>(&from); surveyor && !filter)
    return surveyor->survey_flows(query);
  return tl::unexpected{storage_error{error_code::incompatible, "this store has no list of flows"}};
}

} // namespace touchline::storage
