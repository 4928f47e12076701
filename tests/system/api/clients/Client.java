import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The same with Java's own library, which asks for HTTP/2 and says nothing of what it sends. */
public class Client {
  static final HttpClient client = HttpClient.newHttpClient();
  static String base;
  static String token;

  static String post(String path, String body) throws Exception {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    var request = HttpRequest.newBuilder(URI.create(base + path))
        .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bytes)));
    if (token != null)
      request.header("Authorization", "Bearer " + token);
    var reply = client.send(request.build(), BodyHandlers.ofString());
    if (reply.statusCode() >= 300)
      throw new Exception(reply.statusCode() + " " + reply.body());
    return reply.body();
  }

  static String field(String json, String name) {
    var found = Pattern.compile("\"" + name + "\":\"?([^\",}]*)").matcher(json);
    return found.find() ? found.group(1) : "";
  }

  public static void main(String[] args) throws Exception {
    base = args[0];
    token = field(post("/v1/accounts/" + args[1] + "/tokens", "{\"password\": \"" + args[2] + "\"}"), "token");
    post("/v1/leagues/java.1/teams", "{\"name\": \"Ash\"}");
    var name = URLEncoder.encode("Java League A+B 2026/27", StandardCharsets.UTF_8);
    var done = post("/v1/imports?into=java.1&name=" + name, "date,home,away\n2026-09-05,Ash,Bay\n");
    System.out.println("{\"league\": \"" + field(done, "league_name") + "\", \"fixtures\": " + field(done, "fixtures") + "}");
  }
}
