// The layers of docs/developer/architecture.md. Their order is read from the CMake files, and the
// files from the tree. The build itself checks that the runtime neither includes nor links the
// league (cmake/runtime_boundary.cmake, links_alone.cmake).
#include "tests/support/paths.hpp"

#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace {

namespace fs = std::filesystem;

const fs::path project{touchline::paths::source};

/// What each top-level folder may include of the others. "touchline" is the public API in include/.
const std::map<std::string, std::set<std::string>> may_enter{
  {"text", {}},
  {"include", {"touchline"}},
  {"league", {"text"}},
  {"messages", {"text", "touchline"}},
  {"storage", {"text"}},
  {"actors", {"text", "touchline", "storage", "messages", "league"}},
  {"nodes", {"text", "touchline", "actors", "storage", "messages"}},
  {"server", {"text", "touchline", "nodes", "actors", "storage", "messages", "league"}}};

/// Libraries that only some folders, and those below them, may include.
const std::map<std::string, std::set<std::string>> may_know{
  {"boost/beast", {"nodes/front"}},
  {"caf/", {"messages/runtime", "actors/runtime", "nodes", "server"}},
  {"CLI/", {"nodes/command_line", "server/program"}},
  {"csv.h", {"league/files"}},
  {"google/protobuf", {"include", "messages", "actors", "nodes", "server"}},
  {"histedit.h", {"nodes/shell"}},
  {"libxml/", {"league/files"}},
  {"lmdb.h", {"storage"}},
  {"pugixml.hpp", {"league", "nodes/backup"}},
  // Authenticator apps use HMAC-SHA1, which libsodium does not have.
  {"openssl/",
   {"storage", "actors/runtime/identity", "nodes/security", "nodes/cluster", "nodes/backup"}},
  {"raft", {"nodes/consensus"}},
  {"sodium.h", {"storage", "actors", "nodes", "server"}},
  {"spdlog/", {"actors/runtime", "nodes", "server"}},
  {"unicode/", {"text", "league/files", "league/bank"}},
  {"zip.h", {"league/files"}},
  {"thread", {"storage", "actors/runtime", "nodes", "server"}}};

/// The features of server/ that use other features. All may use server/shared/, and server/program/
/// assembles them.
const std::map<std::string, std::set<std::string>> feature_uses{
  {"decisions", {"accounts", "seasons"}},
  {"demo", {"seasons", "simulation"}},
  {"entries", {"accounts", "quotas"}},
  {"forecasts", {"imports", "seasons"}},
  {"imports", {"quotas", "seasons"}},
  {"league_data", {"history"}},
  {"people", {"history"}},
  {"push", {"quotas", "site"}},
  {"retention", {"people"}},
  {"seasons", {"accounts", "quotas"}},
  {"sign_up", {"accounts", "deletion"}},
  {"simulation", {"history", "imports", "seasons"}},
  {"site", {"exports", "seasons"}}};

/// The files of server/ that include one of the runtime's private headers. Never raise it: add what
/// a feature needs to include/touchline/ instead.
constexpr size_t server_files_with_private_headers = 100;

struct source {
  fs::path path;
  std::vector<std::string> own;     // "league/rules/table.hpp"
  std::vector<std::string> foreign; // <caf/actor.hpp>, without its brackets

  std::string room() const { return path.begin()->string(); }
  bool is_in(const std::string& folder) const { return path.string().starts_with(folder + '/'); }
};

const std::vector<source>& sources() {
  static const auto all = [] {
    std::vector<source> found;
    for (auto& [room, allowed] : may_enter)
      for (auto& entry : fs::recursive_directory_iterator{project / room}) {
        auto kind = entry.path().extension();
        if (kind != ".hpp" && kind != ".cpp")
          continue;
        auto& x = found.emplace_back(source{fs::relative(entry.path(), project), {}, {}});
        std::ifstream in{entry.path()};
        for (std::string line; std::getline(in, line);) {
          if (!line.starts_with("#include "))
            continue;
          auto end = line.find_last_of("\">");
          (line[9] == '"' ? x.own : x.foreign).push_back(line.substr(10, end - 10));
        }
      }
    return found;
  }();
  return all;
}

/// The words in every call `command(...)` of a CMake file, in order.
std::vector<std::string> arguments_of(const std::string& file, const std::string& command) {
  std::vector<std::string> found;
  std::ifstream in{project / file};
  for (std::string line; std::getline(in, line);) {
    if (!line.starts_with(command))
      continue;
    std::istringstream words{line.substr(command.size(), line.find(')') - command.size())};
    for (std::string word; words >> word;)
      found.push_back(word);
  }
  return found;
}

