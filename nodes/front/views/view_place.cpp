#include "nodes/front/views/view_place.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "storage/data_directory.hpp"

#include <spdlog/spdlog.h>

#include <filesystem>

namespace touchline::nodes {

view_place::view_place(const storage::store& node, const storage::lmdb_options& node_options)
  : node_{node} {
  options_.path = node_options.path / storage::views_folder;
  options_.keys.current = node_options.keys.current;
  options_.verify = node_options.verify;
}

bool view_place::may_keep() const {
  return !has_runtime_0_4(declared_revisions(current_revision()))
         || node_.meta(storage::revision_row).value_or(std::nullopt).has_value();
}

bool view_place::has_file() const {
  std::error_code ignored;
  return std::filesystem::exists(options_.path / "data.mdb", ignored);
}

uint64_t view_place::free_bytes() const {
  std::error_code ignored;
  return std::filesystem::space(options_.path.parent_path(), ignored).available;
}

void view_place::remove() const {
  std::error_code ignored;
  std::filesystem::remove_all(options_.path, ignored);
}

storage::result<std::unique_ptr<storage::store>> view_place::open() const {
  // A data directory that has been removed must not come back with only the views in it.
  if (std::error_code ignored; !std::filesystem::exists(options_.path.parent_path(), ignored))
    return tl::unexpected{storage::system_error(ENOENT, "create", options_.path)};
  const bool is_kept = may_keep();
  if (is_kept && has_file()) {
    auto saved = storage::lmdb_store::open(options_);
    if (saved && (*saved)->key_id() == options_.keys.current_id())
      return std::move(*saved);
    spdlog::warn("rebuilding the views in {}, which cannot be used: {}", options_.path.string(),
                 saved ? "they are not encrypted" : to_string(saved.error().code));
  }
  remove();
  auto empty = storage::lmdb_store::open(options_);
  if (!empty || !is_kept)
    remove();
  if (!empty)
    return tl::unexpected{std::move(empty.error())};
  return std::move(*empty);
}

} // namespace touchline::nodes
