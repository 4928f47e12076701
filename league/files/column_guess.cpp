#include "league/files/column_guess.hpp"

#include "league/file_text.hpp"
#include "league/files/written_score.hpp"
#include "league/listed_words.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace touchline::league {

namespace {

// So many columns, and filled cells of each, are looked at.
constexpr std::size_t sampled_columns = 64;
constexpr std::size_t sampled_cells = 40;

enum class content : std::uint8_t { nothing, score, number, time, day, pairing, name };

content content_of(std::string_view text, int first_year) {
  if (read_goals(text))
    return content::number;
  if (read_kick_off(text) && !read_written_day(text, 0))
    return content::time;
  if (const auto read = read_written_score(text))
    return read->full_time ? content::score : content::nothing;
  if (read_written_day(text, first_year))
    return content::day;
  return split_pairing(text)  ? content::pairing
         : whole_number(text) ? content::nothing
                              : content::name;
}

// What most cells of each column hold. Times among scores are those of matches to come.
std::vector<content> contents_of(std::span<const table_row> rows, int first_year) {
  std::vector<content> out;
  for (std::size_t i = 0; i < sampled_columns; ++i) {
    std::map<content, std::size_t> counts{{content::nothing, 0}};
    std::size_t seen = 0;
    for (auto row = rows.begin(); row != rows.end() && seen < sampled_cells; ++row) {
      if (row->cells.size() < 2 || row->at(i).empty())
        continue;
      ++seen;
      if (const auto kind = content_of(row->at(i), first_year); kind != content::nothing)
        ++counts[kind];
    }
    const auto most = std::ranges::max_element(counts, {}, [](auto& x) { return x.second; })->first;
    out.push_back(most == content::time && counts.contains(content::score) ? content::score : most);
  }
  return out;
}

bool may_head_goals(std::string_view heading) {
  constexpr auto words = std::to_array<std::string_view>(
    {"goals", "for", "against", "f", "a", "h", "gf", "ga", "buts", "goles", "gol", "gols", "res"});
  return name_words(heading).empty() || std::ranges::count(words, slug(heading, "")) > 0
         || find_columns({0, {std::string{heading}}}).contains(column::score);
}

std::vector<phrase> names_of(const table_row& headings, const std::vector<std::size_t>& places) {
  std::vector<phrase> out;
  for (const auto place : places)
    if (headings.at(place).empty())
      out.push_back(phrase("file.column", "column {number}", {{"number", place + 1}}));
    else
      out.push_back(phrase("file.column-with-heading", "column {number} ({heading})",
                           {{"number", place + 1}, {"heading", in_quotes(headings.at(place))}}));
  return out;
}

} // namespace

std::optional<int> read_goals(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    constexpr std::string_view wide = "\xef\xbc"; // U+FF10 to U+FF19, digits as wide as ideographs
    if (text.substr(i, 2) == wide && i + 2 < text.size()) {
      plain += static_cast<char>('0' + (static_cast<unsigned char>(text[i + 2]) - 0x90));
      i += 2;
    } else {
      plain += text[i] == ',' ? '.' : text[i];
    }
  }
  double value = 0;
  const auto [end, failed] = std::from_chars(plain.data(), plain.data() + plain.size(), value);
  const auto goals = static_cast<int>(std::clamp(value, -1.0, 1000.0));
  if (failed != std::errc{} || end != plain.data() + plain.size() || value != goals || goals < 0
      || goals > max_goals)
    return std::nullopt;
  return goals;
}

std::optional<std::pair<std::string_view, std::string_view>> split_pairing(std::string_view text) {
  constexpr auto signs = std::to_array<std::string_view>(
    {" - ", " \u2013 ", " \u2014 ", " vs. ", " vs ", " v. ", " v ", " : ", " gegen ", " VS ",
     " Vs ", " VS. ", " Vs. ", " V ", " x "});
  for (const auto sign : signs)
    if (const auto at = text.find(sign); at != std::string_view::npos)
      return std::pair{trimmed(text.substr(0, at)), trimmed(text.substr(at + sign.size()))};
  return std::nullopt;
}

std::optional<written_time> read_kick_off(std::string_view text) {
  constexpr int earliest = 8;
  constexpr int half_past = 30;
  constexpr int step = 5;
  if (text.find_first_of(":hHmM") == std::string_view::npos
      || text.find_first_of("-(") != std::string_view::npos)
    return std::nullopt;
  const auto time = read_written_time(text);
  const auto is_usual
    = time && time->minute % step == 0 && (time->hour >= earliest || time->minute >= half_past);
  return is_usual ? time : std::nullopt;
}

