#include "nodes/command_line/commands/upgrade_rehearsal.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_series.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/commands/upgrade_refusals.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/records/directory_copy.hpp"
#include "nodes/records/reading_check.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "nodes/security/command_output.hpp"
#include "nodes/security/storage_keys.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <limits>
#include <span>

namespace touchline::nodes {

namespace {

struct rehearsal {
  reading_check found;
  /// Has the schema and the revisions of the data.
  cluster::ClusterMap map;
  /// What would let more states be compared.
  std::string advice;
};

using rehearsed = tl::expected<rehearsal, std::string>;

/// Ends the check, with a verdict, if `apply` crashes or never returns. The guard logs the record.
class replay_watch {
public:
  /// `scratch` is removed in that case.
  replay_watch(const actors::runtime_options& options, std::filesystem::path scratch)
    : guard_{actors::handler_guard::create({}, options)},
      scratch_{std::move(scratch)} {}

private:
  void look() const {
    if (std::ranges::none_of(guard_->look(), &actors::slow_call::is_abandoned)
        && !guard_->has_logged_crash())
      return;
    std::error_code ignored;
    if (!scratch_.empty())
      std::filesystem::remove_all(scratch_, ignored);
    std::_Exit(print_upgrade_verdict(false));
  }

  const std::shared_ptr<actors::handler_guard> guard_;
  const std::filesystem::path scratch_;
  periodic_thread thread_{std::chrono::milliseconds{100}, [this] { look(); }};
};

reading_check empty_check(const rehearsal_options& how) {
  return how.lists_all ? reading_check{std::numeric_limits<size_t>::max()} : reading_check{};
}

// -- a data directory or a cluster ----------------------------------------------------------------

tl::expected<cluster::ClusterMap, std::string> map_of_running(common_options options) {
  if (!options.connect)
    options.connect = find_door(options.config);
  cluster::Request question;
  question.set_map(true);
  return connect_for_command(options)
    .and_then([&](const auto& access) { return access->ask(question); })
    .map([](const cluster::Reply& reply) { return reply.map(); })
    .map_error([](const refusal& why) { return why.text.text(); });
}

rehearsed rehearse_directory(common_options options, std::optional<connection> running,
                             const rehearsal_options& how) {
  std::unique_ptr<directory_copy> copy;
  std::string why_not_copied;
  if (!options.connect) {
    if (auto there = check_stored(options.config); !there)
      return tl::unexpected{there.error()};
    // A process that works on the directory, and lets others in, is asked instead.
    auto beside = options.config.data_directory;
    beside += ".upgrade-check";
    auto made
      = load_storage_keys(options.config.encryption)
          .map_error([](const key_error& why) { return why.text; })
          .and_then([&](const storage::store_keys& keys) {
            return directory_copy::make(options.config.data_directory, beside, keys,
                                        ". To check a running cluster, use --connect HOST:PORT.");
          });
    if (!made && running) {
      options.connect = std::move(running);
      why_not_copied = ' ' + made.error();
    } else if (!made && !find_door(options.config)) {
      return tl::unexpected{made.error()};
    }
    if (made) {
      copy = std::move(*made);
      options.config.data_directory = copy->path();
    }
  }
  const auto store = open_records(options, expected_reads::all_records);
  if (!store)
    return tl::unexpected{store.error() + why_not_copied};
  auto map = copy ? cluster::stored_map(**store) : map_of_running(options);
  if (!map)
    return tl::unexpected{map.error()};
  const replay_watch watch{options.config.runtime, copy ? copy->path() : ""};
  return check_reading(**store, empty_check(how)).map([&](reading_check found) {
    return rehearsal{std::move(found), std::move(*map),
                     "Run `snapshot` in the shell first, or use --backup with --previous."};
  });
}

// -- backups --------------------------------------------------------------------------------------

std::string shell_word(const std::string& text) {
  std::string out = "'";
  for (const auto x : text)
    out += x == '\'' ? R"('\'')" : std::string{x};
  return out + '\'';
}

/// A restore writes a snapshot of every entity, as the restoring program computes it.
tl::expected<reading_check, std::string> compare_with_previous(const rehearsal_options& how,
                                                               const common_options& options) {
  constexpr int64_t restore_timeout_ms = int64_t{24} * 60 * 60'000;
  constexpr size_t max_output_bytes = size_t{16} << 20U;
  const temporary_folder scratch{"upgrade-check"};
  if (scratch.path().empty())
    return tl::unexpected{
      std::string{"Cannot create a temporary directory. Set TMPDIR to a writable directory."}};
  common_options restored;
  restored.config.data_directory = scratch.path() / "data";
  auto command
    = fmt::format("{} restore {} --accept-problems --data-dir {}", shell_word(how.previous),
                  shell_word(how.backups), shell_word(restored.config.data_directory.string()));
  if (!how.key_file.empty())
    command += " --key " + shell_word(how.key_file);
  return command_output(command, ".", restore_timeout_ms, max_output_bytes)
    .map_error(
      [&how](const std::string& why) { return "The restore by " + how.previous + ' ' + why + '.'; })
    .and_then([&](const std::string&) { return open_records(restored); })
    .and_then([&](const auto& store) {
      const replay_watch watch{options.config.runtime, scratch.path()};
      return check_reading(*store, empty_check(how));
    });
}

/// Backups hold no map. Their cluster has used at most the revision of the version that made them.
cluster::ClusterMap map_of_backups(const std::vector<stored_backup>& all) {
  cluster::ClusterMap map;
  map.set_schema(schema_of(all));
  map.set_revision(revision_of_version(all.back().head.version()));
  map.set_runtime_revision(current_runtime_revision);
  return map;
}

rehearsed rehearse_backups(const common_options& options, const rehearsal_options& how) {
  optional_key key;
  if (!how.key_file.empty()) {
    const auto read = backup_key::read(how.key_file);
    if (!read)
      return tl::unexpected{read.error()};
    key = *read;
  }
  const auto place = backup_place::open(how.backups, {});
  const auto series
    = place.and_then([&key](const auto& x) { return read_complete_series(*x, key); });
  if (!series)
    return tl::unexpected{series.error().text};
  const auto& all = series->usable;
  if (all.empty())
    return tl::unexpected{"There are no backups in " + how.backups + '.'};
  const auto with_schema = [&all](reading_check found) {
    return rehearsal{std::move(found), map_of_backups(all),
                     "Backups hold no states. Add --previous with the program that made them."};
  };
  if (!how.previous.empty())
    return compare_with_previous(how, options).map(with_schema);
  if (const auto there = (*place)->download(all); !there)
    return tl::unexpected{there.error().text};
  const replay_watch watch{options.config.runtime, {}};
  return check_reading(all, key, empty_check(how)).map(with_schema);
}

// -- the report -----------------------------------------------------------------------------------

void print_unlisted(uint64_t count, size_t listed) {
  if (count > listed)
    std::cout << "  and " << count - listed << " more; --all lists them\n";
}

void print_records(const reading_check& x) {
  std::cout << "Records: " << x.records << " in " << counted(x.entities, "entity", "entities")
            << ", "
            << (x.unreadable == 0 ? "all readable" : std::to_string(x.unreadable) + " unreadable")
            << ".\n";
  for (const auto& problem : x.problems)
    std::cout << "  " << problem << '\n';
  print_unlisted(x.unreadable, x.problems.size());
  if (x.workflows > 0)
    std::cout << "Open workflows: " << x.workflows << " replayed.\n";
}

/// False if the program would misread the data.
bool print_fields(const std::string& schema) {
  if (schema.empty()) {
    std::cout << "Fields: not checked, because the data were written before Touchline 0.4.\n";
    return true;
  }
  const auto changes = cluster::compare_with_stored_schema(schema);
  std::cout << "Fields: "
            << (changes.breaking.empty() ? "compatible"
                                         : counted(changes.breaking.size(), "breaking change"))
            << ".\n";
  for (const auto& change : changes.breaking)
    std::cout << "  " << change << '\n';
  for (const auto& change : changes.notable)
    std::cout << "  warning: " << change << ", which can break HTTP clients\n";
  return changes.breaking.empty();
}

/// False if the upgrade would stop something that works now.
bool print_refusals(const rehearsal& result, bool lists_all) {
  constexpr size_t usually_listed = 5;
  const auto found = find_upgrade_refusals(result.map, result.found.workflows);
  std::cout << "During the upgrade: "
            << (found.faults.empty() ? "everything that works now keeps working"
                                     : counted(found.faults.size(), "problem"))
            << ".\n";
  for (const auto& fault : found.faults)
    std::cout << "  " << fault << '\n';
  if (const auto& all = found.additions; !all.empty()) {
    std::cout << "Refused until `upgrade finish`: " << counted(all.size(), "addition") << ".\n";
    const auto listed = lists_all ? all.size() : std::min(all.size(), usually_listed);
    for (const auto& addition : std::span{all}.first(listed))
      std::cout << "  " << addition << '\n';
    print_unlisted(all.size(), listed);
  }
  return found.faults.empty();
}

void print_states(const rehearsal& result) {
  const auto& x = result.found;
  std::cout << "States: " << x.compared << " compared, " << x.changed << " would change.\n";
  for (const auto& change : x.changes) {
    std::vector<std::string> fields;
    for (const auto& [field, values] : change.fields)
      fields.push_back(values.empty() ? field : fmt::format("{} ({})", field, values));
    std::cout << fmt::format("  {} at record {}: {}\n", change.address, change.position,
                             fmt::join(fields, ", "));
  }
  print_unlisted(x.changed, x.changes.size());
  if (x.changed > x.changes.size())
    for (const auto& [field, count] : x.changed_fields)
      std::cout << "  " << field << " in " << counted(count, "entity", "entities") << '\n';
  if (const auto rest = x.entities - x.compared + x.partly_compared; rest > x.unreadable)
    std::cout << "  Records after the last snapshot were not compared in "
              << counted(rest, "entity", "entities") << ". " << result.advice << '\n';
}

} // namespace

std::optional<bool> rehearse_upgrade(common_options options, std::optional<connection> running,
                                     const rehearsal_options& how) {
  const auto result = how.backups.empty()
                        ? rehearse_directory(std::move(options), std::move(running), how)
                        : rehearse_backups(options, how);
  if (!result) {
    fail(result.error());
    return std::nullopt;
  }
  print_records(result->found);
  const auto has_same_fields = print_fields(result->map.schema());
  print_states(*result);
  const auto keeps_working = print_refusals(*result, how.lists_all);
  return has_same_fields && keeps_working && result->found.unreadable == 0;
}

int print_upgrade_verdict(bool is_fine) {
  std::cout << this_program().title << ' ' << program_version()
            << (is_fine ? " can use this configuration and data.\n"
                        : " cannot use this configuration and data.\n")
            << std::flush;
  return is_fine ? 0 : 1;
}

} // namespace touchline::nodes
