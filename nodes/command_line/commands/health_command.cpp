#include "nodes/command_line/commands/health_command.hpp"

#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/front/front_configuration.hpp"

#include <curl/curl.h>
#include <nlohmann/json.hpp>

#include <memory>

namespace touchline::nodes {

namespace {

struct health_arguments {
  std::string config_file;
  bool is_liveness = false;
};

tl::expected<front::front_configuration, std::string> read_own_gateway(std::string path) {
  if (path.empty()) {
    const auto launched = choose_launched_cluster();
    if (!launched)
      return tl::unexpected{launched.error()};
    path = launched->string();
  }
  if (path.empty())
    path = fallback_configuration().string();
  if (path.empty() && !is_configured_by_environment())
    return front::front_configuration{};
  auto file = settings_file::read(path);
  if (!file)
    return tl::unexpected{problem_in(path, file.error())};
  const auto config = read_configuration(*file);
  uint32_t id = 1;
  if (config.cluster)
    for (const auto& node : config.cluster->nodes)
      if (node.name() == config.node)
        id = node.id;
  const auto served = front::read_front(*file, id);
  if (auto wrong = file->first_problem())
    return tl::unexpected{*wrong};
  return served.value_or(front::front_configuration{});
}

size_t keep_health_answer(const char* bytes, size_t /*size*/, size_t count, void* to) {
  constexpr size_t max_bytes = 4'096;
  if (auto& body = *static_cast<std::string*>(to); body.size() < max_bytes)
    body.append(bytes, count);
  return count;
}

int request_health(const std::string& url) {
  constexpr long timeout_seconds = 5;
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(),
                                                                 curl_easy_cleanup};
  std::string body;
  curl_easy_setopt(curl.get(), CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl.get(), CURLOPT_PROXY, "");
  curl_easy_setopt(curl.get(), CURLOPT_TIMEOUT, timeout_seconds);
  // The certificate is for the public name, and the request carries no credentials.
  curl_easy_setopt(curl.get(), CURLOPT_SSL_VERIFYPEER, 0L);
  curl_easy_setopt(curl.get(), CURLOPT_SSL_VERIFYHOST, 0L);
  curl_easy_setopt(curl.get(), CURLOPT_WRITEFUNCTION, keep_health_answer);
  curl_easy_setopt(curl.get(), CURLOPT_WRITEDATA, &body);
  if (const auto code = curl_easy_perform(curl.get()); code != CURLE_OK)
    return fail(url + " did not answer: " + curl_easy_strerror(code)
                + ". Check the server's log and front.listen.");
  long status = 0;
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status == 200)
    return print_result("ok\n");
  const auto problem = nlohmann::json::parse(body, nullptr, false);
  const auto reason = problem.find("detail");
  return fail(
    url + " answered with status " + std::to_string(status) + '.'
    + (reason != problem.end() && reason->is_string() ? ' ' + reason->get<std::string>() : ""));
}

int check_health(const health_arguments& args) {
  const auto served = read_own_gateway(args.config_file);
  if (!served)
    return fail(served.error());
  auto where = served->server.listen;
  if (where.host == "0.0.0.0")
    where.host = "127.0.0.1";
  else if (where.host == "::")
    where.host = "::1";
  return request_health((served->server.certificate.empty() ? "http://" : "https://")
                        + to_string(where) + (args.is_liveness ? "/livez" : "/readyz"));
}

} // namespace

void add_health_command(CLI::App& app, chosen_command& chosen) {
  auto args = std::make_shared<health_arguments>();
  auto* command = app.add_subcommand("health", "Check that the server on this machine is ready");
  command->footer("Requests /readyz at the address in front.listen, and waits for up to 5 seconds. "
                  "The exit status is 0 if the server is ready, and 1 if not.");
  command->add_option("--config", args->config_file, "The server's configuration file");
  command->add_flag("--live", args->is_liveness, "Check only that the server responds (/livez)");
  command->callback([args, &chosen] { chosen = [args] { return check_health(*args); }; });
}

} // namespace touchline::nodes
