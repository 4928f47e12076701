#include "server/routes/season_history.hpp"

#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/stats_manager/stats_manager.pb.h"
#include "messages/disclosure.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/records/message_json.hpp"
#include "nodes/records/whole_stream.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

using actors::fixture_manager;
using nlohmann::json;

struct page_request {
  /// 0 for the newest.
  uint64_t before = 0;
  uint64_t limit = max_history_entries;
};

tl::expected<page_request, problem> read_request(const http_request& request) {
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The query of the URL cannot be decoded.")};
  page_request out;
  for (auto& [name, value] : *parameters) {
    auto* to = name == "before" ? &out.before : name == "limit" ? &out.limit : nullptr;
    const auto* end = value.data() + value.size();
    if (!to || std::from_chars(value.data(), end, *to).ptr != end || *to == 0)
      return tl::unexpected{wrong(INVALID_ARGUMENT,
                                  "The parameters are `before`, a position, and `limit`, a number "
                                  "from 1.",
                                  excerpt(name))};
  }
  out.limit = std::min<uint64_t>(out.limit, max_history_entries);
  return out;
}

/// What one record decided.
struct entry {
  uint64_t position = 0;
  int64_t handled_ms = 0;
  Cause cause;
  /// Each match before and after; of a list that was made, none.
  std::vector<std::pair<std::optional<Fixture>, Fixture>> fixtures;
  size_t changed = 0;
  /// What the league decided, when it did.
  std::optional<Adjustment> adjustment;
  std::optional<Withdrawal> withdrawal;
  std::optional<SeasonRules> ended;
  /// Fields that only some decisions have.
  json more = json::object();
};

/// Follows a season from its first record.
class season_reader {
public:
  season_reader(uint64_t before, size_t limit) : before_{before}, limit_{limit} {}

  /// False when the record is none of a season, and when the page is full.
  bool take(uint64_t position, std::string_view bytes) {
    if (before_ != 0 && position >= before_)
      return false;
    Record record;
    if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      return is_readable_ = false;
    entry found;
    found.position = position;
    found.handled_ms = record.handled_ms();
    found.cause = record.cause();
    for (auto& bytes_of_event : record.event()) {
      fixture_manager::event fact;
      if (!fact.ParseFromString(bytes_of_event))
        return is_readable_ = false;
      follow(fact, found);
    }
    // What other entities caused follows from decisions, but for the result that clubs agreed on.
    const auto& cause = record.cause();
    if ((cause.from().empty() || cause.message() == number_of<ResultSettle>)&&record.event_size()
        > 0)
      keep(std::move(found));
    return true;
  }

  bool is_readable() const noexcept { return is_readable_; }
  bool has_more() const noexcept { return has_more_; }
  const std::deque<entry>& entries() const noexcept { return entries_; }

private:
  void keep(entry x) {
    entries_.push_back(std::move(x));
    if (entries_.size() > limit_) {
      entries_.pop_front();
      has_more_ = true;
    }
  }

  std::optional<Fixture> at(uint32_t number) const {
    if (number < 1 || number > static_cast<uint32_t>(now_.fixtures_size()))
      return std::nullopt;
    return now_.fixtures(static_cast<int>(number) - 1);
  }

  void follow(const fixture_manager::event& fact, entry& out) {
    std::vector<uint32_t> numbers;
    if (fact.has_result())
      numbers.push_back(fact.result().fixture());
    for (auto& x : fact.changed().fixtures())
      numbers.push_back(x.number());
    std::vector<std::optional<Fixture>> before;
    for (size_t i = 0; i < std::min(numbers.size(), max_history_fixtures); ++i)
      before.push_back(at(numbers[i]));
    const auto rules = now_.rules();
    fixture_manager::apply(now_, fact);
    for (size_t i = 0; i < before.size(); ++i)
      if (auto after = at(numbers[i]))
        out.fixtures.emplace_back(std::move(before[i]), std::move(*after));
    out.changed
      += fact.has_generated() ? static_cast<size_t>(now_.fixtures_size()) : numbers.size();
    if (!fact.reason().empty())
      out.more["reason"] = fact.reason();
    if (fact.has_rules_replaced())
      out.more["rules_changed"] = true;
    if (const auto& x = fact.imported(); fact.has_imported())
      out.more["import"] = {{"id", x.import()}, {"file", x.file()}, {"undone", x.undone()}};
    if (!fact.has_ruled())
      return;
    if (now_.rules().mergers_size() > rules.mergers_size())
      out.more["duplicate"] = now_.rules().mergers().rbegin()->duplicate();
    if (now_.rules().adjustments_size() > rules.adjustments_size())
      out.adjustment = *now_.rules().adjustments().rbegin();
    if (now_.rules().withdrawn_size() > rules.withdrawn_size())
      out.withdrawal = *now_.rules().withdrawn().rbegin();
    if (now_.rules().ending() != rules.ending())
      out.ended = now_.rules();
  }

