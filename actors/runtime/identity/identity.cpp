#include "actors/runtime/identity/identity.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "actors/runtime/identity/factor_codes.hpp"
#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/account_refusals.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/seen_revision.hpp"
#include "messages/runtime/text.hpp"
#include "messages/runtime/webhook_phrases.hpp"
#include "touchline/retry_policy.hpp"

#include <algorithm>
#include <set>

#include <sodium.h>

namespace touchline::actors {

namespace {

using event = IdentityEvent;

constexpr field_name account_subject{"account.subject", "This account"};

// -- hashes ---------------------------------------------------------------------------------------

/// BLAKE2b under a name, so that no hash of one purpose is one of another.
std::string hash_of(std::string_view purpose, std::string_view data, size_t bytes) {
  static_assert(sizeof(unsigned char) == sizeof(char));
  auto raw = [](std::string_view x) { return reinterpret_cast<const unsigned char*>(x.data()); };
  std::string result(bytes, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(result.data()), result.size(), raw(data),
                     data.size(), raw(purpose), purpose.size());
  return result;
}

std::string proof_hash(const std::string& proof) {
  return hash_of("touchline password proof", proof, proof_bytes);
}

/// In constant time. Compares as well when there is nothing to compare with.
bool proof_fits(const IdentityState& now, const std::string& proof) {
  const auto& stored = now.password().hash();
  auto there = stored.size() == proof_bytes;
  auto expected = there ? stored : std::string(proof_bytes, '\0');
  auto equal = sodium_memcmp(expected.data(), proof_hash(proof).data(), proof_bytes) == 0;
  return there && equal;
}

// -- checks ---------------------------------------------------------------------------------------

refusal no_such_account(const std::string& account) {
  return {NOT_FOUND, phrase("account.unknown", "There is no account called {account}.",
                            {{"account", excerpt(account)}})};
}

std::vector<std::string> role_names() {
  std::vector<std::string> names;
  for (const auto& x : policy().roles())
    names.push_back(Role_Name(x.role));
  return names;
}

std::optional<phrase> check_rights(const std::string& account, const AccountRights& rights) {
  constexpr field_name holder{"account.holder-name", "The account holder's name"};
  constexpr field_name contact{"account.contact", "The contact information"};
  if (auto wrong = check_account(account))
    return wrong;
  if (auto wrong = check_name(holder, rights.name()))
    return wrong;
  if (auto wrong = rights.contact().empty() ? std::nullopt : check_name(contact, rights.contact()))
    return wrong;
  if (!policy().find_role(rights.role()))
    return phrase("account.invalid-role", "The account must have one of these roles: {roles}.",
                  {{"roles", role_names()}});
  if (auto wrong = policy().check_duties(account, rights.role(), rights.duties()))
    return wrong;
  return policy().check_rights(account, rights.role(), rights.teams(), rights.sponsors());
}

std::optional<refusal> check_proof(const std::string& account, const std::string& proof) {
  if (auto wrong = check_account(account))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (proof.size() != proof_bytes)
    return refusal{INVALID_ARGUMENT, "The password proof must be " + std::to_string(proof_bytes)
                                       + " bytes long, not " + std::to_string(proof.size()) + "."};
  return std::nullopt;
}

std::optional<refusal> check_new_password(const std::string& account, const std::string& proof,
                                          const PasswordParameters& parameters) {
  if (auto wrong = check_proof(account, proof))
    return wrong;
  if (auto wrong = check_password_parameters(parameters))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

std::optional<std::string> check_token_request(const TokenIssue& message) {
  auto is_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  if (message.token().size() != token_id_digits || !std::ranges::all_of(message.token(), is_digit))
    return "The token ID must be " + std::to_string(token_id_digits)
           + " lower-case hexadecimal digits.";
  if (message.lifetime_ms() < 0 || message.lifetime_ms() > max_token_lifetime_ms)
    return "The token's lifetime must be between 0 and "
           + std::to_string(max_token_lifetime_ms / 86'400'000) + " days.";
  return std::nullopt;
}

/// Puts an address into the rights of an account, tidied; what is wrong with it, if anything.
std::optional<phrase> set_mail(AccountRights& rights, const std::string& typed) {
  rights.set_mail(tidy_mail_address(typed));
  return rights.mail().empty() ? std::nullopt : check_mail_address(rights.mail());
}

/// English is stored as an absent field, so that nodes of earlier releases can read the event.
std::optional<std::string> set_language(AccountRights& rights, const std::string& tag) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  if (tag.empty())
    rights.clear_language();
  else if (tag.size() == 2 && std::ranges::all_of(tag, is_letter))
    rights.set_language(tag);
  else
    return "The language must be two lower-case letters, such as de, or empty for English.";
  return std::nullopt;
}

/// Whether a number that came with a good signature sets a password now: that of the open
/// invitation, or of the last email about a lost password.
bool sets_password(const IdentityState& now, uint64_t number, int64_t time_ms) {
  const auto& lost = now.lost_password();
  return number != 0
         && (number == now.invitation()
             || (number == lost.number()
                 && !is_due_or_misdated(lost.time_ms() + lost_password_ms, time_ms,
                                        lost_password_ms)));
}

// -- wrong passwords ------------------------------------------------------------------------------

/// When a password from where a guesser is will be looked at again.
int64_t open_again_ms(const Guesser& x) {
  if (x.failures() < free_guesses)
    return x.last_ms();
  constexpr retry_policy waits{first_wait_ms, longest_wait_ms};
  return x.last_ms() + waits.delay_ms(x.failures() - free_guesses + 1);
}

bool is_forgotten(const Guesser& x, int64_t time_ms) {
  return is_due_or_misdated(x.last_ms() + guess_memory_ms, time_ms, guess_memory_ms);
}

/// How long the sender of a message has to wait.
int64_t wait_of(const IdentityState& now, const header& head) {
  auto at = std::ranges::find(now.guessers(), head.by.from, &Guesser::from);
  if (at == now.guessers().end() || is_forgotten(*at, head.time_ms))
    return 0;
  return std::max(int64_t{0}, open_again_ms(*at) - head.time_ms);
}

std::optional<refusal> check_lock(const IdentityState& now, const header& head) {
  auto wait_ms = wait_of(now, head);
  return wait_ms == 0 ? std::nullopt : std::optional{too_many_guesses(wait_ms)};
}

/// Why a holder who proved who he is may still not come in.
std::optional<refusal> check_standing(const IdentityState& now, const std::string& account) {
  if (now.rights().suspended())
    return refusal{FORBIDDEN,
                   phrase("sign-in.suspended",
                          "The account {account} is suspended. Contact an administrator.",
                          {{"account", account}})};
  if (now.team_left())
    return refusal{
      FORBIDDEN,
      phrase("sign-in.team-left",
             "The account {account} can no longer be used, because its team has left the league.",
             {{"account", account}})};
  return std::nullopt;
}

// -- facts ----------------------------------------------------------------------------------------

event changed(AccountRights rights) {
  event fact;
  *fact.mutable_changed() = std::move(rights);
  return fact;
}

event password_set(const PasswordParameters& parameters, const std::string& proof) {
  event fact;
  auto& password = *fact.mutable_password_set();
  *password.mutable_parameters() = parameters;
  password.set_hash(proof_hash(proof));
  return fact;
}

/// The refusal is recorded: whoever stops the node does not make it forget.
decided<event> count_failure(const header& head) {
  event fact;
  fact.mutable_wrong_password()->set_time_ms(head.time_ms);
  fact.mutable_wrong_password()->set_from(head.by.from);
  decision<event> result;
  result.refused = wrong_password();
  return std::move(result.record(std::move(fact)));
}

/// Checks a password. The result is the refusal, or nothing if the holder may go on.
std::optional<decided<event>> refuse_stranger(const IdentityState& now, const std::string& account,
                                              const std::string& proof, const header& head) {
  if (auto wrong = check_proof(account, proof))
    return decided<event>{tl::unexpected{*wrong}};
  if (auto locked = check_lock(now, head))
    return decided<event>{tl::unexpected{*locked}};
  if (!proof_fits(now, proof))
    return count_failure(head);
  if (auto wrong = check_standing(now, account))
    return decided<event>{tl::unexpected{*wrong}};
  return std::nullopt;
}

/// Lets a decision stand if the account has no second factor, or if the message's code is correct.
template <class Message>
decided<event> require_code(const IdentityState& now, const Message& message, const header& head,
                            decision<event> result) {
  if (!now.has_second_factor())
    return result;
  auto attempt
    = try_factor_code(now.second_factor(), message.code(), message.wrapping_key(), head.time_ms);
  if (!attempt)
    return tl::unexpected{attempt.error()};
  if (attempt->has_wrong_code_ms()) {
    result = decision<event>{};
    result.refused = wrong_code();
  }
  result.events.insert(result.events.begin(), std::move(*attempt));
  return result;
}

refusal no_second_factor(const std::string& account) {
  return {CONFLICT,
          phrase("account.no-second-factor", "The account {account} does not use two-step sign-in.",
                 {{"account", account}})};
}

/// Who becomes an operator, or is none any more, is told to the audit.
OperatorAppointed appointment(const std::string& account, bool appointed) {
  OperatorAppointed message;
  message.set_account(account);
  message.set_appointed(appointed);
  return message;
}

/// One who cannot log in yet is none: whoever invites the first operator is not locked out by that.
decided<event> tell_of_operator(const IdentityState& now, const std::string& account, Role role,
                                decided<event> result) {
  auto was = now.rights().role() == OPERATOR;
  auto becomes = role == OPERATOR;
  if (result && was != becomes && (was || now.has_password()))
    result->send(appointment(account, becomes));
  return result;
}

/// Records a fact and answers with the account as it is then.
decided<event> record_and_show(const IdentityState& now, const std::string& account, event fact) {
  auto after = now;
  identity::apply(after, fact);
  decision<event> result;
  result.answer_with(account_details(after, account));
  return std::move(result.record(std::move(fact)));
}

/// Like `record_and_show`, for an event that may change the email address.
decided<event> record_and_index(const IdentityState& now, const std::string& account, event fact,
                                const header& head) {
  const auto& rights = fact.has_created() ? fact.created() : fact.changed();
  auto links = email_index_changes(account, now.rights().mail(), rights.mail());
  auto result = record_and_show(now, account, std::move(fact));
  // Changes during an upgrade are indexed afterwards, with the accounts of the earlier release.
  if (allows(head, added_in(*EmailIndexLink::descriptor())))
    for (auto& link : links)
      result->send(std::move(link));
  return result;
}

decided<event> end_account(const IdentityState& now, const std::string& account) {
  if (now.rights().role() == OPERATOR)
    return refuse(CONFLICT, phrase("account.operator-not-deleted",
                                   "The account {account} is an operator. Another operator must "
                                   "give it a different role before it can be deleted.",
                                   {{"account", account}}));
  decision<event> result;
  for (auto& link : email_index_changes(account, now.rights().mail(), {}))
    result.send(std::move(link));
  return std::move(result.delete_entity());
}

Grant grant_of(const IdentityState& now, const std::string& account, const OpenGrant& open) {
  Grant result;
  result.set_account(account);
  result.set_token(open.token());
  result.set_issued_ms(open.issued_ms());
  result.set_expires_ms(open.expires_ms());
  result.set_role(now.rights().role());
  *result.mutable_teams() = now.rights().teams();
  *result.mutable_sponsors() = now.rights().sponsors();
  *result.mutable_duties() = now.rights().duties();
  return result;
}

const OpenGrant* find_grant(const IdentityState& now, const std::string& token, int64_t time_ms) {
  auto at = std::ranges::find_if(now.grants(), [&](auto& x) {
    return x.token() == token && is_token_current(x.issued_ms(), x.expires_ms(), time_ms);
  });
  return at == now.grants().end() ? nullptr : &*at;
}

// -- apply, by kind of event ----------------------------------------------------------------------

void apply_changed(IdentityState& now, const AccountRights& rights) {
  // Given other teams, an owner has rights again; an owner no more follows no team.
  if (!std::ranges::equal(now.rights().teams(), rights.teams()))
    now.clear_team_left();
  if (rights.role() != TEAM_OWNER)
    now.clear_league();
  // The code in a letter was for whoever reads the old address.
  if (now.rights().mail() != rights.mail())
    now.clear_lost_password();
  if (now.rights().name() != rights.name())
    now.clear_shared_phone();
  *now.mutable_rights() = rights;
  if (rights.suspended())
    now.clear_grants();
}

void apply_invited(IdentityState& now, uint64_t number) {
  now.set_invitation(number);
  now.set_invitations(number);
  now.clear_lost_password();
  now.clear_password();
  now.clear_shared_phone();
  now.clear_grants();
}

void apply_granted(IdentityState& now, const OpenGrant& grant) {
  auto& grants = *now.mutable_grants();
  auto expired = [&](auto& x) { return x.expires_ms() <= grant.issued_ms() - grant.ahead_ms(); };
  grants.erase(std::remove_if(grants.begin(), grants.end(), expired), grants.end());
  if (grants.size() >= max_open_tokens)
    grants.DeleteSubrange(0, grants.size() - max_open_tokens + 1);
  *grants.Add() = grant;
  // Who knows the password had only mistyped it.
  auto& guessers = *now.mutable_guessers();
  guessers.erase(std::remove_if(guessers.begin(), guessers.end(),
                                [&grant](auto& x) { return x.from() == grant.from(); }),
                 guessers.end());
}

void apply_revoked(IdentityState& now, const std::string& token) {
  auto& grants = *now.mutable_grants();
  auto meant = [&](auto& x) { return token.empty() || x.token() == token; };
  grants.erase(std::remove_if(grants.begin(), grants.end(), meant), grants.end());
}

/// The one that guessed last is the last one; the first one goes when there are too many.
void apply_wrong_password(IdentityState& now, const event::WrongPassword& x) {
  auto& all = *now.mutable_guessers();
  Guesser guesser;
  guesser.set_from(x.from());
  if (auto at = std::ranges::find(all, x.from(), &Guesser::from); at != all.end()) {
    if (!is_forgotten(*at, x.time_ms()))
      guesser.set_failures(at->failures());
    all.erase(at);
  }
  all.erase(
    std::remove_if(all.begin(), all.end(), [&x](auto& y) { return is_forgotten(y, x.time_ms()); }),
    all.end());
  guesser.set_failures(guesser.failures() + 1);
  guesser.set_last_ms(x.time_ms());
  if (all.size() >= max_guessers)
    all.DeleteSubrange(0, all.size() - max_guessers + 1);
  *all.Add() = std::move(guesser);
}

void apply_moved(IdentityState& now, const std::string& league) {
  now.set_league(league);
  now.set_team_left(league.empty());
  if (league.empty())
    now.clear_grants();
}

void apply_notice(IdentityState& now, const std::string& text) {
  auto& notices = *now.mutable_notices();
  *notices.Add() = text;
  if (notices.size() > max_notices)
    notices.DeleteSubrange(0, notices.size() - max_notices);
}

} // namespace

AccountDetails account_details(const IdentityState& now, const std::string& account) {
  AccountDetails result;
  result.set_account(account);
  result.set_name(now.rights().name());
  result.set_role(now.rights().role());
  *result.mutable_teams() = now.rights().teams();
  *result.mutable_sponsors() = now.rights().sponsors();
  *result.mutable_duties() = now.rights().duties();
  if (now.has_second_factor()) {
    auto& status = *result.mutable_second_factor();
    status.set_recovery_codes(static_cast<uint32_t>(now.second_factor().recovery_hashes_size()));
    status.set_failures(now.second_factor().failures());
  }
  result.set_invitation(now.invitation());
  result.set_active(now.has_password());
  result.set_suspended(now.rights().suspended());
  result.set_league(now.league());
  result.set_contact(now.rights().contact());
  result.set_mail(now.rights().mail());
  result.set_language(now.rights().language());
  // Stored data may still list kinds that are now always sent.
  for (auto mail_kind : now.rights().without_mail())
    if (can_unsubscribe(mail_kind))
      result.add_without_mail(static_cast<MailKind>(mail_kind));
  *result.mutable_notices() = now.notices();
  for (auto& x : now.guessers()) {
    auto& lock = *result.add_locks();
    lock.set_from(x.from());
    lock.set_failures(x.failures());
    lock.set_until_ms(open_again_ms(x));
  }
  return result;
}

decided<event> identity::change_mail(const state& now, const std::string& account,
                                     const std::string* address, const std::string* language,
                                     const std::set<int>& unwanted, const header& head) {
  if (!exists(now))
    return tl::unexpected{no_such_account(account)};
  auto rights = now.rights();
  if (auto wrong = address ? set_mail(rights, *address) : std::nullopt)
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = language ? set_language(rights, *language) : std::nullopt)
    return refuse(INVALID_ARGUMENT, *wrong);
  rights.mutable_without_mail()->Assign(unwanted.begin(), unwanted.end());
  return record_and_index(now, account, changed(std::move(rights)), head);
}

