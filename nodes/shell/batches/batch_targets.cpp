#include "nodes/shell/batches/batch_targets.hpp"

#include "messages/runtime/address_pattern.hpp"
#include "messages/runtime/gateway_address.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/shell/session.hpp"
#include "storage/limits.hpp"

namespace touchline::shell {

bool target_pattern::fits(std::string_view name) const {
  return is_pattern ? fits_pattern(text, name) : name == text;
}

std::string target_pattern::prefix() const {
  return is_pattern ? std::string{literal_prefix(text)} : text;
}

tl::expected<target_pattern, std::string> read_target(session& with, const std::string& text,
                                                      char separator) {
  if (literal_prefix(text).size() == text.size())
    return target_pattern{text, false};
  if (auto wrong = cluster::check_pattern(text); !wrong.empty())
    return tl::unexpected{std::move(wrong)};
  auto address = text;
  if (separator != 0) {
    const auto at = text.rfind(separator);
    if (at == std::string::npos || !to_number(text.substr(at + 1)))
      return target_pattern{text, true};
    address.resize(at);
  }
  if (address.size() > storage::max_address_bytes)
    return target_pattern{text, true};
  const auto position = with.store().last_position(address);
  if (!position)
    return tl::unexpected{with.explain(position.error())};
  return target_pattern{text, *position == 0};
}

tl::expected<batch_targets, std::string> find_entities(session& with, const target_pattern& target,
                                                       bool is_active_only) {
  cluster::ActorsQuery query;
  query.set_pattern(target.text);
  query.set_active_only(is_active_only);
  query.set_limit(cluster::max_page);
  batch_targets out{{{{"Address"}, {"Node", true}, {"Partition", true}}, {}}};
  for (auto has_more = true; has_more && !out.has_too_many();) {
    const auto page = with.explained(with.questions().actors(query));
    if (!page)
      return tl::unexpected{page.error()};
    for (const auto& x : page->value.actor())
      if (target.fits(x.address()) && !is_gateway_address(x.address())
          && !cluster::is_for_nodes(x.address()))
        out.table.rows.push_back(
          {x.address(), std::to_string(x.node()), std::to_string(x.partition())});
    if (!page->value.missing_partition().empty())
      out.warning = "Entities may be missing, because some partitions have no leader. Check "
                    "`partitions`.\n";
    query.set_after(page->value.next());
    has_more = !page->value.at_end();
  }
  if (!target.is_pattern)
    out.hint = "Use * as a wildcard, as in KIND/*.\n";
  return out;
}

} // namespace touchline::shell
