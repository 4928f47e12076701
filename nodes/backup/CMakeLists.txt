# nodes/backup/: backups, and leagues that are made of them, or of what is left of a cluster.
touchline_protos(backup_protos nodes/backup/backup.proto)

touchline_batch(warm . erasure places restore)
touchline_library(backup HEADERS actor LEVEL warm
  LINKS touchline_erasure touchline_backup_protos PkgConfig::curl PkgConfig::sodium PkgConfig::xxhash
    PkgConfig::zstd
    OpenSSL::Crypto pugixml::pugixml)
