#include "server/people/erasure_preview.hpp"

#include "actors/league/league_accounts/league_accounts.hpp"
#include "messages/runtime/text.hpp"
#include "server/people/person_erasure.hpp"

#include <algorithm>

namespace touchline::people {

tl::expected<erasure_preview, refusal> preview_erasure(const storage::store& from,
                                                       const people_directory& directory,
                                                       const person& who,
                                                       const std::vector<std::string>& also) {
  auto found = survey(from, directory, who, also);
  if (!found)
    return tl::unexpected{std::move(found.error())};
  erasure_preview out;
  out.replacement = replacement_for(who);
  out.names = std::move(found->names);
  out.details = std::move(found->details);
  out.omitted = found->omitted;
  // A deleted account gets a pseudonym, as do the accounts of its links.
  const auto is_renamed = [&who](const std::string& value) {
    return has_key(who, key_kind::account, value.substr(0, value.rfind(actors::link_account_part)));
  };
  for (auto& x : found->findings) {
    if (x.kind == nodes::finding_kind::text)
      out.texts.push_back(std::move(x.value));
    else if (x.kind == nodes::finding_kind::possible_text)
      out.possible_texts.push_back(std::move(x.value));
    else if (x.kind == nodes::finding_kind::kept && !is_renamed(x.value))
      out.kept.push_back(std::move(x.value));
  }
  for (const auto& key : who.keys)
    if (key.kind != key_kind::player)
      (key.kind == key_kind::account ? out.deleted_accounts : out.shared_accounts)
        .push_back(key.id);
  for (const auto& team : who.teams)
    if (team.from_ms != 0 && team.until_ms == 0)
      out.squads.push_back(team.name);
  return out;
}

std::optional<refusal> check_further_words(const std::vector<std::string>& also) {
  constexpr size_t min_bytes = 2;
  const auto is_valid = [](const std::string& x) {
    return !check_name("Words", x) && comparable_name(x).size() >= min_bytes;
  };
  if (also.size() <= max_further_words && std::ranges::all_of(also, is_valid))
    return std::nullopt;
  return refusal{INVALID_ARGUMENT,
                 phrase("people.invalid-words",
                        "Enter up to {most} further words or names, each with 2 to {length} "
                        "characters.",
                        {{"most", max_further_words}, {"length", max_name_code_points}})};
}

} // namespace touchline::people