std::optional<phrase> guess_score_columns(const table_row& headings,
                                          std::span<const table_row> rows, column_places& columns) {
  if (columns.contains(column::home_goals) && columns.contains(column::away_goals))
    return std::nullopt;
  const auto contents = contents_of(rows, 0);
  if (const auto known = columns.find(column::score);
      known != columns.end()
      && (known->second >= contents.size() || contents[known->second] != content::number))
    return std::nullopt;
  const auto is_free = [&columns](std::size_t place) {
    return std::ranges::none_of(columns, [place](const auto& x) {
      return x.second == place && x.first != column::score && x.first != column::home_goals
             && x.first != column::away_goals;
    });
  };
  std::vector<std::size_t> doubtful;
  for (const auto kind : {content::score, content::number}) {
    const std::size_t needed = kind == content::score ? 1 : 2;
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < contents.size(); ++i)
      if (contents[i] == kind && is_free(i))
        places.push_back(i);
    if (doubtful.empty() && places.size() >= needed)
      doubtful = places;
    // A first column without a heading numbers the rows.
    std::erase_if(places, [&](std::size_t i) { return i == 0 || !may_head_goals(headings.at(i)); });
    if (places.size() != needed)
      continue;
    if (kind == content::score) {
      columns[column::score] = places[0];
    } else {
      if (columns.contains(column::home) && columns.contains(column::away)
          && columns[column::away] < columns[column::home])
        std::swap(places[0], places[1]);
      columns[column::home_goals] = places[0];
      columns[column::away_goals] = places[1];
    }
    return phrase("file.score-columns", "The scores are taken from {columns, list}.",
                  {{"columns", names_of(headings, places)}});
  }
  if (doubtful.empty())
    return std::nullopt;
  return phrase("file.no-score-columns",
                "No results are imported, but {columns, list} may contain them. Give the column "
                "the heading 'score', or use two columns headed 'home_goals' and 'away_goals'.",
                {{"columns", names_of(headings, doubtful)}});
}

std::optional<phrase> guess_day_column(const table_row& headings, std::span<const table_row> rows,
                                       int first_year, column_places& columns) {
  const auto contents = contents_of(rows, first_year);
  // "Day" may be the day of the week, and a kick-off stands in for a day that has no heading.
  if (const auto known = columns.find(column::date);
      known != columns.end()
      && (known->second >= contents.size() || contents[known->second] == content::day))
    return std::nullopt;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < contents.size(); ++i) {
    // A number of spectators is a day too, as spreadsheets count them.
    const auto is_number
      = [i](const table_row& row) { return whole_number(row.at(i)).has_value(); };
    const auto is_of_entry = std::ranges::any_of(name_words(headings.at(i)), [](auto& word) {
      return is_listed(" updated modified changed created entered submitted reported timestamp "
                       "geandert stand zeitstempel ",
                       word);
    });
    if (contents[i] == content::day && !is_of_entry && std::ranges::none_of(rows, is_number)
        && std::ranges::none_of(columns, [i](const auto& x) { return x.second == i; }))
      places.push_back(i);
  }
  if (places.size() != 1)
    return std::nullopt;
  columns[column::date] = places.front();
  return phrase("file.date-column", "The dates are taken from {columns, list}.",
                {{"columns", names_of(headings, places)}});
}

std::optional<table_row> guess_headings(std::span<const table_row> rows, int first_year) {
  const auto contents = contents_of(rows, first_year);
  std::map<content, std::vector<std::size_t>> places;
  for (std::size_t i = 0; i < contents.size(); ++i)
    places[contents[i]].push_back(i);
  const auto& days = places[content::day];
  const auto& names = places[content::name];
  const auto& pairings = places[content::pairing];
  if (days.size() != 1 || names.size() + 2 * pairings.size() != 2)
    return std::nullopt;
  // Headings that nobody knows may say that the visitors stand first.
  const auto last = names.empty() ? pairings[0] : names[1];
  const auto first = std::ranges::find_if(rows, [&](auto& x) { return !x.at(last).empty(); });
  if (!read_written_day(first->at(days[0]), first_year))
    return std::nullopt;
  table_row headings{0, std::vector<std::string>(contents.size())};
  headings.cells[days[0]] = "date";
  headings.cells[last] = names.empty() ? "match" : "away";
  if (!names.empty())
    headings.cells[names[0]] = "home";
  if (const auto& times = places[content::time]; times.size() == 1)
    headings.cells[times[0]] = "time";
  return headings;
}

} // namespace touchline::league
