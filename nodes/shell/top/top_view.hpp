// The two views of the interactive `top`: the list, and one actor.
#pragma once

#include "nodes/shell/top/full_screen.hpp"
#include "nodes/shell/top/top_table.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::shell {

class session;

/// What a key press asks for, beyond drawing the view again.
enum class top_action : uint8_t { none, refresh, open_actor, go_back, quit };

/// Collects the lines of one screen, and cuts them to its width.
class screen_lines {
public:
  screen_lines(screen_size size, bool has_colours) : size_{size}, style_{size.width, has_colours} {}

  const reports::text_style& style() const noexcept { return style_; }

  /// The lines that are left above the footer.
  size_t room() const noexcept {
    return size_.height > lines_.size() + 1 ? size_.height - lines_.size() - 1 : 0;
  }

  void add(const std::string& line);
  void add_heading(const std::string& line);
  void add_selected(const std::string& line);
  /// Any number of lines, which are wrapped.
  void add_warnings(const std::string& text);

  /// Fills the screen, with `footer` in its last line.
  std::vector<std::string> finish(const std::string& footer) &&;

private:
  std::string fitted(const std::string& line) const;

  screen_size size_;
  reports::text_style style_;
  std::vector<std::string> lines_;
};

/// The lines of a text, without their ends.
std::vector<std::string> split_lines(const std::string& text);

/// The busiest actors or groups.
class top_list {
public:
  explicit top_list(cluster::TopQuery query) : query_{std::move(query)} {}

  const cluster::TopQuery& query() const noexcept { return query_; }
  const std::optional<top_answer>& sample() const noexcept { return sample_; }
  /// The name in the selected row; there must be one.
  const std::string& selected_name() const;

  void refresh(session& with, screen_size size);
  top_action press(const key_press& key);
  std::vector<std::string> draw(screen_lines out, const std::string& cluster);

private:
  size_t row_count() const;
  top_action edit_filter(const key_press& key);
  top_action select(int64_t row);
  top_action move_sort(int steps);
  top_action regroup(cluster::TopQuery::Grouping grouping);
  top_action open_row();
  top_action go_back();
  top_action start_again();
  std::string settings_text() const;
  void draw_rows(screen_lines& out);

  cluster::TopQuery query_;
  /// Empty until `query_` has been answered.
  std::optional<top_answer> sample_;
  std::string error_;
  size_t selected_ = 0;
  size_t first_shown_ = 0;
  size_t page_ = 1;
  /// Once the user has moved the selection, it stays with its row when the order changes.
  bool follows_row_ = false;
  /// The pattern that is being typed.
  std::optional<std::string> typed_;
};

/// The state and the latest messages of one actor.
class top_actor {
public:
  explicit top_actor(std::string address) : address_{std::move(address)} {}

  void refresh(session& with, screen_size size);
  top_action press(const key_press& key);
  std::vector<std::string> draw(screen_lines out);

private:
  tl::expected<void, std::string> read_state(session& with);
  tl::expected<void, std::string> read_records(session& with, size_t count);
  void read_load(session& with);

  std::string address_;
  std::string place_;
  std::string load_;
  std::string error_;
  uint64_t position_ = 0;
  std::vector<std::string> state_;
  std::vector<std::string> records_;
  size_t first_shown_ = 0;
  size_t page_ = 1;
};

} // namespace touchline::shell
