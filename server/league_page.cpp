#include "server/league_page.hpp"

#include "nodes/front/page_files.hpp"

#include <memory>
#include <vector>

namespace touchline::front {

/// Generated from web/ by cmake/embed_page.cmake.
std::span<const page_file> league_page_files();

} // namespace touchline::front

namespace touchline {

namespace {

/// The league's files, and the runtime's that they import.
class league_page final : public front::application_page {
public:
  league_page() {
    const auto own = front::league_page_files();
    files_.assign(own.begin(), own.end());
    for (const auto& file : front::operator_page_files())
      if (file.path != "/")
        files_.push_back(file);
  }

  std::span<const front::page_file> files() const override { return files_; }

private:
  std::vector<front::page_file> files_;
};

} // namespace

void add_page(application& app) {
  app.extend<front::application_page>(std::make_shared<league_page>());
}

} // namespace touchline
