# nodes/security/: accounts, passwords, tokens, certificates.
touchline_room(security HEADERS actor OPTIMIZED little
  SOURCES
    account_roles.cpp
    authentication.cpp
    base64.cpp
    certificate_chain.cpp
    certificate_check.cpp
    certificate_proof.cpp
    certificates.cpp
    identity_key.cpp
    node_door.cpp
    password.cpp
    password_input.cpp
    readable_file.cpp
    server_certificate.cpp
  LINKS touchline_configuration OpenSSL::SSL OpenSSL::Crypto PkgConfig::sodium)