refusal too_many_guesses(int64_t wait_ms) {
  constexpr int64_t second_ms = 1'000;
  return {TOO_MANY_ATTEMPTS,
          phrase("sign-in.too-many-attempts",
                 "Too many incorrect passwords have been entered for this account from your IP "
                 "address. Try again in {seconds, plural, one {# second} other {# seconds}}.",
                 {{"seconds", (wait_ms + second_ms - 1) / second_ms}})};
}

refusal token_expired() {
  return {UNAUTHENTICATED,
          phrase("sign-in.expired", "Your session has expired or been revoked. Sign in again.")};
}

std::optional<std::string> check_password_parameters(const PasswordParameters& x) {
  if (x.salt().size() != salt_bytes)
    return "The password salt must be " + std::to_string(salt_bytes) + " bytes long, not "
           + std::to_string(x.salt().size()) + ".";
  if (x.operations() < min_password_operations || x.operations() > max_password_operations)
    return "Password hashing must use " + std::to_string(min_password_operations) + " to "
           + std::to_string(max_password_operations) + " operations.";
  if (x.memory_bytes() < min_password_memory || x.memory_bytes() > max_password_memory)
    return "Password hashing must use " + std::to_string(min_password_memory) + " to "
           + std::to_string(max_password_memory) + " bytes of memory.";
  return std::nullopt;
}

