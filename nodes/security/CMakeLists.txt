# nodes/security/: accounts, passwords, tokens, certificates.
touchline_library(security HEADERS actor LEVEL warm
  LINKS touchline_configuration OpenSSL::SSL OpenSSL::Crypto PkgConfig::sodium)
