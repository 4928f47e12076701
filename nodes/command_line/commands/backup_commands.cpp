#include "nodes/command_line/commands/backup_commands.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/backup_series.hpp"
#include "nodes/backup/erasure/backup_purge.hpp"
#include "nodes/backup/erasure/erased_records.hpp"
#include "nodes/backup/erasure/erasure_file.hpp"
#include "nodes/backup/erasure/restored_erasures.hpp"
#include "nodes/backup/merge_old.hpp"
#include "nodes/backup/moment.hpp"
#include "nodes/backup/new_backup.hpp"
#include "nodes/backup/restore/restore_point.hpp"
#include "nodes/backup/restore/restored_directory.hpp"
#include "nodes/backup/restore/restored_key.hpp"
#include "nodes/backup/restore/survivors.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/command_line/commands/copy_source.hpp"
#include "nodes/command_line/commands/tenant_commands.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/security/password_input.hpp"
#include "nodes/security/storage_keys.hpp"
#include "nodes/tenants/restored_state.hpp"
#include "nodes/tenants/tenant_backup.hpp"
#include "nodes/tenants/tenant_beside.hpp"
#include "text/counted.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <iomanip>
#include <iostream>
#include <memory>
#include <utility>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

struct backup_arguments {
  std::string folder;
  std::string key_file;
  std::string moment;
  std::string tenant;
  std::vector<std::string> directories;
  std::string into;
  std::string config_file;
  std::uint32_t node = 0;
  std::int64_t days = 0;
  bool accept_problems = false;
  bool running = false;
  bool is_restored = false;
  bool yes = false;
};

using shared_backup_arguments = std::shared_ptr<backup_arguments>;

tl::expected<optional_key, std::string> find_key(const backup_arguments& args) {
  if (args.key_file.empty())
    return optional_key{};
  return backup_key::read(args.key_file).map([](const backup_key& x) { return optional_key{x}; });
}

/// The backups that a command is about: one at least.
struct some_backups {
  std::unique_ptr<backup_place> place;
  std::vector<stored_backup> all;
  /// Why later backups cannot be used; empty if there are none.
  std::string problem;
};

tl::expected<some_backups, std::string> find_some(const backup_arguments& args,
                                                  const optional_key& key,
                                                  const end_signals& signals) {
  const auto warn_once = [folder = args.folder, has_warned = false]() mutable {
    if (!std::exchange(has_warned, true))
      std::cerr << "Warning: " << delete_marker_warning(folder) << '\n';
  };
  auto place = backup_place::open(
    args.folder, {.stop = [&signals] { return signals.wait(0); }, .on_delete_marker = warn_once});
  if (!place)
    return tl::unexpected{place.error().text};
  auto series = read_series(**place, key);
  if (!series)
    return tl::unexpected{series.error().text};
  if (series->usable.empty() && !series->problem.empty())
    return tl::unexpected{series->problem};
  if (series->usable.empty())
    return tl::unexpected{"There are no backups in " + args.folder + ". Create one with `"
                          + program_name() + " backup " + args.folder + "`."};
  return some_backups{std::move(*place), std::move(series->usable), std::move(series->problem)};
}

tl::expected<std::optional<std::int64_t>, std::string> read_moment(const std::string& option,
                                                                   const std::string& text,
                                                                   bool is_given) {
  if (!is_given)
    return std::nullopt;
  if (const auto moment = parse_moment(text))
    return moment;
  return tl::unexpected{option + " needs a UTC time such as \"2026-12-23 14:30\", not \""
                        + excerpt(text) + "\"."};
}

int end_backup_output() {
  return std::cout.flush() ? 0 : fail("Cannot write to standard output.");
}

// -- backup ---------------------------------------------------------------------------------------

