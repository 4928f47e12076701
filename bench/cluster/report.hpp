// The rows of a benchmark that runs several times, and their medians.
#pragma once

#include "bench/cluster/figures.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace touchline::bench {

class report {
public:
  /// Adds the figure of one run to the row `what`. `other` is 0 where nothing is compared.
  void add(const std::string& what, double ours, double other = 0, const std::string& aim = {}) {
    auto at = std::ranges::find(rows_, what, &row::what);
    auto& x = at != rows_.end() ? *at : rows_.emplace_back(row{what, aim, {}, {}, {}});
    x.ours.push_back(ours);
    if (other <= 0)
      return;
    x.others.push_back(other);
    x.ratios.push_back(ours / other);
  }

  /// Prints the medians as a table, and every run as a line of JSON. A ratio is the median of the
  /// runs' ratios.
  void print() const {
    nlohmann::json all;
    for (const auto& x : rows_) {
      print_row(x.what, median(x.ours), median(x.others), median(x.ratios), x.aim);
      all[x.what] = {{"touchline", x.ours}, {"other", x.others}};
    }
    std::printf("%s\n", all.dump().c_str());
  }

private:
  struct row {
    std::string what;
    std::string aim;
    std::vector<double> ours;
    std::vector<double> others;
    std::vector<double> ratios;
  };

  static std::string median(const std::vector<double>& values) {
    constexpr double needs_no_fraction = 50;
    const auto x = quantile(values, 0.5);
    return values.empty() ? "" : number(x, x < needs_no_fraction ? 2 : 0);
  }

  std::vector<row> rows_;
};

} // namespace touchline::bench
