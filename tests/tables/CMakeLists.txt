# Ties, deciders, points and splits.
