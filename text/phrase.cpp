#include "touchline/phrase.hpp"

#include "text/phrase_format.hpp"

namespace touchline {

namespace {

nlohmann::json parameter_json(int64_t number) {
  return number;
}

nlohmann::json parameter_json(const phrase& text) {
  auto out = nlohmann::json::parse(text.json(), nullptr, false);
  return out.is_object() ? out : nlohmann::json(text.text());
}

nlohmann::json parameter_json(const std::vector<phrase>& list) {
  auto out = nlohmann::json::array();
  for (const auto& x : list)
    out.push_back(parameter_json(x));
  return out;
}

} // namespace

phrase::phrase(const char* code, const char* pattern,
               std::initializer_list<phrase_parameter> parameters) {
  nlohmann::json all{
    {"code", code}, {"pattern", pattern}, {"parameters", nlohmann::json::object()}};
  for (const auto& x : parameters)
    all["parameters"][x.name]
      = std::visit([](const auto& value) { return parameter_json(value); }, x.value);
  assign(format_phrase(all));
  // A parameter may quote input that is not UTF-8.
  json_ = all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

phrase phrase::restored(std::string text, std::string json) {
  phrase out{std::move(text)};
  out.json_ = std::move(json);
  return out;
}

std::string phrase::code() const {
  const auto all = nlohmann::json::parse(json_, nullptr, false);
  return all.is_object() ? all.value("code", "") : "";
}

} // namespace touchline