int back_up(const common_options& options, const backup_arguments& args) {
  const end_signals signals;
  const std::function<bool()> stop = [&signals] { return signals.wait(0); };
  auto key = find_key(args);
  if (!key)
    return fail(key.error());
  auto league = open_copy_source(options, stop);
  if (!league)
    return fail(league.error());
  auto place = backup_place::open(args.folder, {.stop = stop});
  if (!place)
    return fail(place.error().text);
  auto earlier = begin_next_backup(**place, *key);
  if (!earlier)
    return fail(earlier.error().text);
  // A new backup is useless after a damaged one. Backups in a bucket would have to be downloaded.
  if ((*place)->is_local())
    if (auto sound = check_checksums(earlier->usable, *key, stop); !sound)
      return fail(sound.error());
  auto made = make_backup(league->source, **place, earlier->usable, *key, stop);
  if (!made)
    return fail(made.error().text);
  const auto& head = made->head;
  const auto is_full = head.number() == 1 || head.is_full_again();
  std::cout << "Backup " << head.number() << " covers everything up to " << time_text(date_of(head))
            << " UTC: " << counted(head.records(), is_full ? "record" : "new record") << ", "
            << (made->file_bytes >> 10U) << " KiB in " << made->name << ".\n";
  if (head.ahead_ms() != 0 || head.behind_ms() != 0)
    std::cout << "The cluster doubts its clock, so this date may be wrong. The backup is complete "
                 "all the same.\n";
  else if (!earlier->usable.empty()
           && is_future_dated(date_of(earlier->usable.back().head), date_of(head)))
    std::cout << "The backup before it has a later date, so a clock is or was wrong. Both backups "
                 "can be restored.\n";
  if (head.is_full_again())
    std::cout << "This is a full backup, because of an erasure. To remove erased people from the "
                 "older backups, run `"
              << program_name() << " backup purge " << args.folder << "`.\n";
  if (head.number() == 1)
    std::cout << "Backups do not contain the key that signs tokens and invitations. To keep those "
                 "valid after a restore, copy identity.key from the data directory.\n";
  return end_backup_output();
}

int list_backups(const backup_arguments& args, output_format format) {
  const end_signals signals;
  auto key = find_key(args);
  if (!key)
    return fail(key.error());
  auto found = find_some(args, *key, signals);
  if (!found)
    return fail(found.error());
  if (format == output_format::json) {
    auto out = nlohmann::json::array();
    for (auto& x : found->all)
      out.push_back({{"number", x.head.number()},
                     {"moment_ms", x.time_ms.value_or(date_of(x.head))},
                     {"wrong_date", !x.time_ms},
                     {"earliest_ms", x.head.earliest_ms()},
                     {"layout", x.head.format()},
                     {"cluster", x.head.cluster()},
                     {"entities", x.head.entities()},
                     {"records", x.head.records()},
                     {"bytes", x.file_bytes},
                     {"file", x.name}});
    std::cout << out.dump(2) << '\n';
  } else {
    std::cout << "Backup  Up to (UTC)                 Records        KiB  File\n";
    for (auto& x : found->all)
      std::cout << std::setw(6) << x.head.number() << "  "
                << time_text(x.time_ms.value_or(date_of(x.head))) << std::setw(12)
                << x.head.records() << std::setw(11) << (x.file_bytes >> 10U) << "  "
                << x.file.filename().string() << (x.time_ms ? "\n" : "  (wrong date)\n");
    if (found->all.front().head.earliest_ms() != 0)
      std::cout << "Older backups have expired. " << restorable_times(found->all) << '\n';
  }
  const auto status = end_backup_output();
  return found->problem.empty() ? status : fail(found->problem);
}

int verify_backups(const backup_arguments& args) {
  const end_signals signals;
  auto key = find_key(args);
  if (!key)
    return fail(key.error());
  auto some = find_some(args, *key, signals);
  if (!some)
    return fail(some.error());
  if (!some->problem.empty())
    return fail(some->problem);
  const auto& all = some->all;
  if (auto there = some->place->download(all); !there)
    return fail(there.error().text);
  // New backups read the indexes, which a restore does not.
  if (auto sound = check_checksums(all, *key, [&signals] { return signals.wait(0); }); !sound)
    return fail(sound.error());
  auto found = check_backups(all, *key, [&signals] { return signals.wait(0); });
  if (!found)
    return fail(found.error());
  if (const auto erasures = erasures_of_folder(*some->place, all, *key); !erasures)
    return fail(erasures.error().text);
  if (const auto wrong = wrong_date_text(all); !wrong.empty())
    return fail("The backups in " + args.folder + " are not damaged. " + wrong);
  std::cout << "Verified " << counted(found->records, "record") << " of "
            << counted(found->entities, "entity", "entities") << " in "
            << counted(all.size(), "backup") << ". " << restorable_times(all) << '\n';
  return end_backup_output();
}

