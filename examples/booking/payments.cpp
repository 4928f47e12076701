// The effects: ordinary blocking functions that call the payment service with libcurl.
#include "application.hpp"

#include <curl/curl.h>
#include <google/protobuf/util/json_util.h>

namespace booking {

namespace {

constexpr size_t max_response_bytes = 4'096;

size_t collect(char* bytes, size_t, size_t count, void* response) {
  auto& text = *static_cast<std::string*>(response);
  return text.append(bytes, count).size() <= max_response_bytes ? count : 0;
}

int is_stopped(void* attempt, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const effect_attempt*>(attempt)->stop.stop_requested() ? 1 : 0;
}

/// Posts a message as JSON. With the idempotency key, the service acts once however often it is
/// asked, so every unclear outcome can be retried.
template <class Message>
result_of_call<Message> post(const std::string& path, const Message& message,
                             const effect_attempt& attempt) {
  const auto url = attempt.setting("payments-url") + path;
  const auto key = "Idempotency-Key: " + attempt.idempotency_key;
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(),
                                                                 curl_easy_cleanup};
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers{
    curl_slist_append(nullptr, key.c_str()), curl_slist_free_all};
  std::string request;
  std::string response;
  if (!curl || !headers || !curl_slist_append(headers.get(), "Content-Type: application/json")
      || !google::protobuf::util::MessageToJsonString(message, &request).ok())
    return touchline::try_again("The request could not be prepared.");
  curl_easy_setopt(curl.get(), CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl.get(), CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(curl.get(), CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
  curl_easy_setopt(curl.get(), CURLOPT_XOAUTH2_BEARER, attempt.setting("payments-key").c_str());
  curl_easy_setopt(curl.get(), CURLOPT_POSTFIELDS, request.c_str());
  curl_easy_setopt(curl.get(), CURLOPT_WRITEFUNCTION, collect);
  curl_easy_setopt(curl.get(), CURLOPT_WRITEDATA, &response);
  curl_easy_setopt(curl.get(), CURLOPT_TIMEOUT_MS, static_cast<long>(attempt.timeout.count()));
  curl_easy_setopt(curl.get(), CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl.get(), CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl.get(), CURLOPT_XFERINFOFUNCTION, is_stopped);
  curl_easy_setopt(curl.get(), CURLOPT_XFERINFODATA, &attempt);
  if (const auto code = curl_easy_perform(curl.get()); code != CURLE_OK)
    return touchline::try_again(curl_easy_strerror(code));

  long status = 0;
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status == 402)
    return touchline::refuse(touchline::CONFLICT, "The card was declined.");
  if (status != 200)
    return touchline::try_again("The payment service answered with HTTP " + std::to_string(status)
                                + '.');
  touchline::reply_of<Message> reply;
  if (!google::protobuf::util::JsonStringToMessage(response, &reply).ok())
    return touchline::try_again("The payment service's answer cannot be read.");
  return reply;
}

} // namespace

result_of_call<Charge> charge_card(const Charge& charge, const effect_attempt& attempt) {
  return post("/charges", charge, attempt);
}

result_of_call<Refund> refund_payment(const Refund& refund, const effect_attempt& attempt) {
  return post("/refunds", refund, attempt);
}

} // namespace booking
