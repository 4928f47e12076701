#include "nodes/views/stored_views.hpp"

#include "nodes/views/index_reader.hpp"
#include "storage/streams/memory_store.hpp"

namespace touchline::nodes {

namespace {

class stored_view_reader final : public index_reader {
public:
  explicit stored_view_reader(std::unique_ptr<view_index> index)
    : index_reader{*index, no_view_deadline / 2},
      own_{std::move(index)} {}

private:
  view_index::done prepare(const view<void>& of, const view_slots&, int64_t) override {
    own_->activate(of.name);
    return {};
  }

  const std::unique_ptr<view_index> own_;
};

} // namespace

std::unique_ptr<view_reader> read_views_from(const storage::store& from,
                                             std::set<std::string> only) {
  return std::make_unique<stored_view_reader>(
    std::make_unique<view_index>(view_index_setup{.entities = from, .only = std::move(only)},
                                 std::make_unique<storage::memory_store>()));
}

} // namespace touchline::nodes
