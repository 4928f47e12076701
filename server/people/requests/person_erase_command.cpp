// person erase.
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/access/common_options.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "server/people/erasure_preview.hpp"
#include "server/people/person_erasure.hpp"
#include "server/people/requests/mention_lines.hpp"
#include "server/people/requests/person_commands.hpp"
#include "server/people/word_mask.hpp"
#include "text/program_name.hpp"
#include "text/words.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <iostream>

namespace touchline::server {

namespace {

template <class Texts>
void print_erasure_list(std::string_view heading, const Texts& texts,
                        const people::word_mask& hidden = {}) {
  if (!texts.empty())
    std::cout << heading << ":\n";
  for (const auto& text : texts) {
    auto line = terminal_text(hidden.apply(text, struck_text));
    std::ranges::replace(line, '\n', ' ');
    std::cout << "  " << line << '\n';
  }
}

void print_omitted_findings(const PersonErasurePreview& x) {
  if (x.omitted() > 0)
    std::cout << "Further occurrences that are not listed: " << x.omitted() << '\n';
}

void print_mentions(const PersonErasurePreview& x, const char* action, const char* heading) {
  std::string lines;
  for (const auto& mention : x.mentions())
    lines += mention.action() == action ? mention_lines(mention) : "";
  if (!lines.empty())
    std::cout << heading << ":\n" << terminal_text(lines);
}

/// A list of namesakes shows likely duplicates as one person, so their ID stands for all of them.
tl::expected<people::person, refusal> person_to_erase(const people::people_directory& directory,
                                                      const person_arguments& args) {
  return choose_person(directory, args).map([&](const people::person& who) {
    return args.keeps_duplicates
             ? who
             : people::with_records(directory, who, people::duplicates_listed_with(directory, who));
  });
}

tl::expected<people::erasure_request, refusal> request_of(const person_arguments& args) {
  return people::choices_of(args.keep, args.remove_name, args.remove).map([&args](auto choices) {
    people::erasure_request request{.also = args.also, .choices = std::move(choices)};
    request.by.from = command_line_origin;
    return request;
  });
}

/// A preview must not start a node, because that changes the data directory. Only a running
/// server's store has no rows of its own. Erasing finishes the upgrade of a store without an
/// archive.
tl::expected<bool, refusal> can_edit_stored_texts(const nodes::common_options& options,
                                                  const storage::store& store) {
  const auto archive = store.meta(storage::archive_row);
  if (archive)
    return !*archive
           || has_runtime_0_4(cluster::directory_revisions(store).value_or(revision_pair{}));
  return nodes::open_existing(options).and_then([](auto x) { return people::can_edit_texts(*x); });
}

int print_erasure_preview(const nodes::common_options& options, const person_arguments& args) {
  const auto store = nodes::open_records(options);
  if (!store)
    return nodes::fail(store.error());
  const auto can_edit = can_edit_stored_texts(options, **store);
  const auto directory
    = can_edit.and_then([&](bool) { return people::read_directory(**store, args.league); });
  const auto who = directory.and_then([&](const auto& x) { return person_to_erase(x, args); });
  const auto request = who.and_then([&](auto&) { return request_of(args); });
  const auto preview = request.and_then([&](const auto& x) {
    return people::preview_erasure(**store, *directory, *who, x, *can_edit);
  });
  if (!preview)
    return nodes::fail(preview.error().text);
  std::cout << "Erasing " << fmt::format("{}", fmt::join(who->ids, ", "))
            << " would change the league " << directory->tenants.front() << " as follows.\n";
  print_erasure_list("Names that become \"" + preview->replacement() + '"', preview->names());
  print_erasure_list("Details that are cleared", preview->details());
  print_erasure_list("Squads that release the player", preview->squads());
  print_erasure_list("Applications that are deleted", preview->applications());
  print_erasure_list("Accounts that are deleted", preview->deleted_accounts());
  print_erasure_list("Shared accounts that are kept, without the name", preview->shared_accounts());
  print_mentions(*preview, "REMOVE", "Texts that are struck");
  print_mentions(*preview, "REMOVE_NAME", "Texts that lose only the name");
  print_mentions(*preview, "KEEP", "Texts that are kept");
  if (!preview->mentions().empty())
    std::cout << (*can_edit ? "To change what happens to a text, add --keep ID, --remove-name ID "
                              "or --remove ID.\n"
                            : "To choose what happens to each text, finish the upgrade first.\n");
  std::vector<std::string> kept;
  for (const auto& x : preview->kept_names())
    kept.push_back(x.text() + " (" + x.place() + ')');
  print_erasure_list("Keys and other names that contain the name, and are kept", kept);
  std::cout << terminal_text(namesake_lines(*directory, *who));
  print_erasure_list("Likely duplicates that are kept", who->duplicates);
  print_omitted_findings(*preview);
  std::cout << "Results, tables, money and the person's ID are kept.\n";
  if (const auto row = (*store)->meta(storage::archive_row); row && !*row)
    std::cout << "Erasing also finishes the upgrade of a standalone data directory, after which "
                 "older versions cannot use it.\n";
  std::cout << std::flush;
  return nodes::fail(
    "Nothing was changed. Add --yes to erase this person, which cannot be undone.");
}

/// A cluster's upgrade is left to its operator, who knows whether all nodes have been replaced.
tl::expected<void, refusal> finish_upgrade_for_erasure(nodes::league_access& access) {
  cluster::Request question;
  question.set_map(true);
  const auto reply = nodes::ask_node(access, question);
  if (!reply)
    return tl::unexpected{reply.error()};
  if (cluster::has_archive(cluster::finished_revision(reply->map()))
      || !reply->map().cluster().empty())
    return {};
  std::cout << "Erasure needs the new store format, so the upgrade of this data directory is being "
               "finished first. Older versions can no longer use it.\n"
            << std::flush;
  cluster::Request finish;
  finish.set_finish_upgrade(true);
  return nodes::ask_node(access, finish).map([](const auto&) {});
}

/// The terminal may be logged, so the name is left out of the texts.
void print_erased(const PersonErasurePreview& x, const people::ordered_erasure& ordered,
                  const std::vector<std::string>& also) {
  people::word_mask hidden;
  for (const auto& name : x.names())
    for (const auto& word : folded_words(name))
      hidden.add(word);
  for (const auto& detail : x.details())
    hidden.add(detail);
  for (const auto& words : also)
    hidden.add(words);
  print_erasure_list("Struck or shortened texts", x.texts(), hidden);
  print_erasure_list("Kept texts", x.possible_texts(), hidden);
  print_erasure_list("Kept keys and other names that contain the name", x.kept(), hidden);
  print_erasure_list("Deleted applications", x.applications(), hidden);
  print_erasure_list("Deleted accounts", x.deleted_accounts(), hidden);
  print_erasure_list("Kept shared accounts; rename them and invite their new holders",
                     x.shared_accounts(), hidden);
  print_erasure_list("Squads that could not release \"" + x.replacement() + '"',
                     ordered.unreleased);
  print_omitted_findings(x);
  std::cout << std::flush;
}

tl::expected<void, refusal> order_chosen_erasure(nodes::league_access& access,
                                                 const people::people_directory& directory,
                                                 const people::person& who,
                                                 const person_arguments& args) {
  const auto request = request_of(args);
  const auto preview
    = request.and_then([&](auto&) { return finish_upgrade_for_erasure(access); })
        .and_then([&] { return people::can_edit_texts(access); })
        .and_then([&](bool can_edit) {
          return people::preview_erasure(access.store(), directory, who, *request, can_edit);
        });
  return preview
    .and_then([&](auto&) { return people::erase_person(access, directory, who, *request); })
    .map([&](const auto& ordered) { print_erased(*preview, ordered, args.also); });
}

/// Whether a name is now only in texts that an earlier erasure was told to keep.
bool is_only_in_kept_texts(const storage::store& store, const people::people_directory& directory,
                           const people::person& who, const std::vector<Erasure>& earlier) {
  if (earlier.empty() || !who.roles.contains("mentioned"))
    return false;
  const auto ordered_ms = std::ranges::max(earlier, {}, &Erasure::ordered_ms).ordered_ms();
  const auto list = people::find_mentions(store, directory, who);
  return std::ranges::none_of(list.mentions, [ordered_ms](const people::mention& x) {
    return x.action != people::mention_action::keep && x.stored->source.time_ms > ordered_ms;
  });
}

/// Returns false if the person had already been erased. An interrupted erasure is finished first,
/// because what it has left of the person could be taken for somebody else.
tl::expected<bool, refusal> order_unless_erased(nodes::league_access& access,
                                                const person_arguments& args,
                                                bool has_resumed = false) {
  access.settle(nodes::erasure_settle_ms);
  const auto directory = people::read_directory(access.store(), args.league);
  const auto earlier = directory.and_then([&](const auto& x) {
    return people::erasures_of(access.store(), x.tenants, args.name, args.id);
  });
  if (!earlier)
    return tl::unexpected{earlier.error()};
  if (!has_resumed && std::ranges::any_of(*earlier, [](const Erasure& x) {
        return x.stage() == ERASURE_ORDERED;
      }))
    return nodes::finish_erasures(access).and_then(
      [&](const auto&) { return order_unless_erased(access, args, true); });
  const auto who = person_to_erase(*directory, args);
  if (who ? is_only_in_kept_texts(access.store(), *directory, *who, *earlier)
          : who.error().code == NOT_FOUND && !earlier->empty())
    return has_resumed;
  return who
    .and_then([&](const auto& x) { return order_chosen_erasure(access, *directory, x, args); })
    .map([] { return true; });
}

} // namespace

int erase_person_command(const nodes::common_options& options, const person_arguments& args) {
  if (const auto wrong = people::check_further_words(args.also))
    return nodes::fail(wrong->text);
  if (!args.is_confirmed)
    return print_erasure_preview(options, args);
  const auto access = nodes::open_existing(options);
  if (!access)
    return nodes::fail(access.error().text);
  const auto is_new = order_unless_erased(**access, args);
  if (!is_new)
    return nodes::fail(is_new.error().text);
  const auto purged = nodes::finish_erasures(**access);
  if (!purged)
    return nodes::fail("The erasure is not complete yet. " + purged.error().text.text()
                       + " Run the same command again to finish it.");
  std::cout << (*is_new ? "The erasure is complete.\n" : "This person has already been erased.\n");
  print_erasure_list("Nodes that are down, and erase the person before they serve again",
                     purged->waiting_nodes);
  std::cout << "Erasure cannot reach:\n  older backups, until you run `" << program_name()
            << " backup purge`\n  exports and downloaded files\n  emails that have been sent\n"
               "  pages saved on devices, until the site is next opened there with a connection\n";
  return std::cout.flush() ? 0 : nodes::fail("Cannot write to standard output.");
}

} // namespace touchline::server
