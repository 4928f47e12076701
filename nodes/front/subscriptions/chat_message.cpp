#include "nodes/front/subscriptions/chat_message.hpp"

#include <nlohmann/json.hpp>

#include <string_view>

namespace touchline::front {

namespace {

/// The room for the last line, which counts the omitted sentences.
constexpr size_t chat_omission_bytes = 100;

/// Whether a mention, a link or the name of an emoji may begin here.
bool starts_chat_token(std::string_view rest) {
  return rest[0] == '@'
         || (rest[0] == ':' && rest.size() > 1 && rest[1] != ' '
             && (rest[1] < '0' || rest[1] > '9'));
}

std::string escaped_for_slack(char x) {
  if (x == '&')
    return "&amp;";
  if (x == '<' || x == '>')
    return x == '<' ? "&lt;" : "&gt;";
  return {x};
}

/// `may_start_list`: only digits stand before it, as in "1. Division".
std::string escaped_for_discord(char x, bool may_start_list) {
  constexpr std::string_view markup = "\\*_~`|<>[]#";
  if (markup.find(x) != std::string_view::npos || (may_start_list && (x == '.' || x == '-')))
    return {'\\', x};
  return {x};
}

/// Cuts between characters, and never within an escape sequence.
std::string chat_line(WebhookChat::Service service, std::string_view text, size_t max_bytes) {
  constexpr size_t longest_character_and_ellipsis = 8;
  constexpr unsigned top_bits = 0xc0U;
  constexpr unsigned continuation = 0x80U;
  constexpr std::string_view zero_width_space = "\u200b";
  const auto first_word = text.find_first_not_of(" 0123456789");
  std::string out;
  for (size_t at = 0; at < text.size(); ++at) {
    const auto byte = static_cast<unsigned char>(text[at]);
    if ((byte & top_bits) != continuation
        && out.size() + longest_character_and_ellipsis > max_bytes)
      return out + "\u2026";
    const auto x = byte < ' ' ? ' ' : text[at];
    out += service == WebhookChat::SLACK ? escaped_for_slack(x)
                                         : escaped_for_discord(x, at == first_word);
    if (starts_chat_token(text.substr(at)))
      out += zero_width_space;
  }
  return out;
}

nlohmann::json chat_body(WebhookChat::Service service, const std::string& text) {
  constexpr int suppress_embeds = 4;
  if (service == WebhookChat::SLACK)
    return {{"text", text}, {"mrkdwn", false}, {"unfurl_links", false}, {"unfurl_media", false}};
  return {{"content", text},
          {"allowed_mentions", {{"parse", nlohmann::json::array()}}},
          {"flags", suppress_embeds}};
}

} // namespace

std::string chat_message(WebhookChat::Service service, const std::vector<std::string>& sentences,
                         const chat_writer& writer) {
  constexpr auto room = max_chat_bytes - chat_omission_bytes - 1;
  std::string text;
  for (size_t i = 0; i < sentences.size(); ++i) {
    const auto line = chat_line(service, sentences[i], room);
    if (i > 0)
      text += '\n';
    if (i == max_chat_sentences || text.size() + line.size() > room) {
      text += chat_line(service, writer.omission(sentences.size() - i), chat_omission_bytes);
      break;
    }
    text += line;
  }
  return chat_body(service, text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

} // namespace touchline::front
