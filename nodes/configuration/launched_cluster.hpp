// Lets commands without --config find a cluster that was started from the current folder.
#pragma once

#include "storage/file_descriptor.hpp"

#include <filesystem>
#include <vector>

namespace touchline::nodes {

/// This user's folder of records, /tmp/PROGRAM-clusters-UID. It ignores TMPDIR, which can differ
/// between two terminals.
std::filesystem::path launched_clusters_folder();

/// Announces a cluster for the current folder while this object lives. The record is a locked file,
/// so it stops counting when the process dies. Nothing is written to the current folder.
class launched_cluster_record {
public:
  /// If the record cannot be written, prints a warning to standard error. Starts no thread.
  explicit launched_cluster_record(const std::filesystem::path& config_file,
                                   const std::filesystem::path& records
                                   = launched_clusters_folder());
  launched_cluster_record(const launched_cluster_record&) = delete;
  launched_cluster_record& operator=(const launched_cluster_record&) = delete;
  ~launched_cluster_record();

private:
  std::filesystem::path path_;
  storage::file_descriptor file_;
};

/// The configuration files of the running clusters that this user started from the current folder.
/// They are absolute, sorted and distinct. Records that another user could have written are
/// ignored.
std::vector<std::filesystem::path> find_launched_clusters(const std::filesystem::path& records
                                                          = launched_clusters_folder());

} // namespace touchline::nodes
