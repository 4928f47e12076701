#include "nodes/backup/piece_file.hpp"

#include "storage/archive/compression.hpp"
#include "storage/layout.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <utility>

#include <fcntl.h>
#include <sodium.h>
#include <xxhash.h>

namespace touchline::nodes {

namespace {

constexpr std::string_view first_bytes = "TLBACKUP";
constexpr std::string_view last_bytes = "TLINDEX.";

/// Behind the first bytes: the layout, and how pieces are encrypted.
enum class encryption : char { none = 0, secretstream = 1 };
constexpr std::size_t head_bytes = first_bytes.size() + 2;
constexpr std::size_t tail_bytes = storage::position_bytes + last_bytes.size();

/// Before a piece is its length, in the upper half of a number whose lowest bit marks the last one;
/// behind it is its checksum.
constexpr int length_shift = 32;

std::string_view view(const std::array<char, storage::position_bytes>& x) {
  return {x.data(), x.size()};
}

/// The place of a piece is a part of its checksum.
std::uint64_t sum_of(std::string_view piece, std::uint64_t number, bool is_last) {
  return XXH3_64bits_withSeed(piece.data(), piece.size(), number << 1 | (is_last ? 1U : 0U));
}

const unsigned char* bytes_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

unsigned char* bytes_of(std::string& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

} // namespace

tl::expected<backup_key, std::string> backup_key::read(const std::filesystem::path& file) {
  constexpr std::size_t least = 32;
  constexpr std::size_t most = 4'096;
  std::ifstream in{file, std::ios::binary};
  std::string content(most + 1, '\0');
  in.read(content.data(), static_cast<std::streamsize>(content.size()));
  content.resize(static_cast<std::size_t>(in.gcount()));
  if (content.empty())
    return tl::unexpected{"There is no key in " + file.string()
                          + ". Create one with `head -c 32 /dev/urandom >" + file.string()
                          + "`. Keep a copy elsewhere: the backups cannot be read without it."};
  if (content.size() < least || content.size() > most)
    return tl::unexpected{"The key file " + file.string() + " must be " + std::to_string(least)
                          + " to " + std::to_string(most) + " bytes long."};
  backup_key out;
  if (sodium_init() < 0)
    return tl::unexpected{std::string{"libsodium cannot find a source of randomness."}};
  crypto_generichash(out.bytes_.data(), out.bytes_.size(), bytes_of(std::string_view{content}),
                     content.size(), nullptr, 0);
  return out;
}

/// libsodium's secretstream (XChaCha20-Poly1305): pieces cannot be changed, left out or exchanged.
class piece_cipher {
public:
  static constexpr std::size_t header_bytes = crypto_secretstream_xchacha20poly1305_HEADERBYTES;
  static constexpr std::size_t added_bytes = crypto_secretstream_xchacha20poly1305_ABYTES;

  /// Draws what the section begins with.
  std::string begin_writing(const backup_key& key) {
    std::string header(header_bytes, '\0');
    crypto_secretstream_xchacha20poly1305_init_push(&state_, bytes_of(header), key.data());
    return header;
  }

  bool begin_reading(const backup_key& key, std::string_view header) {
    return crypto_secretstream_xchacha20poly1305_init_pull(&state_, bytes_of(header), key.data())
           == 0;
  }

  std::string encrypt(std::string_view piece, bool is_last) {
    std::string out(piece.size() + added_bytes, '\0');
    crypto_secretstream_xchacha20poly1305_push(
      &state_, bytes_of(out), nullptr, bytes_of(piece), piece.size(), nullptr, 0,
      is_last ? crypto_secretstream_xchacha20poly1305_TAG_FINAL
              : crypto_secretstream_xchacha20poly1305_TAG_MESSAGE);
    return out;
  }