/// Every folder below `top` is one of `layers`, and includes only from those before it.
void check_order(const std::string& top, const std::vector<std::string>& layers) {
  const auto place = [&](const std::string& file) {
    const auto first = top.size() + 1;
    const auto folder = file.substr(first, file.find('/', first) - first);
    return std::ranges::find(layers, folder) - layers.begin();
  };
  for (const auto& entry : fs::directory_iterator{project / top})
    BOOST_TEST(
      (!entry.is_directory() || std::ranges::count(layers, entry.path().filename().string()) == 1),
      entry.path() << " is not listed in " << top << "/CMakeLists.txt");
  for (const auto& x : sources())
    for (const auto& file : x.own)
      if (x.is_in(top) && file.starts_with(top + '/'))
        BOOST_TEST(place(file) <= place(x.path.generic_string()), x.path << " includes " << file);
}

/// Whether a file belongs to a bounded context: one of the league's, or one that every application
/// has.
bool is_of_context(const std::string& file) {
  return std::ranges::any_of(std::array{"actors/league/", "actors/runtime/identity/",
                                        "actors/runtime/operations/",
                                        "actors/runtime/subscriptions/"},
                             [&](const char* folder) { return file.starts_with(folder); });
}

/// The files of all contexts, and of the examples: whatever decides and applies.
std::vector<fs::path> context_files() {
  std::vector<fs::path> found;
  for (const auto* top : {"actors", "examples"})
    for (const auto& entry : fs::recursive_directory_iterator{project / top})
      if (const auto file = fs::relative(entry.path(), project).string();
          file.ends_with("pp") && (is_of_context(file) || file.starts_with("examples/")))
        found.emplace_back(file);
  return found;
}

/// A header and its source are one unit: a circle through both is one, though no header shows it.
std::string unit_of(const std::string& file) {
  return file.substr(0, file.rfind('.'));
}

} // namespace

BOOST_AUTO_TEST_CASE(no_include_runs_against_the_order_of_the_rooms) {
  BOOST_TEST(sources().size() > 300);
  for (auto& x : sources())
    for (auto& file : x.own) {
      auto other = file.substr(0, file.find('/'));
      BOOST_TEST((other == x.room() || may_enter.at(x.room()).contains(other)
                  || file == "touchline/phrase.hpp"),
                 x.path << " includes " << file);
    }
}

BOOST_AUTO_TEST_CASE(no_include_runs_against_the_order_of_the_folders_of_nodes_and_server) {
  check_order("nodes", arguments_of("nodes/CMakeLists.txt", "add_subdirectory("));
  check_order("server", arguments_of("server/CMakeLists.txt", "set(layers "));
  check_order("server/shared", arguments_of("server/CMakeLists.txt", "set(shared_layers "));
}

BOOST_AUTO_TEST_CASE(features_of_the_server_use_only_the_listed_features) {
  const auto feature_of = [](const fs::path& file) { return std::next(file.begin())->string(); };
  std::map<std::string, std::set<std::string>> found;
  for (const auto& x : sources()) {
    const auto user = feature_of(x.path);
    if (!x.is_in("server/" + user) || user == "program")
      continue;
    for (const auto& file : x.own)
      if (const auto used = feature_of(file);
          file.starts_with("server/") && used != user && used != "shared") {
        found[user].insert(used);
        BOOST_TEST((feature_uses.contains(user) && feature_uses.at(user).contains(used)),
                   x.path << " includes " << file << ". Move what they share to server/shared/.");
      }
  }
  for (const auto& [user, all] : feature_uses)
    for (const auto& used : all)
      BOOST_TEST(found[user].contains(used), user << " no longer uses " << used << ". Unlist it.");
}

BOOST_AUTO_TEST_CASE(the_server_uses_ever_fewer_private_headers) {
  const auto is_private = [](const std::string& file) {
    return file.starts_with("nodes/") || file.starts_with("storage/")
           || file.starts_with("actors/runtime/");
  };
  const auto count = static_cast<size_t>(std::ranges::count_if(sources(), [&](const source& x) {
    return x.is_in("server") && std::ranges::any_of(x.own, is_private);
  }));
  BOOST_TEST(count <= server_files_with_private_headers,
             count << " files of server/ include private headers. Use include/touchline/.");
  BOOST_TEST(count >= server_files_with_private_headers,
             "Lower server_files_with_private_headers to " << count << '.');
}

