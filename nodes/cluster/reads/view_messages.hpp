// Converts reads of views, and their rows, to and from the cluster's messages.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "touchline/view.hpp"

#include <string_view>
#include <utility>

namespace touchline::cluster {

inline ViewRead view_read_of(std::string_view name, const view_range& range, bool counts) {
  ViewRead out;
  out.set_name(std::string{name});
  out.set_prefix(range.prefix.bytes());
  out.set_starts_with(range.starts_with);
  out.set_from(range.from.bytes());
  out.set_to(range.to.bytes());
  out.set_after(range.after);
  out.set_limit(range.limit);
  out.set_counts(counts);
  return out;
}

inline view_range range_of(const ViewRead& x) {
  return {view_key::from_bytes(x.prefix()), x.starts_with(), view_key::from_bytes(x.from()),
          view_key::from_bytes(x.to()),     x.after(),       x.limit()};
}

/// Leaves `x` without its texts.
inline detail::encoded_row take_row(ViewRows::Row& x) {
  return {std::move(*x.mutable_key()), std::move(*x.mutable_value()),
          std::move(*x.mutable_entity())};
}

inline view_page<detail::encoded_row> page_of(ViewRows x) {
  view_page<detail::encoded_row> out{{}, x.next()};
  for (auto& row : *x.mutable_row())
    out.rows.push_back(take_row(row));
  return out;
}

inline ViewRows rows_of(view_page<detail::encoded_row> page) {
  ViewRows out;
  out.set_next(std::move(page.next));
  for (auto& x : page.rows) {
    auto& row = *out.add_row();
    row.set_key(std::move(x.key));
    row.set_value(std::move(x.value));
    row.set_entity(std::move(x.entity));
  }
  return out;
}

} // namespace touchline::cluster