/// Without `before_ms` it keeps `days`, which the backups' own dates measure: the command has no
/// node's clock to tell it that this machine's is wrong. It also deletes the files that an
/// interrupted run left.
backup_result<backup_series> expire_series(backup_place& place,
                                           std::optional<std::int64_t> before_ms, std::int64_t days,
                                           const optional_key& key,
                                           const std::function<bool()>& stop) {
  auto series = begin_next_backup(place, key);
  if (series && !before_ms)
    before_ms = time_of_age(series->usable, days * backup_day_ms);
  if (const auto plan
      = series && before_ms ? plan_expiry(series->usable, *before_ms) : std::nullopt)
    series = merge_old_backups(place, series->usable, *plan, key, stop).and_then([&] {
      return read_complete_series(place, key);
    });
  if (!series || series->leftovers.empty())
    return series;
  const auto& merged = series->usable.front();
  return place.download({merged})
    .and_then([&] { return check_merged_backup(merged, key, stop); })
    .and_then([&] { return remove_leftovers(place, *series, key); })
    .and_then([&] { return series; });
}

int expire_backups(const backup_arguments& args) {
  const end_signals signals;
  const auto before_ms = read_moment("--before", args.moment, args.days == 0);
  if (!before_ms)
    return fail(before_ms.error());
  auto key = find_key(args);
  if (!key)
    return fail(key.error());
  auto some = find_some(args, *key, signals);
  if (!some)
    return fail(some.error());
  if (some->problem.empty() && some->all.back().head.format() == first_backup_layout)
    return fail("The backups in " + args.folder
                + " have the layout of version 0.2.0, which cannot "
                  "expire. Run `"
                + program_name() + " upgrade finish` and make a new backup first.");
  const auto series = expire_series(*some->place, *before_ms, args.days, *key,
                                    [&signals] { return signals.wait(0); });
  if (!series)
    return fail(series.error().text);
  if (series->usable.empty())
    return fail("There are no backups in " + args.folder + " any more.");
  const auto earliest_ms = series->usable.front().head.earliest_ms();
  std::cout << (earliest_ms == some->all.front().head.earliest_ms()
                  ? "No further backups have expired. "
                  : "Older backups have expired. ")
            << restorable_times(series->usable) << '\n';
  // Only if this machine's clock would have let more expire.
  if (args.days > 0 && earliest_ms == some->all.front().head.earliest_ms()
      && plan_expiry(series->usable, actors::system_clock().now_ms() - args.days * backup_day_ms))
    std::cout << "Age is counted up to the newest backup, without the longest gap between two "
                 "backups, in case a clock was wrong. To choose the time yourself, use --before.\n";
  return end_backup_output();
}

/// The erasures of the cluster that the options name. Without such options, a cluster is used only
/// if it is there and made these backups.
tl::expected<std::optional<erasure_list>, std::string> erasures_of_cluster(
  const arguments& common, const common_options& options, const backup_arguments& args,
  const BackupHead& newest, const std::function<bool()>& stop) {
  const auto is_named = args.is_restored || !common.config_file.empty()
                        || !common.data_directory.empty() || !common.connect.empty()
                        || !file_in_environment().empty() || options.config.cluster.has_value();
  const auto league = open_copy_source(options, stop);
  const auto is_related = league && (args.is_restored || league->source.birth == newest.birth());
  if (!is_related && !is_named)
    return std::nullopt;
  if (!league)
    return tl::unexpected{league.error()};
  if (!is_related)
    return tl::unexpected{
      "The backups in " + args.folder
      + " belong to another cluster, whose people may have the same ids. If "
        "this cluster was restored or recovered from that one, add --restored."};
  auto erasures = erasures_of(league->source);
  if (!erasures)
    return tl::unexpected{erasures.error().text};
  return std::move(*erasures);
}

int purge_old_backups(const arguments& common, const backup_arguments& args) {
  const auto options = resolve(common);
  if (!options)
    return 1;
  const end_signals signals;
  const std::function<bool()> stop = [&signals] { return signals.wait(0); };
  const auto key = find_key(args);
  if (!key)
    return fail(key.error());
  const auto some = find_some(args, *key, signals);
  if (!some)
    return fail(some.error());
  const auto asked = erasures_of_cluster(common, *options, args, some->all.back().head, stop);
  if (!asked)
    return fail(asked.error());
  const auto& more = *asked;
  const auto purged = purge_backups(*some->place, more.value_or(erasure_list{}), *key, stop);
  if (!purged)
    return fail(purged.error().text);
  if (purged->erasures == 0)
    std::cout << "No erasures were found, so the backups are unchanged.\n";
  else
    std::cout << "Applied " << counted(purged->erasures, "erasure") << " to "
              << counted(some->all.size(), "backup") << ", now merged into "
              << purged->series.usable.front().name << ". "
              << restorable_times(purged->series.usable)
              << "\nCopies of the backups, exports and downloaded files are not changed.\n";
  if (!more)
    std::cout << "Only the erasures listed in " << args.folder
              << " were used. To include later ones, name the cluster with --config, --data-dir "
                 "or --connect.\n";
  return end_backup_output();
}

