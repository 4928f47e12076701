# Clusters that grow and span zones.

# Zones.

# The number of partitions.
