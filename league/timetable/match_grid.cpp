#include "league/timetable/match_grid.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "league/names/short_codes.hpp"
#include "league/names/team_names.hpp"

namespace touchline::timetable {

namespace {

std::vector<std::string> codes_of(const std::vector<std::string>& teams) {
  league::short_codes codes;
  std::vector<std::string> found;
  for (const auto& name : teams) {
    auto letters = league::slug(name, "team");
    std::erase_if(letters, [](char letter) { return letter < 'a' || letter > 'z'; });
    const auto number = static_cast<std::uint32_t>(found.size() + 1);
    found.push_back(codes.next(letters.empty() ? "team" : letters, number));
  }
  return found;
}

std::string in_small_letters(std::string code) {
  for (auto& letter : code)
    if (letter >= 'A' && letter <= 'Z')
      letter = static_cast<char>(letter - 'A' + 'a');
  return code;
}

std::string padded(std::string_view text, std::size_t width) {
  std::string out{text};
  out.append(out.size() < width ? width - out.size() : 0, ' ');
  return out;
}

} // namespace

std::string match_grid(const std::vector<std::string>& teams, const std::vector<grid_row>& rows) {
  const auto codes = codes_of(teams);
  std::size_t first_width = 0;
  std::size_t width = 0;
  for (const auto& row : rows)
    first_width = std::max(first_width, row.name.size() + 2);
  for (const auto& code : codes)
    width = std::max(width, code.size() + 1);
  const auto line = [&](const std::string& name, const std::vector<std::string>& cells) {
    auto out = padded(name, first_width);
    for (const auto& cell : cells)
      out += padded(cell, width);
    return out.substr(0, out.find_last_not_of(' ') + 1) + '\n';
  };
  auto out = line("", codes);
  for (const auto& row : rows) {
    std::vector<std::string> cells(teams.size(), ".");
    for (const auto match : row.matches) {
      cells[match.home] = codes[match.away];
      cells[match.away] = in_small_letters(codes[match.home]);
    }
    out += line(row.name, cells);
  }
  out += "\nEach cell shows the opponent, in capitals for a home match and in lower case for an "
         "away match.\n";
  for (std::size_t team = 0; team < teams.size(); ++team)
    out += "  " + padded(codes[team], width) + teams[team] + '\n';
  return out;
}

} // namespace touchline::timetable
