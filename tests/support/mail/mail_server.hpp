// A real mail server of another program, for what nodes send.
#pragma once

#include <boost/test/unit_test.hpp>

#include "tests/support/eventually.hpp"
#include "tests/support/process.hpp"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

namespace touchline::testing {

inline constexpr const char* python = "/usr/bin/python3";

/// Whether the server can be started here; says so when not.
inline boost::test_tools::assertion_result has_mail_server(boost::unit_test::test_unit_id) {
  const work_folder folder;
  boost::test_tools::assertion_result out{
    process{folder, {python, "-c", "import aiosmtpd"}}.wait().status == 0};
  if (!out)
    out.message() << "this suite needs python3-aiosmtpd";
  return out;
}

/// Listens on loopback as long as it lives. What its receivers are called says what it does with
/// them (tests/support/mail/mail_server.py).
class mail_server {
public:
  explicit mail_server(const std::vector<std::string>& more = {}) {
    std::vector<std::string> arguments{python, project_file("tests/support/mail/mail_server.py"), file()};
    arguments.insert(arguments.end(), more.begin(), more.end());
    process_ = std::make_unique<process>(folder_, arguments);
    if (!eventually([this] { return !read_file(file() + ".port").empty(); }))
      BOOST_FAIL("the mail server does not begin: " << process_->error_so_far());
    port_ = std::stoi(read_file(file() + ".port"));
  }

  int port() const { return port_; }

  /// From now on the server answers "RCPT" or "DATA" with these lines.
  void reply_to(const std::string& command, const std::string& lines) const {
    write_file(file() + ".next", lines);
    std::filesystem::rename(file() + ".next", file() + '.' + command);
  }

  void accept(const std::string& command) const { std::filesystem::remove(file() + '.' + command); }

  /// What it took, in its order.
  std::vector<nlohmann::json> letters() const {
    std::vector<nlohmann::json> out;
    std::istringstream lines{read_file(file())};
    for (std::string line; std::getline(lines, line);)
      if (auto letter = nlohmann::json::parse(line, nullptr, false); letter.is_object())
        out.push_back(std::move(letter));
    return out;
  }

  /// Waits until it took so many.
  std::vector<nlohmann::json> letters(size_t count) const {
    BOOST_TEST_REQUIRE(eventually([&] { return letters().size() >= count; }));
    return letters();
  }

private:
  std::string file() const { return folder_ / "letters"; }

  work_folder folder_;
  std::unique_ptr<process> process_;
  int port_ = 0;
};

} // namespace touchline::testing
