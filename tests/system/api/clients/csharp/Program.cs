// The same with .NET's own library, which sends JSON in chunks.
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;

var client = new HttpClient { BaseAddress = new Uri(args[0]) };

async Task<JsonElement> Read(HttpResponseMessage reply) {
  if (!reply.IsSuccessStatusCode)
    throw new Exception(await reply.Content.ReadAsStringAsync());
  return await reply.Content.ReadFromJsonAsync<JsonElement>();
}

var login = await Read(await client.PostAsJsonAsync($"/v1/accounts/{args[1]}/tokens", new { password = args[2] }));
client.DefaultRequestHeaders.Authorization
  = new AuthenticationHeaderValue("Bearer", login.GetProperty("token").GetString());
await Read(await client.PostAsJsonAsync("/v1/leagues/net.1/teams", new { name = "Ash" }));
var query = await new FormUrlEncodedContent(
  new Dictionary<string, string> { ["name"] = "C# League A+B 2026/27", ["into"] = "net.1" }).ReadAsStringAsync();
var season = await Read(
  await client.PostAsync("/v1/imports?" + query, new StringContent("date,home,away\n2026-09-05,Ash,Bay\n")));
Console.WriteLine(JsonSerializer.Serialize(new {
  league = season.GetProperty("league_name").GetString(),
  fixtures = season.GetProperty("fixtures").GetInt32()
}));
