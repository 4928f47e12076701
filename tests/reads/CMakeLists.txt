# Reads with a stated consistency.

# Linearizable reads, checked from outside.

# Reads from replicas.
