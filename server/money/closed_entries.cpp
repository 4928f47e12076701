#include "server/money/closed_entries.hpp"

#include "actors/league/treasury/treasury_state.hpp"
#include "server/shared/reads/stream_folds.hpp"

#include <cstdint>
#include <map>
#include <utility>

namespace touchline::server {

namespace {

/// Replays a treasury, and saves the entries and letterheads that each closing may remove.
class treasury_replay {
public:
  void take(const Record& record) {
    for (const auto& event : events_in<actors::TreasuryEvent>(record)) {
      if (event.has_year_closed())
        save();
      actors::apply_treasury_event(state_, event);
    }
  }

  Treasury finish() {
    save();
    auto records = std::move(*state_.mutable_records());
    records.clear_brought_forward();
    records.clear_closed_bank_lines();
    records.clear_entries();
    records.clear_letterheads();
    for (auto& [number, entry] : entries_)
      *records.add_entries() = std::move(entry);
    for (auto& [number, letterhead] : letterheads_)
      *records.add_letterheads() = std::move(letterhead);
    return records;
  }

private:
  void save() {
    for (const auto& x : state_.records().entries())
      entries_[x.entry()] = x;
    for (const auto& x : state_.records().letterheads())
      letterheads_[x.letterhead()] = x;
  }

  actors::TreasuryState state_;
  std::map<uint32_t, MoneyEntry> entries_;
  std::map<uint32_t, Letterhead> letterheads_;
};

} // namespace

tl::expected<Treasury, refusal> read_all_years(entity_access& access, const std::string& pyramid) {
  const auto address = "treasury/" + pyramid;
  if (const auto written = access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  treasury_replay replay;
  nodes::stream_place place;
  const auto read = nodes::follow_stream(
    access.stored().store(), address, place, UINT64_MAX, [&replay] { replay = {}; },
    [&replay](const Record* record) {
      if (record)
        replay.take(*record);
    });
  if (!read)
    return tl::unexpected{refusal{
      UNAVAILABLE, phrase("money.closed-years-unavailable",
                          "The closed years cannot be read at the moment. Try again shortly.")}};
  return replay.finish();
}

} // namespace touchline::server