  uint64_t before_;
  size_t limit_;
  fixture_manager::state now_;
  std::deque<entry> entries_;
  bool is_readable_ = true;
  bool has_more_ = false;
};

json json_of(const google::protobuf::Message& x) {
  return json::parse(nodes::message_json(x));
}

json fixture_of(Fixture x) {
  x.clear_listed();
  return json_of(x);
}

/// Scorers are the statistics' alone, by match and its revision.
using scorers_by_revision
  = std::map<std::pair<uint32_t, uint32_t>, google::protobuf::RepeatedPtrField<Goal>>;

bool is_correction(const entry& x) {
  return x.cause.message() == number_of<ResultCorrect> && x.fixtures.size() == 1
         && !x.fixtures.front().second.play_off();
}

storage::result<void> read_scorers(const storage::store& store, const std::string& address,
                                   scorers_by_revision& out) {
  return nodes::read_whole_stream(store, address, 1, [&out](uint64_t, std::string_view bytes) {
    Record record;
    record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    for (auto& event : record.event())
      if (actors::StatsManagerEvent fact; fact.ParseFromString(event) && fact.has_scored())
        out[{fact.scored().fixture(), fact.scored().revision()}] = fact.scored().goals();
      else if (fact.removed())
        out.clear();
    return true;
  });
}

json former_goals(const Fixture& corrected, const scorers_by_revision& all) {
  auto out = json::array();
  const auto next = all.lower_bound({corrected.number(), corrected.revision()});
  if (next != all.begin() && std::prev(next)->first.first == corrected.number())
    for (auto& goal : std::prev(next)->second)
      out.push_back(json_of(goal));
  return out;
}

json json_of(const entry& x, const scorers_by_revision& scorers) {
  const auto* message = catalogue_data::find(x.cause.message());
  json out{{"position", x.position},
           {"at_ms", x.handled_ms},
           {"account", x.cause.by().account()},
           {"from", x.cause.by().from()},
           {"message", message ? message->name : "?"},
           {"changed", x.changed},
           {"fixtures", json::array()}};
  for (auto& [before, after] : x.fixtures)
    out["fixtures"].push_back(
      {{"before", before ? fixture_of(*before) : json{}}, {"after", fixture_of(after)}});
  out.update(x.more);
  if (is_correction(x))
    out["former_goals"] = former_goals(x.fixtures.front().second, scorers);
  if (x.adjustment)
    out["adjustment"] = json_of(*x.adjustment);
  if (x.withdrawal)
    out["withdrawal"] = json_of(*x.withdrawal);
  if (x.ended)
    out["ended"] = {{"how", Ending_Name(x.ended->ending())}, {"reason", x.ended->ending_reason()}};
  return out;
}

} // namespace

http_response season_history(const http_request& request, const Grant& holder,
                             const std::string& league, const std::string& season,
                             const storage::store& store) {
  auto asked = read_request(request);
  if (!asked)
    return response_of(asked.error());
  if (!sees_all(holder, pyramid_of(league)))
    return response_of(wrong(FORBIDDEN, "Who decided what is for administrators of the league."));
  const auto address = "fixture-manager/" + league + '/' + season;
  season_reader reader{asked->before, asked->limit};
  auto done = nodes::read_whole_stream(
    store, address, 1, [&](uint64_t position, auto bytes) { return reader.take(position, bytes); });
  scorers_by_revision scorers;
  if (done && std::ranges::any_of(reader.entries(), is_correction))
    done = read_scorers(store, "stats-manager/" + league + '/' + season, scorers);
  if (!done || !reader.is_readable())
    return response_of(wrong(UNAVAILABLE, "The records cannot be read at the moment."));
  json out{{"entries", json::array()}, {"next", nullptr}};
  for (auto& x : reader.entries())
    out["entries"].insert(out["entries"].begin(), json_of(x, scorers));
  if (reader.has_more())
    out["next"] = reader.entries().front().position;
  return json_response(out);
}

} // namespace touchline::front
