#include "nodes/front/forecast_resource.hpp"

#include "league/forecast/evaluation.hpp"
#include "messages/text.hpp"
#include "nodes/front/percent_encoding.hpp"
#include "nodes/front/problem.hpp"
#include "nodes/seasons/forecast_format.hpp"
#include "nodes/seasons/league_material.hpp"

#include <charconv>
#include <functional>
#include <optional>
#include <vector>

#include <nlohmann/json.hpp>

namespace touchline::front {

namespace {

using nlohmann::ordered_json;
using nodes::forecast_material;

struct outlook_query {
  forecast::forecast_question question;
  /// What makes this one another answer than others about the season.
  std::string key;
};

std::optional<uint32_t> number_up_to(const std::string& text, uint32_t most) {
  uint32_t out = 0;
  const auto* end = text.data() + text.size();
  auto [stop, failed] = std::from_chars(text.data(), end, out);
  return failed == std::errc{} && stop == end && out > 0 && out <= most ? std::optional{out}
                                                                        : std::nullopt;
}

/// One parameter of the query; what is wrong with it, as a sentence.
std::optional<std::string> take(const std::string& name, const std::string& value,
                                const forecast_material& from, forecast::forecast_question& into) {
  constexpr uint32_t most_days = 400;
  const auto& season = from.seasons[from.season];
  if (name == "after") {
    auto until = nodes::read_known_until(value, season);
    if (!until)
      return until.error();
    into.until = *until;
  } else if (name == "if") {
    auto assumed = nodes::read_assumed_result(value, season);
    if (!assumed)
      return assumed.error();
    into.assumed.push_back(*assumed);
  } else if (name == "days" || name == "runs") {
    const auto most = name == "days" ? most_days : max_forecast_runs;
    auto number = number_up_to(value, most);
    if (!number)
      return "The parameter " + name + " is a number from 1 to " + std::to_string(most) + '.';
    if (name == "days")
      into.match_days = static_cast<int>(*number);
    else
      into.options.runs = *number;
  } else {
    return "There is no parameter " + excerpt(name) + " here; there are after, if, days and runs.";
  }
  return std::nullopt;
}

tl::expected<outlook_query, problem> read_query(const http_request& request,
                                                const forecast_material& from) {
  constexpr int usual_days = 7;
  auto parameters = query_parameters(request.query);
  if (!parameters)
    return tl::unexpected{wrong(INVALID_ARGUMENT, "The query of the URL cannot be decoded.", {})};
  outlook_query out{{from.seasons, from.season, from.by, from.play_offs, {}, {}, {}, usual_days},
                    {}};
  out.question.options.runs = max_forecast_runs;
  for (auto& [name, value] : *parameters) {
    if (auto why = take(name, value, from, out.question))
      return tl::unexpected{wrong(INVALID_ARGUMENT, *why, name)};
    out.key.append(name).append("=").append(value).append("\n");
  }
  return out;
}

/// The table of chances and the next matches in one.
tl::expected<std::string, problem> forecast_text(const forecast_material& from,
                                                 const forecast::forecast_question& question) {
  auto found = forecast::forecast_season(question);
  if (!found)
    return tl::unexpected{wrong(INVALID_ARGUMENT, found.error(), "if")};
  const nodes::forecast_heading about{from.seasons[from.season], from.by.outcome, question.options};
  auto out = ordered_json::parse(format_forecast(about, *found, nodes::output_format::json));
  out["upcoming"]
    = ordered_json::parse(format_matches(about, *found, nodes::output_format::json))["upcoming"];
  return out.dump();
}

/// What was made of the same results before, or made now.
http_response kept_or_made(kept_texts& texts, const std::string& key, const std::string& mark,
                           const http_request& request,
                           const std::function<tl::expected<std::string, problem>()>& make) {
  if (auto known = texts.find(key, mark))
    return known->response(request);
  auto text = make();
  if (!text)
    return response_of(text.error());
  auto made = std::make_shared<packed_text>(std::move(*text), "application/json");
  return texts.put(key, mark, std::move(made))->response(request);
}

} // namespace

http_response forecast_resource::outlook(const http_request& request, const std::string& league,
                                         const std::string& season) {
  auto from = nodes::read_forecast_material(league_, league, season);
  if (!from)
    return response_of(problem_of(from.error()));
  auto asked = read_query(request, *from);
  if (!asked)
    return response_of(asked.error());
  return kept_or_made(texts_, league + '/' + season + '\n' + asked->key,
                      std::to_string(from->content), request,
                      [&] { return forecast_text(*from, asked->question); });
}

http_response forecast_resource::quality(const http_request& request, const std::string& league,
                                         const std::string& season) {
  auto from = nodes::read_forecast_material(league_, league, season);
  if (!from)
    return response_of(problem_of(from.error()));
  return kept_or_made(texts_, league + '/' + season + "/quality", std::to_string(from->content),
                      request, [&]() -> tl::expected<std::string, problem> {
                        return evaluation_json(forecast::evaluate(from->seasons));
                      });
}

} // namespace touchline::front
