// The words of match alerts.
#pragma once

#include "messages/league/privacy/shown_people.hpp"
#include "messages/league/push/push.hpp"
#include "server/shared/email/league_news.hpp"
#include "touchline/phrase.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::push {

/// Alerts that a device gets from one mailing. If there are more, it gets one summary instead.
inline constexpr size_t max_separate_alerts = 3;

/// An alert in no particular language.
struct match_alert {
  /// What it is about. On the device, a later alert about the same subject replaces it.
  std::string subject;
  phrase title;
  std::vector<phrase> lines;
  /// The pages that a tap on the alert, or on a summary, opens.
  std::string url = {};
  std::string summary_url = {};
};

/// Describes a change from `shown`, which is the fixture list as the subscriber may see it. It has
/// no lines if they would notice no difference. `saw_result` says that the match had a result
/// before the change, and that they may see it.
match_alert describe_change(mail::league_news& news, const PushChange& change,
                            const FixtureList& shown, const PeopleRules& people, bool saw_result);

/// Translates the alerts, or their summary, for a device. Push services can change the order of
/// messages, so each has the number of its mailing.
void write_alerts(const std::vector<match_alert>& alerts, const std::string& language,
                  uint64_t mailing, PushAlerts::Recipient& to);

} // namespace touchline::push
