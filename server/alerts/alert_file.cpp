#include "server/alerts/alert_file.hpp"

#include "storage/file_descriptor.hpp"
#include "storage/private_files.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <sstream>
#include <string_view>
#include <tuple>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>

namespace touchline::operator_alerts {

namespace {

constexpr std::string_view file_format = "alerts-1";

} // namespace

alert_file::alert_file(const std::filesystem::path& directory) : path_{directory / "alerts"} {}

alert_file::~alert_file() = default;

alert_file::outcome alert_file::open() {
  storage::file_descriptor file{
    ::open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, storage::private_file_mode)};
  if (!file)
    return outcome::failed;
  if (::flock(file.get(), LOCK_EX | LOCK_NB) != 0)
    return errno == EWOULDBLOCK ? outcome::in_use : outcome::failed;
  std::ignore = storage::give_to_owner_of_parent(path_);
  file_ = std::make_unique<storage::file_descriptor>(std::move(file));
  return outcome::opened;
}

saved_alerts alert_file::read() const {
  std::string text(alert_file_bytes, '\n');
  if (!file_ || ::pread(file_->get(), text.data(), text.size(), 0) <= 0)
    return {};
  std::istringstream in{text};
  std::string format;
  saved_alerts out;
  in >> format >> out.is_running >> out.attempts >> out.attempted_ms;
  if (!in || format != file_format || out.attempted_ms < 0)
    return {};
  std::getline(in, out.book, '\0');
  return out;
}

bool alert_file::write(const saved_alerts& x) {
  auto text = fmt::format("{} {:d} {} {}\n{}", file_format, x.is_running, x.attempts,
                          x.attempted_ms, x.book);
  if (!file_ || text.size() > alert_file_bytes)
    return false;
  text.resize(alert_file_bytes, ' ');
  return std::cmp_equal(::pwrite(file_->get(), text.data(), text.size(), 0), text.size());
}

} // namespace touchline::operator_alerts