// -- restore --------------------------------------------------------------------------------------

int print_problems(const std::vector<std::string>& problems, bool accepted) {
  for (auto& problem : problems)
    std::cout << "  " << problem << '\n';
  std::cout << std::flush;
  return accepted ? 0
                  : fail("The restored data failed the consistency check (see above), so nothing "
                         "was restored. The original data may have had the same problems. "
                         "Use --accept-problems to restore it anyway.");
}

/// Says how a league goes on that has a directory of its own now.
void print_next_steps(const directory_request& where, const restored_league& restored,
                      const std::string& key_note) {
  for (const auto& note : restored.notes)
    std::cout << note << '\n';
  if (!restored.warning.empty())
    std::cout << restored.warning << '\n';
  std::cout << "This directory is now node " << where.node << " of a new cluster with "
            << counted(where.partitions, "partition")
            << ". Other nodes must join with empty data directories. Use a new folder for this "
               "cluster's backups.\n";
  if (!key_note.empty())
    std::cout << key_note << '\n';
}

/// Selects the entities of the tenant that the option names; empty without the option.
std::function<bool(std::string_view)> only_tenant(const std::string& named) {
  if (named.empty())
    return {};
  return [tenant = extension<tenant_rules>().tenant_of(named)](std::string_view address) {
    const auto* context = catalogue_data::context_of_kind(kind_of(address));
    return !(context && context->is_built_in) && policy().tenant_of(address) == tenant;
  };
}

/// The moment that is asked for, if the backups have it. It downloads those that are needed.
tl::expected<restore_point, std::string> find_moment(const backup_arguments& args,
                                                     const some_backups& some,
                                                     const optional_key& key,
                                                     const end_signals& signals) {
  auto point = read_moment("--at", args.moment, !args.moment.empty()).and_then([&](auto moment_ms) {
    return find_restore_point({some.all, some.problem, {}}, args.folder, moment_ms);
  });
  if (!point)
    return point;
  if (const auto changes = cluster::compare_with_stored_schema(schema_of(point->used));
      !changes.breaking.empty())
    return tl::unexpected{cluster::breaking_changes_text(changes, "the backups in " + args.folder)};
  if (auto there = some.place->download(point->used); !there)
    return tl::unexpected{there.error().text};
  const auto unclear = find_unclear_dates(*point, some.all, key, only_tenant(args.tenant),
                                          [&signals] { return signals.wait(0); });
  if (!unclear)
    return tl::unexpected{unclear.error()};
  if (unclear->empty())
    return point;
  if (!args.accept_problems)
    return tl::unexpected{
      *unclear + " Nothing was restored. Choose another time, such as one that `" + program_name()
      + " backup list " + args.folder + "` shows, or add --accept-problems."};
  std::cout << "Warning: " << *unclear << '\n';
  return point;
}

std::uint32_t configured_node_id(const configuration& config) {
  if (config.cluster)
    for (auto& node : config.cluster->nodes)
      if (node.name() == config.node)
        return node.id;
  return 1;
}

/// Prints what is wrong with rebuilt data, and returns 0 if the restore can go on.
int report_rebuild(const restored_league& restored, const restore_point& point,
                   const backup_arguments& args) {
  if (restored.is_empty && restored.league.deleted > 0)
    return fail("The " + extension<tenant_rules>().name() + ' ' + excerpt(args.tenant)
                + " had been deleted by " + point.text
                + ". Use --at to restore it as it was earlier.");
  if (restored.is_empty)
    return fail("The backups in " + args.folder + " contain no records "
                + (args.tenant.empty() ? ""
                                       : "for the " + extension<tenant_rules>().name() + ' '
                                           + excerpt(args.tenant) + ' ')
                + "at or before " + point.text + '.');
  if (const auto count = restored.league.incomplete; count > 0)
    std::cout << "Warning: recent records of " << counted(count, "entity", "entities")
              << " may be missing, because a later deletion erased them before they were backed "
                 "up.\n";
  if (const auto count = restored.league.without_cause;
      count > 0 && !point.used.back().head.has_date_ms())
    std::cout << "Warning: skipped " << counted(count, "record")
              << " whose cause is not in the backups. Versions up to 0.3.0 left records out after "
                 "a clock was wrong. If the cluster still exists, make a new backup and restore "
                 "again.\n";
  return restored.problems.empty() ? 0 : print_problems(restored.problems, args.accept_problems);
}