// -- accounts -------------------------------------------------------------------------------------

decided<event> identity::decide(const state& now, const AccountCreate& message,
                                const header& head) {
  event fact;
  auto& rights = *fact.mutable_created();
  rights.set_name(message.name());
  rights.set_role(message.role());
  *rights.mutable_teams() = message.teams();
  *rights.mutable_sponsors() = message.sponsors();
  *rights.mutable_duties() = message.duties();
  rights.set_contact(message.contact());
  if (auto wrong = set_language(rights, message.language()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = set_mail(rights, message.mail()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_rights(message.account(), rights))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (exists(now))
    return refuse(ALREADY_EXISTS,
                  phrase("account.name-taken",
                         "An account called {account} already exists. Choose another name.",
                         {{"account", message.account()}}));
  return record_and_index(now, message.account(), std::move(fact), head);
}

decided<event> identity::decide(const state& now, const AccountUpdate& message,
                                const header& head) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  if (auto stale = check_seen_revision(
        message, [&] { return content_revision(now.rights()); }, account_subject))
    return tl::unexpected{*stale};
  auto rights = now.rights();
  if (!message.name().empty())
    rights.set_name(message.name());
  if (message.role() != ROLE_UNSPECIFIED)
    rights.set_role(message.role());
  // What the new role does not need goes with the old one.
  if (!message.teams().empty()
      || (message.role() != ROLE_UNSPECIFIED && rights.role() != TEAM_OWNER))
    *rights.mutable_teams() = message.teams();
  if (!message.sponsors().empty() || rights.role() != SPONSOR)
    *rights.mutable_sponsors() = message.sponsors();
  if (message.without_duties() && !message.duties().empty())
    return refuse(INVALID_ARGUMENT, "Send either `duties` or `without_duties`, not both.");
  if (!message.duties().empty() || message.without_duties() || rights.role() != now.rights().role())
    *rights.mutable_duties() = message.duties();
  if (message.has_suspended())
    rights.set_suspended(message.suspended());
  if (message.has_contact())
    rights.set_contact(message.contact());
  if (auto wrong = message.has_mail() ? set_mail(rights, message.mail()) : std::nullopt)
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_rights(message.account(), rights))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto role = rights.role();
  return tell_of_operator(
    now, message.account(), role,
    record_and_index(now, message.account(), changed(std::move(rights)), head));
}

