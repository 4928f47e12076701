#include "league/files/located_json.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include <nlohmann/json.hpp>

namespace touchline::league {

namespace {

using kind = located_json::kind;

// Tells its owner how far the parser has read, which nlohmann's SAX events do not.
class counting_iterator {
public:
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  counting_iterator(const char* at, const char** seen) noexcept : at_{at}, seen_{seen} {}

  reference operator*() const noexcept { return *at_; }

  counting_iterator& operator++() noexcept {
    *seen_ = at_++;
    return *this;
  }

  counting_iterator operator++(int) noexcept {
    auto before = *this;
    ++*this;
    return before;
  }

  friend bool operator==(const counting_iterator& a, const counting_iterator& b) noexcept {
    return a.at_ == b.at_;
  }

private:
  const char* at_;
  const char** seen_;
};

class tree_builder : public nlohmann::json_sax<nlohmann::json> {
public:
  explicit tree_builder(std::string_view text) noexcept : text_{text}, seen_{text.data()} {}

  const char** seen() noexcept { return &seen_; }

  bool null() override { return add(kind::null) != nullptr; }

  bool boolean(bool value) override {
    return add(kind::boolean, value ? "true" : "false") != nullptr;
  }

  bool number_integer(number_integer_t value) override {
    auto* added = add(kind::whole, std::to_string(value));
    if (added != nullptr)
      added->number = value;
    return added != nullptr;
  }

  bool number_unsigned(number_unsigned_t value) override {
    if (value > static_cast<number_unsigned_t>(INT64_MAX))
      return add(kind::real, std::to_string(value)) != nullptr;
    return number_integer(static_cast<number_integer_t>(value));
  }

  // Some programs write 2 as 2.0.
  bool number_float(number_float_t value, const string_t& written) override {
    constexpr double last_exact = 9e15;
    return value == std::floor(value) && std::abs(value) < last_exact
             ? number_integer(static_cast<number_integer_t>(value))
             : add(kind::real, written) != nullptr;
  }

  bool string(string_t& value) override { return add(kind::text, std::move(value)) != nullptr; }

  bool binary(binary_t&) override { return refuse(unexpected_character()); }

  bool start_object(std::size_t) override { return open(kind::object); }

  bool key(string_t& name) override {
    auto& fields = open_.back()->fields;
    const auto same = [&](const auto& field) { return field.name == name; };
    if (std::any_of(fields.begin(), fields.end(), same))
      return refuse(phrase("file.json-duplicate-field",
                           "An object has the same field twice. Remove one of them."));
    if (fields.size() == max_json_fields)
      return refuse(
        phrase("file.json-too-many-fields",
               "An object has more than {most} fields. Remove those that are not needed.",
               {{"most", max_json_fields}}));
    fields.push_back({std::move(name), {}});
    return true;
  }

  bool end_object() override {
    open_.pop_back();
    return true;
  }

  bool start_array(std::size_t) override { return open(kind::array); }

  bool end_array() override {
    open_.pop_back();
    return true;
  }

  bool parse_error(std::size_t, const std::string&,
                   const nlohmann::detail::exception& error) override {
    // The library's own text quotes raw input; only the kind of error is taken from it.
    const std::string_view said = error.what();
    if (said.find("UTF-8") != std::string_view::npos
        || said.find("surrogate") != std::string_view::npos)
      return refuse(
        phrase("file.json-not-utf8", "The text is not valid UTF-8. Save the file as UTF-8."));
    if (said.find("overflow") != std::string_view::npos)
      return refuse(phrase("file.json-number-too-large", "A number is too large."));
    if (said.find("unexpected end of input") != std::string_view::npos)
      return refuse(phrase("file.json-incomplete",
                           "The JSON ends unexpectedly. Check that the file is complete."));
    return refuse(unexpected_character());
  }

  tl::expected<located_json, json_problem> result(bool complete) {
    if (complete)
      return std::move(root_);
    return tl::unexpected{std::move(problem_)};
  }

private:
  std::size_t offset() const noexcept { return static_cast<std::size_t>(seen_ - text_.data()); }

  static phrase unexpected_character() {
    return phrase(
      "file.json-syntax",
      "The JSON has an unexpected character. Check the commas, quotation marks and brackets.");
  }

  bool refuse(phrase what) {
    problem_ = {std::move(what), line_at(text_, offset())};
    return false;
  }

  located_json* add(kind type, std::string text = {}) {
    if (++values_ > max_json_values) {
      refuse(phrase("file.json-too-many-values",
                    "The JSON has more than {most} values. Import one season at a time.",
                    {{"most", max_json_values}}));
      return nullptr;
    }
    auto* added = &root_;
    if (!open_.empty()) {
      auto& parent = *open_.back();
      added
        = parent.type == kind::array ? &parent.items.emplace_back() : &parent.fields.back().value;
    }
    added->type = type;
    added->text = std::move(text);
    added->offset = offset();
    return added;
  }

  bool open(kind type) {
    if (open_.size() == max_json_depth)
      return refuse(
        phrase("file.json-too-deep",
               "The JSON is nested more than {most} levels deep. A season needs only six.",
               {{"most", max_json_depth}}));
    auto* added = add(type);
    if (added != nullptr)
      open_.push_back(added);
    return added != nullptr;
  }

  std::string_view text_;
  const char* seen_;
  std::size_t values_ = 0;
  located_json root_;
  // Pointers stay good: a value's siblings are only added after it is closed.
  std::vector<located_json*> open_;
  json_problem problem_;
};

} // namespace

const located_json* located_json::find(std::string_view name) const noexcept {
  for (const auto& [field, value] : fields)
    if (field == name)
      return &value;
  return nullptr;
}

phrase located_json::type_name() const {
  switch (type) {
    case kind::null:
      break;
    case kind::boolean:
      return phrase("file.json-boolean", "a boolean");
    case kind::whole:
    case kind::real:
      return phrase("file.json-number", "a number");
    case kind::text:
      return phrase("file.json-string", "a string");
    case kind::array:
      return phrase("file.json-array", "an array");
    case kind::object:
      return phrase("file.json-object", "an object");
  }
  return "null";
}

tl::expected<located_json, json_problem> parse_located_json(std::string_view text) {
  if (text.empty())
    return tl::unexpected{
      json_problem{phrase("file.json-empty", "The file is empty. It should contain JSON."), 1}};
  tree_builder builder{text};
  const counting_iterator first{text.data(), builder.seen()};
  const counting_iterator last{text.data() + text.size(), builder.seen()};
  const auto complete = nlohmann::json::sax_parse(first, last, &builder,
                                                  nlohmann::json::input_format_t::json, true, true);
  return builder.result(complete);
}

std::size_t line_at(std::string_view text, std::size_t offset) noexcept {
  const auto before = text.substr(0, offset);
  return static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n')) + 1;
}

} // namespace touchline::league
