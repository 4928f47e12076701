#include "nodes/records/stored_state.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/security/fallback_socket.hpp"
#include "touchline/entity_access.hpp"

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
  return stored_entities{from}.state_bytes(address).map_error(
    [](const refusal& why) { return why.text.text(); });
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

namespace touchline {

tl::expected<std::string, refusal> stored_entities::state_bytes(const std::string& address) const {
  const auto replay = nodes::state_replay::begin(*store_, address);
  if (!replay)
    return tl::unexpected{replay.error()};
  return (*replay)->finish().map([&replay] { return (*replay)->state().save(); });
}

tl::expected<uint64_t, refusal> stored_entities::last_position(const std::string& address) const {
  return store_->last_position(address).map_error(actors::to_refusal);
}

tl::expected<std::vector<std::string>, refusal> stored_entities::addresses(
  const std::string& prefix) const {
  return nodes::addresses_with(*store_, prefix).map_error([](std::string why) {
    return refusal{UNAVAILABLE, std::move(why)};
  });
}

tl::expected<std::vector<std::string>, refusal> stored_entities::addresses(
  const std::string& prefix, const std::string& after, size_t limit) const {
  return store_->addresses(prefix, after, limit).map_error(actors::to_refusal);
}

tl::expected<std::vector<std::string>, refusal> stored_entities::addresses_of_tenant(
  const std::string& tenant) const {
  return nodes::addresses_of_tenant(*store_, tenant).map_error(actors::to_refusal);
}

} // namespace touchline