/// Keeps the erasures of the tenant that the option names, if it is given.
void keep_only_tenant(erasure_list& erasures, const std::string& named) {
  if (!named.empty())
    std::erase_if(erasures, [tenant = extension<tenant_rules>().tenant_of(named)](const auto& x) {
      return x.second.erasure.tenant() != tenant;
    });
}

opened_records open_moment(const restore_point& point, const optional_key& key,
                           const erasure_list& erasures, const std::function<bool()>& stop) {
  return open_erased_backups(point.used, key, point.letters_of, erasures, stop);
}

opened_records open_survivors(const survivors& left, const erasure_list& erasures,
                              const std::function<bool()>& stop) {
  return open_erased([&left]() -> opened_records { return left.records(); }, erasures, stop);
}

/// Sets `point` to the time that is restored, `applied` to the tenant's later erasures, and
/// `listed` to all that the folder lists.
tl::expected<backed_up_tenant, std::string> rebuild_tenant(const backup_arguments& args,
                                                           restore_point& point,
                                                           erasure_list& applied,
                                                           erasure_list& listed) {
  const end_signals signals;
  const auto key = find_key(args);
  if (!key)
    return tl::unexpected{key.error()};
  const auto some = find_some(args, *key, signals);
  auto moment = some.and_then([&](const auto& x) { return find_moment(args, x, *key, signals); });
  if (!moment)
    return tl::unexpected{moment.error()};
  point = std::move(*moment);
  const auto erasures = erasures_of_folder(*some->place, some->all, *key);
  if (!erasures)
    return tl::unexpected{erasures.error().text};
  const std::function<bool()> stop = [&signals] { return signals.wait(0); };
  listed = *erasures;
  applied = erasures_after(*erasures, point.used.back().head, point.moment_ms);
  auto out = read_backed_up_tenant([&] { return open_moment(point, *key, *erasures, stop); },
                                   {.until_ms = point.moment_ms, .stop = stop},
                                   extension<tenant_rules>().tenant_of(args.tenant), applied);
  keep_only_tenant(applied, args.tenant);
  return out;
}

int restore_into_running(const arguments& common, const backup_arguments& args) {
  const auto options = resolve(common);
  if (!options)
    return 1;
  if (const auto stored = check_stored(options->config); !options->connect && !stored)
    return fail(options->why_not_local.empty() ? stored.error() : options->why_not_local);
  restore_point point;
  erasure_list applied;
  erasure_list listed;
  const auto tenant = rebuild_tenant(args, point, applied, listed);
  if (!tenant)
    return fail(tenant.error());
  if (const auto status = report_rebuild(tenant->restored, point, args); status != 0)
    return status;
  if (!applied.empty())
    std::cout << "Applied " << counted(applied.size(), "later erasure")
              << " from the backup folder.\n";
  return load_tenant(*options, tenant->file,
                     {file_source::own_backup, true, args.yes, tenant->webhooks});
}

/// The new directory, which must have no data. The caller chooses its partitions and erasures.
tl::expected<directory_request, std::string> target_of_restore(const common_options& options,
                                                               const arguments& common,
                                                               const backup_arguments& args) {
  const auto keys = load_storage_keys(options.config.encryption);
  if (!keys)
    return tl::unexpected<std::string>{keys.error().text};
  directory_request where;
  where.storage_keys = *keys;
  where.node = args.node != 0 ? args.node : configured_node_id(options.config);
  where.directory = options.config.data_directory;
  if (const auto* own = options.config.cluster ? options.config.cluster->find(where.node) : nullptr;
      own && common.data_directory.empty())
    where.directory = own->data_directory;
  where.accept_problems = args.accept_problems;
  return check_vacant(where.directory).map([&where] { return std::move(where); });
}

auto amendment_of(bool is_from_backup, revocation_source later = {}) {
  return [is_from_backup, later = std::move(later)](storage::store& records) {
    return amend_restored_state(
      records, {.now_ms = actors::system_clock().now_ms(), .is_from_backup = is_from_backup},
      later);
  };
}

/// Empty if everything is restored. Its arguments must outlive it.
revocation_source later_revocations(const backup_arguments& args, const some_backups& some,
                                    const optional_key& key) {
  if (args.moment.empty())
    return {};
  return [&some, &key]() -> revoked_tokens {
    if (const auto there = some.place->download(some.all); !there)
      return tl::unexpected{there.error().text};
    return read_revoked_tokens(some.all, key);
  };
}

void print_restored(const restored_league& restored, const restore_point& point,
                    const directory_request& where) {
  std::cout << "Restored " << counted(restored.league.records, "record") << " of "
            << counted(restored.league.entities, "entity", "entities") << ", as of " << point.text
            << ", into " << where.directory.string()
            << (restored.problems.empty() ? ". The consistency check passed.\n" : ".\n");
}

