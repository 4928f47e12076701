// What a node tells systemd, or whoever else gives it a socket.
#include <boost/test/unit_test.hpp>

#include "tests/support/free_port.hpp"
#include "tests/support/process.hpp"

#include <array>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace touchline::testing;

namespace {

/// The service manager's end.
class notices {
public:
  explicit notices(const std::string& path) : socket_{::socket(AF_UNIX, SOCK_DGRAM, 0)} {
    sockaddr_un here{};
    here.sun_family = AF_UNIX;
    std::strncpy(here.sun_path, path.c_str(), sizeof here.sun_path - 1);
    BOOST_REQUIRE(::bind(socket_, reinterpret_cast<sockaddr*>(&here), sizeof here) == 0);
    timeval patience{30, 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  }
  notices(const notices&) = delete;
  notices& operator=(const notices&) = delete;
  ~notices() { ::close(socket_); }

  std::string next() const {
    std::array<char, 256> text{};
    auto size = ::recv(socket_, text.data(), text.size(), 0);
    return {text.data(), size > 0 ? static_cast<size_t>(size) : 0};
  }

private:
  int socket_;
};

} // namespace

BOOST_AUTO_TEST_CASE(a_node_says_when_it_is_ready_that_it_is_well_and_when_it_ends) {
  work_folder folder;
  const notices manager{folder / "notify"};
  ::setenv("NOTIFY_SOCKET", (folder / "notify").c_str(), 1);
  ::setenv("WATCHDOG_USEC", "1000000", 1);
  const auto front = std::to_string(free_port());
  write_file(folder / "node.conf",
             "cluster {\n  name = \"alone\"\n  nodes = [\n    {\n      id = 1,\n"
             "      host = \"127.0.0.1\",\n      port = "
               + std::to_string(free_port())
               + "\n    }\n  ]\n}\nfront {\n  listen = \"127.0.0.1:" + front + "\"\n}\n");
  process node{folder, {program, "node", "--config", folder / "node.conf"}};
  BOOST_TEST(manager.next() == "READY=1");
  // It is ready when its front is.
  BOOST_TEST(node.error_so_far().find("serving http://127.0.0.1:" + front) != std::string::npos);
  BOOST_TEST(manager.next() == "WATCHDOG=1");
  BOOST_TEST(manager.next() == "WATCHDOG=1");
  node.send(SIGTERM);
  auto last = manager.next();
  while (last == "WATCHDOG=1")
    last = manager.next();
  BOOST_TEST(last == "STOPPING=1");
  BOOST_TEST(node.wait().status == 0);
}
