// Works out which words of a text stand for one person, and which for other people.
#pragma once

#include "messages/runtime/person_matcher.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::people {

/// What some words are. Where two readings of the same words are possible, the earlier one wins.
enum class word_match : uint8_t {
  name,
  /// The name with an initial or without middle names, if that fits nobody else.
  short_name,
  /// Words that the administrator has added, such as a nickname.
  further_words,
  /// A date of birth or a contact.
  detail,
  /// A first name, a surname, or a short name that fits somebody else too.
  part_of_name,
  other_person,
};

struct found_words {
  word_match match = word_match::name;
  /// As `comparable_name` gives them.
  std::string words;
  text_cut bytes;
};

class name_finder {
public:
  void add(std::string_view words, word_match match);

  /// In the order of the text. Each word is in one match at most: the longest, and then one whose
  /// words are in their usual order. So "Mia Lee, Ann Fox" does not mention Ann Lee. The words of
  /// `except` are not taken as another person's name.
  std::vector<found_words> find(std::string_view text, std::string_view except = {}) const;

private:
  struct reading {
    word_match match = word_match::name;
    std::vector<std::string> words;
  };

  /// By `comparable_name`.
  std::map<std::string, std::vector<reading>> readings_;
  std::set<size_t> word_counts_;
};

} // namespace touchline::people
