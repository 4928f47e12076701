#include "server/shared/email/smtp_connection.hpp"

#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/security/verification_time.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <string_view>
#include <utility>

namespace touchline::mail {

namespace {

/// Login mechanisms. Left to itself, libcurl takes Kerberos where it is offered and does not fall
/// back when there is no ticket. The second list is for servers that offer none of the first.
constexpr const char* usual_logins = "AUTH=PLAIN;AUTH=LOGIN";
constexpr const char* other_logins = "AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM";

using mime = std::unique_ptr<curl_mime, void (*)(curl_mime*)>;
using header_list = std::unique_ptr<curl_slist, void (*)(curl_slist*)>;

/// Under which name this one greets the server: where people reach the front.
std::string own_host(const server::mail_settings& settings) {
  auto rest = std::string_view{settings.address};
  rest.remove_prefix(rest.find("://") + 3);
  const std::string host{rest.substr(0, rest.find_first_of(":/"))};
  return nodes::is_host(host) && !nodes::is_ip_address(host) ? host : "localhost";
}

std::string url_of(const server::mail_settings& settings) {
  return (settings.encryption == server::mail_encryption::tls ? "smtps://" : "smtp://")
         + nodes::to_string(nodes::host_port{settings.server, settings.port}) + '/'
         + own_host(settings);
}

/// Addresses are for the people that they belong to, and not for logs.
std::string without(std::string text, const std::string& address) {
  auto lower = [](unsigned char c) { return c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : int{c}; };
  auto same = [lower](char a, char b) {
    return lower(static_cast<unsigned char>(a)) == lower(static_cast<unsigned char>(b));
  };
  for (auto from = text.begin();;) {
    auto at = std::search(from, text.end(), address.begin(), address.end(), same);
    if (at == text.end() || address.empty())
      return text;
    const auto place = at - text.begin();
    text.replace(at, at + static_cast<std::ptrdiff_t>(address.size()), "…");
    from = text.begin() + place;
  }
}

void add_part(curl_mime* to, const std::string& text, const char* type) {
  auto* part = curl_mime_addpart(to);
  curl_mime_data(part, text.data(), text.size());
  curl_mime_type(part, type);
  curl_mime_encoder(part, "quoted-printable");
}

} // namespace

/// What libcurl knows of the server, and what the server said last.
class smtp_connection::conversation {
public:
  conversation(server::mail_settings settings, std::function<bool()> is_over)
    : settings_{std::move(settings)},
      is_over_{std::move(is_over)},
      curl_{curl_easy_init(), curl_easy_cleanup} {
    set(CURLOPT_URL, url_of(settings_).c_str());
    set(CURLOPT_NOSIGNAL, 1L);
    // The configuration alone says where mail goes.
    set(CURLOPT_PROXY, "");
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(settings_.timeout_ms / 1'000));
    // A name that does not resolve holds nobody up.
    set(CURLOPT_QUICK_EXIT, 1L);
    if (settings_.encryption != server::mail_encryption::none)
      set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
    if (!settings_.ca.empty())
      set(CURLOPT_CAINFO, settings_.ca.c_str());
    if (!settings_.user.empty()) {
      set(CURLOPT_LOGIN_OPTIONS, usual_logins);
      set(CURLOPT_USERNAME, settings_.user.c_str());
      set(CURLOPT_PASSWORD,
          server::read_mail_password(settings_.password_file).value_or("").c_str());
    }
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFODATA, this);
    set(CURLOPT_XFERINFOFUNCTION, look_at_end);
    // What was said tells a letter that is refused from a server that takes none.
    set(CURLOPT_VERBOSE, 1L);
    set(CURLOPT_DEBUGDATA, this);
    set(CURLOPT_DEBUGFUNCTION, listen);
  }

  void verify_certificate_at(int64_t time_ms) {
    // The callback gets the context of whichever TLS library libcurl was built with.
    const auto* library = curl_version_info(CURLVERSION_NOW)->ssl_version;
    if (!library || !std::string_view{library}.starts_with("OpenSSL/"))
      return;
    verification_time_ = time_ms / 1'000;
    set(CURLOPT_SSL_CTX_DATA, &verification_time_);
    set(CURLOPT_SSL_CTX_FUNCTION, set_verification_time);
  }