decided<event> identity::decide(const state& now, const AccountInvite& message, const header&) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  event fact;
  fact.set_invited(now.invitations() + 1);
  return record_and_show(now, message.account(), std::move(fact));
}

decided<event> identity::decide(const state& now, const AccountUnlock& message, const header&) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  event fact;
  fact.set_unlocked(true);
  return record_and_show(now, message.account(), std::move(fact));
}

decided<event> identity::decide(const state& now, const AccountActivate& message,
                                const header& head) {
  if (auto wrong = check_new_password(message.account(), message.proof(), message.parameters()))
    return tl::unexpected{*wrong};
  if (!sets_password(now, message.invitation(), head.time_ms))
    return refuse(CONFLICT, phrase("sign-in.invitation-used",
                                   "This invitation has already been used or is no longer valid. "
                                   "Ask an administrator for a new one."));
  if (now.rights().suspended())
    return tl::unexpected{*check_standing(now, message.account())};
  decision<event> result;
  result.record(password_set(message.parameters(), message.proof()));
  if (now.rights().role() == OPERATOR)
    result.send(appointment(message.account(), true));
  return result;
}

decided<event> identity::decide(const state& now, const AccountSetPassword& message,
                                const header& head) {
  if (auto wrong = check_proof(message.account(), message.proof()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_new_password(message.account(), message.new_proof(), message.parameters()))
    return tl::unexpected{*wrong};
  if (auto locked = check_lock(now, head))
    return tl::unexpected{*locked};
  if (!proof_fits(now, message.proof()))
    return count_failure(head);
  if (now.rights().suspended())
    return tl::unexpected{*check_standing(now, message.account())};
  return decision<event>{}.record(password_set(message.parameters(), message.new_proof()));
}

decided<event> identity::decide(const state& now, const AccountChallenge& message,
                                const header& head) {
  if (auto wrong = check_account(message.account()))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto reply = now.password().parameters();
  reply.set_wait_ms(wait_of(now, head));
  reply.set_needs_code(now.has_second_factor());
  if (now.has_password())
    return decision<event>{}.answer_with(reply);
  reply.set_salt(hash_of("touchline salt of no password", message.account(), salt_bytes));
  reply.set_operations(default_password_operations);
  reply.set_memory_bytes(default_password_memory);
  return decision<event>{}.answer_with(reply);
}

decided<event> identity::decide(const state& now, const AccountGet& message, const header&) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  return decision<event>{}.answer_with(account_details(now, message.account()));
}

