#include "league/files/tables/point_decisions.hpp"

#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <regex>
#include <string_view>

namespace touchline::league {

namespace {

constexpr std::string_view between = " | ";

} // namespace

void read_point_text(std::string_view cell, std::string_view team,
                     std::vector<point_decision>& out) {
  static const std::regex pattern{
    R"((\d{1,4}) ([^ :]{1,40})(?: [^ :]{1,40} (\d{4}-\d\d-\d\d))?(?:: (.*))?)"};
  while (!cell.empty()) {
    const std::string part{cell.substr(0, cell.find(between))};
    cell.remove_prefix(std::min(cell.size(), part.size() + between.size()));
    if (std::smatch found; std::regex_match(part, found, pattern)) {
      const auto points = std::stoi(found[1].str());
      const auto word = joined_name(found[2].str());
      const auto is_taken = has_entry(known_words{"taken", "adjustments"}, word);
      if (is_taken || has_entry(known_words{"given", "adjustments"}, word))
        out.push_back(
          {std::string{team}, is_taken ? -points : points, found[3].str(), found[4].str()});
    }
  }
}

std::string point_text(std::span<const point_decision> all) {
  std::string out;
  for (const auto& x : all) {
    out += out.empty() ? "" : std::string{between};
    out += std::to_string(std::abs(x.points)) + (x.points < 0 ? " taken" : " given");
    out += x.date.empty() ? "" : " on " + x.date;
    out += x.reason.empty() ? "" : ": " + x.reason;
  }
  return out;
}

} // namespace touchline::league
