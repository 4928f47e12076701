// What the collector receives for a log line. log_export_test.mjs covers whole processes.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/log_context.hpp"
#include "nodes/front/http/http_server.hpp"
#include "nodes/telemetry/log_exporter.hpp"
#include "tests/support/captured_log.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <functional>
#include <mutex>
#include <string>

using namespace touchline;

namespace {

/// The log records that a collector has after `log` has run and the exporter has ended.
nlohmann::json exported_by(const std::function<void()>& log) {
  std::mutex mutex;
  auto records = nlohmann::json::array();
  front::server_options options;
  options.listen.port = 0;
  const auto collector
    = front::http_server::start(options, [&](const front::http_request& request,
                                             const front::reply_function& reply) {
        const auto body = nlohmann::json::parse(request.body);
        const std::scoped_lock guard{mutex};
        for (const auto& x : body["resourceLogs"][0]["scopeLogs"][0]["logRecords"])
          records.push_back(x);
        reply({});
      }).value();
  {
    const testing::captured_log local;
    const nodes::log_exporter exporter{
      {.endpoint = "http://127.0.0.1:" + std::to_string(collector->port()), .logs = true},
      "node-1"};
    log();
  }
  collector->stop();
  return records;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_line_has_the_flow_and_the_span_of_the_message_being_handled) {
  const std::string trace = "4bf92f3577b34da6a3ce929d0e0e4736";
  header head;
  head.to = "wallet/ann";
  head.id = "pay-1";
  head.correlation = "flow-1";
  head.traceparent = "00-" + trace + "-00f067aa0ba902b7-01";
  const auto records = exported_by([&] {
    {
      const log_context handling{head};
      spdlog::error("inside");
    }
    spdlog::warn("outside");
  });
  BOOST_TEST_REQUIRE(records.size() == 2U);
  const auto& inside = records[0];
  BOOST_TEST(inside.at("severityNumber") == 17);
  BOOST_TEST(inside.at("traceId") == trace);
  BOOST_TEST(inside.at("spanId") == span_of(head.traceparent, head.id, head.to));
  BOOST_TEST(inside.at("attributes").at(0).at("value").at("stringValue") == "flow-1");
  BOOST_TEST(records[1].at("severityNumber") == 13);
  BOOST_TEST(!records[1].contains("traceId"));
  BOOST_TEST(!records[1].contains("attributes"));
}

BOOST_AUTO_TEST_CASE(invalid_utf8_is_replaced_and_a_long_line_is_cut) {
  const auto records = exported_by([] {
    spdlog::info("{}", "a\xff\"\n");
    spdlog::info("{}", std::string(nodes::max_sent_log_line_bytes + 1, 'x'));
  });
  BOOST_TEST_REQUIRE(records.size() == 2U);
  BOOST_TEST(records[0].at("body").at("stringValue") == "a\uFFFD\"\n");
  BOOST_TEST(records[1].at("body").at("stringValue")
             == std::string(nodes::max_sent_log_line_bytes - 3, 'x') + "...");
}
