#include "nodes/backup/places/bucket.hpp"

#include "nodes/configuration/whole_file.hpp"
#include "storage/private_files.hpp"
#include "text/program_name.hpp"

#include <openssl/evp.h>
#include <pugixml.hpp>

#include <array>
#include <cstdio>
#include <memory>
#include <optional>

namespace touchline::nodes {

namespace {

/// What is read into memory: a page of a list, or the index of a backup.
constexpr std::size_t max_read_bytes = std::size_t{256} << 20;

constexpr long precondition_failed = 412;
constexpr long not_implemented = 501;

/// The value of Content-MD5, which buckets with Object Lock require. Nothing if the file cannot be
/// read, or the system forbids MD5.
std::optional<std::string> content_md5(std::FILE* file, const bucket_connection& connection) {
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> sum{EVP_MD_CTX_new(),
                                                                    EVP_MD_CTX_free};
  if (!sum || EVP_DigestInit_ex(sum.get(), EVP_md5(), nullptr) != 1)
    return std::nullopt;
  std::string block(std::size_t{1} << 20, '\0');
  while (const auto count = std::fread(block.data(), 1, block.size(), file))
    if (connection.is_stopped() || EVP_DigestUpdate(sum.get(), block.data(), count) != 1)
      return std::nullopt;
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  std::array<unsigned char, std::size_t{2} * EVP_MAX_MD_SIZE> text{};
  unsigned length = 0;
  if (std::ferror(file) != 0 || EVP_DigestFinal_ex(sum.get(), digest.data(), &length) != 1)
    return std::nullopt;
  const auto text_length = EVP_EncodeBlock(text.data(), digest.data(), static_cast<int>(length));
  return std::string(text.begin(), text.begin() + text_length);
}

} // namespace

backup_result<std::string> bucket::read_body(bucket_request what) {
  std::string out;
  what.restart = [&out] { out.clear(); };
  what.receive = [&out](std::string_view bytes) {
    out += bytes;
    return out.size() <= max_read_bytes;
  };
  if (auto done = connection_.perform(what); !done)
    return tl::unexpected{done.error().error};
  return out;
}

backup_result<std::vector<bucket::object>> bucket::list() {
  const auto& settings = connection_.settings();
  std::vector<object> out;
  for (std::string token;;) {
    const auto from = token.empty() ? "" : "continuation-token=" + url_encoded(token) + '&';
    auto page = read_body(
      {.action = "list", .query = from + "list-type=2&prefix=" + url_encoded(settings.prefix)});
    if (!page)
      return tl::unexpected{page.error()};
    pugi::xml_document all;
    const auto is_whole = static_cast<bool>(all.load_string(page->c_str()));
    const auto result = all.child("ListBucketResult");
    if (!is_whole || !result)
      return backup_failure("Cannot list " + settings.name + ": " + settings.endpoint
                            + " did not respond like an S3 store. Check AWS_ENDPOINT_URL.");
    for (auto x : result.children("Contents")) {
      const std::string key = x.child_value("Key");
      if (key.starts_with(settings.prefix))
        out.push_back({key.substr(settings.prefix.size()), x.child("Size").text().as_ullong(),
                       x.child_value("ETag")});
    }
    token = result.child_value("NextContinuationToken");
    if (token.empty() || std::string_view{result.child_value("IsTruncated")} != "true")
      return out;
  }
}

backup_result<std::string> bucket::read(const std::string& name, std::uint64_t begin,
                                        std::uint64_t end) {
  if (begin == end)
    return std::string{};
  auto out
    = read_body({.object = name, .range = std::to_string(begin) + '-' + std::to_string(end - 1)});
  if (out && out->size() != end - begin)
    return backup_failure("Cannot read " + name + " in " + connection_.settings().name
                            + ": the store did not return the requested byte range. Try again.",
                          backup_error::kind::unreadable_file);
  return out;
}

backup_result<void> bucket::fetch(const std::string& name, const std::filesystem::path& to) {
  std::optional<tl::expected<whole_file, std::string>> file;
  tl::expected<void, std::string> written;
  bucket_request what{.object = name};
  what.restart = [&] {
    // The unfinished file of the last attempt has the same temporary name.
    file.reset();
    file.emplace(whole_file::create(to, true, storage::private_file_mode));
    if (!*file)
      written = tl::unexpected{file->error()};
  };
  what.receive = [&](std::string_view bytes) {
    if (written)
      written = (*file)->write(bytes);
    return written.has_value();
  };
  const auto done = connection_.perform(what);
  if (written && done)
    written = (*file)->finish();
  if (!written)
    return backup_failure(written.error() + " Set TMPDIR to choose the folder for downloads from "
                          + connection_.settings().name + '.');
  if (!done)
    return tl::unexpected{done.error().error};
  return {};
}

backup_result<bool> bucket::has_content_of(const std::string& name, std::FILE* file,
                                           std::uint64_t bytes) {
  auto is_same = true;
  std::uint64_t compared = 0;
  std::string here;
  bucket_request what{.object = name};
  what.restart = [&] {
    is_same = std::fseek(file, 0, SEEK_SET) == 0;
    compared = 0;
  };
  what.receive = [&](std::string_view there) {
    here.resize(there.size());
    compared += there.size();
    is_same
      = is_same && std::fread(here.data(), 1, here.size(), file) == here.size() && here == there;
    return is_same;
  };
  if (auto done = connection_.perform(what); !done && is_same)
    return tl::unexpected{done.error().error};
  return is_same && compared == bytes;
}

backup_result<void> bucket::store(const std::filesystem::path& from, const std::string& name) {
  const std::unique_ptr<std::FILE, decltype(&std::fclose)> file{std::fopen(from.c_str(), "rbe"),
                                                                std::fclose};
  std::error_code failed;
  const auto bytes = std::filesystem::file_size(from, failed);
  if (!file || failed)
    return backup_failure("The file " + from.string() + " cannot be read.");
  bucket_request what{
    .action = "write", .method = "PUT", .object = name, .body = file.get(), .body_bytes = bytes};
  if (const auto md5 = content_md5(file.get(), connection_))
    what.headers.push_back("Content-MD5: " + *md5);
  what.headers.emplace_back("If-None-Match: *");
  auto sent = connection_.perform(what);
  if (!sent && sent.error().status == not_implemented) {
    what.headers.pop_back();
    sent = connection_.perform(what);
  }
  // An object that exists may be this one, from an attempt whose answer was lost.
  if (!sent && sent.error().status != precondition_failed)
    return tl::unexpected{sent.error().error};
  const auto is_same = has_content_of(name, file.get(), bytes);
  if (!is_same)
    return tl::unexpected{is_same.error()};
  if (*is_same)
    return {};
  const auto& where = connection_.settings().name;
  if (!sent)
    return backup_failure("Another process wrote " + name + " to " + where + " first. Try again.",
                          backup_error::kind::other_writer);
  return backup_failure("The uploaded file " + name + " in " + where
                        + " differs from what was sent. Run `" + program_name()
                        + " backup verify`.");
}

backup_result<void> bucket::remove(const std::string& name) {
  return connection_.perform({.action = "delete", .method = "DELETE", .object = name})
    .map_error([](const bucket_failure& x) { return x.error; });
}

} // namespace touchline::nodes
