#include "server/exports/event_export.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/publication.hpp"
#include "messages/league/privacy/shown_people.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/text.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/league_event.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/records/whole_stream.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "nodes/views/stored_views.hpp"
#include "server/shared/formats/table_format.hpp"
#include "server/shared/reads/privacy_facts.hpp"
#include "server/shared/structure/rules_view.hpp"
#include "storage/private_files.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <deque>
#include <iostream>
#include <limits>
#include <map>
#include <optional>
#include <queue>
#include <set>
#include <tuple>

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

/// What of the events is exported, and how.
struct export_request {
  /// Where to; "-" for standard output.
  std::string file;
  /// Replace a file that is there.
  bool force = false;
  /// As in the filters of live events; empty for all.
  std::string league;
  std::string team;
  std::vector<std::string> messages;
  /// "jsonl" or "csv".
  std::string format = "jsonl";
  /// What everybody sees, as the leagues say: without wages, and without people who are hidden.
  bool is_public = false;
};

/// Records that are read ahead, of all entities together, in bytes; and of one of them at least.
constexpr size_t ahead_bytes = size_t{32} << 20;
constexpr size_t min_ahead_bytes = size_t{4} << 10;

/// Each read decompresses an archived block. An entity whose turn has come therefore reads a
/// block's worth, while no more than twice `ahead_bytes` are held.
constexpr size_t block_ahead_bytes = storage::archive_options{}.block_bytes;

/// A record that is read ahead.
struct found_record {
  uint64_t position = 0;
  int64_t handled_ms = 0;
  /// Empty for one that is too large to be kept: it is read again.
  std::string bytes;
};

/// The records of one entity, up to the last one that it had in the beginning.
class entity_records {
public:
  entity_records(const storage::store& from, std::string address, uint64_t last)
    : from_{from},
      address_{std::move(address)},
      last_{last} {}

  const std::string& address() const noexcept { return address_; }
  bool at_end() const noexcept { return ahead_.empty(); }

  size_t held_bytes() const noexcept { return held_bytes_; }

  /// What orders the next record among all.
  std::tuple<int64_t, std::string_view, uint64_t> place() const {
    return {ahead_.front().handled_ms, address_, ahead_.front().position};
  }

  /// Reads on when nothing is there.
  tl::expected<void, std::string> read(size_t max_bytes) {
    if (!ahead_.empty() || next_ > last_)
      return {};
    bool readable = true;
    storage::read_limits limits;
    limits.max_bytes = max_bytes;
    auto progress
      = from_.read_stream(address_, next_, limits, [&](uint64_t position, std::string_view bytes) {
          Record record;
          readable = record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
          if (!readable || position > last_)
            return false;
          // What the clock of another node said does not put it before what it follows.
          handled_ms_ = std::max(handled_ms_, record.handled_ms());
          ahead_.push_back(
            {position, handled_ms_, bytes.size() > max_bytes ? std::string{} : std::string{bytes}});
          held_bytes_ += ahead_.back().bytes.size();
          next_ = position + 1;
          return true;
        });
    if (!progress)
      return tl::unexpected{progress.error().text + '.'};
    // If nothing was read, the entity has been deleted since the export began.
    if (!readable)
      return tl::unexpected{"Record " + std::to_string(next_) + " of " + address_
                            + " is unreadable."};
    return {};
  }

  tl::expected<cluster::TailRecord, std::string> take() {
    auto found = std::move(ahead_.front());
    ahead_.pop_front();
    held_bytes_ -= found.bytes.size();
    cluster::TailRecord out;
    out.set_address(address_);
    out.set_position(found.position);
    if (found.bytes.empty()) {
      auto again = from_.read_record(address_, found.position);
      if (!again || !*again)
        return tl::unexpected{"Record " + std::to_string(found.position) + " of " + address_
                              + " could not be read a second time."};
      found.bytes = std::move(**again);
    }
    out.set_record(std::move(found.bytes));
    return out;
  }

private:
  const storage::store& from_;
  std::string address_;
  uint64_t last_;
  uint64_t next_ = 1;
  int64_t handled_ms_ = std::numeric_limits<int64_t>::min();
  std::deque<found_record> ahead_;
  size_t held_bytes_ = 0;
};

/// The addresses of a league and of those that it has exchanged messages with. Leagues that are or
/// were joined name each other's divisions in their events.
tl::expected<std::vector<std::string>, std::string> addresses_around(const storage::store& from,
                                                                     const std::string& pyramid) {
  auto out = nodes::addresses_of_tenant(from, pyramid);
  if (!out)
    return tl::unexpected{out.error().text + '.'};
  std::set<std::string> others;
  const auto note_others = [&others](const Record& x) {
    if (!x.cause().from().empty())
      others.insert(pyramid_of_address(x.cause().from()));
    for (const auto& sent : x.outgoing())
      others.insert(pyramid_of_address(sent.to()));
  };
  for (const auto& address : *out)
    if (policy().has_live_events(kind_of(address)))
      if (const auto done = nodes::read_matching_records(from, address, 1, {}, note_others); !done)
        return tl::unexpected{done.error().text + '.'};
  others.erase(pyramid);
  for (const auto& other : others) {
    const auto more = nodes::addresses_of_tenant(from, other);
    if (!more)
      return tl::unexpected{more.error().text + '.'};
    out->insert(out->end(), more->begin(), more->end());
  }
  return std::move(*out);
}

