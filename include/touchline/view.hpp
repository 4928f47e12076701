// Views: sorted rows that are derived from entities' states. See docs/developer/views.md.
#pragma once

#include "touchline/application.hpp"
#include "touchline/view_key.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {
class store;
} // namespace touchline::storage

namespace touchline {

/// The rows of a page, unless the reader asks for another number, and the most that it can ask for.
inline constexpr uint32_t default_page_rows = 100;
inline constexpr uint32_t max_page_rows = 1'000;

/// Names a view whose rows are Protobuf messages of the type `Row`. Declare it as a constant:
/// `constexpr view<Show> open_shows{"open-shows"};`
template <class Row>
struct view {
  /// 1 to 64 lower-case letters, digits, hyphens and points.
  std::string_view name;
  /// Divides the entities into groups, such as tenants. It gets an entity's key and returns a
  /// prefix of it, which is put before the key of each of its rows. A reader of one group does not
  /// wait for other groups to be built or updated.
  std::string_view (*group_of)(std::string_view key) = nullptr;
  /// If it is set, the view is rebuilt when it changes, instead of with every build of the program.
  std::optional<uint32_t> revision = {};
  /// A gateway builds it when it is first read, instead of at once.
  bool is_lazy = false;
};

template <class Row>
struct view_row {
  /// Need not be unique. Rows with the same key are in the order of their entities' addresses.
  view_key key;
  Row value;
};

/// What a view's function returns for one entity.
template <class Row>
using rows = std::vector<view_row<Row>>;

/// Wraps a function `bool(const Event&)` that tells whether an event can change an entity's rows.
class event_filter {
public:
  event_filter() = default;

  template <class Event>
  event_filter(bool (*can_change_rows)(const Event&))
    : type{Event::descriptor()},
      accepts{[can_change_rows](const std::string& bytes) {
        Event event;
        return !event.ParseFromString(bytes) || can_change_rows(event);
      }} {}

  const google::protobuf::Descriptor* type = nullptr;
  std::function<bool(const std::string&)> accepts;
};

/// Options for one kind of entity in a view.
template <class Row>
struct source_options {
  /// Saves reading a large state after events that do not matter. By default, all events do.
  event_filter changed_by = {};
  /// The rows of an entity that is damaged or blocked, or for which the view's function fails. By
  /// default it has none.
  std::function<rows<Row>(const std::string& key)> if_unreadable = {};
};

/// Selects the rows whose key begins with the parts of `prefix`. The other conditions apply to the
/// rest of the key, and are ignored if they are empty.
struct view_range {
  view_key prefix = {};
  /// The next part is a text that begins with this.
  std::string starts_with = {};
  /// The first key of the range, and the first key after it.
  view_key from = {};
  view_key to = {};
  /// The `next` of the previous page.
  std::string after = {};
  /// 0 for `default_page_rows`.
  uint32_t limit = 0;
};

template <class Row>
struct view_page {
  std::vector<Row> rows = {};
  /// The `after` of the next page; empty on the last one.
  std::string next = {};
};

namespace detail {

/// A row as it is stored.
struct encoded_row {
  /// See `view_key::bytes`.
  std::string key;
  std::string value;
  /// The entity's address. Set only in rows that are read.
  std::string entity = {};
};

using encoded_rows = std::vector<encoded_row>;

inline refusal invalid_row(std::string_view name) {
  return {HANDLER_FAILED, "A row of the view " + std::string{name}
                            + " cannot be parsed. Check that its texts are UTF-8, and raise the "
                              "view's revision if it has one."};
}

/// One kind of entity in a view, without its types.
struct view_source {
  view<void> of;
  std::string kind;
  const google::protobuf::Message* row = nullptr;
  /// The entity's state, or the status of a workflow.
  const google::protobuf::Message* state = nullptr;
  std::function<encoded_rows(const std::string& key, const google::protobuf::Message&)> rows_of;
  event_filter changed_by;
  std::function<encoded_rows(const std::string& key)> if_unreadable;
  /// Replaces `state` and `rows_of`, for rows that need an entity's whole history. Because that is
  /// slow, such a view is built and updated only for the groups that are read.
  std::function<tl::expected<encoded_rows, refusal>(const storage::store&,
                                                    const std::string& address)>
    rows_of_records = {};
};

template <class Result, class Key, class State>
std::remove_cvref_t<State> state_parameter_of(std::function<Result(Key, State)>);

template <class Row>
struct view_adapter {
  static encoded_rows encode(const rows<Row>& all) {
    encoded_rows out;
    out.reserve(all.size());
    for (const auto& row : all)
      out.push_back({row.key.bytes(), stable_bytes(row.value)});
    return out;
  }

