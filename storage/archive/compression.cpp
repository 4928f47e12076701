#include "storage/archive/compression.hpp"

#include <zstd.h>

#include <memory>
#include <new>

namespace touchline::storage {

namespace {

/// Higher levels save under a tenth of the space on records, in twice the time.
constexpr int compression_level = 3;

/// Each thread keeps a context, so that its tables are not allocated again for every snapshot.
ZSTD_CCtx* compression_context() {
  thread_local const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context{ZSTD_createCCtx(),
                                                                                  ZSTD_freeCCtx};
  if (!context)
    throw std::bad_alloc{};
  return context.get();
}

} // namespace

std::string compress(std::string_view bytes) {
  std::string frame(ZSTD_compressBound(bytes.size()), '\0');
  const auto size = ZSTD_compressCCtx(compression_context(), frame.data(), frame.size(),
                                      bytes.data(), bytes.size(), compression_level);
  // With a buffer of the full bound, only an allocation can fail.
  if (ZSTD_isError(size) != 0)
    throw std::bad_alloc{};
  frame.resize(size);
  return frame;
}

std::optional<std::size_t> original_size(std::string_view frame) noexcept {
  const auto size = ZSTD_getFrameContentSize(frame.data(), frame.size());
  if (size == ZSTD_CONTENTSIZE_UNKNOWN || size == ZSTD_CONTENTSIZE_ERROR)
    return std::nullopt;
  return size;
}

std::optional<std::string> decompress(std::string_view frame, std::size_t max_bytes) {
  const auto size = original_size(frame);
  if (!size || *size > max_bytes)
    return std::nullopt;
  std::string bytes(*size, '\0');
  if (ZSTD_decompress(bytes.data(), bytes.size(), frame.data(), frame.size()) != *size)
    return std::nullopt;
  return bytes;
}

} // namespace touchline::storage
