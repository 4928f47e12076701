# The catalogue, permissions, and the texts and names in messages.
touchline_tests(messages_tests
  TESTS account_name_test address_pattern_test catalogue_test mail_address_test permissions_test phrase_test redact_test text_test
    trace_context_test
  LINKS touchline_installed_league)
