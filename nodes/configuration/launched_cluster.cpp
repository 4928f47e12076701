#include "nodes/configuration/launched_cluster.hpp"

#include "text/program_name.hpp"

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <iostream>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

/// A record gets this extension once it is complete and locked.
constexpr const char* launch_record_extension = ".cluster";

bool is_private_folder(const std::filesystem::path& folder) {
  struct stat about {};
  return ::lstat(folder.c_str(), &about) == 0 && S_ISDIR(about.st_mode)
         && about.st_uid == ::geteuid() && (about.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

/// A record holds the folder, a null byte and the path of the configuration file.
std::string launch_record_prefix() {
  std::error_code ignored;
  return std::filesystem::current_path(ignored).string() + '\0';
}

/// Nothing if the record's process has ended, in which case the record is deleted.
std::optional<std::string> read_launch_record(const std::filesystem::path& path) {
  const storage::file_descriptor file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW)};
  if (!file)
    return std::nullopt;
  if (::flock(file.get(), LOCK_SH | LOCK_NB) == 0) {
    ::unlink(path.c_str());
    return std::nullopt;
  }
  std::string text(size_t{2} * PATH_MAX, '\0');
  const auto count = ::read(file.get(), text.data(), text.size());
  if (count < 0)
    return std::nullopt;
  text.resize(static_cast<size_t>(count));
  return text;
}

void warn_of_missing_launch_record(const std::filesystem::path& records, const std::string& why) {
  std::cerr << program_name() << ": Cannot record this cluster in " << records.string() << ": "
            << why << ". Other commands will need --config to reach it.\n";
}

} // namespace

std::filesystem::path launched_clusters_folder() {
  return "/tmp/" + program_name() + "-clusters-" + std::to_string(::geteuid());
}

launched_cluster_record::launched_cluster_record(const std::filesystem::path& config_file,
                                                 const std::filesystem::path& records) {
  if (::mkdir(records.c_str(), S_IRWXU) != 0 && errno != EEXIST) {
    warn_of_missing_launch_record(records, std::generic_category().message(errno));
    return;
  }
  if (!is_private_folder(records)) {
    warn_of_missing_launch_record(records, "it is not a private folder of this user");
    return;
  }
  // A link to the file stays a link, because paths in the file are relative to the link's folder.
  std::error_code ignored;
  const auto absolute = std::filesystem::absolute(config_file, ignored);
  const auto file
    = std::filesystem::weakly_canonical(absolute.parent_path(), ignored) / absolute.filename();
  const auto text = launch_record_prefix() + file.string();
  auto draft = (records / "XXXXXX").string();
  file_ = storage::file_descriptor{::mkostemp(draft.data(), O_CLOEXEC)};
  const auto complete = draft + launch_record_extension;
  if (file_ && ::flock(file_.get(), LOCK_EX) == 0
      && std::cmp_equal(::write(file_.get(), text.data(), text.size()), text.size())
      && ::rename(draft.c_str(), complete.c_str()) == 0) {
    path_ = complete;
    return;
  }
  warn_of_missing_launch_record(records, std::generic_category().message(errno));
  if (file_)
    ::unlink(draft.c_str());
}

launched_cluster_record::~launched_cluster_record() {
  if (!path_.empty())
    ::unlink(path_.c_str());
}

std::vector<std::filesystem::path> find_launched_clusters(const std::filesystem::path& records) {
  if (!is_private_folder(records))
    return {};
  const auto prefix = launch_record_prefix();
  std::set<std::filesystem::path> found;
  std::error_code failed;
  for (std::filesystem::directory_iterator at{records, failed}, end; !failed && at != end;
       at.increment(failed)) {
    if (at->path().extension() != launch_record_extension)
      continue;
    if (const auto text = read_launch_record(at->path()); text && text->starts_with(prefix))
      found.emplace(text->substr(prefix.size()));
  }
  return {found.begin(), found.end()};
}

} // namespace touchline::nodes
