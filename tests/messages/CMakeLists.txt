touchline_tests(messages_tests
  TESTS account_name_test address_pattern_test catalogue_test disclosure_test mail_address_test people_test permissions_test redact_test text_test trace_context_test
    visibility_test
  LINKS touchline_messages)
