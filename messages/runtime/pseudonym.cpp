#include "messages/runtime/pseudonym.hpp"

#include "messages/runtime/personal_fields.hpp"

#include <xxhash.h>

namespace touchline {

namespace {

constexpr std::string_view pseudonym_prefix = "removed-";

/// Where a user name continues after its tenant.
size_t end_of_tenant(std::string_view account) {
  const auto slash = account.find('/');
  return slash == std::string_view::npos ? 0 : slash + 1;
}

} // namespace

std::string account_address(std::string_view account) {
  return std::string{"identity/"}.append(account);
}

std::string pseudonym_of(std::string_view account, std::string_view salt) {
  constexpr uint64_t hashes = 1'000'000'000'000;
  const auto hash
    = XXH3_64bits_withSeed(account.data(), account.size(), XXH3_64bits(salt.data(), salt.size()));
  return std::string{account.substr(0, end_of_tenant(account))}
    .append(pseudonym_prefix)
    .append(std::to_string(hash % hashes));
}

bool is_pseudonym(std::string_view account) {
  return account.substr(end_of_tenant(account)).starts_with(pseudonym_prefix);
}

account_renamer::account_renamer(const EntityRedact& request)
  : renames_{request.renames().begin(), request.renames().end()} {}

bool account_renamer::rename(std::string& value) const {
  for (const auto& x : renames_) {
    if (value.find(x.account()) == std::string::npos)
      continue;
    const auto address = account_address(x.account());
    if (value == x.account())
      value = x.pseudonym();
    else if (value == address || value.starts_with(address + '#'))
      value.replace(0, address.size(), account_address(x.pseudonym()));
    else
      continue;
    return true;
  }
  return false;
}

bool account_renamer::rename(google::protobuf::Message& message) const {
  return !renames_.empty() && visit_parts(message, {}, [this](const message_part& part) {
    return part.edit([this](const classified_field& text, std::string& value) {
      return text.field->type() == google::protobuf::FieldDescriptor::TYPE_STRING && rename(value);
    });
  });
}

} // namespace touchline