int restore_beside(const common_options& options, directory_request where,
                   const backup_arguments& args) {
  const auto others = survivors::open({args.directories.begin(), args.directories.end()},
                                      where.directory, where.storage_keys);
  const auto known = others.and_then([](const auto& x) { return x->erasures(); });
  if (!known)
    return fail(known.error());
  restore_point point;
  erasure_list later;
  const auto tenant = rebuild_tenant(args, point, later, where.erasures);
  if (!tenant)
    return fail(tenant.error());
  if (const auto status = report_rebuild(tenant->restored, point, args); status != 0)
    return status;
  add_erasures(where.erasures, *known);
  // The other directories may be older than any of the erasures.
  where.applied = where.erasures;
  where.key = (*others)->key();
  where.partitions = (*others)->partitions();
  const auto key_note = signing_key_note(where);
  const end_signals signals;
  const auto restored = restore_tenant_beside(*tenant, **others, where, options.config,
                                              [&signals] { return signals.wait(0); });
  if (!restored)
    return fail(restored.error());
  if (const auto status = report_rebuild(*restored, point, args); status != 0)
    return status;
  print_restored(*restored, point, where);
  if (!where.applied.empty())
    std::cout << "Applied " << counted(where.applied.size(), "erasure") << ".\n";
  std::cout << "The users of the restored " << extension<tenant_rules>().name()
            << " must sign in again.\n";
  print_next_steps(where, *restored, key_note);
  return end_backup_output();
}

int restore(const common_options& options, const arguments& common, const backup_arguments& args) {
  if (args.running)
    return restore_into_running(common, args);
  if (const auto& one = extension<tenant_rules>().name(); options.connect)
    return fail("Cannot restore into a running cluster. Restore into a new data directory with "
                "--data-dir, then start the cluster from it."
                + (one.empty() ? ""
                               : " To replace one " + one + " in a running cluster, use --" + one
                                   + " KEY --running."));
  auto target = target_of_restore(options, common, args);
  if (!target)
    return fail(target.error());
  auto& where = *target;
  if (!args.directories.empty())
    return restore_beside(options, std::move(where), args);
  const end_signals signals;
  auto key = find_key(args);
  if (!key)
    return fail(key.error());
  auto some = find_some(args, *key, signals);
  if (!some)
    return fail(some.error());
  const auto moment = find_moment(args, *some, *key, signals);
  if (!moment)
    return fail(moment.error());
  const auto& used = moment->used;
  where.partitions = options.config.sets_partitions ? options.config.runtime.partitions
                                                    : used.back().head.partitions();
  where.amend = amendment_of(true, later_revocations(args, *some, *key));
  auto erasures = erasures_of_folder(*some->place, some->all, *key);
  if (!erasures)
    return fail(erasures.error().text);
  where.erasures = std::move(*erasures);
  rebuild_request what;
  what.until_ms = moment->moment_ms;
  what.stop = [&signals] { return signals.wait(0); };
  what.wanted = only_tenant(args.tenant);
  keep_only_tenant(where.erasures, args.tenant);
  where.applied = erasures_after(where.erasures, used.back().head, moment->moment_ms);
  const auto records = open_moment(*moment, *key, where.erasures, what.stop);
  if (!records)
    return fail(records.error());
  const auto key_note = signing_key_note(where, some->all);
  auto restored = restore_directory(**records, what, where);
  if (!restored)
    return fail(restored.error());
  if (const auto status = report_rebuild(*restored, *moment, args); status != 0)
    return status;
  print_restored(*restored, *moment, where);
  if (!where.applied.empty())
    std::cout << "Applied " << counted(where.applied.size(), "later erasure") << ".\n";
  print_next_steps(where, *restored, key_note);
  return end_backup_output();
}

// -- recover --------------------------------------------------------------------------------------

std::string entry_text(const known_reach& x) {
  return x.index == 0 ? "no replica"
                      : "entry " + std::to_string(x.index) + " of term " + std::to_string(x.term);
}

