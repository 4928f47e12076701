# Forecasts.
touchline_tests(league_forecast_tests
  PREFIX league_
  TESTS forecast_test season_outlook_test
  LINKS touchline_league
  LABELS league)

touchline_tests(forecast_server_tests TESTS forecast_queue_test LINKS touchline_installed_league TIMEOUT 600)
