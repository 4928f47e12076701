#include "nodes/backup/places/bucket_connection.hpp"

#include "messages/runtime/text.hpp"
#include "touchline/retry_policy.hpp"

#include <curl/curl.h>
#include <pugixml.hpp>
#include <strings.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <random>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr long ms_per_second = 1'000;

/// Of the body of an error.
constexpr std::size_t max_error_bytes = 16'384;

/// Takes bytes from libcurl; false ends the request.
using byte_sink = std::function<bool(std::string_view)>;

std::size_t pass_to_sink(char* bytes, std::size_t size, std::size_t count, void* to) {
  return (*static_cast<const byte_sink*>(to))({bytes, size * count}) ? size * count : 0;
}

int ask_whether_to_stop(void* hooks, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const bucket_hooks*>(hooks)->stop() ? 1 : 0;
}

/// libcurl rewinds an upload when a connection that it reused turns out to be closed.
int seek_in_upload(void* file, curl_off_t offset, int origin) {
  return ::fseeko(static_cast<std::FILE*>(file), offset, origin) == 0 ? CURL_SEEKFUNC_OK
                                                                      : CURL_SEEKFUNC_FAIL;
}

std::string url_of(const bucket_settings& settings, const bucket_request& what) {
  auto out = settings.endpoint + '/' + settings.bucket;
  if (what.object.empty())
    return out + '?' + what.query;
  const auto path = settings.prefix + what.object;
  for (std::size_t at = 0; at <= path.size();) {
    const auto end = std::min(path.find('/', at), path.size());
    out += '/' + url_encoded(path.substr(at, end - at));
    at = end + 1;
  }
  return out;
}

bool is_lost_connection(CURLcode x) {
  return x == CURLE_COULDNT_RESOLVE_HOST || x == CURLE_COULDNT_RESOLVE_PROXY
         || x == CURLE_COULDNT_CONNECT || x == CURLE_SSL_CONNECT_ERROR
         || x == CURLE_OPERATION_TIMEDOUT || x == CURLE_SEND_ERROR || x == CURLE_RECV_ERROR
         || x == CURLE_GOT_NOTHING || x == CURLE_PARTIAL_FILE || x == CURLE_HTTP2
         || x == CURLE_HTTP2_STREAM;
}

/// A store's text as part of a message: one line of ASCII, of bounded length.
std::string as_one_line(std::string text) {
  constexpr std::size_t longest = 400;
  text.resize(std::min(text.size(), longest));
  std::ranges::replace_if(
    text, [](char x) { return x < ' ' || x > '~'; }, ' ');
  text.erase(text.find_last_not_of(". ") + 1);
  text.erase(0, text.find_first_not_of(' '));
  return text;
}

/// The rest of a header's line, if it begins with `name` in any case.
std::optional<std::string_view> header_value(std::string_view line, const std::string& name) {
  if (::strcasecmp(std::string{line.substr(0, name.size())}.c_str(), name.c_str()) != 0)
    return std::nullopt;
  return line.substr(name.size());
}

} // namespace

/// How one attempt ended.
struct bucket_connection::outcome {
  CURLcode result = CURLE_OK;
  long status = 0;
  std::int64_t retry_after_ms = 0;
  /// From the body and the headers of an error.
  std::string code;
  std::string message;
  std::string region;
  bool is_delete_marker = false;

  bool succeeded() const { return result == CURLE_OK && status < 300; }

  bool is_temporary() const {
    if (result != CURLE_OK)
      return is_lost_connection(result);
    return (status >= 500 && status != 501) || status == 408 || status == 429
           || code == "RequestTimeout" || code == "ConditionalRequestConflict"
           || code == "OperationAborted";
  }

