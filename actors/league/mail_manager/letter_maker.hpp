// Adds emails to the queue, and gathers changes that follow each other quickly into one email.
#pragma once

#include "actors/league/mail_manager/mail_limits.hpp"
#include "actors/league/mail_manager/mail_manager.pb.h"
#include "messages/league/administration/mail.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>

namespace touchline::actors {

/// An email without content.
MailLetter letter_about(MailKind kind, const std::string& account);

/// Whether an account has left this kind of email turned on.
bool wants_mail(const Subscriber& who, MailKind kind);

/// Whether two items are about the same thing, so that one email needs only one of them.
bool has_same_subject(const MailItem& a, const MailItem& b);

/// The refusal of a command that needs room in a full queue.
tl::unexpected<refusal> refuse_full_queue();

/// Numbers the emails of one decision, and counts those for which there is no room.
class letter_maker {
public:
  letter_maker(const MailManagerState& state, const header& head,
               decision<MailManagerEvent>& result);

  /// The present time, as far as it is known. A header has the time at which its flow began, which
  /// is days ago when an unconfirmed score becomes a result.
  int64_t time_ms() const { return time_ms_; }

  /// Returns the email's number, or 0 if the queue is full.
  uint64_t add(MailLetter letter, int64_t delay_ms = 0);

  /// Adds the only match or item of `letter` to the account's waiting email of that kind, or queues
  /// `letter` if there is none. Either then waits for further changes.
  void gather(MailLetter letter);

private:
  struct open_letter {
    uint64_t number = 0;
    int64_t made_ms = 0;
    int entries = 0;
  };

  open_letter find_open(const MailLetter& like) const;

  const MailManagerState& state_;
  const header& head_;
  decision<MailManagerEvent>& result_;
  int64_t time_ms_;
  uint64_t made_ = 0;
  /// The emails that this decision has gathered into, by account, kind and league.
  std::map<std::tuple<std::string, MailKind, std::string>, open_letter> open_;
};

/// A later change to the same match replaces the earlier one, but keeps its `before`.
void add_gathered(const MailManagerEvent::Gathered& gathered, MailLetter& letter);

} // namespace touchline::actors