  template <class Function>
  static std::shared_ptr<const view_source> source(const view<Row>& of, std::string kind,
                                                   Function function,
                                                   const source_options<Row>& options) {
    using state = decltype(state_parameter_of(std::function{function}));
    static_assert(
      std::is_invocable_r_v<rows<Row>, const Function&, const std::string&, const state&>,
      "A view needs a function of the form: rows<Row>(const std::string& key, const State&)");
    return std::make_shared<const view_source>(view_source{
      {of.name, of.group_of, of.revision, of.is_lazy},
      std::move(kind),
      &Row::default_instance(),
      &state::default_instance(),
      [run = std::move(function)](const std::string& key, const google::protobuf::Message& x) {
        return encode(run(key, static_cast<const state&>(x)));
      },
      options.changed_by,
      [run = options.if_unreadable](const std::string& key) {
        return run ? encode(run(key)) : encoded_rows{};
      }});
  }
};

} // namespace detail

/// Reads views. It sees every command that was acknowledged before it was created. Its functions
/// block, and fail with UNAVAILABLE if a view cannot be brought up to date in time.
class view_reader {
public:
  view_reader() = default;
  view_reader(const view_reader&) = delete;
  view_reader& operator=(const view_reader&) = delete;
  virtual ~view_reader() = default;

  /// One page of a range. A page of very large rows ends before its limit.
  template <class Row>
  tl::expected<view_page<Row>, refusal> page(const view<Row>& of, const view_range& range = {}) {
    auto found = read_rows(of.name, range);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    view_page<Row> out{{}, std::move(found->next)};
    out.rows.reserve(found->rows.size());
    for (const auto& row : found->rows)
      if (!out.rows.emplace_back().ParseFromString(row.value))
        return tl::unexpected{detail::invalid_row(of.name)};
    return out;
  }

  /// The first row whose key is `key`, or begins with its parts.
  template <class Row>
  tl::expected<std::optional<Row>, refusal> find(const view<Row>& of, const view_key& key) {
    return page(of, {.prefix = key, .limit = 1}).map([](view_page<Row>&& found) {
      return found.rows.empty() ? std::nullopt : std::optional{std::move(found.rows.front())};
    });
  }

  /// Calls `bool visit(Row&)` for the rows of a range, page by page, until it returns false.
  template <class Row, class Visitor>
  tl::expected<void, refusal> each(const view<Row>& of, view_range range, Visitor visit) {
    for (;;) {
      auto found = page(of, range);
      if (!found)
        return tl::unexpected{std::move(found.error())};
      for (auto& row : found->rows)
        if (!visit(row))
          return {};
      if (found->next.empty())
        return {};
      range.after = std::move(found->next);
    }
  }

  /// The number of rows on all pages of a range, which are not read for this.
  template <class Row>
  tl::expected<uint64_t, refusal> count(const view<Row>& of, const view_range& range = {}) {
    return count_rows(of.name, range);
  }

  /// Whether a view or group that has been read lacks the rows of an unreadable entity.
  virtual bool is_incomplete() const = 0;

  /// For the runtime: `page` and `count` without types.
  virtual tl::expected<view_page<detail::encoded_row>, refusal> read_rows(std::string_view name,
                                                                          const view_range& range)
    = 0;
  virtual tl::expected<uint64_t, refusal> count_rows(std::string_view name, const view_range& range)
    = 0;
};

} // namespace touchline
