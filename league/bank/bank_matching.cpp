#include "league/bank/bank_matching.hpp"

#include "league/files/file_text.hpp"
#include "league/files/formats/unicode_text.hpp"
#include "league/names/team_names.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::league {

namespace {

using payer_set = std::set<std::size_t>;
using word_list = std::vector<std::string>;

// A name that was cut shorter than this says too little.
constexpr std::size_t shortest_cut_name = 10;

// The amount does not break a tie between more payers than this.
constexpr std::size_t largest_payer_tie = 32;

// A reference has no more letters than this, and no more digits.
constexpr std::size_t longest_reference_part = 12;

// With two characters swapped, a shorter reference or name says too little. A longer name is rarely
// typed in full.
constexpr std::size_t shortest_misspelling = 5;
constexpr std::size_t longest_misspelling = 32;

// Runs of letters and runs of digits.
word_list payment_words(std::string_view text) {
  auto plain = in_plain_letters(text);
  std::ranges::replace(plain, '.', ' ');
  word_list out;
  for (const auto& word : name_words(plain))
    for (std::size_t i = 0; i < word.size(); ++i) {
      if (i == 0 || is_digit(word[i]) != is_digit(word[i - 1]))
        out.emplace_back();
      out.back() += word[i];
    }
  return out;
}

// Banks write "Mühle" as MUEHLE or MUHLE, and "&" as AND or not at all.
std::string bank_spelling(const std::string& word) {
  if (word == "utd")
    return "united";
  std::string out;
  for (const auto c : word)
    if (c != 'e' || !(out.ends_with('a') || out.ends_with('o') || out.ends_with('u')))
      out += c;
  return out == "and" ? "" : out;
}

std::string reference_key(const std::string& letters, const std::string& digits) {
  const auto zeros = letters.empty() ? 0 : std::min(digits.find_first_not_of('0'), digits.size());
  return (letters == "invoice" ? "inv" : letters) + ' ' + digits.substr(zeros);
}

class payer_index {
public:
  explicit payer_index(const std::vector<bank_payer>& payers) {
    for (std::size_t i = 0; i < payers.size(); ++i) {
      for (const auto* list : {&payers[i].references, &payers[i].invoices})
        for (const auto& reference : *list)
          add_reference(reference, i);
      for (const auto& reference : payers[i].references)
        add_misspellings(payment_words(reference), i, true);
      for (const auto& name : payers[i].names) {
        add_misspellings(payment_words(name), i, false);
        add_misspellings(telling_words(name), i, false);
        add_name(payment_words(name), i, false);
        add_name(telling_words(name), i, true);
      }
      for (const auto amount : payers[i].amounts)
        if (amount > 0)
          amounts_[amount].insert(i);
    }
  }

  bank_match match(const bank_line& line) const {
    const auto words = payment_words(line.text);
    const auto referred = by_reference(words);
    if (referred.size() == 1)
      return only(referred, bank_match::basis::reference);
    const auto names = by_name(words);
    auto out = referred.empty() ? without_reference(words, names, line.amount) : bank_match{};
    if (const auto& several = referred.empty() ? names.certain : referred; several.size() > 1)
      out.several.assign(several.begin(), several.end());
    return out;
  }

private:
  struct found_names {
    payer_set named;
    payer_set certain; // named in a way that fits no other payer
    payer_set hinted;
  };

  static bank_match only(const payer_set& payers, bank_match::basis by) {
    return payers.size() == 1 ? bank_match{by, *payers.begin()} : bank_match{};
  }

  bank_match without_reference(const word_list& words, const found_names& names,
                               std::int64_t amount) const {
    if (names.named.size() == 1)
      return only(names.named, bank_match::basis::name);
    const auto owed = amounts_.find(amount);
    const payer_set nobody;
    const auto& owing = owed == amounts_.end() ? nobody : owed->second;
    auto tied = names.named.empty() ? names.hinted : names.named;
    if (tied.size() <= largest_payer_tie)
      std::erase_if(tied, [&owing](auto payer) { return !owing.contains(payer); });
    if (tied.size() == 1 || !names.named.empty())
      return only(tied, bank_match::basis::name);
    if (const auto misspelt = by_spelling(words); !misspelt.empty())
      return only(misspelt, bank_match::basis::spelling);
    return names.hinted.empty() ? only(owing, bank_match::basis::amount) : bank_match{};
  }

  struct name_owners {
    payer_set whole;
    payer_set cut;
    payer_set hinted; // by one word, such as the town, which counts only with the right amount
  };

  static void add_payer(payer_set& payers, std::size_t payer) {
    if (payers.size() <= largest_payer_tie)
      payers.insert(payer);
  }

