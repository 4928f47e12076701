#include "text/text_encoding.hpp"

#include "text/byte_order_mark.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

namespace touchline {

namespace {

using utf16 = std::vector<UChar>;

// The detector judges by the beginning; more of it changes nothing.
constexpr std::size_t judged_bytes = std::size_t{256} << 10U;

bool is_ascii(std::string_view text) noexcept {
  return std::all_of(text.begin(), text.end(),
                     [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

// -- which encoding -------------------------------------------------------------------------------

struct byte_order_mark {
  std::string_view bytes;
  const char* encoding;
};

// UTF-32 first: its mark begins with that of UTF-16.
constexpr std::array<byte_order_mark, 5> marks{{{{"\xff\xfe\0\0", 4}, "UTF-32LE"},
                                                {{"\0\0\xfe\xff", 4}, "UTF-32BE"},
                                                {utf8_byte_order_mark, "UTF-8"},
                                                {"\xff\xfe", "UTF-16LE"},
                                                {"\xfe\xff", "UTF-16BE"}}};

// UTF-16 without its mark: tables are full of digits and separators, whose other byte is zero.
const char* unmarked_utf16(std::string_view bytes) noexcept {
  const auto judged = bytes.substr(0, std::min(bytes.size() & ~std::size_t{1}, judged_bytes));
  std::array<std::size_t, 2> zeros{};
  for (std::size_t i = 0; i < judged.size(); ++i)
    zeros[i % 2] += judged[i] == '\0' ? 1U : 0U;
  const auto many = judged.size() / 8;
  const auto few = judged.size() / 100;
  if (judged.size() < 4)
    return nullptr;
  if (zeros[1] > many && zeros[0] <= few)
    return "UTF-16LE";
  return zeros[0] > many && zeros[1] <= few ? "UTF-16BE" : nullptr;
}

std::optional<utf16> decoded(std::string_view bytes, const char* encoding) {
  UErrorCode failed = U_ZERO_ERROR;
  const std::unique_ptr<UConverter, decltype(&ucnv_close)> converter{ucnv_open(encoding, &failed),
                                                                     &ucnv_close};
  if (U_FAILURE(failed))
    return std::nullopt;
  ucnv_setToUCallBack(converter.get(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &failed);
  // No byte becomes more than one unit of UTF-16, but for a few of Asia's that become two.
  utf16 text(2 * bytes.size() + 1);
  const auto size
    = ucnv_toUChars(converter.get(), text.data(), static_cast<std::int32_t>(text.size()),
                    bytes.data(), static_cast<std::int32_t>(bytes.size()), &failed);
  if (U_FAILURE(failed))
    return std::nullopt;
  text.resize(static_cast<std::size_t>(size));
  return text;
}

// How little a text looks like words: signs in the middle of them, capitals after small letters,
// letters of two scripts in one. Names of clubs and towns have none of these.
std::size_t oddity(const utf16& text) {
  // The letters that Western Europe's languages add to the alphabet. Others are rarer in files that
  // are not UTF-8.
  constexpr std::u16string_view common = u"äöüßÄÖÜáàâãåæçéèêëíìîïñóòôõøœúùûÉÁÀÅØÆÇÑÓ";
  const auto at = [&text](std::size_t i) { return i < text.size() ? text[i] : UChar{0}; };
  const auto is_ascii_letter = [](UChar unit) { return unit < 0x80 && u_isalpha(unit); };
  std::size_t odd = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto unit = text[i];
    if (unit < 0x80)
      continue;
    const auto before = i > 0 ? text[i - 1] : UChar{0};
    const auto after = at(i + 1);
    const auto in_latin_word = is_ascii_letter(before) || is_ascii_letter(after);
    constexpr UChar last_latin = 0x24F;
    if (u_charType(unit) == U_CONTROL_CHAR || u_charType(unit) == U_PRIVATE_USE_CHAR)
      odd += 10;
    else if (!u_isalpha(unit))
      odd += in_latin_word && unit != u'\u2019' && unit != u'\u2018' ? 4U : 1U;
    else if (unit > last_latin)
      odd += (in_latin_word ? 3U : 0U) + (unit >= u'\u0590' && unit <= u'\u06FF' ? 1U : 0U);
    else
      odd += (common.find(unit) == std::u16string_view::npos ? 1U : 0U)
             + (before >= 0x80 && u_isalpha(before) ? 2U : 0U);
    if (u_isupper(unit) && u_islower(before))
      odd += 3;
  }
  return odd;
}

struct guess {
  std::string encoding;
  utf16 text;
};

std::optional<guess> guessed(std::string_view bytes) {
  const auto judged = bytes.substr(0, judged_bytes);
  UErrorCode failed = U_ZERO_ERROR;
  const std::unique_ptr<UCharsetDetector, decltype(&ucsdet_close)> detector{ucsdet_open(&failed),
                                                                            &ucsdet_close};
  std::int32_t found = 0;
  const UCharsetMatch** matches = nullptr;
  if (U_SUCCESS(failed)) {
    ucsdet_setText(detector.get(), judged.data(), static_cast<std::int32_t>(judged.size()),
                   &failed);
    matches = ucsdet_detectAll(detector.get(), &found, &failed);
  }
  // What most files are that are not UTF-8, then what the detector finds, then what it does not
  // know. The first wins among equals.
  std::vector<std::string> candidates{"windows-1252"};
  for (std::int32_t i = 0; U_SUCCESS(failed) && i < found; ++i) {
    constexpr std::int32_t likely = 15;
    const std::string name = ucsdet_getName(matches[i], &failed);
    if (ucsdet_getConfidence(matches[i], &failed) >= likely && name.rfind("UTF", 0) != 0
        && name.rfind("IBM", 0) != 0)
      candidates.push_back(name == "ISO-8859-1" ? "windows-1252" : name);
  }
  candidates.insert(candidates.end(),
                    {"windows-1250", "windows-1251", "windows-1253", "ibm-850", "macintosh"});
  std::optional<guess> best;
  std::size_t least = 0;
  for (const auto& name : candidates) {
    auto text = decoded(bytes, name.c_str());
    if (!text)
      continue;
    const auto odd = oddity(*text);
    if (!best || odd < least) {
      best = guess{name, std::move(*text)};
      least = odd;
    }
  }
  return best;
}

// -- one form -------------------------------------------------------------------------------------

// Spaces at which no line breaks are for those who set type. Those without a width, and marks of
// the direction of writing, come unseen with what is copied from a page or a chat.
void unify_spaces(utf16& text) {
  std::erase_if(text, [](UChar unit) {
    constexpr std::u16string_view unseen = u"\u00ad\u061c\u200b\u200e\u200f\u2060\ufeff";
    const auto is_embedding = unit >= 0x202a && unit <= 0x202c;
    const auto is_isolate = unit >= 0x2066 && unit <= 0x2069;
    return is_embedding || is_isolate || unseen.find(unit) != std::u16string_view::npos;
  });
  std::replace_if(
    text.begin(), text.end(),
    [](UChar unit) { return unit == u'\u00a0' || unit == u'\u2007' || unit == u'\u202f'; }, u' ');
}

std::string to_utf8(const utf16& text) {
  std::string out(3 * text.size(), '\0');
  std::int32_t size = 0;
  UErrorCode failed = U_ZERO_ERROR;
  u_strToUTF8WithSub(out.data(), static_cast<std::int32_t>(out.size()), &size, text.data(),
                     static_cast<std::int32_t>(text.size()), 0xFFFD, nullptr, &failed);
  out.resize(U_SUCCESS(failed) ? static_cast<std::size_t>(size) : 0);
  return out;
}

// Accents as one character with their letter.
std::string composed(utf16 text) {
  unify_spaces(text);
  UErrorCode failed = U_ZERO_ERROR;
  const auto* form = unorm2_getNFCInstance(&failed);
  const auto size = static_cast<std::int32_t>(text.size());
  if (U_FAILURE(failed) || unorm2_isNormalized(form, text.data(), size, &failed))
    return to_utf8(text);
  utf16 out(text.size() * 3 + 1); // the most that this form can grow
  const auto length = unorm2_normalize(form, text.data(), size, out.data(),
                                       static_cast<std::int32_t>(out.size()), &failed);
  if (U_FAILURE(failed))
    return to_utf8(text);
  out.resize(static_cast<std::size_t>(length));
  return to_utf8(out);
}

// Lines that end with a line feed, whatever they ended with.
void unify_line_ends(std::string& text) {
  if (text.find('\r') == std::string::npos)
    return;
  std::size_t end = 0;
  for (std::size_t i = 0; i < text.size(); ++i)
    if (text[i] != '\r')
      text[end++] = text[i];
    else if (i + 1 == text.size() || text[i + 1] != '\n')
      text[end++] = '\n';
  text.resize(end);
}

plain_text finished(std::string text, std::string encoding, bool is_guessed) {
  if (text.starts_with(utf8_byte_order_mark))
    text.erase(0, utf8_byte_order_mark.size());
  unify_line_ends(text);
  return plain_text{std::move(text), std::move(encoding), is_guessed};
}

} // namespace

tl::expected<plain_text, phrase> read_text(std::string_view bytes, const phrase& formats) {
  const char* known = unmarked_utf16(bytes);
  for (const auto& mark : marks)
    if (bytes.starts_with(mark.bytes)) {
      bytes.remove_prefix(mark.bytes.size());
      known = mark.encoding;
      break;
    }
  if (known != nullptr && std::string_view{known} != "UTF-8") {
    auto text = decoded(bytes, known);
    if (!text)
      return tl::unexpected{
        phrase("file.damaged-text",
               "The file starts as {encoding} text but is damaged. Save it again as UTF-8.",
               {{"encoding", known}})};
    return finished(composed(std::move(*text)), known, false);
  }
  if (is_ascii(bytes))
    return finished(std::string{bytes}, "UTF-8", false);
  if (auto text = decoded(bytes, "UTF-8"))
    return finished(composed(std::move(*text)), "UTF-8", false);
  if (bytes.find('\0') != std::string_view::npos)
    return tl::unexpected{phrase("file.not-text",
                                 "This type of file cannot be read. Save it as {formats}.",
                                 {{"formats", formats}})};
  auto found = guessed(bytes);
  if (!found)
    return tl::unexpected{phrase("file.unknown-encoding",
                                 "The file's text encoding was not recognised. Save it as UTF-8.")};
  return finished(composed(std::move(found->text)), found->encoding, true);
}

} // namespace touchline
