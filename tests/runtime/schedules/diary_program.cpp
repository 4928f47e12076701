// The diary as a program. DIARY_VERSION and DIARY_CRON make it stand for several releases.
#include "diary_application.hpp"

#include <cstdlib>

int main(int argc, char** argv) {
  auto app = diary::application();
  const auto* given = std::getenv("DIARY_VERSION");
  const std::string version = given ? given : "2.0.0";
  app.version(version);
  if (version >= "2")
    app.revision(2, "2.0.0", touchline::touchline_0_4);
  if (const auto* cron = std::getenv("DIARY_CRON"))
    app.schedule("note", diary::note(), cron).schedule("ring", diary::Ring{}, cron);
  return touchline::run(app, argc, argv);
}
