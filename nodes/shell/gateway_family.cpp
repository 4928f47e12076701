#include "nodes/shell/gateway_family.hpp"

#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/gateway_views.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/application/key_encoding.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "nodes/reports/view_reports.hpp"
#include "nodes/shell/gateway_names.hpp"
#include "nodes/shell/session.hpp"
#include "text/counted.hpp"

#include <charconv>
#include <set>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

// -- views ----------------------------------------------------------------------------------------

void add_gateway_views(report& out, const cluster::GatewayStatus& gateway) {
  const auto& address = gateway.actor().address();
  for (const auto& x : gateway.state().views()) {
    auto part = reports::views_report({{x.name(),
                                        x.stage(),
                                        x.rows(),
                                        x.entities(),
                                        x.pending(),
                                        x.unreadable(),
                                        {x.problems().begin(), x.problems().end()},
                                        x.has_percent_held() ? x.percent_held() : 100}});
    out.data["views"].emplace_back(part.data["views"].front())["gateway"] = address;
    auto& row = out.table->rows.emplace_back(std::move(part.table->rows.front()));
    row.insert(row.begin(), address);
    if (!part.after.empty())
      out.after.append("Unreadable on ").append(address).append(":\n").append(part.after);
  }
}

result list_views(session& with, const invocation&) {
  const auto found = find_gateways(with.access());
  if (!found)
    return tl::unexpected{with.explain(found.error())};
  auto out = reports::views_report({});
  out.table->columns.insert(out.table->columns.begin(), {"Gateway"});
  const auto& gateways = found->admin().gateways().gateway();
  for (const auto& x : gateways)
    add_gateway_views(out, x);
  out.data["unreached"] = json::array();
  for (const auto node : found->admin().unreached()) {
    out.data["unreached"].push_back(node);
    out.after += "Node " + std::to_string(node)
                 + " is missing, because it or its gateway is down or runs an older version.\n";
  }
  if (gateways.empty()) {
    out.after += "No gateway is running, so `view` derives the rows from the stored entities. The "
                 "views are:\n";
    for (const auto& name : view_names())
      out.after += "  " + name + '\n';
  }
  return out;
}

// -- view -----------------------------------------------------------------------------------------

/// See `word_kind::key_part`. An option that was not given is the empty key.
view_key typed_key_part(const std::string& text) {
  if (text.empty())
    return {};
  if (text.starts_with('"'))
    return text.substr(1);
  if (const auto number = to_number(text))
    return *number;
  int64_t negative = 0;
  const auto* end = text.data() + text.size();
  if (const auto read = std::from_chars(text.data(), end, negative);
      read.ec == std::errc{} && read.ptr == end)
    return negative;
  return text;
}

tl::expected<view_range, std::string> typed_range(const invocation& how) {
  const auto limit = how.number("--limit", default_page_rows);
  if (limit == 0 || limit > max_page_rows)
    return tl::unexpected{"--limit must be between 1 and " + std::to_string(max_page_rows)
                          + ". Use --after for further pages."};
  view_range out{{},
                 how.value("--starts-with"),
                 typed_key_part(how.value("--from")),
                 typed_key_part(how.value("--to")),
                 how.value("--after"),
                 static_cast<uint32_t>(limit)};
  for (size_t i = 1; i < how.arguments.size(); ++i)
    out.prefix = {out.prefix, typed_key_part(how.arguments[i])};
  return out;
}

std::string unknown_view_text(const std::string& name) {
  const auto names = view_names();
  const auto near = nodes::nearest_name(name, {names.begin(), names.end()});
  return "There is no view \"" + excerpt(name) + "\". "
         + (near ? "Did you mean " + *near + '?' : "`views` lists them.");
}

