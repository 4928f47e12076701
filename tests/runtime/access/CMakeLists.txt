# Accounts, sign-in and certificates.
touchline_tests(access_tests
  TESTS account_test authentication_test certificates_test credential_issuer_test program_rights_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)