BOOST_AUTO_TEST_CASE(the_server_defines_nothing_in_the_runtimes_namespaces) {
  const std::regex opening{
    R"(namespace touchline::(nodes|front|cluster|storage|shell|reports|simulated) \{)"};
  const std::regex declaration{
    R"((class|struct|enum class|using) [^{]+;|enum class \w+ : \w+;|///.*|.* league_page_files\(\);)"};
  for (const auto& x : sources()) {
    if (!x.is_in("server"))
      continue;
    std::ifstream in{project / x.path};
    bool is_inside = false;
    for (std::string line; std::getline(in, line);)
      if (line.starts_with("namespace") || line.starts_with("} // namespace"))
        is_inside = std::regex_match(line, opening);
      else if (is_inside && !line.empty())
        BOOST_TEST(std::regex_match(line, declaration), x.path << " has: " << line);
  }
}

BOOST_AUTO_TEST_CASE(contexts_use_the_public_api_and_not_the_runtimes_own_headers) {
  for (const auto& x : sources())
    if (is_of_context(x.path.string()))
      for (const auto& file : x.own)
        BOOST_TEST(
          ((is_of_context(file) || !file.starts_with("actors/")) && !file.starts_with("storage/")),
          x.path << " includes " << file);
}

BOOST_AUTO_TEST_CASE(actors_and_messages_are_either_runtime_or_league) {
  for (const auto* top : {"actors", "messages"})
    for (const auto& entry : fs::directory_iterator{project / top})
      BOOST_TEST((entry.path().filename() == "runtime" || entry.path().filename() == "league"),
                 entry.path() << " belongs in runtime/ or league/");
}

BOOST_AUTO_TEST_CASE(a_folder_of_sixty_files_gets_subfolders) {
  std::map<fs::path, int> files;
  for (const auto& x : sources())
    ++files[x.path.parent_path()];
  for (const auto& [folder, count] : files)
    BOOST_TEST(count < 60, folder << " has " << count << " sources and headers");
}

BOOST_AUTO_TEST_CASE(each_library_is_known_where_it_belongs) {
  std::set<std::string> used;
  for (auto& x : sources())
    for (auto& file : x.foreign)
      for (auto& [library, places] : may_know)
        if (file.starts_with(library)) {
          used.insert(library);
          const auto allows = [&x](const std::string& place) {
            return x.is_in(place) && (place != "actors/runtime" || !is_of_context(x.path.string()));
          };
          BOOST_TEST(std::ranges::any_of(places, allows), x.path << " knows " << library);
        }
  BOOST_TEST(used.size() == may_know.size());
}

BOOST_AUTO_TEST_CASE(no_two_files_include_each_other) {
  std::map<std::string, std::set<std::string>> sees;
  for (auto& x : sources())
    for (auto& file : x.own)
      if (auto unit = unit_of(x.path.generic_string()); unit != unit_of(file))
        sees[unit].insert(unit_of(file));
  std::map<std::string, int> state; // 1 on the way down, 2 done
  std::vector<std::string> way;
  std::function<void(const std::string&)> visit = [&](const std::string& unit) {
    if (state[unit] == 2)
      return;
    way.push_back(unit);
    if (state[unit] == 1) {
      std::ostringstream circle;
      for (auto i = std::find(way.begin(), way.end(), unit); i != way.end(); ++i)
        circle << (*i == unit && i + 1 != way.end() ? "" : " > ") << *i;
      BOOST_ERROR(circle.str());
    } else {
      state[unit] = 1;
      for (auto& next : sees[unit])
        visit(next);
      state[unit] = 2;
    }
    way.pop_back();
  };
  for (auto& x : sources())
    visit(unit_of(x.path.generic_string()));
}

BOOST_AUTO_TEST_CASE(only_the_gateway_and_the_librarys_client_own_thread_pools) {
  const std::regex declaration{R"(\b(thread_pool|gateway_pools)(>| \w+[;{(]))"};
  std::set<std::string> owners;
  for (const auto& x : sources()) {
    std::ifstream in{project / x.path};
    for (std::string line; std::getline(in, line);)
      if (line.find("_pool") != std::string::npos && std::regex_search(line, declaration))
        owners.insert(x.path.generic_string());
  }
  const std::set<std::string> expected{"nodes/command_line/embedding/client_core.hpp",
                                       "nodes/front/dispatch/gateway.hpp",
                                       "nodes/front/dispatch/gateway_pools.hpp"};
  BOOST_TEST(owners == expected, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(decisions_know_no_clock_and_no_chance) {
  const std::set<std::string> forbidden{"<random>",     "<ctime>", "system_clock",
                                        "steady_clock", "rand(",   "clock()"};
  const auto files = context_files();
  BOOST_TEST(std::ranges::count(files, "actors/league/match_desk/match_desk.cpp") == 1);
  for (const auto& file : files) {
    std::ifstream in{project / file};
    for (std::string line; std::getline(in, line);)
      for (const auto& word : forbidden)
        BOOST_TEST(line.find(word) == std::string::npos, file << " uses " << word);
  }
}
