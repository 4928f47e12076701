#include "nodes/tenants/restored_tokens.hpp"

#include "actors/runtime/identity/service_tokens.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/backup/merged_backups.hpp"
#include "nodes/records/stored_state.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace touchline::nodes {

namespace {

/// Reads the records of the present entity.
revoked_tokens revocations_in(league_records& from) {
  std::set<std::string> out;
  for (BackupEntity part;;) {
    const auto more = from.next_records(part);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      return out;
    for (const auto& bytes : part.record()) {
      Record record;
      if (!record.ParseFromString(bytes))
        return tl::unexpected{std::string{"A record of the service tokens cannot be parsed."}};
      for (const auto& event : record.event())
        if (actors::ServiceTokensEvent x; x.ParseFromString(event) && x.has_revoked())
          out.insert(x.revoked());
    }
  }
}

} // namespace

revoked_tokens read_revoked_tokens(const std::vector<stored_backup>& series,
                                   const optional_key& key) {
  const auto from = merged_backups::open(series, backup_section::records, key);
  if (!from)
    return tl::unexpected{from.error()};
  for (std::string address;;) {
    const auto more = (*from)->next_entity(address);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      return {};
    if (address == actors::service_tokens_address)
      return revocations_in(**from);
  }
}

tl::expected<std::vector<restore_amendment>, std::string> amendments_of_tokens(
  const storage::store& restored, const revocation_source& later) {
  restore_amendment out{std::string{actors::service_tokens_address}, {}};
  const auto last = restored.last_position(out.address);
  if (!last)
    return tl::unexpected{last.error().text + '.'};
  const auto state = *last == 0 ? actors::ServiceTokensState{}
                                : read_state_of<actors::ServiceTokensState>(restored, out.address);
  if (!state)
    return tl::unexpected{state.error()};
  if (state->tokens().empty())
    return {};
  const auto revoked = later ? later() : revoked_tokens{};
  std::string repeated;
  std::string remaining;
  for (const auto& token : state->tokens()) {
    const auto id = actors::service_token_id(token);
    const auto is_revoked = revoked && revoked->contains(id);
    (is_revoked ? repeated : remaining) += fmt::format("\n  {} {}", token.service(), id);
    if (!is_revoked)
      continue;
    actors::ServiceTokensEvent event;
    event.set_revoked(id);
    out.events.push_back(event.SerializeAsString());
  }
  std::vector<std::string> notes;
  if (!revoked)
    notes.push_back("Warning: later revocations of service tokens could not be read. "
                    + revoked.error());
  if (!repeated.empty())
    notes.push_back("These service tokens stay revoked, because the backups show that they were "
                    "revoked later:"
                    + repeated);
  if (!remaining.empty())
    notes.push_back(fmt::format(
      "Warning: these service tokens have been restored, even if they were revoked after the data "
      "was saved:{}\nRepeat any such revocation with `{} token revoke SERVICE --token-id ID`.",
      remaining, program_name()));
  out.note = fmt::format("{}", fmt::join(notes, "\n"));
  return std::vector{std::move(out)};
}

} // namespace touchline::nodes
