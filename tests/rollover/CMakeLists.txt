# Divisions, and the move from one season to the next.
