#include "league/timetable/robinx.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include <pugixml.hpp>

namespace touchline::timetable {

namespace {

/// What a file may hold wrong, thrown to `read_robinx`, which turns it into its error.
struct bad_instance {
  std::string reason;
};

std::uint32_t number_in(std::string_view text, const std::string& where) {
  std::uint32_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size())
    throw bad_instance{where + " is \"" + std::string{text} + "\" but must be a whole number"};
  return value;
}

std::vector<std::string> parts_of(std::string_view text, char separator) {
  std::vector<std::string> parts;
  std::string part;
  for (const auto letter : std::string{text} + separator)
    if (letter != separator) {
      if (letter != ' ' && letter != '\n' && letter != '\t' && letter != '\r')
        part += letter;
    } else if (!part.empty())
      parts.push_back(std::exchange(part, {}));
  return parts;
}

class instance_reader {
public:
  robinx_instance read(const pugi::xml_document& document) {
    const auto root = document.child("Instance");
    if (!root)
      throw bad_instance{"the file is not a RobinX instance, because it has no Instance element"};
    found_.name = root.child("MetaData").child("InstanceName").text().as_string();
    read_resources(root.child("Resources"));
    read_format(root.child("Structure").child("Format"));
    for (const auto group : root.child("Constraints").children())
      for (const auto one : group.children())
        read_constraint(one);
    if (found_.rules.rules.size() > most_rules)
      throw bad_instance{"the file has more than " + std::to_string(most_rules) + " constraints"};
    return std::move(found_);
  }

private:
  using groups = std::map<std::uint32_t, std::vector<std::uint8_t>>;

  void read_resources(const pugi::xml_node& resources) {
    read_things(resources.child("Teams"), "team", "teamGroups", most_teams, found_.teams,
                team_groups_);
    read_things(resources.child("Slots"), "slot", "slotGroup", most_slots, found_.slots,
                slot_groups_);
    if (found_.teams.size() < 2)
      throw bad_instance{"the file has " + std::to_string(found_.teams.size())
                         + " teams but must have at least 2"};
  }

  static void read_things(const pugi::xml_node& list, const char* kind, const char* group_name,
                          std::size_t most, std::vector<std::string>& names, groups& members) {
    for (const auto one : list.children(kind)) {
      const auto id
        = number_in(one.attribute("id").as_string(), std::string{"the id of a "} + kind);
      if (id != names.size())
        throw bad_instance{std::string{"the ids of the "} + kind + "s must be 0, 1, 2 and so on"};
      if (id >= most)
        throw bad_instance{"the file has more than " + std::to_string(most) + " " + kind + "s"};
      names.emplace_back(one.attribute("name").as_string());
      auto named = std::string{one.attribute(group_name).as_string()};
      if (named.empty())
        named = one.attribute((std::string{group_name} + "s").c_str()).as_string();
      for (const auto& group : parts_of(named, ';'))
        members[number_in(group, std::string{"a group of a "} + kind)].push_back(
          static_cast<std::uint8_t>(id));
    }
  }

  void read_format(const pugi::xml_node& format) {
    auto& rules = found_.rules;
    rules.teams = static_cast<std::uint32_t>(found_.teams.size());
    rules.slots = static_cast<std::uint32_t>(found_.slots.size());
    rules.meetings
      = number_in(format.child("numberRoundRobin").text().as_string("2"), "numberRoundRobin");
    if (rules.meetings < 1 || rules.meetings > most_meetings)
      throw bad_instance{"numberRoundRobin is " + std::to_string(rules.meetings)
                         + " but must be 1 to " + std::to_string(most_meetings)};
    const auto circle = rules.teams % 2 == 0 ? rules.teams - 1 : rules.teams;
    if (rules.slots < circle * rules.meetings)
      throw bad_instance{std::to_string(rules.teams) + " teams that meet "
                         + std::to_string(rules.meetings) + " times need "
                         + std::to_string(circle * rules.meetings) + " slots, but the file has "
                         + std::to_string(rules.slots)};
    rules.halves = std::string_view{format.child("gameMode").text().as_string()} == "P";
    if (rules.halves && (rules.meetings != 2 || rules.has_rests()))
      throw bad_instance{"gameMode P is supported only for a compact double round robin"};
  }