void print_remains(const survivors& left, std::int64_t newest_ms) {
  std::cout << "Surviving data of the cluster " << left.cluster() << ", up to "
            << time_text(newest_ms) << " UTC:\n\n";
  std::uint64_t missing = 0;
  for (auto& x : left.remains()) {
    std::cout << "  Partition " << x.partition;
    for (auto& reach : x.reached)
      std::cout << "; node " << reach.node << ": " << entry_text(reach);
    if (x.further)
      std::cout << ". Node " << x.further->node << " had " << entry_text(*x.further) << ": "
                << x.missing() << " may be missing";
    std::cout << ".\n";
    missing += x.missing();
  }
  std::cout << '\n';
  for (auto& loss : left.losses())
    std::cout << loss << '\n';
  std::cout
    << (missing == 0 ? "No other node is known to have had later entries."
                     : "Entries that may be missing: " + std::to_string(missing) + ".")
    << " Writes that the lost nodes acknowledged in their last second may also be missing.\n"
    << std::flush;
}

bool is_agreed(const backup_arguments& args) {
  if (args.yes)
    return true;
  if (!input_is_terminal())
    return false;
  std::cout << "\nCreate a new cluster from this data in " << args.into << "? [yes/no] "
            << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "yes" || answer == "y";
}

int recover(const backup_arguments& args) {
  const end_signals signals;
  if (auto vacant = check_vacant(args.into); !vacant)
    return fail(vacant.error());
  const auto config = args.config_file.empty() && !is_configured_by_environment()
                        ? configuration{}
                        : read_configuration(fs::path{args.config_file});
  if (!config)
    return fail(config.error());
  const auto keys = load_storage_keys(config->encryption);
  if (!keys)
    return fail(keys.error().text);
  auto left = survivors::open({args.directories.begin(), args.directories.end()}, args.into, *keys);
  if (!left)
    return fail(left.error());
  auto newest = (*left)->newest_ms();
  if (!newest)
    return fail(newest.error());
  print_remains(**left, *newest);
  if (!is_agreed(args))
    return fail("Nothing was changed. Use --yes to create a new cluster from this data.");
  directory_request where;
  where.directory = args.into;
  where.storage_keys = *keys;
  where.node = args.node != 0 ? args.node : (*left)->nodes().front();
  where.partitions = (*left)->partitions();
  where.key = (*left)->key();
  where.amend = amendment_of(false);
  where.accept_problems = args.accept_problems;
  const auto key_note = signing_key_note(where);
  rebuild_request what;
  what.stop = [&signals] { return signals.wait(0); };
  const auto restored = (*left)->erasures().and_then([&](const erasure_list& erasures) {
    where.applied = where.erasures = erasures;
    return open_survivors(**left, erasures, what.stop).and_then([&](const auto& records) {
      return restore_directory(*records, what, where);
    });
  });
  if (!restored)
    return fail(restored.error());
  if (!restored->problems.empty())
    if (auto status = print_problems(restored->problems, args.accept_problems); status != 0)
      return status;
  std::cout << "Recovered " << counted(restored->league.records, "record") << " of "
            << counted(restored->league.entities, "entity", "entities") << " into " << args.into
            << ".\n";
  if (restored->league.without_cause > 0)
    std::cout << "Skipped " << counted(restored->league.without_cause, "record")
              << " that depended on missing entries.\n";
  if (!where.applied.empty())
    std::cout << "Applied " << counted(where.applied.size(), "erasure") << " again.\n";
  print_next_steps(where, *restored, key_note);
  std::cout
    << "The old nodes cannot join with their existing data. Empty their data directories first.\n";
  return end_backup_output();
}

// -- options --------------------------------------------------------------------------------------

void add_key(CLI::App& command, const shared_backup_arguments& args) {
  command.add_option("--key", args->key_file, "File containing the backup encryption key");
}

CLI::Option* add_folder(CLI::App& command, const shared_backup_arguments& args) {
  return command.add_option("FOLDER", args->folder,
                            "Backup location: a local folder or s3://BUCKET/FOLDER");
}

void add_node(CLI::App& command, const shared_backup_arguments& args) {
  command
    .add_option(
      "--node", args->node,
      "ID of the node that gets the data (default: the configured or surviving node, otherwise 1)")
    ->check(CLI::Range(std::uint32_t{1}, max_node_id));
  command.add_flag("--accept-problems", args->accept_problems,
                   "Continue despite a failed consistency check or uncertain dates");
}

