// The read model of all accounts.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/front/models/model_keeper.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace touchline::front {

/// Its keys are the names of accounts.
class account_index final : public read_model {
public:
  explicit account_index(model_keeper& keeper) : read_model{keeper, {"identity"}} {}

  /// Sets `out` to the first account after the name `after` that starts with `prefix`, as
  /// account.get has it. Clears `out` if there is none.
  [[nodiscard]] bool find_next(const std::string& prefix, const std::string& after,
                               AccountDetails& out);

  /// The same among the accounts that belong to no tenant.
  [[nodiscard]] bool find_next_global(const std::string& after, AccountDetails& out);

  /// Whether any account has a password. Nothing if that is not known yet.
  std::optional<bool> has_active();

private:
  struct entry {
    /// Serialised, which takes a fraction of the memory.
    std::string details;
    bool is_active = false;
  };

  std::string key_of(const std::string& address) const override;
  bool update(const std::string& address) override;
  void clear() override;
  std::size_t size() const override { return accounts_.size(); }

  std::map<std::string, entry> accounts_;
  std::set<std::string> global_;
  std::size_t active_ = 0;
};

} // namespace touchline::front