  static bad_instance unknown_member(const std::string& where, const std::string& id,
                                     const std::string& why) {
    return {where + " has " + id + why};
  }

  /// The members that a constraint names one by one or by groups.
  static std::vector<std::uint8_t> members(const pugi::xml_node& one, const std::string& attribute,
                                           const std::string& group_attribute, const groups& known,
                                           std::size_t count) {
    std::set<std::uint8_t> found;
    const auto where = attribute + " of " + one.name();
    const auto group_where = group_attribute + " of " + one.name();
    for (const auto& id : parts_of(one.attribute(attribute.c_str()).as_string(), ';')) {
      const auto number = number_in(id, where);
      if (number >= count)
        throw unknown_member(where, id, ", but the highest id is " + std::to_string(count - 1));
      found.insert(static_cast<std::uint8_t>(number));
    }
    for (const auto& id : parts_of(one.attribute(group_attribute.c_str()).as_string(), ';')) {
      const auto group = known.find(number_in(id, group_where));
      if (group == known.end())
        throw unknown_member(group_where, id, ", which is a group with no members");
      found.insert(group->second.begin(), group->second.end());
    }
    return {found.begin(), found.end()};
  }

  std::vector<team_number> teams(const pugi::xml_node& one, const std::string& suffix) const {
    auto found
      = members(one, "teams" + suffix, "teamGroups" + suffix, team_groups_, found_.teams.size());
    if (found.empty())
      throw bad_instance{std::string{one.name()} + " names no teams" + suffix};
    return found;
  }

  std::vector<slot_number> slots(const pugi::xml_node& one) const {
    return members(one, "slots", "slotGroups", slot_groups_, found_.slots.size());
  }

  static venue where(const pugi::xml_node& one, const char* attribute) {
    const std::string_view text{one.attribute(attribute).as_string("HA")};
    if (text == "H")
      return venue::home;
    if (text == "A")
      return venue::away;
    if (text == "HA")
      return venue::either;
    throw bad_instance{std::string{attribute} + " of " + one.name() + " is \"" + std::string{text}
                       + "\" but must be H, A or HA"};
  }

  static std::uint32_t value(const pugi::xml_node& one, const char* attribute,
                             std::uint32_t otherwise) {
    const auto given = one.attribute(attribute);
    return given ? number_in(given.as_string(), std::string{attribute} + " of " + one.name())
                 : otherwise;
  }

  void read_constraint(const pugi::xml_node& one) {
    const std::string_view kind{one.name()};
    rule made;
    made.hard = std::string_view{one.attribute("type").as_string("HARD")} == "HARD";
    made.weight = value(one, "penalty", 1);
    if (made.weight > most_weight)
      throw bad_instance{"the penalty of " + std::string{kind} + " is more than "
                         + std::to_string(most_weight)};
    made.slots = slots(one);
    made.least = value(one, "min", 0);
    made.most = value(one, "max", unlimited);
    made.origin = static_cast<std::uint32_t>(found_.origins.size());
    if (kind == "CA1") {
      made.teams = teams(one, "");
      made.where = where(one, "mode");
    } else if (kind == "CA2" || kind == "CA3") {
      made.teams = teams(one, "1");
      made.opponents = teams(one, "2");
      made.where = where(one, "mode1");
      if (kind == "CA3") {
        made.kind = rule_kind::matches_in_a_row;
        made.window = value(one, "intp", 0);
      }
    } else if (kind == "GA1") {
      made.kind = rule_kind::matches_together;
      made.pairings = meetings(one);
    } else if (kind == "CA4") {
      made.kind = rule_kind::matches_together;
      made.pairings = pairings(one);
      if (std::string_view{one.attribute("mode2").as_string()} == "EVERY")
        return add_for_each_slot(one, std::move(made));
    } else if (kind == "BR1" || kind == "BR2") {
      made.kind = kind == "BR1" ? rule_kind::breaks_of_team : rule_kind::breaks_together;
      made.teams = teams(one, "");
      made.where = kind == "BR1" ? where(one, "mode2") : venue::either;
      made.most = value(one, "intp", 0);
    } else if (kind == "FA2") {
      made.kind = rule_kind::even_home_matches;
      made.teams = teams(one, "");
      made.most = value(one, "intp", 0);
    } else if (kind == "SE1") {
      made.kind = rule_kind::apart;
      made.teams = teams(one, "");
    } else {
      throw bad_instance{"the constraint " + std::string{kind}
                         + " is not supported. Use CA1, CA2, CA3, CA4, GA1, BR1, BR2, FA2 or SE1"};
    }
    add(one, std::move(made));
  }

