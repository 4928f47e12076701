# Drafts and rearrangements of whole leagues.
