# A small application other than the league.
touchline_catalogue(kit_messages kit.proto)
