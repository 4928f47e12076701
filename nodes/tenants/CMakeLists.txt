# nodes/tenants/: one tenant as a file, which is downloaded from one cluster and loaded into another.
touchline_protos(tenant_protos nodes/tenants/tenant_file.proto)

touchline_library(tenants HEADERS actor LEVEL warm LINKS touchline_backup touchline_subscriptions touchline_tenant_protos PkgConfig::xxhash)
