#include "nodes/command_line/sandbox/page_banner.hpp"

#include <fmt/chrono.h>
#include <nlohmann/json.hpp>

namespace touchline::sandbox {

namespace {

// The last rules move the page's own sticky parts below the banner.
constexpr const char* banner_style = R"css(
:root { --sandbox-banner: 2rem; scroll-padding-top: var(--sandbox-banner); }
@media (max-width: 44rem) { :root { --sandbox-banner: 2.75rem; } }
#sandbox-banner {
  position: sticky; top: 0; z-index: 1000; box-sizing: border-box;
  display: flex; flex-wrap: wrap; place-content: center; gap: 0 1.5em;
  min-height: var(--sandbox-banner); padding: 0 8px 4px;
  font: 0.875rem / 1.3 system-ui, sans-serif; text-align: center;
  color: #000; background: #ffd400;
}
#sandbox-banner::after {
  content: ""; position: absolute; inset: auto 0 0; height: 4px;
  background: repeating-linear-gradient(135deg, #000 0 8px, #ffd400 8px 16px);
}
@media print { #sandbox-banner { position: relative; } }
#app .frame { min-height: calc(100dvh - var(--sandbox-banner)); }
#app header.top { top: var(--sandbox-banner); }
#app nav.menu {
  top: calc(64px + var(--sandbox-banner));
  max-height: calc(100vh - 64px - var(--sandbox-banner));
}
)css";

// It runs before the page's modules.
constexpr const char* banner_script = R"js('use strict';
{
  const pollMs = 2000;
  const toleranceMs = 5000;
  const skipMs = 60000;
  const shown = document.querySelector('#sandbox-banner time');
  const realNow = Date.now;
  let offsetMs = Number(shown.dataset.ms) - realNow();
  const now = () => realNow() + offsetMs;
  Date.now = now;
  window.Date = new Proxy(Date, {
    construct: (type, given, target) => Reflect.construct(type, given.length ? given : [now()], target)
  });

  // A service worker would keep copies of the data, and subscribe to real push services.
  delete Navigator.prototype.serviceWorker;

  const poll = async () => {
    try {
      const time = await (await fetch('/.sandbox/time')).json();
      const aheadMs = time.ms - now();
      shown.textContent = time.text;
      if (Math.abs(aheadMs) > toleranceMs) offsetMs += aheadMs;
      // Whatever the page has drawn or read is out of date after a skip.
      if (aheadMs > skipMs) location.reload();
    } catch {
      // The sandbox has ended, or all its nodes are down.
    }
    setTimeout(poll, pollMs);
  };
  setTimeout(poll, pollMs);
}
)js";

std::string banner_time(int64_t now_ms) {
  constexpr int64_t ms_per_second = 1'000;
  const auto time = fmt::gmtime(static_cast<std::time_t>(now_ms / ms_per_second));
  return fmt::format("{0:%a} {1} {0:%B %Y, %H:%M} UTC", time, time.tm_mday);
}

} // namespace

std::optional<banner_file> find_banner_file(std::string_view path, int64_t now_ms) {
  if (path == "/.sandbox/banner.css")
    return banner_file{"text/css", banner_style};
  if (path == "/.sandbox/banner.js")
    return banner_file{"text/javascript", banner_script};
  if (path == "/.sandbox/time")
    return banner_file{"application/json",
                       nlohmann::json{{"ms", now_ms}, {"text", banner_time(now_ms)}}.dump()};
  return std::nullopt;
}

std::string with_banner(std::string html, int64_t now_ms, bool allows_scripts) {
  const auto banner
    = fmt::format(R"(<link rel="stylesheet" href="/.sandbox/banner.css">)"
                  R"(<aside id="sandbox-banner" lang="en" aria-label="Sandbox">)"
                  R"(<span><strong>Sandbox.</strong> Nothing is saved or sent.</span> )"
                  R"(<span>Today is <time data-ms="{}">{}</time></span></aside>{})",
                  now_ms, banner_time(now_ms),
                  allows_scripts ? R"(<script src="/.sandbox/banner.js"></script>)" : "");
  const auto tag_end = html.find('>', html.find("<body"));
  html.insert(tag_end == std::string::npos ? html.size() : tag_end + 1, banner);
  return html;
}

} // namespace touchline::sandbox