// -- second factor --------------------------------------------------------------------------------

decided<event> identity::decide(const state& now, const AccountAddFactor& message,
                                const header& head) {
  if (auto refused = refuse_stranger(now, message.account(), message.proof(), head))
    return std::move(*refused);
  if (now.has_second_factor())
    return refuse(CONFLICT, phrase("account.second-factor-exists",
                                   "Two-step sign-in is already on. To use another app, turn it "
                                   "off first."));
  auto factor = enrol_factor(message, head.time_ms);
  if (!factor)
    return tl::unexpected{factor.error()};
  decision<event> result;
  *result.events.emplace_back().mutable_factor_added() = std::move(*factor);
  for (const auto& grant : now.grants())
    if (grant.token() != message.token())
      result.events.emplace_back().mutable_revoked()->set_token(grant.token());
  return result;
}

decided<event> identity::decide(const state& now, const AccountRemoveFactor& message,
                                const header& head) {
  if (auto refused = refuse_stranger(now, message.account(), message.proof(), head))
    return std::move(*refused);
  if (!now.has_second_factor())
    return tl::unexpected{no_second_factor(message.account())};
  decision<event> result;
  result.events.emplace_back().set_factor_removed(true);
  return require_code(now, message, head, std::move(result));
}

decided<event> identity::decide(const state& now, const AccountResetFactor& message,
                                const header& head) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  if (!now.has_second_factor())
    return tl::unexpected{no_second_factor(message.account())};
  if (head.by.account == message.account())
    return refuse(FORBIDDEN, phrase("account.own-factor-reset",
                                    "You cannot reset your own two-step sign-in. Turn it off with "
                                    "your password and a code, or ask another administrator."));
  event removed;
  removed.set_factor_removed(true);
  auto result = record_and_show(now, message.account(), std::move(removed));
  // A lost phone may still be signed in.
  result->events.emplace_back().mutable_revoked();
  return result;
}

