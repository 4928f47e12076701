#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// Hands out short codes, each once.
class short_codes {
public:
  /// The first free code for a team: its first letter and two others in their order, nearest first;
  /// then three others; and when a name has none left, its first letter and its number, which no
  /// other team has.
  std::string next(std::string_view name, std::uint32_t index) {
    const auto letters = capitals(name);
    for (std::size_t second = 1; second < letters.size(); ++second)
      for (auto third = second + 1; third < letters.size(); ++third)
        if (std::string code{letters[0], letters[second], letters[third]}; take(code))
          return code;
    for (std::size_t second = 1; second < letters.size(); ++second)
      for (auto third = second + 1; third < letters.size(); ++third)
        for (auto fourth = third + 1; fourth < letters.size(); ++fourth)
          if (std::string code{letters[0], letters[second], letters[third], letters[fourth]};
              take(code))
            return code;
    const auto number = std::to_string(index);
    return letters.substr(0, 1) + std::string(number.size() < 2 ? 1 : 0, '0') + number;
  }

private:
  static constexpr std::size_t digits = 'Z' - 'A' + 2;

  /// The letters of a name in capitals, without what is between them.
  static std::string capitals(std::string_view name) {
    std::string letters;
    for (const auto letter : name)
      if (letter != ' ')
        letters += static_cast<char>(letter >= 'a' && letter <= 'z' ? letter - 'a' + 'A' : letter);
    return letters;
  }

  /// True if a code of three or four capital letters was free, and now is not.
  bool take(std::string_view code) {
    std::size_t number = 0;
    for (const auto letter : code)
      number = number * digits + static_cast<std::size_t>(letter - 'A') + 1;
    const auto was_free = !taken_[number];
    taken_[number] = true;
    return was_free;
  }

  std::vector<bool> taken_ = std::vector<bool>(digits * digits * digits * digits);
};

} // namespace touchline::league