/// The entities with live events that may name `league`, or all of them if it is empty.
tl::expected<std::vector<entity_records>, std::string> find_entities(const storage::store& from,
                                                                     const std::string& league) {
  auto all = league.empty() ? nodes::addresses_with(from, "")
                            : addresses_around(from, std::string{pyramid_of(league)});
  if (!all)
    return tl::unexpected{all.error()};
  std::vector<entity_records> out;
  for (auto& address : *all) {
    if (!policy().has_live_events(kind_of(address)))
      continue;
    auto last = from.last_position(address);
    if (!last)
      return tl::unexpected{last.error().text + '.'};
    if (*last > 0)
      out.emplace_back(from, std::move(address), *last);
  }
  return out;
}

/// What is asked for, when it is there.
tl::expected<nodes::event_filter, std::string> find_filter(
  const export_request& what, const std::vector<entity_records>& entities) {
  nodes::event_filter out;
  for (auto& name : what.messages) {
    const auto* info = catalogue_data::find(std::string_view{name});
    if (!info)
      return tl::unexpected{"There is no message called " + excerpt(name)
                            + ". `touchline catalogue` lists all messages."};
    out.names.insert(info->name);
  }
  auto is_there = [&entities](const std::string& kind, const std::string& key) {
    return std::ranges::any_of(entities, [&](const entity_records& x) {
      return x.address().starts_with(kind)
             && (x.address() + '/').find('/' + key + '/') != std::string::npos;
    });
  };
  if (!what.league.empty() && !is_there("", what.league))
    return tl::unexpected{"There is no division or league " + excerpt(what.league) + "."};
  if (!what.team.empty() && !is_there("team/", what.team))
    return tl::unexpected{"There is no team " + excerpt(what.team) + "."};
  for (const auto& key : {what.league, what.team})
    if (!key.empty())
      out.mentions.insert(key);
  return out;
}

constexpr const char* csv_headings_of_events = "handled_ms,message,address,position,facts\r\n";

std::string csv_line(const nodes::league_event& x) {
  auto data = nlohmann::json::parse(x.data);
  return data["handled_ms"].dump() + ',' + x.message + ','
         + csv_field(data["address"].get<std::string>()) + ',' + data["position"].dump() + ','
         + csv_field(data["facts"].dump()) + "\r\n";
}

/// What everybody sees of records, by the rules that are stored with them.
class public_view {
public:
  explicit public_view(const storage::store& from) : from_{from} {}

  /// Nothing for what everybody may not read. Fails when the rules cannot be read.
  tl::expected<std::optional<nodes::league_event>, std::string> event_of(
    const cluster::TailRecord& x) {
    const auto pyramid = pyramid_of_address(x.address());
    const auto* rules = rules_at(x.address());
    if (!rules)
      return tl::unexpected{"Cannot read the privacy settings for " + x.address() + "."};
    if (!may_read_entity({}, pyramid, *rules, true))
      return std::nullopt;
    const auto team = team_of_address(x.address());
    return nodes::event_of(
      x, std::numeric_limits<size_t>::max(),
      [&](google::protobuf::Message& fact) { filter_message({}, pyramid, *rules, fact, team); },
      nodes::deletions::ignored, nodes::loaded_records::reported);
  }

private:
  publication* rules_of(const std::string& pyramid) {
    if (auto at = pyramids_.find(pyramid); at != pyramids_.end())
      return &at->second;
    const auto all = read_league_rules(*views_, pyramid);
    const auto careers = facts_.careers_of("people/" + pyramid);
    const auto has_chosen = facts_.chose_names_earlier("site/" + pyramid);
    const auto children
      = facts_.children_of("team-manager/" + pyramid, actors::system_clock().now_ms());
    if (!all || all->incomplete() || !careers || !has_chosen || !children)
      return nullptr;
    auto& rules = pyramids_[pyramid] = publication_of(*all, *has_chosen);
    rules.youth.by_birth = *children;
    follow_transfers(rules.people, careers->get());
    return &rules;
  }

  /// Valid until the next call.
  const publication* rules_at(const std::string& address) {
    auto [at, is_new] = entities_.try_emplace(address);
    if (is_new)
      at->second = facts_.standing_of(address);
    auto* rules = rules_of(pyramid_of_address(address));
    if (!rules || !at->second)
      return nullptr;
    at->second->apply_to(*rules, address);
    *rules = for_events(std::move(*rules), address);
    return rules;
  }

  const storage::store& from_;
  std::unique_ptr<view_reader> views_ = nodes::read_views_from(from_);
  std::unique_ptr<nodes::stream_summaries> summaries_ = std::make_unique<nodes::stream_summaries>();
  privacy_facts facts_{from_, *summaries_};
  std::map<std::string, publication> pyramids_;
  std::map<std::string, std::optional<entity_standing>> entities_;
};