  /// Nothing when it was written with another key, or changed.
  std::optional<std::string> decrypt(std::string_view piece, bool is_last) {
    if (piece.size() < added_bytes)
      return std::nullopt;
    std::string out(piece.size() - added_bytes, '\0');
    unsigned char tag = 0;
    if (crypto_secretstream_xchacha20poly1305_pull(&state_, bytes_of(out), nullptr, &tag,
                                                   bytes_of(piece), piece.size(), nullptr, 0)
          != 0
        || (tag == crypto_secretstream_xchacha20poly1305_TAG_FINAL) != is_last)
      return std::nullopt;
    return out;
  }

private:
  crypto_secretstream_xchacha20poly1305_state state_{};
};

// -- writing --------------------------------------------------------------------------------------

piece_writer::piece_writer(whole_file& out, std::uint32_t layout, const optional_key& key)
  : out_{&out},
    layout_{layout},
    key_{key} {}
piece_writer::piece_writer(piece_writer&& other) noexcept = default;
piece_writer::~piece_writer() = default;

tl::expected<piece_writer, std::string> piece_writer::begin(whole_file& out, std::uint32_t layout,
                                                            const optional_key& key) {
  piece_writer writer{out, layout, key};
  std::string head{first_bytes};
  head += static_cast<char>(layout);
  head += static_cast<char>(key ? encryption::secretstream : encryption::none);
  if (auto done = writer.write(head); !done)
    return tl::unexpected{done.error()};
  return writer;
}

tl::expected<void, std::string> piece_writer::write(std::string_view bytes) {
  bytes_ += bytes.size();
  return out_->write(bytes);
}

tl::expected<void, std::string> piece_writer::begin_section(backup_section which) {
  if (which == backup_section::index)
    index_at_ = bytes_;
  next_piece_ = 0;
  if (!key_)
    return {};
  cipher_ = std::make_unique<piece_cipher>();
  return write(cipher_->begin_writing(*key_));
}

tl::expected<void, std::string> piece_writer::add(std::string piece, bool is_last) {
  if (layout_ > first_backup_layout)
    piece = storage::compress(piece);
  if (cipher_)
    piece = cipher_->encrypt(piece, is_last);
  auto head
    = storage::to_big_endian(std::uint64_t{piece.size()} << length_shift | (is_last ? 1U : 0U));
  auto sum = storage::to_big_endian(sum_of(piece, next_piece_++, is_last));
  for (auto part : {view(head), std::string_view{piece}, view(sum)})
    if (auto done = write(part); !done)
      return done;
  return {};
}

tl::expected<void, std::string> piece_writer::end() {
  std::string tail{view(storage::to_big_endian(index_at_))};
  tail += last_bytes;
  return write(tail);
}

// -- reading --------------------------------------------------------------------------------------

backup_result<std::string> index_alone(std::uint64_t size, const part_reader& of) {
  constexpr std::uint64_t first_read_bytes = 256 << 10;
  const auto begin = size - std::min(size, first_read_bytes);
  auto end = of(begin, size);
  if (!end || size < head_bytes + tail_bytes)
    return end;
  auto out
    = begin == 0 ? backup_result<std::string>{end->substr(0, head_bytes)} : of(0, head_bytes);
  if (!out)
    return out;
  const auto tail = end->substr(end->size() - tail_bytes);
  const auto index_at = storage::read_big_endian(tail);
  if (!tail.ends_with(last_bytes) || index_at < head_bytes || index_at > size - tail_bytes)
    return *out + tail;
  if (index_at < begin) {
    auto rest = of(index_at, begin);
    if (!rest)
      return rest;
    out->append(*rest);
  }
  end->resize(end->size() - tail_bytes);
  out->append(*end, std::max(index_at, begin) - begin);
  out->append(view(storage::to_big_endian(head_bytes))).append(last_bytes);
  return out;
}

piece_reader::piece_reader(piece_reader&& other) noexcept = default;
piece_reader& piece_reader::operator=(piece_reader&& other) noexcept = default;
piece_reader::~piece_reader() = default;

tl::unexpected<std::string> piece_reader::damaged(const std::string& what) const {
  return tl::unexpected{"The backup " + name_ + " is damaged: " + what
                        + ". Replace it with a good copy. Without one, only the backups before it "
                          "can be restored, and new backups need a new folder."};
}

tl::expected<std::string, std::string> piece_reader::read(std::size_t bytes) {
  std::string out(bytes, '\0');
  if (std::fread(out.data(), 1, bytes, file_.get()) == bytes)
    return out;
  if (std::ferror(file_.get()) != 0)
    return tl::unexpected{"The backup " + name_ + " cannot be read: " + std::strerror(errno) + '.'};
  return damaged("it is truncated");
}

tl::expected<piece_reader, std::string> piece_reader::open(const std::filesystem::path& file,
                                                           const std::string& name,
                                                           backup_section which,
                                                           const optional_key& key) {
  piece_reader out;
  out.name_ = name;
  out.file_.reset(std::fopen(file.c_str(), "rbe"));
  if (!out.file_)
    return tl::unexpected{"The backup " + name + " cannot be read: " + std::strerror(errno) + '.'};
  // It is read once, and needs no memory of the system's afterwards.
  auto descriptor = ::fileno(out.file_.get());
  ::posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED);
  ::posix_fadvise(descriptor, 0, 0, POSIX_FADV_SEQUENTIAL);
  auto head = out.read(head_bytes);
  if (!head || !head->starts_with(first_bytes))
    return tl::unexpected{"The file " + name + " is not a Touchline backup."};
  out.layout_ = static_cast<unsigned char>((*head)[first_bytes.size()]);
  if (out.layout_ < first_backup_layout || out.layout_ > backup_layout)
    return tl::unexpected{
      "The backup " + name
      + " was made by a newer version of Touchline. Use that version to read it."};
  const auto is_encrypted = head->back() == static_cast<char>(encryption::secretstream);
  if (is_encrypted && !key)
    return tl::unexpected{"The backup " + name + " is encrypted. Specify its key file with --key."};
  if (!is_encrypted && key)
    return tl::unexpected{"The backup " + name
                          + " is not encrypted, but --key was given. Omit --key, or use another "
                            "folder for encrypted backups."};
  if (which == backup_section::index) {
    if (std::fseek(out.file_.get(), -static_cast<long>(tail_bytes), SEEK_END) != 0)
      return out.damaged("it is truncated");
    auto tail = out.read(tail_bytes);
    if (!tail || !tail->ends_with(last_bytes))
      return out.damaged("its end is missing");
    if (std::fseek(out.file_.get(), static_cast<long>(storage::read_big_endian(*tail)), SEEK_SET)
        != 0)
      return out.damaged("its index is missing");
  }
  if (is_encrypted) {
    auto header = out.read(piece_cipher::header_bytes);
    if (!header)
      return tl::unexpected{header.error()};
    out.cipher_ = std::make_unique<piece_cipher>();
    if (!out.cipher_->begin_reading(*key, *header))
      return out.damaged("its encryption header is not valid");
  }
  return out;
}

tl::expected<std::optional<std::string>, std::string> piece_reader::next() {
  auto piece = next_stored();
  if (!piece || layout_ == first_backup_layout)
    return piece;
  const auto& frame = *piece;
  if (!frame)
    return std::nullopt;
  auto bytes = storage::decompress(*frame, max_backup_piece_bytes);
  if (!bytes)
    return damaged("chunk " + std::to_string(next_piece_) + " cannot be decompressed");
  return bytes;
}

tl::expected<bool, std::string> piece_reader::skip() {
  return next_stored().map([](const auto& piece) { return piece.has_value(); });
}

tl::expected<std::optional<std::string>, std::string> piece_reader::next_stored() {
  if (at_end_)
    return std::nullopt;
  auto head = read(storage::position_bytes);
  if (!head)
    return tl::unexpected{head.error()};
  const auto number = storage::read_big_endian(*head);
  const auto bytes = static_cast<std::size_t>(number >> length_shift);
  const auto is_last = (number & 1U) != 0;
  if (bytes > max_backup_piece_bytes)
    return damaged("a chunk has an invalid length");
  auto piece = read(bytes);
  auto sum = piece ? read(storage::position_bytes) : piece;
  if (!sum)
    return tl::unexpected{sum.error()};
  if (storage::read_big_endian(*sum) != sum_of(*piece, next_piece_, is_last))
    return damaged("the checksum of chunk " + std::to_string(next_piece_ + 1) + " is wrong");
  at_end_ = is_last;
  ++next_piece_;
  if (!cipher_)
    return std::move(*piece);
  auto plain = cipher_->decrypt(*piece, is_last);
  if (!plain)
    return tl::unexpected{"The backup " + name_
                          + " was encrypted with a different key from the one given with --key."};
  return std::move(*plain);
}

} // namespace touchline::nodes
