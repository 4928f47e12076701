# Clubs, grounds and double bookings.