// -- tokens ---------------------------------------------------------------------------------------

decided<event> identity::decide(const state& now, const TokenIssue& message, const header& head) {
  if (auto wrong = check_token_request(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto refused = refuse_stranger(now, message.account(), message.proof(), head))
    return std::move(*refused);
  if (find_grant(now, message.token(), head.time_ms))
    return refuse(CONFLICT, "This token ID is already in use. Generate a new one.");
  event fact;
  auto& open = *fact.mutable_granted();
  open.set_token(message.token());
  open.set_issued_ms(head.time_ms);
  if (head.runtime_revision >= touchline_0_4)
    open.set_ahead_ms(head.doubt.ahead_ms);
  open.set_from(head.by.from);
  open.set_expires_ms(
    head.time_ms + (message.lifetime_ms() > 0 ? message.lifetime_ms() : default_token_lifetime_ms));
  decision<event> result;
  result.answer_with(grant_of(now, message.account(), open));
  result.record(std::move(fact));
  return require_code(now, message, head, std::move(result));
}

decided<event> identity::decide(const state& now, const TokenRevoke& message, const header& head) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  if (!message.token().empty() && !find_grant(now, message.token(), head.time_ms))
    return refuse(
      NOT_FOUND,
      phrase(
        "account.unknown-token",
        "The account {account} has no active token {token}. It may have expired or been revoked.",
        {{"account", message.account()}, {"token", excerpt(message.token())}}));
  event fact;
  fact.mutable_revoked()->set_token(message.token());
  return decision<event>{}.record(std::move(fact));
}