  std::string advice(const bucket_settings& settings) const {
    if (result == CURLE_PEER_FAILED_VERIFICATION || result == CURLE_SSL_CACERT_BADFILE)
      return " Set AWS_CA_BUNDLE to a file with the certificate authorities to trust.";
    if (result == CURLE_SSL_CONNECT_ERROR)
      return " For a store without TLS, begin AWS_ENDPOINT_URL with http://.";
    if (result != CURLE_OK)
      return {};
    const auto is_misdirected = status / 100 == 3 || status == 400;
    if (is_misdirected && !region.empty() && region != settings.region)
      return " The bucket is in the region " + region + ", not " + settings.region
             + ". Set AWS_REGION=" + region + '.';
    if (status / 100 == 3)
      return " Check AWS_REGION, which is " + settings.region + ", and AWS_ENDPOINT_URL.";
    if (code == "InvalidObjectState")
      return " The object is in archive storage. Restore it to a storage class with immediate "
             "access, and exclude the backups from lifecycle rules.";
    if (code == "ExpiredToken" || code == "InvalidToken")
      return " Renew the temporary credentials, including AWS_SESSION_TOKEN.";
    if (code == "InvalidAccessKeyId" || code == "SignatureDoesNotMatch")
      return " Check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; temporary credentials also "
             "need AWS_SESSION_TOKEN.";
    return {};
  }
};

std::string delete_marker_warning(const std::string& place) {
  return "The bucket of " + place
         + " keeps old versions, so deleted backups still take up space and still contain deleted "
           "data. Add a lifecycle rule with NoncurrentVersionExpiration, unless it has one.";
}

std::string url_encoded(const std::string& text) {
  const std::unique_ptr<char, decltype(&curl_free)> out{
    curl_easy_escape(nullptr, text.c_str(), static_cast<int>(text.size())), curl_free};
  return out.get();
}

bucket_connection::bucket_connection(bucket_settings settings, bucket_hooks hooks)
  : settings_{std::move(settings)},
    hooks_{std::move(hooks)},
    curl_{curl_easy_init(), curl_easy_cleanup} {}

tl::expected<void, bucket_failure> bucket_connection::perform(const bucket_request& what) {
  for (int attempts = 1;; ++attempts) {
    auto x = attempt(what);
    if (x.succeeded()) {
      if (x.is_delete_marker)
        hooks_.on_delete_marker();
      return {};
    }
    if (x.is_temporary() && attempts < max_bucket_attempts) {
      hooks_.on_retry();
      if (wait_before_retry(attempts, x.retry_after_ms))
        continue;
      x.result = CURLE_ABORTED_BY_CALLBACK;
    }
    return tl::unexpected{describe(what, x, attempts)};
  }
}

