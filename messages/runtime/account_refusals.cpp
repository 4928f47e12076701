#include "messages/runtime/account_refusals.hpp"

#include "messages/runtime/accounts.hpp"

namespace touchline {

refusal wrong_password() {
  return {UNAUTHENTICATED,
          phrase("sign-in.wrong-password", "The user name or password is incorrect.")};
}

refusal code_required() {
  return {UNAUTHENTICATED,
          phrase("sign-in.code-required",
                 "Enter the code from your authenticator app, or one of your recovery codes.")};
}

refusal wrong_code() {
  return {UNAUTHENTICATED, phrase("sign-in.wrong-code",
                                  "The code is incorrect or has already been used. Enter the next "
                                  "code from your authenticator app, or a recovery code.")};
}

refusal account_deleted(const std::string& account, uint32_t number) {
  if (number == number_of<TokenIssue> || number == number_of<AccountSetPassword>)
    return wrong_password();
  if (number == number_of<AccountCreate>)
    return {ALREADY_EXISTS,
            phrase("account.name-of-deleted",
                   "The user name {account} belonged to an account that has been deleted, and "
                   "cannot be used again. Choose another name.",
                   {{"account", account}})};
  return {NOT_FOUND, phrase("account.deleted", "The account {account} has been deleted.",
                            {{"account", account}})};
}

} // namespace touchline
