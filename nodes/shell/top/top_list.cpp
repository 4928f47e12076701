// The list of the interactive `top`.
#include "nodes/access/top_report.hpp"
#include "nodes/cluster/admin/top_ranking.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/top/top_view.hpp"

#include "messages/runtime/address_pattern.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::shell {

using cluster::TopQuery;

size_t top_list::row_count() const {
  return sample_ ? static_cast<size_t>(sample_->value.row_size()) : 0;
}

const std::string& top_list::selected_name() const {
  return sample_.value().value.row(static_cast<int>(selected_)).name();
}

void top_list::refresh(session& with, screen_size size) {
  // The next page is there before it is needed.
  const auto rows = std::min<size_t>(first_shown_ + 3 * size.height, cluster::max_top_rows);
  query_.set_limit(static_cast<uint32_t>(rows));
  auto found = with.questions().top(query_);
  error_ = found ? "" : with.explain(found.error());
  if (!found)
    return;
  if (follows_row_ && selected_ < row_count()) {
    const auto& now = found->value.row();
    if (const auto at = std::ranges::find(now, selected_name(), &cluster::TopRow::name);
        at != now.end())
      selected_ = static_cast<size_t>(at - now.begin());
  }
  sample_ = std::move(*found);
  selected_ = std::min(selected_, std::max<size_t>(row_count(), 1) - 1);
}

top_action top_list::press(const key_press& key) {
  using enum key_press::kind;
  if (typed_)
    return edit_filter(key);
  const auto row = static_cast<int64_t>(selected_);
  const auto page = static_cast<int64_t>(page_);
  if (key.what == up || key.is('k'))
    return select(row - 1);
  if (key.what == down || key.is('j'))
    return select(row + 1);
  if (key.what == page_up || key.what == page_down)
    return select(key.what == page_up ? row - page : row + page);
  if (key.what == home)
    return select(0);
  if (key.what == left || key.is('<'))
    return move_sort(-1);
  if (key.what == right || key.is('>'))
    return move_sort(1);
  if (key.what == enter)
    return open_row();
  if (key.what == escape)
    return go_back();
  if (key.is('g'))
    return regroup(
      static_cast<TopQuery::Grouping>((query_.grouping() + 1) % TopQuery::Grouping_ARRAYSIZE));
  if (key.is('r')) {
    query_.set_is_reversed(!query_.is_reversed());
    return start_again();
  }
  if (key.is('/'))
    typed_ = "";
  return key.is('q') ? top_action::quit : top_action::none;
}

top_action top_list::edit_filter(const key_press& key) {
  using enum key_press::kind;
  auto& text = typed_.value();
  if (key.what == character && text.size() + 2 < max_pattern_bytes)
    text += key.byte;
  if (key.what == backspace) {
    // The last character can have several bytes.
    const auto begins_character = [](char x) { return (static_cast<uint8_t>(x) >> 6U) != 2; };
    const auto last = std::find_if(text.rbegin(), text.rend(), begins_character);
    text.erase(last == text.rend() ? text.begin() : std::prev(last.base()), text.end());
  }
  if (key.what == enter) {
    const auto is_word = !text.empty() && text.find_first_of("*?") == std::string::npos;
    query_.set_pattern(is_word ? '*' + text + '*' : text);
  }
  if (key.what == enter || key.what == escape)
    typed_.reset();
  return key.what == enter ? start_again() : top_action::none;
}

top_action top_list::select(int64_t row) {
  const auto last = std::max<int64_t>(static_cast<int64_t>(row_count()) - 1, 0);
  selected_ = static_cast<size_t>(std::clamp<int64_t>(row, 0, last));
  follows_row_ = selected_ > 0;
  return top_action::none;
}

top_action top_list::move_sort(int steps) {
  const auto columns = top_table_columns(query_.grouping());
  const auto count = std::ssize(columns);
  const auto at = std::ranges::find(columns, query_.sort()) - columns.begin();
  query_.set_sort(columns.at(static_cast<size_t>((at + steps + count) % count)));
  query_.set_is_reversed(false);
  return start_again();
}

top_action top_list::regroup(TopQuery::Grouping grouping) {
  query_.set_grouping(grouping);
  if (std::ranges::count(top_table_columns(grouping), query_.sort()) == 0)
    query_.set_sort(TopQuery::MESSAGES);
  return start_again();
}

top_action top_list::open_row() {
  if (selected_ >= row_count())
    return top_action::none;
  if (query_.grouping() == TopQuery::BY_ACTOR)
    return top_action::open_actor;
  query_.set_within(query_.grouping());
  query_.set_within_name(selected_name());
  return regroup(TopQuery::BY_ACTOR);
}

top_action top_list::go_back() {
  const auto group = query_.within();
  query_.set_within(TopQuery::BY_ACTOR);
  query_.clear_within_name();
  if (group != TopQuery::BY_ACTOR)
    return regroup(group);
  query_.clear_pattern();
  return start_again();
}

top_action top_list::start_again() {
  sample_.reset();
  selected_ = 0;
  first_shown_ = 0;
  follows_row_ = false;
  return top_action::refresh;
}

std::string top_list::settings_text() const {
  const auto name_of
    = [](TopQuery::Grouping x) { return nodes::top_groupings.at(static_cast<size_t>(x)); };
  auto out = fmt::format("by {}", nodes::top_columns.at(static_cast<size_t>(query_.sort())));
  if (query_.grouping() != TopQuery::BY_ACTOR)
    out += fmt::format(", grouped by {}", name_of(query_.grouping()));
  if (query_.within() != TopQuery::BY_ACTOR)
    out += fmt::format(", in {} {}", name_of(query_.within()),
                       query_.within_name().empty() ? "(none)" : query_.within_name());
  if (!query_.pattern().empty())
    out += ", matching " + query_.pattern();
  return out;
}

void top_list::draw_rows(screen_lines& out) {
  const auto& sample = sample_.value().value;
  // The titles are above the rows, and their count is below.
  page_ = std::max<size_t>(out.room(), 3) - 2;
  first_shown_ = std::clamp(first_shown_, std::max(selected_ + 1, page_) - page_, selected_);
  const auto end = std::min(row_count(), first_shown_ + page_);
  constexpr size_t margin = 2;
  const auto width = std::max(out.style().width, margin + 1) - margin;
  const auto lines = split_lines(to_text(top_table(query_, sample, width), {width, false}));
  out.add_heading("  " + lines.front());
  for (auto row = first_shown_; row < end; ++row)
    if (row == selected_)
      out.add_selected("> " + lines.at(row + 1));
    else
      out.add("  " + lines.at(row + 1));
  if (row_count() == 0)
    out.add("  No actor in memory matches.");
  else if (end - first_shown_ < sample.matching_rows())
    out.add(fmt::format("  Rows {} to {} of {}{}", first_shown_ + 1, end, sample.matching_rows(),
                        end == cluster::max_top_rows ? ". Filter or sort to see others." : ""));
}

std::vector<std::string> top_list::draw(screen_lines out, const std::string& cluster) {
  out.add_heading("Top of " + (cluster.empty() ? "this server" : cluster) + ", " + settings_text());
  out.add(sample_ ? top_totals_text(sample_->value.total()) : "");
  out.add_warnings(error_.empty() && sample_ ? top_warnings(*sample_) : error_);
  out.add("");
  if (sample_)
    draw_rows(out);
  return std::move(out).finish(
    typed_ ? "Filter (a word or a pattern, then Enter): " + *typed_ + '_'
           : "↑↓ select  Enter open  ←→ sort  r reverse  g group  / filter  Esc back  q quit");
}

} // namespace touchline::shell