  void add(const pugi::xml_node& one, rule made) {
    found_.rules.rules.push_back(std::move(made));
    std::ostringstream text;
    one.print(text, "", pugi::format_raw);
    found_.origins.push_back(text.str());
  }

  void add_for_each_slot(const pugi::xml_node& one, rule made) {
    auto slots = made.slots;
    if (slots.empty()) {
      slots.resize(found_.slots.size());
      std::iota(slots.begin(), slots.end(), slot_number{0});
    }
    for (const auto slot : slots) {
      made.slots = {slot};
      made.origin = static_cast<std::uint32_t>(found_.origins.size());
      add(one, made);
    }
  }

  std::vector<pairing> meetings(const pugi::xml_node& one) const {
    std::vector<pairing> found;
    for (const auto& meeting : parts_of(one.attribute("meetings").as_string(), ';')) {
      const auto both = parts_of(meeting, ',');
      if (both.size() != 2)
        throw bad_instance{"meetings of GA1 has \"" + meeting
                           + "\" but must have pairs such as 0,5"};
      const auto home = number_in(both[0], "meetings of GA1");
      const auto away = number_in(both[1], "meetings of GA1");
      if (home >= found_.teams.size() || away >= found_.teams.size() || home == away)
        throw bad_instance{"meetings of GA1 has \"" + meeting
                           + "\", which is not a pair of different teams"};
      add_once(found, {static_cast<team_number>(home), static_cast<team_number>(away)});
    }
    return found;
  }

  static void add_once(std::vector<pairing>& found, pairing match) {
    if (std::find(found.begin(), found.end(), match) == found.end())
      found.push_back(match);
  }

  std::vector<pairing> pairings(const pugi::xml_node& one) const {
    const auto mode = where(one, "mode1");
    std::vector<pairing> found;
    for (const auto team : teams(one, "1"))
      for (const auto other : teams(one, "2")) {
        if (team == other)
          continue;
        if (mode != venue::away)
          add_once(found, {team, other});
        if (mode != venue::home)
          add_once(found, {other, team});
      }
    return found;
  }

  static constexpr std::uint32_t unlimited = 1'000'000;

  robinx_instance found_;
  groups team_groups_;
  groups slot_groups_;
};

} // namespace

bool looks_like_robinx(std::string_view text) noexcept {
  const auto start = text.find_first_not_of(" \t\r\n\xef\xbb\xbf");
  return start != std::string_view::npos && text[start] == '<';
}

tl::expected<robinx_instance, std::string> read_robinx(std::string_view text) {
  pugi::xml_document document;
  const auto parsed = document.load_buffer(text.data(), text.size());
  if (!parsed) {
    const auto end = text.begin() + std::min<std::ptrdiff_t>(parsed.offset, std::ssize(text));
    return tl::unexpected{"line " + std::to_string(std::count(text.begin(), end, '\n') + 1)
                          + " is not valid XML: " + parsed.description()};
  }
  try {
    return instance_reader{}.read(document);
  } catch (const bad_instance& refused) {
    return tl::unexpected{refused.reason};
  }
}

std::string write_robinx_solution(const robinx_instance& instance, const placed_matches& matches,
                                  cost value) {
  pugi::xml_document document;
  auto solution = document.append_child("Solution");
  auto about = solution.append_child("MetaData");
  about.append_child("InstanceName").text().set(instance.name.c_str());
  auto worth = about.append_child("ObjectiveValue");
  worth.append_attribute("infeasibility") = static_cast<long long>(value.hard);
  worth.append_attribute("objective") = static_cast<long long>(value.soft);
  auto games = solution.append_child("Games");
  for (const auto& match : matches) {
    auto one = games.append_child("ScheduledMatch");
    one.append_attribute("home") = match.home;
    one.append_attribute("away") = match.away;
    one.append_attribute("slot") = match.slot;
  }
  std::ostringstream text;
  document.save(text, "  ");
  return text.str();
}

} // namespace touchline::timetable