/// Those with the earliest record first.
struct later {
  bool operator()(const entity_records* left, const entity_records* right) const {
    return left->place() > right->place();
  }
};

/// Writes the events in their order; how many there were.
tl::expected<uint64_t, std::string> write_events(std::vector<entity_records>& entities,
                                                 const nodes::event_filter& filter, bool csv,
                                                 std::optional<public_view> everybody,
                                                 nodes::whole_file& out,
                                                 const nodes::end_signals& signals) {
  const auto share = std::max(min_ahead_bytes, ahead_bytes / std::max<size_t>(entities.size(), 1));
  std::priority_queue<entity_records*, std::vector<entity_records*>, later> waiting;
  size_t held = 0;
  for (auto& x : entities) {
    if (auto read = x.read(share); !read)
      return tl::unexpected{read.error()};
    held += x.held_bytes();
    if (!x.at_end())
      waiting.push(&x);
  }
  if (auto written = out.write(csv ? csv_headings_of_events : ""); !written)
    return tl::unexpected{written.error()};
  uint64_t count = 0;
  while (!waiting.empty()) {
    auto& next = *waiting.top();
    waiting.pop();
    held -= next.held_bytes();
    auto record = next.take();
    if (!record)
      return tl::unexpected{record.error()};
    const auto shown
      = everybody ? everybody->event_of(*record)
                  : nodes::event_of(*record, std::numeric_limits<size_t>::max(), {},
                                    nodes::deletions::ignored, nodes::loaded_records::reported);
    if (!shown)
      return tl::unexpected{shown.error()};
    const auto& event = *shown;
    if (event && filter.wants(*event)) {
      ++count;
      if (auto written = out.write(csv ? csv_line(*event) : event->data + '\n'); !written)
        return tl::unexpected{written.error()};
    }
    if (signals.wait(0))
      return tl::unexpected{std::string{"The export was stopped."}};
    const auto wanted = held < 2 * ahead_bytes ? std::max(share, block_ahead_bytes) : share;
    if (auto read = next.read(wanted); !read)
      return tl::unexpected{read.error()};
    held += next.held_bytes();
    if (!next.at_end())
      waiting.push(&next);
  }
  return count;
}

/// Writes the events that were committed, in the order in which they were handled, as live events
/// have them. The file is there as a whole or not at all. Fails for a league, a team or a message
/// that is not there.
int export_events(const nodes::common_options& options, const export_request& what) {
  // So that a file that is not complete is removed.
  const nodes::end_signals signals;
  auto out = nodes::whole_file::create(what.file, what.force, storage::private_file_mode);
  if (!out)
    return nodes::fail(out.error());
  auto store = nodes::open_records(options, what.league.empty() ? nodes::expected_reads::all_records
                                                                : nodes::expected_reads::some);
  if (!store)
    return nodes::fail(store.error());
  if (const auto whole = nodes::check_not_loading(**store, pyramid_of(what.league)); !whole)
    return nodes::fail(whole.error().text);
  auto entities = find_entities(**store, what.league);
  if (!entities)
    return nodes::fail(entities.error());
  auto filter = find_filter(what, *entities);
  if (!filter)
    return nodes::fail(filter.error());
  auto everybody = what.is_public ? std::optional<public_view>{**store} : std::nullopt;
  auto count
    = write_events(*entities, *filter, what.format == "csv", std::move(everybody), *out, signals);
  if (!count)
    return nodes::fail(count.error());
  if (auto finished = out->finish(); !finished)
    return nodes::fail(finished.error());
  if (what.file != "-")
    std::cerr << "Exported " << counted(*count, "event") << " to " << what.file << ".\n";
  return 0;
}

} // namespace

void add_export_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen) {
  auto what = std::make_shared<export_request>();
  auto* command = app.add_subcommand("export", "Export the events of all seasons to a file");
  command->footer(
    "Writes committed events in the order in which they were handled, in the format of the API's "
    "live events but with all fields included. The same data always gives the same file.\n"
    "The file appears only once it is complete. Only its owner can read it, even with --public. To "
    "publish it, change its permissions or redirect standard output.");
  command->add_option("FILE", what->file, "Output file, or - for standard output")->required();
  command->add_flag("--force", what->force, "Overwrite the file if it exists");
  command->add_option("--league", what->league,
                      "Export only events about the division with this key");
  command->add_option("--team", what->team, "Export only events about the team with this key");
  command
    ->add_option("--message", what->messages,
                 "Export only events from these messages, such as result.create,team.update")
    ->delimiter(',');
  command->add_flag(
    "--public", what->is_public,
    "Export only public data, without wages or the people that a league has hidden");
  command
    ->add_option("--format", what->format,
                 "Output format (default: jsonl, one JSON object per line)")
    ->check(CLI::IsMember({"jsonl", "csv"}));
  nodes::on_chosen(*command, args, chosen, [what](const nodes::common_options& options) {
    return export_events(options, *what);
  });
}

} // namespace touchline::server
