#include "server/routes/site/league_list.hpp"

#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/http/percent_encoding.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <charconv>

namespace touchline::front {

namespace {

/// The entry of a division whose league has joined one that the caller may not know about.
listed_division as_separate_league(listed_division x) {
  auto entry = nlohmann::json::parse(x.json);
  entry["pyramid"] = pyramid_of(x.key);
  entry["pyramid_name"] = entry["name"];
  x.json = entry.dump();
  return x;
}

} // namespace

tl::expected<league_list_query, problem> read_league_list_query(std::string query) {
  league_list_query out;
  out.pyramid = take_parameter(query, "pyramid");
  if (auto why = check_key(field_names::league_key, out.pyramid); why && !out.pyramid.empty())
    return tl::unexpected{wrong(INVALID_ARGUMENT, *why, "pyramid")};
  if (const auto after = take_parameter(query, "after"); !after.empty()) {
    const auto slash = after.find('/');
    out.after_pyramid = after.substr(0, slash);
    out.after_division = slash == std::string::npos ? "" : after.substr(slash + 1);
    if (check_key("", out.after_pyramid) || check_key("", out.after_division))
      return tl::unexpected{wrong(
        INVALID_ARGUMENT, "`after` must be the value of `next` from the previous page.", "after")};
  }
  if (const auto limit = take_parameter(query, "limit"); !limit.empty()) {
    const auto* end = std::to_address(limit.end());
    const auto [stop, failed] = std::from_chars(limit.data(), end, out.limit);
    if (failed != std::errc{} || stop != end || out.limit == 0 || out.limit > max_listed_leagues)
      return tl::unexpected{wrong(
        INVALID_ARGUMENT,
        fmt::format("The limit must be a number from 1 to {}.", max_listed_leagues), "limit")};
  }
  return out;
}

league_list::league_list(league_index& index) : index_{index} {
  index.observe([this](const std::string& key) {
    pages_.erase_if([&key](const cached_page& x) {
      return key.empty() || (x.first <= key && (x.last.empty() || key <= x.last));
    });
  });
}

std::shared_ptr<const packed_text> league_list::page(const league_list_query& query,
                                                     const league_rights& rights) {
  if (!query.pyramid.empty()) {
    if (!index_.listing_of(query.pyramid))
      return nullptr;
    const auto written = write(query, rights, {query.pyramid, index_.joined_to(query.pyramid)});
    return written ? written->text : nullptr;
  }
  // While the index is being built, only the leagues of this page are read, and nothing is cached.
  const bool is_cached = index_.is_built();
  if (is_cached && !index_.refresh_all())
    return nullptr;
  auto id = fmt::format("{}/{}/{}/", query.after_pyramid, query.after_division, query.limit);
  for (const bool is_readable : rights.audiences)
    id += is_readable ? '1' : '0';
  id += rights.is_in_every_league ? '1' : '0';
  for (const auto& key : rights.own)
    if (!rights.audiences.of(index_.audience_of(key)) || index_.has_choices(key))
      id.append("/").append(key);
  if (const auto* known = pages_.find(id))
    return known->text;
  const auto written = write(query, rights, {});
  if (written && is_cached)
    pages_.put(id, *written);
  return written ? written->text : nullptr;
}

/// `only` has the keys of the leagues to list, or is empty for all.
std::optional<league_list::cached_page> league_list::write(const league_list_query& query,
                                                           const league_rights& rights,
                                                           const std::set<std::string>& only) {
  const auto next_key = [&](const std::string& after) {
    if (only.empty())
      return index_.next_key(after, rights);
    const auto next = only.upper_bound(after);
    return next == only.end() ? std::string{} : *next;
  };
  const auto& first = query.after_pyramid;
  const auto finish = [&first](std::string text, const std::string& last) {
    return cached_page{std::make_shared<const packed_text>(std::move(text), "application/json"),
                       first, last};
  };
  std::string text = R"({"leagues":[)";
  std::string cursor;
  std::size_t count = 0;
  const bool continues = !first.empty() && (only.empty() || only.contains(first));
  for (auto key = continues ? first : next_key(first); !key.empty(); key = next_key(key)) {
    auto entries = entries_of(key, rights);
    if (!entries)
      return std::nullopt;
    // If the division has gone, its league is listed again, so that nothing is left out.
    if (const auto seen = std::ranges::find(*entries, query.after_division, &listed_division::key);
        key == first && seen != entries->end())
      entries->erase(entries->begin(), seen + 1);
    for (const auto& x : *entries) {
      if (count == query.limit)
        return finish(fmt::format(R"({}],"next":"{}","truncated":true}})", text, cursor), key);
      text.append(count++ == 0 ? "" : ",").append(x.json);
      cursor.assign(key).append("/").append(x.key);
    }
  }
  return finish(text + R"(],"next":null})", {});
}

/// The entries that a caller gets under one league's key.
std::optional<std::vector<listed_division>> league_list::entries_of(const std::string& pyramid,
                                                                    const league_rights& rights) {
  const auto is_readable
    = [&](const std::string& key) { return rights.may_read(key, index_.audience_of(key)); };
  std::vector<listed_division> out;
  if (!index_.refresh(pyramid))
    return std::nullopt;
  if (!is_readable(pyramid))
    return out;
  const auto own = index_.listing_of(pyramid);
  if (!own)
    return std::nullopt;
  if (const auto joined = index_.joined_to(pyramid); !joined.empty() && !is_readable(joined)) {
    const auto hidden = index_.listing_of(joined);
    if (!hidden)
      return std::nullopt;
    for (const auto& x : hidden->divisions)
      if (pyramid_of(x.key) == pyramid)
        out.push_back(as_separate_league(x));
  }
  for (const auto& x : own->divisions)
    if (is_readable(std::string{pyramid_of(x.key)}))
      out.push_back(x);
  std::erase_if(out, [&rights](const listed_division& x) {
    return !rights.may_list(std::string{pyramid_of(x.key)}, x.choice);
  });
  return out;
}

} // namespace touchline::front
