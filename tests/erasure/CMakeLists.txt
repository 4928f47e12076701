# Erasure and encryption in the runtime.

# Finding people and rewriting records.

# Cleaning the nodes' files.

# Backups and tenants' files.

# Encryption at rest.

