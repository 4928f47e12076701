# nodes/backup/: backups, and leagues that are made of them, or of what is left of a cluster.
touchline_protos(backup_protos nodes/backup backup)

touchline_room(backup HEADERS actor OPTIMIZED little BATCH 20
  SOURCES
    backup_check.cpp
    backup_configuration.cpp
    backup_file.cpp
    backup_folder.cpp
    backup_place.cpp
    backup_schedule.cpp
    backup_series.cpp
    bucket.cpp
    bucket_connection.cpp
    bucket_settings.cpp
    entity_rebuild.cpp
    joined_records.cpp
    league_rebuild.cpp
    merge_old.cpp
    merged_backups.cpp
    moment.cpp
    new_backup.cpp
    piece_file.cpp
    restored_directory.cpp
    survivors.cpp
  LINKS touchline_access touchline_backup_protos PkgConfig::curl PkgConfig::sodium PkgConfig::xxhash
    OpenSSL::Crypto pugixml::pugixml)
