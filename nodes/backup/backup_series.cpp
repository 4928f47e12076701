#include "nodes/backup/backup_series.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/application/application_name.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/records/flow_text.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

/// A merge by another process changes the files while they are read.
constexpr int max_series_readings = 3;

/// The number at the start of a file's name; the highest possible if it was renamed and has none.
std::uint32_t number_in_name(const std::string& name) {
  auto out = std::numeric_limits<std::uint32_t>::max();
  std::from_chars(name.data(), name.data() + name.size(), out);
  return out;
}

bool is_merged(const stored_backup& x) {
  return x.head.since() != 0;
}

backup_result<stored_backup> open_backup(backup_place& place, const listed_backup& x,
                                         const optional_key& key) {
  auto file = place.index_file(x);
  if (!file)
    return tl::unexpected{file.error()};
  stored_backup out{std::move(*file), place.name_of(x.name), x.bytes};
  if (auto read = read_backup_head(out, key); !read)
    return backup_failure(read.error(), backup_error::kind::unreadable_file);
  if (auto foreign = check_application_name(out.head.application(), "The backup " + out.name))
    return backup_failure(std::move(*foreign), backup_error::kind::other_application);
  return out;
}

/// Why `x` does not continue `before`; empty if it does.
std::string why_not_next(const std::string& place, const std::vector<stored_backup>& before,
                         const stored_backup& x) {
  const auto next = before.empty() ? 1 : before.back().head.number() + 1;
  const auto first = is_merged(x) ? x.head.since() : x.head.number();
  if (!before.empty() && (x.head.series() != before.back().head.series() || first < next))
    return "The backups " + before.back().file.filename().string() + " and "
           + x.file.filename().string() + " in " + place
           + " belong to different series. Move one of the series elsewhere.";
  if (first != next)
    return "Backup " + std::to_string(next) + " is missing from " + place
           + ", and later backups depend on it. Put it back, or use a new folder for new backups.";
  return {};
}

/// `files` are sorted, the newest first, so that nothing older than the last merge is read.
backup_result<backup_series> series_of(backup_place& place, const std::vector<listed_backup>& files,
                                       const optional_key& key) {
  backup_series out;
  std::vector<stored_backup> found;
  std::optional<std::uint32_t> merged_up_to;
  auto first_unreadable = std::numeric_limits<std::uint32_t>::max();
  for (const auto& file : files) {
    if (merged_up_to && number_in_name(file.name) <= *merged_up_to) {
      out.leftovers.push_back(file);
    } else if (auto x = open_backup(place, file, key)) {
      if (is_merged(*x))
        merged_up_to = std::max(merged_up_to.value_or(0), x->head.number());
      found.push_back(std::move(*x));
    } else if (x.error().cause == backup_error::kind::unreadable_file) {
      first_unreadable = number_in_name(file.name);
      out.problem = x.error().text;
    } else {
      return tl::unexpected{x.error()};
    }
  }
  std::ranges::reverse(out.leftovers);
  std::ranges::stable_sort(found, {}, [](const stored_backup& x) { return x.head.number(); });
  for (auto& x : found) {
    const auto number = x.head.number();
    if (merged_up_to && (number < *merged_up_to || (number == *merged_up_to && !is_merged(x))))
      continue;
    if (auto why = why_not_next(place.name(), out.usable, x); !why.empty()) {
      if (number < first_unreadable)
        out.problem = std::move(why);
      break;
    }
    out.usable.push_back(std::move(x));
  }
  judge_dates(out.usable, actors::system_clock().now_ms());
  const auto known = std::ranges::find_if(out.usable.rbegin(), out.usable.rend(),
                                          [](const auto& x) { return x.time_ms.has_value(); });
  if (!out.problem.empty() && known != out.usable.rend())
    out.problem += " To restore up to backup " + std::to_string(known->head.number())
                   + ", use --at \"" + time_text(known->until_ms) + "\".";
  return out;
}

backup_result<std::vector<listed_backup>> newest_first(backup_place& place) {
  auto out = place.list(backup_extension);
  // A merged backup has the number of the last one that it replaces, and a name that sorts later.
  if (out)
    std::ranges::sort(*out, std::greater{}, [](const listed_backup& x) {
      return std::pair{number_in_name(x.name), std::string_view{x.name}};
    });
  return out;
}

} // namespace

backup_result<backup_series> read_series(backup_place& place, const optional_key& key) {
  auto files = newest_first(place);
  for (int readings = 1; files; ++readings) {
    auto out = series_of(place, *files, key);
    if (!out || out->problem.empty() || readings == max_series_readings)
      return out;
    const auto before = std::exchange(files, newest_first(place));
    if (files && *files == *before)
      return out;
  }
  return tl::unexpected{files.error()};
}

backup_result<backup_series> read_complete_series(backup_place& place, const optional_key& key) {
  auto out = read_series(place, key);
  if (out && !out->problem.empty())
    return backup_failure(out->problem);
  return out;
}

backup_result<backup_series> begin_next_backup(backup_place& place, const optional_key& key) {
  // Taking a local folder changes modes and owners, and deletes unfinished files.
  if (place.is_local())
    if (const auto files = newest_first(place); files && !files->empty())
      if (const auto newest = open_backup(place, files->front(), key);
          !newest && newest.error().cause == backup_error::kind::other_application)
        return tl::unexpected{newest.error()};
  if (auto begun = place.begin_writing(); !begun)
    return tl::unexpected{begun.error()};
  return read_complete_series(place, key);
}

backup_result<void> remove_leftovers(backup_place& place, const backup_series& series,
                                     const optional_key& key) {
  backup_result<void> out;
  for (const auto& file : series.leftovers) {
    const auto& merged = series.usable.front();
    const auto x = open_backup(place, file, key);
    if (!x && x.error().cause != backup_error::kind::unreadable_file)
      return tl::unexpected{x.error()};
    if (!x || x->head.series() != merged.head.series() || x->head.number() > merged.head.number())
      out = backup_failure(
        place.name_of(file.name)
        + " cannot be read or belongs to a different series of backups. Move it elsewhere.");
    // After one refusal the others would be refused too.
    else if (auto removed = place.remove(file.name); !removed)
      return removed;
  }
  return out;
}

} // namespace touchline::nodes
