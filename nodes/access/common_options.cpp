#include "nodes/access/common_options.hpp"

#include "nodes/configuration/secret_text.hpp"
#include "nodes/security/authentication.hpp"
#include "text/program_name.hpp"

#include <cstdlib>
#include <fstream>
#include <iostream>

namespace touchline::nodes {

tl::expected<std::string, std::string> find_token(const std::string& file) {
  if (file.empty()) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): called before any thread is started.
    const auto* token = std::getenv("TOUCHLINE_TOKEN");
    return token ? std::string{token} : std::string{};
  }
  std::ifstream in{file, std::ios::binary};
  // Room for UTF-16 with a byte-order mark and a line ending.
  std::string token(2 * (max_credential_bytes + 4), '\0');
  if (!in || !in.read(token.data(), static_cast<std::streamsize>(token.size())).eof())
    return tl::unexpected{"The token file " + file + " cannot be read or is too long."};
  token.resize(static_cast<size_t>(in.gcount()));
  token = decode_secret(token).value_or(token);
  token.erase(token.find_last_not_of(" \r\n") + 1);
  return token.empty()
           ? tl::expected<std::string, std::string>{tl::unexpect,
                                                    "The token file " + file + " is empty."}
           : token;
}

int fail(const std::string& sentence) {
  std::cerr << program_name() << ": " << sentence << '\n';
  return 1;
}

} // namespace touchline::nodes
