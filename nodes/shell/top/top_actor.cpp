// One actor in the interactive `top`.
#include "messages/runtime/record.pb.h"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/reports/state_report.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/top/top_view.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::shell {

namespace {

/// The messages get this part of the screen's lines.
constexpr size_t message_share = 3;

std::string record_line(const std::string& address, const Record& record) {
  const auto data = nodes::record_json(address, record);
  const auto from = cell_text(data.at("from"));
  const auto time = nodes::time_text(record.handled_ms());
  return fmt::format("{}  #{}  {}  from {}", time.substr(time.find(' ') + 1), record.position(),
                     cell_text(data.at("message")), from.empty() ? "outside" : from);
}

} // namespace

void top_actor::refresh(session& with, screen_size size) {
  const auto done = read_state(with).and_then(
    [&] { return read_records(with, std::max<size_t>(size.height / message_share, 1)); });
  error_ = done ? "" : done.error();
  if (done)
    read_load(with);
  else
    load_.clear();
}

tl::expected<void, std::string> top_actor::read_state(session& with) {
  const auto found = with.explained(
    reports::state_report(with.access(), with.questions().credential(), address_, 0, {}));
  if (!found)
    return tl::unexpected{found.error()};
  position_ = found->data.at("position").get<uint64_t>();
  state_ = split_lines(found->before + found->after);
  place_ = state_.front();
  state_.erase(state_.begin());
  return {};
}

/// The newest records are read from the actor's stream, so the list is not empty at first, and has
/// no gaps after a change of leader.
tl::expected<void, std::string> top_actor::read_records(session& with, size_t count) {
  std::vector<std::string> lines;
  const auto first = position_ > count ? position_ - count + 1 : 1;
  const auto read
    = with.store().read_stream(address_, first, {}, [&](uint64_t position, std::string_view bytes) {
        if (Record record; position <= position_
                           && record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
          lines.push_back(record_line(address_, record));
        return position < position_;
      });
  if (!read)
    return tl::unexpected{with.explain(read.error())};
  records_ = std::move(lines);
  return {};
}

void top_actor::read_load(session& with) {
  cluster::TopQuery query;
  query.set_pattern(address_);
  const auto found = with.questions().top(query);
  error_ = found ? top_warnings(*found) : with.explain(found.error());
  if (!found)
    return;
  const auto& rows = found->value.row();
  const auto at = std::ranges::find(rows, address_, &cluster::TopRow::name);
  load_ = at == rows.end() ? "" : top_load_text(*at);
}

top_action top_actor::press(const key_press& key) {
  using enum key_press::kind;
  if (key.what == up || key.is('k') || key.what == page_up)
    first_shown_ -= std::min(first_shown_, key.what == page_up ? page_ : 1);
  if (key.what == down || key.is('j') || key.what == page_down)
    first_shown_ += key.what == page_down ? page_ : 1;
  if (key.what == home)
    first_shown_ = 0;
  if (key.what == escape || key.what == left || key.what == backspace)
    return top_action::go_back;
  return key.is('q') ? top_action::quit : top_action::none;
}

std::vector<std::string> top_actor::draw(screen_lines out) {
  out.add_heading(place_.empty() ? address_ : place_);
  out.add(load_);
  out.add_warnings(error_);
  out.add("");
  out.add_heading("Latest messages (UTC; reads and refused commands leave no record)");
  for (const auto& line : records_)
    out.add(line);
  out.add("");
  page_ = std::max<size_t>(out.room(), 2) - 1;
  first_shown_ = std::min(first_shown_, std::max(state_.size(), page_) - page_);
  const auto end = std::min(state_.size(), first_shown_ + page_);
  out.add_heading(state_.size() > page_ ? fmt::format("State, lines {} to {} of {}",
                                                      first_shown_ + 1, end, state_.size())
                                        : "State");
  for (auto line = first_shown_; line < end; ++line)
    out.add(state_[line]);
  return std::move(out).finish("↑↓ PgUp PgDn scroll  Esc back  q quit");
}

} // namespace touchline::shell
