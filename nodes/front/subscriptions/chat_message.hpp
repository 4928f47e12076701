// Events as messages for a Slack or Discord group. The application supplies the sentences.
#pragma once

#include "messages/runtime/subscriptions.pb.h"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// A message has at most this many sentences and bytes, and counts the sentences that it leaves
/// out. Discord accepts 2,000 characters, and Slack 4,000.
inline constexpr size_t max_chat_sentences = 12;
inline constexpr size_t max_chat_bytes = 2'000;

/// Writes plain text in one language. It belongs to one thread, lasts for one batch of events, and
/// may block.
class chat_writer {
public:
  chat_writer() = default;
  chat_writer(const chat_writer&) = delete;
  chat_writer& operator=(const chat_writer&) = delete;
  virtual ~chat_writer() = default;

  /// What is wrong with its tenant, language or topic, if anything.
  virtual std::optional<problem> check() = 0;

  /// What a visitor may know of an entity's record. With no sentence, the event is skipped. After a
  /// failure, it is tried again.
  virtual tl::expected<std::vector<std::string>, problem> sentences(const std::string& address,
                                                                    uint64_t position)
    = 0;

  virtual std::string test_sentence() const = 0;

  /// "and 3 more".
  virtual std::string omission(size_t count) const = 0;
};

/// The JSON to post, with a line for each sentence. No text becomes a mention or markup.
std::string chat_message(WebhookChat::Service service, const std::vector<std::string>& sentences,
                         const chat_writer& writer);

} // namespace touchline::front