decided<event> identity::decide(const state& now, const TokenCheck& message, const header& head) {
  const auto* open = find_grant(now, message.token(), head.time_ms);
  if (!open || check_standing(now, message.account()))
    return tl::unexpected{token_expired()};
  return decision<event>{}.answer_with(grant_of(now, message.account(), *open));
}

decided<event> identity::decide(const state& now, const EntityDelete& message, const header&) {
  return end_account(now, message.key());
}

decided<event> identity::decide(const state& now, const AccountDelete& message, const header&) {
  if (!exists(now))
    return tl::unexpected{no_such_account(message.account())};
  return end_account(now, message.account());
}

decided<event> identity::decide(const state& now, const WebhookPaused& message, const header&) {
  decision<event> result;
  if (exists(now))
    result.events.emplace_back().set_notice(
      webhook_pause_text(message.name(), message.pause()).text());
  return result;
}

void identity::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kCreated:
      apply_changed(now, fact.created());
      return apply_invited(now, now.invitations() + 1);
    case event::kChanged:
      return apply_changed(now, fact.changed());
    case event::kInvited:
      return apply_invited(now, fact.invited());
    case event::kPasswordSet:
      *now.mutable_password() = fact.password_set();
      now.clear_invitation();
      now.clear_lost_password();
      now.clear_grants();
      return now.clear_guessers();
    case event::kGranted:
      return apply_granted(now, fact.granted());
    case event::kRevoked:
      return apply_revoked(now, fact.revoked().token());
    case event::kFailedMs:
      return;
    case event::kWrongPassword:
      return apply_wrong_password(now, fact.wrong_password());
    case event::kFactorAdded:
      *now.mutable_second_factor() = fact.factor_added();
      return;
    case event::kPhoneShared:
      *now.mutable_shared_phone() = fact.phone_shared();
      return;
    case event::kFactorRemoved:
      return now.clear_second_factor();
    case event::kCodeUsed:
    case event::kRecoveryCodeUsed:
    case event::kWrongCodeMs:
      return apply_code_attempt(*now.mutable_second_factor(), fact);
    case event::kUnlocked:
      if (now.has_second_factor())
        now.mutable_second_factor()->clear_failures();
      return now.clear_guessers();
    case event::kPasswordLost:
      if (fact.password_lost().number() == 0)
        return;
      now.set_invitations(fact.password_lost().number());
      *now.mutable_lost_password() = fact.password_lost();
      return;
    case event::kTeamMoved:
      return apply_moved(now, fact.team_moved().league());
    case event::kNotice:
      return apply_notice(now, fact.notice());
    case event::EVENT_NOT_SET:
      return;
  }
}

} // namespace touchline::actors
