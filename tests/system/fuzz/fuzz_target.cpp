#include "tests/system/fuzz/fuzz_target.hpp"
#include "tests/support/paths.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iterator>

#include <sys/mman.h>
#include <unistd.h>

namespace touchline::fuzz {

constexpr std::string_view part_separator = "\n~~\n";

void must(bool holds, const char* what) {
  if (holds)
    return;
  std::fprintf(stderr, "fuzz: it does not hold that %s\n", what);
  std::abort();
}

std::string change(std::string input, std::mt19937& draws) {
  auto below = [&draws](size_t end) { return draws() % std::max<size_t>(end, 1); };
  for (auto steps = 1 + below(4); steps > 0 && !input.empty(); --steps) {
    auto at = below(input.size());
    switch (below(5)) {
      case 0:
        input[at] = static_cast<char>(draws());
        break;
      case 1:
        input[at] = static_cast<char>(static_cast<unsigned>(input[at]) ^ 1U << below(8));
        break;
      case 2:
        input.resize(at);
        break;
      case 3:
        input.erase(at, 1 + below(8));
        break;
      default:
        input.insert(below(input.size()), input.substr(at, 1 + below(16)));
    }
  }
  return input;
}

std::string project_file(const std::string& path) {
  std::ifstream in{std::string{touchline::paths::source} + '/' + path, std::ios::binary};
  must(in.good(), "the project's files can be read");
  return {std::istreambuf_iterator<char>{in}, {}};
}

uint8_t take_choice(std::string_view& input) {
  if (input.empty())
    return 0;
  auto choice = static_cast<uint8_t>(input.front());
  input.remove_prefix(1);
  return choice;
}

std::string chosen(uint8_t choice, std::string_view rest) {
  return static_cast<char>(choice) + std::string{rest};
}

std::string join_parts(const std::vector<std::string>& parts) {
  std::string out;
  for (const auto& x : parts)
    out.append(part_separator).append(x);
  return out.erase(0, part_separator.size());
}

std::vector<std::string> split_parts(std::string_view input) {
  std::vector<std::string> out;
  for (;;) {
    const auto end = input.find(part_separator);
    out.emplace_back(input.substr(0, end));
    if (end == std::string_view::npos)
      return out;
    input.remove_prefix(end + part_separator.size());
  }
}

std::string memory_file(std::string_view bytes) {
  static const int memory = ::memfd_create("input", MFD_CLOEXEC);
  static const auto path = "/proc/self/fd/" + std::to_string(memory);
  must(::ftruncate(memory, 0) == 0
         && ::pwrite(memory, bytes.data(), bytes.size(), 0) == static_cast<ssize_t>(bytes.size()),
       "a file in memory can be written");
  return path;
}

} // namespace touchline::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* bytes, std::size_t size) {
  touchline::fuzz::take({reinterpret_cast<const char*>(bytes), size});
  return 0;
}