  handover send(const letter& x) {
    const auto from = '<' + settings_.from + '>';
    const auto to = '<' + x.to_address + '>';
    const header_list receivers{curl_slist_append(nullptr, to.c_str()), curl_slist_free_all};
    header_list headers{curl_slist_append(nullptr, "Content-Type: multipart/alternative"),
                        curl_slist_free_all};
    for (auto& line : headers_of(x))
      curl_slist_append(headers.get(), line.c_str());
    const mime body{curl_mime_init(curl_.get()), curl_mime_free};
    // The last form is the best one (RFC 2046, 5.1.4).
    add_part(body.get(), plain_text(x), "text/plain; charset=utf-8");
    add_part(body.get(), html_text(x), "text/html; charset=utf-8");
    set(CURLOPT_MAIL_FROM, from.c_str());
    set(CURLOPT_MAIL_RCPT, receivers.get());
    set(CURLOPT_HTTPHEADER, headers.get());
    set(CURLOPT_MIMEPOST, body.get());
    const auto deadline
      = std::chrono::steady_clock::now() + std::chrono::milliseconds{settings_.timeout_ms};
    auto result = perform(deadline);
    if (found_no_login(result)) {
      set(CURLOPT_LOGIN_OPTIONS, other_logins);
      result = perform(deadline);
    }
    set(CURLOPT_MIMEPOST, nullptr);
    set(CURLOPT_HTTPHEADER, nullptr);
    set(CURLOPT_MAIL_RCPT, nullptr);
    return result == CURLE_OK ? handover{DELIVERED, {}} : failure(result, x.to_address);
  }

private:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(curl_.get(), option, value);
  }

  CURLcode perform(std::chrono::steady_clock::time_point deadline) {
    using std::chrono::milliseconds;
    const auto left = std::chrono::ceil<milliseconds>(deadline - std::chrono::steady_clock::now());
    const auto left_ms = std::max(1L, static_cast<long>(left.count()));
    set(CURLOPT_TIMEOUT_MS, left_ms);
    // Connecting includes the greeting, which some servers delay on purpose.
    set(CURLOPT_CONNECTTIMEOUT_MS, left_ms);
    is_about_letter_ = false;
    has_tried_login_ = false;
    has_sent_data_ = false;
    has_left_ = false;
    reply_ = {};
    return curl_easy_perform(curl_.get());
  }

  bool found_no_login(CURLcode result) const {
    return result == CURLE_LOGIN_DENIED && !has_tried_login_;
  }

  handover failure(CURLcode result, const std::string& address) const {
    constexpr int first_negative = 400;
    constexpr int first_permanent = 500;
    if (found_no_login(result))
      return {
        PUT_OFF,
        "The mail server " + settings_.server
          + " does not offer password authentication. Enable it there, or use another server.",
        smtp_fault::server};
    if (reply_.code() < first_negative)
      return {PUT_OFF,
              "The email could not be sent to the mail server " + settings_.server + ": "
                + curl_easy_strerror(result),
              is_about_letter_ ? smtp_fault::connection : smtp_fault::server,
              result == CURLE_PEER_FAILED_VERIFICATION};
    const auto fault = is_about_letter_ ? reply_.fault(has_sent_data_) : smtp_fault::server;
    return {fault == smtp_fault::email && reply_.code() >= first_permanent ? BOUNCED : PUT_OFF,
            "The mail server replied: " + without(reply_.text(), address), fault};
  }

  static CURLcode set_verification_time(CURL*, void* tls, void* time) {
    nodes::verify_certificates_at(tls, *static_cast<const std::time_t*>(time));
    return CURLE_OK;
  }

  static int look_at_end(void* self, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<conversation*>(self)->is_over_() ? 1 : 0;
  }

  /// Commands and replies come as whole lines.
  static int listen(CURL*, curl_infotype what, char* bytes, size_t size, void* self) {
    auto& own = *static_cast<conversation*>(self);
    const std::string_view line{bytes, size};
    // From the receiver on it is about this letter.
    if (what == CURLINFO_HEADER_OUT) {
      own.is_about_letter_ = own.is_about_letter_ || line.starts_with("RCPT");
      own.has_tried_login_ = own.has_tried_login_ || line.starts_with("AUTH");
      own.has_sent_data_ = own.has_sent_data_ || line.starts_with("DATA");
      own.has_left_ = own.has_left_ || line.starts_with("QUIT");
    }
    // A server that is left says goodbye, which is no reason.
    if (what == CURLINFO_HEADER_IN && !own.has_left_)
      own.reply_.add_line(line);
    return 0;
  }

  const server::mail_settings settings_;
  const std::function<bool()> is_over_;
  std::time_t verification_time_ = 0;
  std::unique_ptr<CURL, void (*)(CURL*)> curl_;
  bool is_about_letter_ = false;
  bool has_tried_login_ = false;
  bool has_sent_data_ = false;
  bool has_left_ = false;
  smtp_reply reply_;
};

smtp_connection::smtp_connection(const server::mail_settings& settings,
                                 std::function<bool()> is_over)
  : with_{std::make_unique<conversation>(settings, std::move(is_over))} {}

smtp_connection::~smtp_connection() = default;

void smtp_connection::verify_certificate_at(int64_t time_ms) {
  with_->verify_certificate_at(time_ms);
}

handover smtp_connection::send(const letter& x) {
  return with_->send(x);
}

} // namespace touchline::mail
