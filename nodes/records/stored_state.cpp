#include "nodes/records/stored_state.hpp"

#include "nodes/records/state_replay.hpp"
#include "nodes/security/fallback_socket.hpp"

namespace touchline::nodes {

tl::expected<void, std::string> check_stored(const configuration& config) {
  std::error_code failed;
  if (std::filesystem::exists(config.data_directory / "data.mdb", failed)
      || find_hidden_server(config.data_directory))
    return {};
  if (failed == std::errc::permission_denied)
    return tl::unexpected{"The data directory " + config.data_directory.string()
                          + " cannot be read: " + failed.message()
                          + ". Run the command as the directory's owner."};
  return tl::unexpected{"There is no data in " + config.data_directory.string()
                        + ". Specify a data directory with --data-dir."};
}

tl::expected<std::string, std::string> read_state(const storage::store& from,
                                                  const std::string& address) {
  auto replay = state_replay::begin(from, address);
  if (!replay)
    return tl::unexpected{replay.error().text};
  if (const auto done = (*replay)->finish(); !done)
    return tl::unexpected{done.error().text};
  return (*replay)->state().save();
}

tl::expected<std::vector<std::string>, std::string> addresses_with(const storage::store& from,
                                                                   const std::string& prefix) {
  constexpr size_t page = 1'000;
  std::vector<std::string> out;
  for (;;) {
    auto found = from.addresses(prefix, out.empty() ? std::string{} : out.back(), page);
    if (!found)
      return tl::unexpected{found.error().text + '.'};
    out.insert(out.end(), found->begin(), found->end());
    if (found->size() < page)
      return out;
  }
}

} // namespace touchline::nodes
