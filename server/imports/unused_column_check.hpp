#pragma once

#include "server/imports/reports/row_account.hpp"

namespace touchline::server {

/// The label of a remedy that imports a `score`, a `new_date` or a `new_time`.
phrase use_values_label(const char* field);

/// The part of check_outcome() that looks for what the unused columns of a file hold.
class unused_column_checker {
public:
  explicit unused_column_checker(const planned_file& file)
    : file_{file},
      how_{file.how},
      grid_{account_for_rows(file).grid} {}

protected:
  void check_unused_columns();

  template <class Test>
  row_list rows_where(const Test& test) const {
    row_list out;
    for (const auto& x : grid_)
      if (test(x))
        out.push_back(x.row->place);
    return out;
  }

  /// Adds a finding that begins with its rows, unless there are none.
  void add(league::finding_group group, const char* code, row_list rows, const phrase& text,
           std::vector<league::remedy> remedies = {}) {
    if (!rows.empty())
      found_.push_back(
        {group, code,
         phrase("check.in-rows", "In {rows}: {problem}",
                {{"rows", rows_phrase(rows, league::max_named_in_finding)}, {"problem", text}}),
         std::move(rows), std::move(remedies)});
  }

  planned_file file_;
  const league::interpretation& how_;
  std::vector<grid_outcome> grid_;
  std::vector<league::finding> found_;

private:
  void check_other_teams();
  void check_cup_ties(size_t place);
  bool check_end_times(size_t place);
  bool check_unused_values(size_t place);
  void check_dividing_column(size_t place);
};

} // namespace touchline::server
