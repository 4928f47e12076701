#include "nodes/front/views/record_interests.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"

#include <algorithm>
#include <set>

namespace touchline::front {

void record_interests::tell_observers(std::string_view view, std::string_view group) const {
  for (const auto& x : observers)
    if (x.view == view)
      x.tell(group);
}

void record_interests::tell_watchers(const std::string& address, const Record* record) const {
  for (const auto& x : watchers)
    if (address.empty() || std::ranges::contains(x.kinds, kind_of(address)))
      x.tell(address, record);
}

cluster::log_filter record_interests::filter_with(const std::vector<std::string>& views,
                                                  const nodes::view_slots& slots) const {
  cluster::TailSelection selection;
  selection.set_build(nodes::view_build());
  selection.mutable_view()->Add(views.begin(), views.end());
  selection.set_slots(nodes::encoded_slots(slots));
  for (const auto& x : observers)
    if (x.groups == observed_groups::all)
      selection.add_observed_view(x.view);
  std::set<std::string> kinds;
  for (const auto& source : nodes::installed_application().views)
    if (std::ranges::contains(views, source->of.name)
        || std::ranges::contains(selection.observed_view(), source->of.name))
      kinds.insert(source->kind);
  for (const auto& x : watchers) {
    kinds.insert(x.kinds.begin(), x.kinds.end());
    auto* to = selection.mutable_whole_kind();
    if (x.records == watched_records::for_lookups)
      to = selection.mutable_lookup_kind();
    else if (x.records == watched_records::removals)
      to = selection.mutable_removal_kind();
    to->Add(x.kinds.begin(), x.kinds.end());
  }
  return {.kinds = {kinds.begin(), kinds.end()},
          .digests = true,
          .selection = slots.all() ? std::nullopt : std::optional{std::move(selection)}};
}

} // namespace touchline::front
