#include "nodes/tenants/tenant_file.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "storage/archive/compression.hpp"
#include "storage/limits.hpp"
#include "storage/little_endian.hpp"

#include <algorithm>
#include <limits>
#include <set>

#include <xxhash.h>

namespace touchline::nodes {

namespace {

constexpr std::string_view tenant_file_signature = "Touchline data\n";
constexpr uint8_t tenant_file_format = 1;

/// Leaves room to renumber positions within the 48 bits that a message's number has for them.
constexpr uint64_t max_file_position = uint64_t{1} << 40;

constexpr size_t max_tenant_block_bytes = 2 * tenant_block_bytes + storage::max_value_bytes;

void add_tenant_frame(std::string& out, const google::protobuf::Message& content) {
  const auto frame = storage::compress(content.SerializeAsString());
  storage::add_number(out, static_cast<uint32_t>(frame.size()));
  out += frame;
}

bool parse_tenant_frame(std::string_view frame, size_t max_bytes, google::protobuf::Message& out) {
  const auto bytes = storage::decompress(frame, max_bytes);
  return bytes && out.ParseFromString(*bytes);
}

tl::unexpected<refusal> newer_tenant_file() {
  return refuse(UNSUPPORTED, phrase("load.newer-version",
                                    "This file was downloaded from a newer version. Upgrade this "
                                    "server, then load the file again."));
}

tl::expected<std::vector<std::string_view>, refusal> split_tenant_frames(std::string_view rest,
                                                                         bool is_limited) {
  std::vector<std::string_view> frames;
  uint64_t original_bytes = 0;
  while (!rest.empty()) {
    if (rest.size() < sizeof(uint32_t)
        || storage::number_at<uint32_t>(rest) > rest.size() - sizeof(uint32_t))
      return invalid_tenant_file("A block is longer than the file.");
    const auto frame = rest.substr(sizeof(uint32_t), storage::number_at<uint32_t>(rest));
    const auto size = storage::original_size(frame);
    if (!size)
      return invalid_tenant_file("A block is not compressed with Zstandard.");
    if (is_limited && *size > max_tenant_record_bytes - original_bytes)
      return tenant_too_large();
    original_bytes += *size;
    frames.push_back(frame);
    rest.remove_prefix(sizeof(uint32_t) + frame.size());
  }
  return frames;
}

bool has_too_many_entities(const TenantFileHead& head) {
  return head.entity_size() > max_tenant_entities || head.deleted_size() > max_tenant_entities;
}

bool is_valid_address(const std::string& address) {
  return address.size() <= max_address_bytes && actors::installed_kinds().find(kind_of(address))
         && std::ranges::none_of(address, [](unsigned char c) { return c < ' '; });
}

} // namespace

tl::expected<tenant_file, refusal> tenant_file::open(std::string_view bytes, file_source source) {
  const auto is_limited = source == file_source::anybody;
  if (is_limited && bytes.size() > max_tenant_file_bytes)
    return tenant_too_large();
  if (!bytes.starts_with(tenant_file_signature))
    return refuse(INVALID_ARGUMENT,
                  phrase("load.not-a-data-file",
                         "This is not a data file. Choose a file that was downloaded from a "
                         "server, and do not unpack or edit it."));
  constexpr auto start = tenant_file_signature.size() + sizeof tenant_file_format;
  tenant_file file;
  const auto content = bytes.substr(0, bytes.size() - sizeof file.checksum_);
  file.checksum_ = XXH3_64bits(content.data(), content.size());
  if (content.size() < start
      || file.checksum_ != storage::number_at<uint64_t>(bytes.substr(content.size())))
    return refuse(
      INVALID_ARGUMENT,
      phrase("load.damaged-file", "This file is incomplete or damaged. Download it again."));
  if (static_cast<uint8_t>(content[start - 1]) != tenant_file_format)
    return newer_tenant_file();
  const auto frames = split_tenant_frames(content.substr(start), is_limited);
  if (!frames)
    return tl::unexpected{frames.error()};
  file.head_ = std::make_unique<TenantFileHead>();
  const size_t head_bytes = is_limited ? max_tenant_head_bytes : std::numeric_limits<int>::max();
  if (frames->empty() || !parse_tenant_frame(frames->front(), head_bytes, *file.head_))
    return invalid_tenant_file("Its list of entities cannot be read.");
  if (auto checked
      = file.check_origin(source).and_then([&] { return file.take_entities(*frames); });
      !checked)
    return tl::unexpected{std::move(checked.error())};
  return file;
}

tenant_outcome tenant_file::check_origin(file_source source) const {
  if (head_->application() != installed_application().name)
    return refuse(INVALID_ARGUMENT,
                  phrase("load.other-application",
                         "This file belongs to another application ({application}), so it cannot "
                         "be loaded here.",
                         {{"application", excerpt(head_->application())}}));
  if (head_->revision() > current_revision())
    return newer_tenant_file();
  if ((source == file_source::anybody && has_too_many_entities(*head_))
      || head_->tenant_size() > actors::max_locked_tenants)
    return tenant_too_large();
  if (head_->tenant().empty() || head_->entity().empty())
    return invalid_tenant_file("It has no data.");
  std::set<std::string_view> seen;
  for (const auto& tenant : head_->tenant())
    if (tenant.empty() || policy().check_tenant(tenant) || !seen.insert(tenant).second)
      return invalid_tenant_file('"' + excerpt(tenant) + "\" is not a valid key.");
  if (!std::ranges::is_sorted(head_->deleted()))
    return invalid_tenant_file("Its deleted entities are out of order.");
  return {};
}

tenant_outcome tenant_file::take_entities(const std::vector<std::string_view>& frames) {
  tenants_.assign(head_->tenant().begin(), head_->tenant().end());
  auto next = frames.begin() + 1;
  for (const auto& x : head_->entity()) {
    if (!is_valid_address(x.address()) || !covers(x.address()))
      return invalid_tenant_file("The entity " + excerpt(x.address()) + " does not belong to \""
                                 + tenants_.front() + "\".");
    if (x.first() == 0 || x.last() < x.first() || x.last() > max_file_position
        || x.blocks() > static_cast<size_t>(frames.end() - next)
        || !entities_.emplace(x.address(), entity{&x, {next, next + x.blocks()}}).second)
      return invalid_tenant_file("The entry for " + x.address() + " is not valid.");
    next += x.blocks();
    records_ += x.last() - x.first() + 1;
  }
  if (next != frames.end())
    return invalid_tenant_file("It has blocks that belong to no entity.");
  return {};
}

bool tenant_file::covers(const std::string& address) const {
  return entities_.contains(address)
         || (std::ranges::count(tenants_, policy().tenant_of(address)) > 0
             && !std::ranges::binary_search(head_->deleted(), address));
}

tenant_outcome tenant_file::read(const entity& from,
                                 const std::function<tenant_outcome(Record&)>& visit) {
  auto position = from.head->first();
  const auto unreadable = [&] {
    return invalid_tenant_file("Record " + std::to_string(position) + " of " + from.head->address()
                               + " is missing or cannot be read.");
  };
  TenantFileBlock block;
  Record record;
  for (const auto frame : from.blocks) {
    if (!parse_tenant_block(frame, block))
      return unreadable();
    for (const auto& bytes : block.record()) {
      if (bytes.size() > storage::max_value_bytes || !record.ParseFromString(bytes)
          || record.position() != position)
        return unreadable();
      if (auto done = visit(record); !done)
        return done;
      ++position;
    }
  }
  if (position != from.head->last() + 1)
    return unreadable();
  return {};
}

bool parse_tenant_block(std::string_view frame, TenantFileBlock& out) {
  return parse_tenant_frame(frame, max_tenant_block_bytes, out);
}

void add_tenant_block(std::string& frames, const TenantFileBlock& block) {
  add_tenant_frame(frames, block);
}

tl::expected<std::string, refusal> make_tenant_file(TenantFileHead head,
                                                    std::vector<std::string> frames,
                                                    file_source source) {
  head.set_application(installed_application().name);
  head.set_version(installed_application().version);
  if (head.revision() == 0)
    head.set_revision(current_revision());
  std::string file{tenant_file_signature};
  storage::add_number(file, tenant_file_format);
  add_tenant_frame(file, head);
  auto size = file.size() + sizeof(uint64_t);
  for (const auto& x : frames)
    size += x.size();
  if (source == file_source::anybody
      && (size > max_tenant_file_bytes || head.ByteSizeLong() > max_tenant_head_bytes
          || has_too_many_entities(head)))
    return tenant_too_large();
  file.reserve(size);
  for (auto& x : frames) {
    file += x;
    std::string{}.swap(x);
  }
  storage::add_number<uint64_t>(file, XXH3_64bits(file.data(), file.size()));
  return file;
}

tl::unexpected<refusal> invalid_tenant_file(const std::string& problem) {
  return refuse(INVALID_ARGUMENT,
                phrase("load.invalid-file",
                       "This file cannot be loaded, and nothing was changed. {problem}",
                       {{"problem", problem}}));
}

tl::unexpected<refusal> tenant_too_large() {
  constexpr size_t mebibyte = size_t{1} << 20;
  return refuse(TOO_LARGE,
                phrase("load.too-large",
                       "There is too much data for one file. The limits are {file} MiB compressed, "
                       "{records} MiB uncompressed and {entities} entities. An operator can move "
                       "it with a backup instead.",
                       {{"file", max_tenant_file_bytes / mebibyte},
                        {"records", max_tenant_record_bytes / mebibyte},
                        {"entities", max_tenant_entities}}));
}

} // namespace touchline::nodes
