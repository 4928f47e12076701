#include "nodes/backup/backup_configuration.hpp"

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/merge_old.hpp"
#include "nodes/backup/places/bucket_settings.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/configuration/settings_section.hpp"

#include <utility>

namespace touchline::nodes {

std::optional<backup_configuration> read_backup(settings_file& file, std::uint32_t node) {
  if (!file.settings().contains("backup"))
    return std::nullopt;
  constexpr std::int64_t a_minute_ms = 60'000;
  constexpr std::int64_t a_month_ms = std::int64_t{31} * 24 * 60 * a_minute_ms;
  auto from = settings_section::of_file(file, "backup");
  backup_configuration out;
  out.folder = from.text("folder");
  if (!is_bucket(out.folder) && !from.refused("folder"))
    out.folder = file.absolute(out.folder).string();
  out.folder = with_node_id(std::move(out.folder), node);
  from.optional_time("every", a_minute_ms / 60, a_month_ms, out.every_ms);
  from.optional_number("keep", 1, static_cast<std::int64_t>(max_backups) / 4, out.keep);
  from.optional_number("expire-after-days", 0, max_expiry_days, out.expire_after_days);
  from.optional_path("key", out.key);
  out.key = with_node_id(out.key.string(), node);
  from.refuse_others();
  // The section is gone if it consisted only of unknown variables.
  if (!file.settings().contains("backup"))
    return std::nullopt;
  return out;
}

} // namespace touchline::nodes