  void add_reference(std::string_view reference, std::size_t payer) {
    std::string letters;
    std::string digits;
    for (const auto& word : payment_words(reference))
      (is_digit(word[0]) ? digits : letters) += word;
    if (!digits.empty())
      add_payer(references_[reference_key(letters, digits)], payer);
  }

  void add_name(const word_list& words, std::size_t payer, bool is_shortened) {
    std::string key;
    for (std::size_t i = 0; i < words.size(); ++i) {
      for (const auto c : bank_spelling(words[i])) {
        key += c;
        auto& owners = names_[key];
        if (i > 0 && key.size() >= shortest_cut_name)
          add_payer(owners.cut, payer);
      }
      if (i == 0 && is_shortened && key.size() > 3)
        add_payer(names_[key].hinted, payer);
    }
    if (key.size() >= 3 && (!is_shortened || words.size() > 1))
      add_payer(names_[key].whole, payer);
  }

  // Any two characters of a reference may be swapped, but only neighbouring letters of a name.
  void add_misspellings(const word_list& words, std::size_t payer, bool is_reference) {
    std::string key;
    for (const auto& word : words)
      key += word;
    if (key.size() < shortest_misspelling || key.size() > longest_misspelling)
      return;
    for (std::size_t i = 0; i < key.size(); ++i)
      for (auto j = i + 1; j < key.size(); ++j) {
        if (key[i] == key[j] || (!is_reference && (j > i + 1 || is_digit(key[j]))))
          continue;
        auto swapped = key;
        std::swap(swapped[i], swapped[j]);
        add_payer(misspellings_[swapped], payer);
      }
  }

  payer_set by_spelling(const word_list& words) const {
    payer_set out;
    for (std::size_t first = 0; first < words.size(); ++first) {
      std::string key;
      for (auto last = first; last < words.size(); ++last) {
        key += words[last];
        const auto found = misspellings_.lower_bound(key);
        if (found == misspellings_.end() || !found->first.starts_with(key))
          break;
        if (found->first == key)
          out.insert(found->second.begin(), found->second.end());
      }
    }
    return out;
  }

  // The letters before a number may be spaced out ("P A R K") or follow others ("REFPARK").
  static word_list prefixes_before(const word_list& words, std::size_t number) {
    word_list out{""};
    std::string letters;
    for (auto i = number; i > 0 && !is_digit(words[i - 1][0]); --i)
      for (auto at = words[i - 1].size(); at > 0 && letters.size() < longest_reference_part; --at) {
        letters.insert(letters.begin(), words[i - 1][at - 1]);
        if (at == 1 || letters.size() >= 3)
          out.push_back(letters);
      }
    std::ranges::reverse(out);
    return out;
  }

  payer_set reference_at(const word_list& words, std::size_t number) const {
    for (const auto& letters : prefixes_before(words, number)) {
      std::string digits;
      for (auto i = number;
           i < words.size() && is_digit(words[i][0]) && digits.size() < longest_reference_part;
           ++i) {
        digits += words[i];
        if (const auto found = references_.find(reference_key(letters, digits));
            found != references_.end())
          return found->second;
      }
    }
    return {};
  }

  payer_set by_reference(const word_list& words) const {
    payer_set out;
    for (std::size_t i = 0; i < words.size(); ++i)
      if (is_digit(words[i][0]))
        out.merge(reference_at(words, i));
    return out;
  }

  // A name within a longer one is ignored.
  found_names by_name(const word_list& words) const {
    found_names out;
    for (std::size_t first = 0, next = 0; first < words.size(); first = next) {
      next = first + 1;
      std::string key;
      payer_set longest;
      for (auto last = first; last < words.size(); ++last) {
        key += bank_spelling(words[last]);
        const auto found = names_.find(key);
        if (found == names_.end())
          break;
        const auto& owners = found->second;
        out.hinted.insert(owners.hinted.begin(), owners.hinted.end());
        if (const auto& best = owners.whole.empty() ? owners.cut : owners.whole; !best.empty()) {
          longest = best;
          next = last + 1;
        }
      }
      if (longest.size() == 1)
        out.certain.insert(*longest.begin());
      out.named.merge(longest);
    }
    return out;
  }

  std::map<std::string, payer_set> references_;
  std::map<std::string, name_owners> names_; // has every beginning of every name
  std::map<std::string, payer_set> misspellings_;
  std::map<std::int64_t, payer_set> amounts_;
};

} // namespace

std::vector<bank_match> match_bank_lines(const std::vector<bank_line>& lines,
                                         const std::vector<bank_payer>& payers) {
  const payer_index index{payers};
  std::vector<bank_match> out;
  for (const auto& line : lines)
    out.push_back(index.match(line));
  return out;
}

} // namespace touchline::league