report view_page_report(const google::protobuf::Message& type,
                        const view_page<detail::encoded_row>& page) {
  report out{{{"rows", json::array()}, {"next", page.next.empty() ? json() : json(page.next)}},
             text_table{{{"Key", false, 24}, {"Entity", false, 16}, {"Value", false, 16}}, {}}};
  const std::unique_ptr<google::protobuf::Message> row{type.New()};
  for (const auto& x : page.rows) {
    const auto key = nodes::describe_key(x.key);
    const auto value = row->ParseFromString(x.value) ? to_json(*row) : json();
    out.data["rows"].push_back({{"key", key}, {"entity", x.entity}, {"value", value}});
    out.table->rows.push_back({reports::single_line(key), x.entity, value.dump()});
  }
  if (!page.next.empty())
    out.after = "There are more rows. Use --after " + as_word(page.next) + " for the next page.\n";
  else if (page.rows.empty())
    out.after = "No rows match. If a key part is a text of digits, put it in quotes.\n";
  return out;
}

report view_count_report(uint64_t count) {
  return sentence(counted(count, "row") + '.', {{"count", count}});
}

result show_view(session& with, const invocation& how) {
  const auto& name = how.argument(0);
  const auto* source = nodes::find_view(name);
  if (!source)
    return tl::unexpected{unknown_view_text(name)};
  const auto range = typed_range(how);
  if (!range)
    return tl::unexpected{range.error()};
  const auto reader = nodes::read_views_through(with.access(), with.questions().credential());
  auto out = how.has("--count") ? reader->count_rows(name, *range).map(view_count_report)
                                : reader->read_rows(name, *range).map([source](const auto& page) {
                                    return view_page_report(*source->row, page);
                                  });
  if (!out)
    return tl::unexpected{with.explain(out.error())};
  out->data["incomplete"] = reader->is_incomplete();
  if (reader->is_incomplete())
    out->after += "Rows may be missing, because some entities cannot be read. See `views`.\n";
  if (how.has("--json")) {
    constexpr int indent = 2;
    return report{
      out->data, {}, out->data.dump(indent, ' ', false, json::error_handler_t::replace) + '\n'};
  }
  return std::move(*out);
}

} // namespace

std::vector<command> gateway_family() {
  return {
    {"views",
     {},
     {},
     "List every gateway's views and their progress",
     "Stage is ready, building, checking (after a start) or unused (until it is first read).\n"
     "Pending counts the entities that have yet to be read, and Unreadable those that failed.",
     "views",
     nullptr,
     list_views},
    {"view",
     {{"NAME", word_kind::view_name}, {"KEY", word_kind::key_part, false, true}},
     {{"--starts-with", "TEXT", word_kind::text, "the next key part begins with this text"},
      {"--from", "PART", word_kind::key_part, "the next key part is at least this"},
      {"--to", "PART", word_kind::key_part, "the next key part is less than this"},
      {"--count", "", word_kind::text, "count the rows instead of listing them"},
      {"--limit", "N", word_kind::number, "maximum number of rows (default: 100)"},
      {"--after", "CURSOR", word_kind::text, "continue after the previous page"},
      {"--json", "", word_kind::text, "show the rows in full, as JSON"}},
     "Show the rows of a view",
     "Each KEY is one part of the rows' key, starting with the first. 2026 is a number, and\n"
     "\"2026\" is a text. Secret fields are left out.",
     "view touchline.accounts --limit 10",
     nullptr,
     show_view},
  };
}

std::optional<std::string> check_gateway_use(const parsed_command& typed) {
  const auto& name = typed.what->name;
  const auto& address = typed.how.argument(0);
  if (!is_gateway_address(address) || name == "actors" || name == "inspect")
    return std::nullopt;
  if (name == "restart" || name == "passivate" || name == "delete" || name == "cancel")
    return gateway_runs_with_node(address);
  const auto kind = typed.what->parameters.front().kind;
  if (kind == word_kind::address || kind == word_kind::pattern)
    return gateway_has_no_records(address);
  return std::nullopt;
}

} // namespace touchline::shell
