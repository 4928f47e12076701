#include "server/seasons/season_plan.hpp"

#include "actors/league/season_rules.hpp"

namespace touchline::server {

std::vector<SponsorCreate> sponsor_messages(const std::vector<sponsor_deal>& deals) {
  std::vector<SponsorCreate> result;
  for (auto& x : deals) {
    auto& message = result.emplace_back();
    message.set_sponsor(x.key);
    message.set_name(x.name);
    message.mutable_amount_per_season()->set_minor_units(x.amount);
    message.mutable_amount_per_season()->set_currency(x.currency);
  }
  return result;
}

std::optional<refusal> check_recorded(const Fixture& recorded, const ResultCreate& planned) {
  auto before = actors::score_text(recorded.score());
  auto now = actors::score_text(planned.score());
  if (before == now)
    return std::nullopt;
  return refusal{
    CONFLICT, planned.home() + " v " + planned.away() + " is already recorded as " + before
                + ", not " + now
                + ". Correct the result with result.correct, or use a different data directory."};
}

tl::expected<uint32_t, refusal> choose_model(const simulation& what,
                                             const tl::expected<uint32_t, refusal>& begun) {
  if (!begun && begun.error().code != NOT_FOUND)
    return begun;
  if (!begun)
    return what.model == 0 ? league::newest_model : what.model;
  const auto model = *begun == 0 ? league::drifting_model : *begun;
  const auto said = "This simulation was started with model " + std::to_string(model);
  if (model > league::newest_model)
    return tl::unexpected{refusal{CONFLICT, said + ", which needs a newer version of Touchline."}};
  if (what.model != 0 && what.model != model)
    return tl::unexpected{
      refusal{CONFLICT, said + ". Omit --model, or use a different data directory."}};
  return model;
}

} // namespace touchline::server
