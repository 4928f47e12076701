// The notice that a webhook has been paused. It leaves out the URL, which may contain a key.
#include "messages/runtime/webhook_phrases.hpp"
#include "server/mail/item_sections.hpp"

namespace touchline::mail {

optional_section webhook_section(league_news& news, const MailItem& item) {
  const auto* found = news.subscription(item.league(), item.webhook());
  const auto pause = found ? found->webhook().status().pause() : WebhookStatus::NOT_PAUSED;
  if (pause == WebhookStatus::NOT_PAUSED || pause == WebhookStatus::BY_OWNER)
    return std::nullopt;
  email_section out{
    phrase("email.webhook-title", "Webhook paused: {name}", {{"name", item.webhook()}}),
    {webhook_pause_text(item.webhook(), pause)},
    {},
    phrase("email.webhook-note",
           "No events have been lost. They will be sent when you resume the webhook.")};
  if (item.league().empty())
    return out;
  if (const auto seasons = news.seasons_of(item.league()); !seasons.empty())
    out.link = {phrase("email.view-webhooks", "View webhooks"),
                season_path(seasons.front(), "settings/webhooks")};
  return out;
}

} // namespace touchline::mail