void add_backup(CLI::App& app, arguments& common, chosen_command& chosen,
                const shared_backup_arguments& args) {
  auto* backup = app.add_subcommand("backup", "Back up a running or stopped cluster");
  backup->footer("Backups are incremental: each one adds the records written since the previous "
                 "backup in FOLDER. The first backup after an erasure copies all records again.");
  backup->require_subcommand(0, 1);
  add_folder(*backup, args);
  add_key(*backup, args);
  add_common(*backup, common);
  auto* list = backup->add_subcommand("list", "List the backups in a folder");
  auto* verify
    = backup->add_subcommand("verify", "Check that every backup in a folder can be restored");
  auto* expire = backup->add_subcommand("expire", "Let the old backups in a folder expire");
  expire->footer("Merges the old backups into one, without the records of entities that were "
                 "deleted by then. Earlier times can never be restored again. The newest backup "
                 "can always be restored. Days are counted up to the newest backup, without the "
                 "longest gap between two backups.");
  auto* purge
    = backup->add_subcommand("purge", "Remove erased people from the backups in a folder");
  purge->footer("Merges all backups into one, without the people who have been erased. It uses the "
                "erasures listed in FOLDER and those of the cluster, if you name it. You can still "
                "restore to the same times.");
  for (auto* command : {list, verify, expire, purge}) {
    add_folder(*command, args)->required();
    add_key(*command, args);
  }
  add_report_output(*list, common);
  purge->add_flag("--restored", args->is_restored,
                  "Use the erasures of a cluster that was restored from these backups");
  add_common(*purge, common);
  purge->callback([&common, &chosen, args] {
    chosen = [&common, args] { return purge_old_backups(common, *args); };
  });
  auto* before = expire->add_option("--before", args->moment,
                                    "Earliest UTC time to keep, such as \"2026-12-23 14:30\"");
  auto* days = expire->add_option("--after-days", args->days, "Number of days to keep")
                 ->check(CLI::Range(std::int64_t{1}, max_expiry_days))
                 ->excludes(before);
  expire->callback([&chosen, args, before, days] {
    if (before->count() + days->count() == 0)
      throw CLI::RequiredError{"--after-days or --before"};
    chosen = [args] { return expire_backups(*args); };
  });
  list->callback([&common, &chosen, args] {
    chosen = [&common, args] { return list_backups(*args, *format_named(common.format)); };
  });
  verify->callback([&chosen, args] { chosen = [args] { return verify_backups(*args); }; });
  backup->callback([backup, &common, &chosen, args] {
    if (!backup->get_subcommands().empty())
      return;
    if (args->folder.empty())
      throw CLI::RequiredError{"FOLDER"};
    chosen = [&common, args] {
      auto options = resolve(common);
      return options ? back_up(*options, *args) : 1;
    };
  });
}

void add_restore(CLI::App& app, arguments& common, chosen_command& chosen,
                 const shared_backup_arguments& args) {
  auto* command = app.add_subcommand("restore", "Restore backups into a new data directory");
  add_folder(*command, args)->required();
  add_key(*command, args);
  command->add_option(
    "--at", args->moment,
    "Restore to this UTC time, such as \"2026-12-23 14:30\" (default: the latest backup)");
  if (const auto& rules = extension<tenant_rules>(); !rules.name().empty()) {
    auto* tenant = command->add_option("--" + rules.name(), args->tenant, rules.restore_help());
    command
      ->add_option("--beside", args->directories,
                   "Take all other data from these data directories of a stopped cluster. List "
                   "every node's directory if there are more nodes than replicas")
      ->needs(tenant);
    auto* running = command->add_flag("--running", args->running,
                                      "Replace that " + rules.name()
                                        + "'s data in the running server or cluster");
    running->needs(tenant)->excludes("--beside");
    command->add_flag("--yes", args->yes, "Do not ask for confirmation")->needs(running);
  }
  add_node(*command, args);
  on_chosen(
    *command, common, chosen,
    [&common, args](const common_options& options) { return restore(options, common, *args); },
    cluster_file::settings_only);
}

void add_recover(CLI::App& app, chosen_command& chosen, const shared_backup_arguments& args) {
  auto* command
    = app.add_subcommand("recover", "Rebuild a cluster that has permanently lost its quorum");
  command->footer("Builds a new one-node cluster from the surviving nodes' data. It first shows "
                  "which entries may be missing and asks for confirmation. The old nodes can join "
                  "the new cluster only with empty data directories.");
  command
    ->add_option("DIR", args->directories,
                 "Data directories of the surviving nodes, which must be stopped")
    ->required();
  command->add_option("--into", args->into, "Data directory to create")->required();
  command->add_option("--config", args->config_file,
                      "Configuration file with the encryption keys of the data directories");
  add_node(*command, args);
  command->add_flag("--yes", args->yes, "Do not ask for confirmation");
  command->callback([&chosen, args] { chosen = [args] { return recover(*args); }; });
}

} // namespace

void add_backup_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto own = std::make_shared<backup_arguments>();
  add_backup(app, args, chosen, own);
  add_restore(app, args, chosen, own);
  add_recover(app, chosen, own);
}

} // namespace touchline::nodes
