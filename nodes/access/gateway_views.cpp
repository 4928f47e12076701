#include "nodes/access/gateway_views.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/cluster/reads/view_messages.hpp"
#include "nodes/views/stored_views.hpp"

#include <optional>
#include <utility>

namespace touchline::nodes {

namespace {

class gateway_view_reader final : public view_reader {
public:
  gateway_view_reader(league_access& access, cluster::Credential who)
    : access_{access},
      who_{std::move(who)} {}

  bool is_incomplete() const override {
    return is_incomplete_ || (stored_ && stored_->is_incomplete());
  }

  tl::expected<view_page<detail::encoded_row>, refusal> read_rows(
    std::string_view name, const view_range& range) override {
    auto found = ask(name, range, false);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    if (!*found)
      return stored().read_rows(name, range);
    return cluster::page_of(std::move(**found));
  }

  tl::expected<uint64_t, refusal> count_rows(std::string_view name,
                                             const view_range& range) override {
    auto found = ask(name, range, true);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    if (!*found)
      return stored().count_rows(name, range);
    return (*found)->count();
  }

private:
  /// Nothing if no gateway has the view. Each read asks, so that the node checks and audits it.
  tl::expected<std::optional<cluster::ViewRows>, refusal> ask(std::string_view name,
                                                              const view_range& range,
                                                              bool counts) {
    cluster::Request request;
    *request.mutable_who() = who_;
    *request.mutable_admin()->mutable_view() = cluster::view_read_of(name, range, counts);
    auto reply = ask_node(access_, request);
    // An older node has not checked `who`, and the store checks only the connection's rights.
    if (!reply && (reply.error().code != UNSUPPORTED || !who_.token().empty()))
      return tl::unexpected{std::move(reply.error())};
    if (!reply || reply->admin().view().has_no_gateway())
      return std::nullopt;
    auto& found = *reply->mutable_admin()->mutable_view()->mutable_rows();
    is_incomplete_ = is_incomplete_ || found.is_incomplete();
    return std::move(found);
  }

  view_reader& stored() {
    if (!stored_) {
      access_.wait_until_readable(access_.sending().deadline_ms);
      stored_ = read_views_from(background_store_of(access_));
    }
    return *stored_;
  }

  league_access& access_;
  const cluster::Credential who_;
  std::unique_ptr<view_reader> stored_;
  bool is_incomplete_ = false;
};

} // namespace

std::unique_ptr<view_reader> read_views_through(league_access& access, cluster::Credential who) {
  return std::make_unique<gateway_view_reader>(access, std::move(who));
}

} // namespace touchline::nodes
