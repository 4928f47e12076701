#include "server/imports/season_files.hpp"

#include "server/imports/import_options.hpp"

#include <fstream>
#include <iterator>

namespace touchline::server {

tl::expected<std::string, std::string> read_season_bytes(const std::filesystem::path& file) {
  auto name = file.string();
  std::error_code failed;
  auto status = std::filesystem::status(file, failed);
  if (!std::filesystem::exists(status))
    return tl::unexpected{"The file " + name + " does not exist."};
  if (!std::filesystem::is_regular_file(status))
    return tl::unexpected{name + " is not a regular file. Specify a file that contains a season."};
  auto bytes = std::filesystem::file_size(file, failed);
  if (auto refused = league::refuse_size(failed ? 0 : bytes, name))
    return tl::unexpected{refused->message};
  std::ifstream in{file, std::ios::binary};
  std::string text{std::istreambuf_iterator<char>{in}, {}};
  if (!in.good() && !in.eof())
    return tl::unexpected{name + " cannot be read. Check its permissions."};
  return text;
}

tl::expected<league::file_contents, std::string> read_season_file(
  const std::filesystem::path& file, const league::reading_choice& choice) {
  const auto bytes = read_season_bytes(file);
  if (!bytes)
    return tl::unexpected{bytes.error()};
  league::interpretation how{choice};
  auto contents = league::read_seasons(*bytes, file.string(), how);
  if (const auto& open = how.questions(); !open.empty())
    return tl::unexpected{file.filename().string() + ": " + open.front().text + ' '
                          + how_to_answer(open.front(), false)};
  if (!contents)
    return tl::unexpected{contents.error().message};
  if (auto wrong = how.mistake())
    return tl::unexpected{std::move(*wrong)};
  return std::move(*contents);
}

} // namespace touchline::server
