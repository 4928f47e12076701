// Routes that an application declares with application::route, through real sockets.
#include <boost/test/unit_test.hpp>

#include "locker_messages.hpp"
#include "nodes/application/route_check.hpp"
#include "nodes/front/queries/application_routes.hpp"
#include "tests/runtime/front/depot.hpp"
#include "tests/runtime/front/voucher_routes.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/front/served_node.hpp"

#include <atomic>
#include <future>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr query_pool one_thread{"single", 1, 1};
constexpr query_pool short_limit{"short-limit", 2, 1, std::chrono::milliseconds{500}};
constexpr std::string_view end_of_chunks = "\r\n0\r\n\r\n";

std::atomic<int> chunks_made = 0;
std::atomic<bool> is_holding = false;
/// Each open stream holds a copy.
const auto stream_mark = std::make_shared<int>();

route_result label(const route_request& request, query_context& query) {
  depot::lockers::GetLocker get;
  get.set_account(query.caller().account);
  const auto parcels = query.ask(get).value().parcels_size();
  return route_response{.body = escape_html(request.parameter("title")) + '|'
                                + request.parameter("note") + '|' + request.header("X-Printer")
                                + '|' + std::to_string(parcels),
                        .file_name = request.parameter("file")};
}

route_result home(const route_request& request, query_context&) {
  route_response out{request.base_url + std::string(2'000, ' ')};
  if (request.parameters.contains("header"))
    out.headers[request.parameter("header")] = request.parameter("value");
  if (request.parameters.contains("status"))
    out.status = static_cast<unsigned>(std::stoi(request.parameter("status")));
  return out;
}

/// `count` chunks of `size` letters, and then what `end` names.
route_result letters(const route_request& request, query_context&) {
  auto next = [request, mark = stream_mark, sent = 0](query_context&) mutable -> chunk_result {
    ++chunks_made;
    if (sent < std::stoi(request.parameter("count")))
      return stream_chunk{
        std::string(std::stoul(request.parameter("size")), static_cast<char>('a' + (sent++ % 26))),
        false, std::chrono::milliseconds{std::stoi('0' + request.parameter("pause"))}};
    if (request.parameter("end") == "refuse")
      return refuse(CONFLICT, "There are no more letters.");
    if (request.parameter("end") == "throw")
      throw std::runtime_error{"open-sesame"};
    return stream_chunk{.is_last = true};
  };
  return route_response{.body = ">", .stream = next};
}

route_result echo(const route_request& request, query_context&) {
  if (request.body == "hold") {
    is_holding = true;
    is_holding.wait(true);
  }
  return route_response{request.body};
}

void run_until_stopped(const query_context& query) {
  std::ignore = eventually([&query] { return query.stop().stop_requested(); });
}

/// Exceeds its time limit: in the function, or with `chunks` in the second chunk.
route_result endless(const route_request& request, query_context& query) {
  if (!request.parameters.contains("chunks"))
    run_until_stopped(query);
  auto next = [made = 0](query_context& current) mutable -> chunk_result {
    if (++made > 1)
      run_until_stopped(current);
    return stream_chunk{"a", made > 1};
  };
  return route_response{.stream = next};
}

struct served_routes {
  std::unique_ptr<http_client> open(const std::string& query) const {
    constexpr int small_buffer = 64 * 1'024;
    auto client = std::make_unique<http_client>(node.port(), small_buffer);
    BOOST_TEST_REQUIRE(client->follow("/letters?" + query, ann).status == 200);
    return client;
  }

  int64_t metric(const std::string& name) const {
    return metric_in(node.ask("GET", "/metrics").body, "touchline_front_" + name);
  }

  served_node node{installed_depot()};
  header_list root{bearer(node.make_account("root", OPERATOR))};
  header_list ann{bearer(node.make_account("ann", MEMBER))};
};

} // namespace

void touchline::testing::add_depot_routes(application& app) {
  add_voucher_routes(app);
  app.route("GET /", home, {.name = "page", .allow = permission::anyone});
  app.route("GET /v1/labels/{title}", label,
            {.name = "label.get",
             .allow = permission::signed_in,
             .description = "Print a label",
             .parameters = {{"title", "Its title"}, {"note", "A note"}, {"file", "A file name"}},
             .headers = {{"X-Printer", "The printer"}}});
  app.route("GET /letters", letters,
            {.name = "letters",
             .allow = permission::reader,
             .content_type = "text/plain",
             .pool = one_thread});
  app.route("GET /endless", endless,
            {.name = "endless", .allow = permission::anyone, .pool = short_limit});
  app.route("POST /echo", echo,
            {.name = "echo",
             .content_type = "text/plain",
             .request_type = "application/json",
             .pool = one_thread});
}

BOOST_FIXTURE_TEST_SUITE(application_routes, served_routes)

BOOST_AUTO_TEST_CASE(a_route_gets_its_parameters_headers_and_caller) {
  node.ask("POST", "/v1/lockers/ann/parcels", root, "{}");
  const auto reply = node.ask("GET", "/v1/labels/%3Ca%3E%26%22'?note=x+y&file=%C3%A4%22.html",
                              {ann[0], {"x-PRINTER", "hall"}});
  BOOST_TEST(reply.body == "&lt;a&gt;&amp;&quot;&#39;|x y|hall|1");
  BOOST_TEST(reply.header("cache-control") == "private, no-cache");
  BOOST_TEST(reply.header("content-disposition")
             == "attachment; filename=\"___.html\"; filename*=UTF-8''%C3%A4%22.html");
  for (const std::string rest : {"a?title=b", "a?colour=red"})
    BOOST_TEST(node.ask("GET", "/v1/labels/" + rest, ann).status == 422, rest);
  for (const std::string rest : {"a?note=%zz", "%zz"})
    BOOST_TEST(node.ask("GET", "/v1/labels/" + rest, ann).status == 400, rest);
}

BOOST_AUTO_TEST_CASE(the_permission_is_checked_and_is_for_operators_by_default) {
  BOOST_TEST(node.ask("GET", "/v1/labels/a").status == 401);
  BOOST_TEST(node.ask("HEAD", "/letters?count=0").status == 200);
  BOOST_TEST(node.ask("POST", "/echo", {}, "1").status == 401);
  BOOST_TEST(node.ask("POST", "/echo", ann, "1").status == 403);
  BOOST_TEST(node.ask("POST", "/echo", root, "1").body == "1");
  BOOST_TEST(node.ask("POST", "/echo", root).status == 415);
  BOOST_TEST(node.ask("GET", "/echo", root).status == 405);
}

BOOST_AUTO_TEST_CASE(a_page_is_compressed_and_conditional) {
  const auto page = node.ask("GET", "/?unknown=1");
  BOOST_TEST(page.body.starts_with("http://"));
  BOOST_TEST(page.header("content-security-policy").starts_with("default-src 'self'"));
  BOOST_TEST(node.ask("GET", "/", {{"If-None-Match", page.header("etag")}}).status == 304);
  BOOST_TEST(node.ask("GET", "/", {{"Accept-Encoding", "gzip"}}).body.size() < 200U);
}

BOOST_AUTO_TEST_CASE(only_valid_statuses_and_headers_are_sent) {
  BOOST_TEST(node.ask("GET", "/?header=cache-control&value=no-store").header("cache-control")
             == "no-store");
  const auto moved = node.ask("GET", "/?status=303&header=Location&value=/operator");
  BOOST_TEST(moved.status == 303);
  BOOST_TEST(moved.header("location") == "/operator");
  for (const std::string query :
       {"header=A&value=1%0D%0AB:2", "header=A:B", "header=content-length&value=1", "status=99",
        "status=204", "status=throws"})
    BOOST_TEST(json::parse(node.ask("GET", "/?" + query).body)["code"] == "handler-failed", query);
}

BOOST_AUTO_TEST_CASE(openapi_lists_the_routes_that_have_a_description) {
  auto paths = json::parse(node.ask("GET", "/openapi.json").body)["paths"];
  BOOST_TEST(!paths.contains("/letters"));
  auto& operation = paths["/v1/labels/{title}"]["get"];
  BOOST_TEST(operation["operationId"] == "label.get");
  BOOST_TEST(operation["responses"]["200"]["content"].contains("text/html"));
  json places;
  for (const auto& x : operation["parameters"])
    places[x["name"].get<std::string>()] = x["in"];
  BOOST_TEST(
    places
    == json({{"title", "path"}, {"note", "query"}, {"file", "query"}, {"X-Printer", "header"}}));
}

BOOST_AUTO_TEST_CASE(a_route_reads_json_seals_a_text_and_sends_a_command) {
  const auto issue
    = [this](const char* body) { return node.ask("POST", "/v1/vouchers?size=1", {}, body); };
  BOOST_TEST(issue("[]").status == 400);
  BOOST_TEST(json::parse(issue(R"({"note":""})").body)["field"] == "text");
  BOOST_TEST(json::parse(issue(R"({"text":"a","other":""})").body)["field"] == "other");
  const auto issued = issue(R"({"text":"For sale"})");
  BOOST_TEST_REQUIRE(issued.status == 201);
  BOOST_TEST(issued.header("cache-control") == "no-store");
  BOOST_TEST(std::stoi(issue(R"({"text":"More"})").header("retry-after")) > 1);

  const auto path = "/v1/vouchers/" + json::parse(issued.body).get<std::string>();
  const auto forged = node.ask("DELETE", path + 'A', {}, R"({"board":"hall"})");
  BOOST_TEST(forged.status == 401);
  BOOST_TEST(!forged.header("www-authenticate").empty());
  BOOST_TEST(json::parse(node.ask("DELETE", path, {}, R"({"wall":""})").body)["field"] == "wall");
  const auto redeemed = node.ask("DELETE", path, {}, R"({"board":"hall"})");
  BOOST_TEST(redeemed.body == "For sale");
  BOOST_TEST(!redeemed.header("etag").empty());
}

BOOST_AUTO_TEST_CASE(a_route_can_do_without_the_time_limit_and_the_defaults) {
  const auto reply = node.ask("GET", "/request?a=%zz");
  BOOST_TEST(reply.body == "GET a=%zz 127.0.0.1");
  BOOST_TEST(reply.header("etag").empty());
  BOOST_TEST(reply.header("cache-control").empty());
}

BOOST_AUTO_TEST_CASE(openapi_has_the_schemas_of_a_route) {
  auto document = json::parse(node.ask("GET", "/openapi.json").body);
  auto& operation = document["paths"]["/v1/vouchers"]["post"];
  BOOST_TEST(operation["parameters"][0]["schema"]["type"] == "integer");
  BOOST_TEST(operation["parameters"][1]["name"] == "colour");
  BOOST_TEST(operation["responses"]["201"]["content"]["application/json"]["schema"]["$ref"]
             == "#/components/schemas/Voucher");
  BOOST_TEST(document["components"]["schemas"]["VoucherRequest"]["required"]
             == json::array({"text"}));
}

BOOST_AUTO_TEST_CASE(a_stream_waits_for_its_client_without_a_thread) {
  chunks_made = 0;
  const auto slow = open("count=20&size=1000000");
  for (int i = 0; i < 20; ++i)
    BOOST_TEST_REQUIRE(node.ask("POST", "/echo", root, "1").status == 200);
  BOOST_TEST(chunks_made == 1);
  std::string expected = ">";
  for (char x = 'a'; x < 'a' + 20; ++x)
    expected.append(1'000'000, x);
  BOOST_TEST((slow->rest_of_stream() == expected));
}

BOOST_AUTO_TEST_CASE(a_stream_that_fails_never_looks_complete) {
  BOOST_TEST(open("count=2&size=0")->rest().ends_with(end_of_chunks));
  for (const std::string end : {"refuse", "throw"})
    BOOST_TEST(open("count=2&size=1&end=" + end)->rest() == "2\r\n>a\r\n1\r\nb\r\n");
  BOOST_TEST(metric("aborted_streams_total") == 2);
  BOOST_TEST(node.ask("GET", "/letters?count=0&end=refuse").status == 409);
  BOOST_TEST(node.ask("GET", "/letters?count=1&size=5000000").status == 500);
  const auto thrown = node.ask("GET", "/letters?count=0&end=throw");
  BOOST_TEST(thrown.status == 500);
  BOOST_TEST(thrown.body.find("sesame") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_function_and_each_chunk_have_a_time_limit) {
  BOOST_TEST(node.ask("GET", "/endless").status == 504);
  http_client client{node.port()};
  BOOST_TEST_REQUIRE(client.follow("/endless?chunks=1", {}).status == 200);
  BOOST_TEST(client.rest() == "1\r\na\r\n");
  BOOST_TEST(metric("timed_out_queries_total") == 2);
  BOOST_TEST(metric("aborted_streams_total") == 1);
}

BOOST_AUTO_TEST_CASE(a_stream_ends_when_its_client_leaves) {
  for (const auto* query : {"count=9&size=1&pause=3600000", "count=9&size=1000000"}) {
    auto client = open(query);
    BOOST_TEST(stream_mark.use_count() > 1);
    client.reset();
    BOOST_TEST(eventually([] { return stream_mark.use_count() == 1; }), query);
  }
}

BOOST_AUTO_TEST_CASE(a_stream_ends_with_the_callers_rights) {
  const auto client = open("count=1000&size=1&pause=50");
  BOOST_TEST_REQUIRE(node.ask("PATCH", "/v1/accounts/ann", root, R"({"role": "VIEWER"})").status
                     == 200);
  BOOST_TEST(!client->rest().ends_with(end_of_chunks));
}

BOOST_AUTO_TEST_CASE(a_full_pool_refuses_requests_but_only_delays_a_stream) {
  const auto client = open("count=3&size=1000000");
  http_client running{node.port()};
  http_client waiting{node.port()};
  running.send(request_bytes("POST", "/echo", root, "hold"));
  BOOST_TEST(eventually([] { return is_holding.load(); }));
  waiting.send(request_bytes("POST", "/echo", root, "1"));
  BOOST_TEST(eventually([&] { return metric(R"(queued_jobs{queue="queries-single"})") == 1; }));
  BOOST_TEST(node.ask("POST", "/echo", root, "1").status == 429);
  auto body = std::async(std::launch::async, [&] { return client->rest_of_stream(); });
  BOOST_TEST(
    eventually([&] { return metric(R"(refused_jobs_total{queue="queries-single"})") > 1; }));
  is_holding = false;
  is_holding.notify_all();
  BOOST_TEST(body.get().size() == 3'000'001U);
  BOOST_TEST(waiting.receive().status == 200);
}

BOOST_AUTO_TEST_CASE(mistakes_in_a_declaration_are_explained) {
  const auto check = [this](const char* http, const route_options& options, const char* expected) {
    const auto declared
      = application{"depot", locker_messages()}.route(http, echo, options).parts().routes.front();
    const auto found = nodes::check_route(*declared).value_or(
      front::find_route_clash(node.served().custom_routes(), *declared).value_or("correct"));
    BOOST_TEST(found.find(expected) != std::string::npos, http << ": " << found);
  };
  check("GET /a/{b}/c.csv", {"page"}, "correct");
  for (const auto* http : {"/a", "PUT /a", ""})
    check(http, {"a"}, "GET, POST or DELETE");
  for (const auto* http : {"GET", "GET a", "GET /a/", "GET /{a}.csv", "GET /a?b"})
    check(http, {"a"}, "invalid path");
  check("GET /{a}/{a}", {"a"}, "{a} twice");
  check("GET /a", {}, "needs a `name`");
  check("GET /a", {.name = "a", .content_type = "csv"}, "`content_type`");
  check("GET /a", {.name = "a", .request_type = "text/csv"}, "`request_type`");
  check("GET /a/{b}", {.name = "a", .description = "A"}, "does not describe {b}");
  check("GET /a", {.name = "a", .api = {.response = {"A", "{"}}}, "not valid JSON");
  check("GET /metrics", {"a"}, "is hidden by");
  check("GET /v1/labels/{other}", {"a"}, "is hidden by");
  check("GET /a", {"label.get"}, "like another operation");
  check("GET /a", {"locker.get"}, "like another operation");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(the_link_to_the_first_account_follows_the_operators_page) {
  served_node node{installed_depot()};
  BOOST_TEST(node.served().first_steps("").value().find("/operator#/first/") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_gateway_stops_while_streams_are_open) {
  std::optional<served_routes> served{std::in_place};
  const auto stalled = served->open("count=9&size=1000000");
  const auto paused = served->open("count=9&size=1&pause=3600000");
  served.reset();
  BOOST_TEST(!stalled->rest().ends_with(end_of_chunks));
  BOOST_TEST(stream_mark.use_count() == 1);
}
