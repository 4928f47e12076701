// Who may enter whom: an include that runs against the order of docs/architecture.md fails here,
// and so does one of two files that include each other. That each folder of nodes/ links without
// those above it is seen when it is built (links_alone.cmake).
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace {

namespace fs = std::filesystem;

const fs::path project{TOUCHLINE_SOURCE_DIR};

/// What each room sees of the others.
const std::map<std::string, std::set<std::string>> may_enter{
  {"league", {}},
  {"messages", {}},
  {"storage", {"messages"}},
  {"actors", {"storage", "messages", "league"}},
  {"nodes", {"actors", "storage", "messages", "league"}}};

/// Libraries that only some folders may know; a room's name stands for all of its folders.
const std::map<std::string, std::set<std::string>> may_know{
  {"boost/beast", {"nodes/front"}},
  {"caf/", {"messages", "actors", "nodes"}},
  {"CLI/", {"nodes/command_line"}},
  {"csv.h", {"league/files"}},
  {"google/protobuf", {"messages", "actors", "nodes"}},
  {"histedit.h", {"nodes/shell"}},
  {"libxml/", {"league/files"}},
  {"lmdb.h", {"storage"}},
  {"pugixml.hpp", {"league", "nodes/backup"}},
  {"openssl/", {"nodes/security", "nodes/cluster", "nodes/backup"}},
  {"raft", {"nodes/consensus"}},
  {"sodium.h", {"actors", "nodes"}},
  {"spdlog/", {"actors", "nodes"}},
  {"unicode/", {"league/files"}},
  {"zip.h", {"league/files"}},
  {"thread", {"storage", "actors", "nodes"}}};

struct source {
  fs::path path;
  std::vector<std::string> own;     // "league/table.hpp"
  std::vector<std::string> foreign; // <caf/actor.hpp>, without its brackets

  std::string room() const { return path.begin()->string(); }
  std::string folder() const { return path.parent_path().generic_string(); }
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

/// The folders of nodes/ in the order in which its CMakeLists.txt adds them, lowest first.
std::vector<std::string> folders_of_nodes() {
  std::vector<std::string> found;
  std::ifstream in{project / "nodes/CMakeLists.txt"};
  constexpr std::string_view start = "add_subdirectory(";
  for (std::string line; std::getline(in, line);)
    if (line.starts_with(start))
      found.push_back("nodes/" + line.substr(start.size(), line.find(')') - start.size()));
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
      BOOST_TEST((other == x.room() || may_enter.at(x.room()).contains(other)),
                 x.path << " includes " << file);
    }
}

BOOST_AUTO_TEST_CASE(no_include_runs_against_the_order_of_the_folders_of_nodes) {
  auto folders = folders_of_nodes();
  BOOST_TEST(folders.size() == 15);
  auto place = [&](const std::string& file) {
    auto end = file.find('/', std::string_view{"nodes/"}.size());
    return std::find(folders.begin(), folders.end(), file.substr(0, end)) - folders.begin();
  };
  for (auto& x : sources())
    if (x.room() == "nodes")
      for (auto& file : x.own)
        if (file.starts_with("nodes/"))
          BOOST_TEST(place(file) <= place(x.path.generic_string()), x.path << " includes " << file);
}

BOOST_AUTO_TEST_CASE(each_library_is_known_where_it_belongs) {
  std::set<std::string> used;
  for (auto& x : sources())
    for (auto& file : x.foreign)
      for (auto& [library, places] : may_know)
        if (file.starts_with(library)) {
          used.insert(library);
          BOOST_TEST((places.contains(x.room()) || places.contains(x.folder())),
                     x.path << " knows " << library);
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

BOOST_AUTO_TEST_CASE(decisions_know_no_clock_and_no_chance) {
  const std::set<std::string> forbidden{"<random>",     "<ctime>", "system_clock",
                                        "steady_clock", "rand(",   "clock()"};
  for (auto* context : {"team_manager", "fixture_manager", "stats_manager", "sponsor_manager",
                        "transfer_manager", "identity", "mail_manager", "operations", "site"})
    for (auto& entry : fs::directory_iterator{project / "actors" / context}) {
      std::ifstream in{entry.path()};
      for (std::string line; std::getline(in, line);)
        for (auto& word : forbidden)
          BOOST_TEST(line.find(word) == std::string::npos, entry.path() << " uses " << word);
    }
}