bucket_connection::outcome bucket_connection::attempt(const bucket_request& what) {
  auto* curl = curl_.get();
  curl_easy_reset(curl);
  what.restart();
  auto lines = what.headers;
  // Uploads are protected by Content-MD5, and are read back.
  lines.emplace_back("x-amz-content-sha256: UNSIGNED-PAYLOAD");
  if (!settings_.session_token.empty())
    lines.push_back("x-amz-security-token: " + settings_.session_token);
  std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers{nullptr, curl_slist_free_all};
  for (const auto& line : lines)
    headers.reset(curl_slist_append(headers.release(), line.c_str()));
  outcome out;
  std::string error_body;
  const byte_sink on_body = [&](std::string_view bytes) {
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out.status);
    if (out.status < 300)
      return what.receive(bytes);
    error_body.append(bytes.substr(0, max_error_bytes - error_body.size()));
    return true;
  };
  const byte_sink on_header = [&out](std::string_view line) {
    if (const auto value = header_value(line, "x-amz-bucket-region:"))
      out.region = *value;
    if (const auto value = header_value(line, "x-amz-delete-marker:"))
      out.is_delete_marker = value->find("true") != std::string_view::npos;
    return true;
  };
  curl_easy_setopt(curl, CURLOPT_URL, url_of(settings_, what).c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "https,http");
  curl_easy_setopt(curl, CURLOPT_AWS_SIGV4, ("aws:amz:" + settings_.region + ":s3").c_str());
  curl_easy_setopt(curl, CURLOPT_USERNAME, settings_.access_key.c_str());
  curl_easy_setopt(curl, CURLOPT_PASSWORD, settings_.secret_key.c_str());
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
  if (!settings_.ca_bundle.empty()) {
    curl_easy_setopt(curl, CURLOPT_CAINFO, settings_.ca_bundle.c_str());
    curl_easy_setopt(curl, CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, bucket_connect_timeout_ms);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, bucket_stall_timeout_ms / ms_per_second);
  // A stopped request does not wait for a name lookup that hangs.
  curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L);
  curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, ask_whether_to_stop);
  curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &hooks_);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, pass_to_sink);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &on_body);
  curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, pass_to_sink);
  curl_easy_setopt(curl, CURLOPT_HEADERDATA, &on_header);
  if (!what.range.empty())
    curl_easy_setopt(curl, CURLOPT_RANGE, what.range.c_str());
  if (what.body) {
    seek_in_upload(what.body, 0, SEEK_SET);
    curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(curl, CURLOPT_READDATA, what.body);
    curl_easy_setopt(curl, CURLOPT_SEEKFUNCTION, seek_in_upload);
    curl_easy_setopt(curl, CURLOPT_SEEKDATA, what.body);
    curl_easy_setopt(curl, CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(what.body_bytes));
  } else if (std::string_view{what.method} != "GET") {
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, what.method);
  }
  out.result = hooks_.stop() ? CURLE_ABORTED_BY_CALLBACK : curl_easy_perform(curl);
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &out.status);
  curl_off_t retry_after_s = 0;
  curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_after_s);
  // The handle keeps its connections, but no pointers to this function's variables.
  curl_easy_reset(curl);
  out.retry_after_ms
    = std::clamp<std::int64_t>(retry_after_s, 0, max_bucket_pause_ms / ms_per_second)
      * ms_per_second;
  pugi::xml_document error;
  error.load_string(error_body.c_str());
  out.code = error.child("Error").child_value("Code");
  out.message = as_one_line(error.child("Error").child_value("Message"));
  out.region
    = as_one_line(out.region.empty() ? error.child("Error").child_value("Region") : out.region);
  return out;
}

/// False when the caller wants to stop.
bool bucket_connection::wait_before_retry(int attempts, std::int64_t asked_ms) const {
  using std::chrono::steady_clock;
  constexpr std::chrono::milliseconds step{25};
  constexpr retry_policy retries{first_bucket_pause_ms, max_bucket_pause_ms};
  const auto least_ms = retries.delay_ms(static_cast<uint64_t>(attempts));
  std::random_device random;
  const auto pause_ms = std::max(
    asked_ms, least_ms + std::uniform_int_distribution<std::int64_t>{0, least_ms / 2}(random));
  const auto until = steady_clock::now() + std::chrono::milliseconds{pause_ms};
  while (!hooks_.stop() && steady_clock::now() < until)
    std::this_thread::sleep_for(step);
  return !hooks_.stop();
}

bucket_failure bucket_connection::describe(const bucket_request& what, const outcome& x,
                                           int attempts) const {
  auto text = "Cannot " + std::string{what.action} + ' ' + settings_.name;
  if (!what.object.empty())
    text += (text.ends_with('/') ? "" : "/") + what.object;
  text += ": ";
  if (x.result == CURLE_ABORTED_BY_CALLBACK)
    return {0, {text + "the request was stopped."}};
  text += settings_.endpoint;
  if (x.result != CURLE_OK)
    text += std::string{" did not respond: "} + curl_easy_strerror(x.result);
  else
    text += " refused the request with status " + std::to_string(x.status)
            + (x.code.empty() ? "" : " (" + as_one_line(excerpt(x.code)) + ')')
            + (x.message.empty() ? "" : ": " + x.message);
  if (attempts > 1)
    text += " (tried " + std::to_string(attempts) + " times)";
  const auto is_one_object = x.code == "InvalidObjectState" || x.code == "NoSuchKey";
  return {x.result == CURLE_OK ? x.status : 0,
          {text + '.' + x.advice(settings_),
           is_one_object ? backup_error::kind::unreadable_file : backup_error::kind::failed}};
}

} // namespace touchline::nodes
