#include "league/files/season_reader.hpp"

namespace touchline::league {

tl::expected<season_file, import_error> parse_season(std::string_view json,
                                                     std::string_view file_name,
                                                     const reading_choice& choice) {
  auto contents = read_seasons(json, file_name, choice);
  if (!contents)
    return tl::unexpected{std::move(contents.error())};
  auto& seasons = contents->seasons;
  if (!seasons.front().left_out.empty())
    return tl::unexpected{std::move(seasons.front().left_out.front())};
  if (seasons.size() > 1)
    return tl::unexpected{import_error{
      import_code::too_many, std::string{file_name} + " contains " + std::to_string(seasons.size())
                               + " competitions with their own tables. Use a file with only one."}};
  return std::move(seasons.front());
}

} // namespace touchline::league
