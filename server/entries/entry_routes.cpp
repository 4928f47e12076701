// Anyone can use these routes, even if the league is private. A link's code is sent only in the
// body of a POST, and reading an application does not confirm it, because mail scanners open links.
#include "server/entries/entry_routes.hpp"

#include "actors/league/entries/entry_rules.hpp"
#include "actors/league/entries/entry_workflow.hpp"
#include "actors/league/entries/erased_applicant.hpp"
#include "actors/league/league_hosting/league_hosting.hpp"
#include "actors/league/league_values.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "server/accounts/account_lookups.hpp"
#include "server/accounts/link_request_limits.hpp"
#include "server/entries/entry_email.hpp"
#include "server/entries/erased_applications.hpp"
#include "server/quotas/quota_demand.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/gateway/league_route.hpp"
#include "server/shared/structure/entry_views.hpp"
#include "text/json_schema.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <array>

namespace touchline::server {

namespace {

constexpr std::array application_fields{
  body_field{"team_name", true, "The team's name"},
  body_field{"club_name", false, "The club's name. By default, the team's"},
  body_field{"stadium", false, "The name of the home ground"},
  body_field{"name", true, "The applicant's name"},
  body_field{"mail", true, "The email address to confirm"},
  body_field{"contact", false, "The applicant's phone number"},
  body_field{"text", false, "A message to the league"},
  body_field{"language", false, "The language of emails, such as de"}};
constexpr std::array entry_link_fields{
  body_field{"code", true, "The last part of the link in the email"}};

enum class entry_link_use : uint8_t { read, confirm, withdraw };

refusal entries_need_email() {
  return {CONFLICT, phrase("entries.no-email",
                           "This server cannot send email, so applicants cannot confirm their "
                           "addresses. Ask the server administrator to set up email.")};
}

refusal invalid_entry_link() {
  return {NOT_FOUND, phrase("entries.invalid-link",
                            "This link has expired or is incomplete. If you have not confirmed "
                            "your application, fill in the entry form again.")};
}

refusal too_many_applications() {
  return {CONFLICT,
          phrase("entries.not-accepting", "The league cannot take more applications at the moment. "
                                          "Try again tomorrow, or contact the league.")};
}

tl::expected<EntryApplication, http_problem> read_application(const route_request& request) {
  const auto body = read_body(request, application_fields);
  if (!body)
    return tl::unexpected{body.error()};
  const auto text = [&body](const char* field) { return body->text(field); };
  const auto check_optional = [&text](const field_name& what, const char* field) {
    return text(field).empty() ? std::nullopt : check_name(what, text(field));
  };
  constexpr field_name club_name{"entries.club-name", "The club's name"};
  constexpr field_name own_name{"entries.own-name", "Your name"};
  constexpr field_name phone{"entries.phone", "Your phone number"};
  const auto address = tidy_mail_address(text("mail"));
  const std::vector<std::pair<const char*, std::optional<phrase>>> checks{
    {"team_name", check_name(field_names::team_name, text("team_name"))},
    {"club_name", check_optional(club_name, "club_name")},
    {"stadium", check_optional(field_names::ground_name, "stadium")},
    {"name", check_name(own_name, text("name"))},
    {"mail", check_mail_address(address)},
    {"contact", check_optional(phone, "contact")},
    {"text", actors::check_entry_text(text("text"))}};
  for (const auto& check : checks)
    if (const auto& why = check.second)
      return tl::unexpected{problem_of(INVALID_ARGUMENT, *why, check.first)};
  EntryApplication entry;
  entry.set_team_name(text("team_name"));
  entry.set_club_name(text(text("club_name").empty() ? "team_name" : "club_name"));
  entry.set_stadium(text("stadium"));
  auto& applicant = *entry.mutable_applicant();
  applicant.set_name(text("name"));
  applicant.set_mail(address);
  applicant.set_contact(text("contact"));
  applicant.set_text(text("text"));
  if (const auto& tag = mail::language_tagged(text("language")).tag; tag != "en")
    applicant.set_language(tag);
  return entry;
}

/// Its functions block.
class entry_handler {
public:
  explicit entry_handler(league_services& services)
    : services_{services},
      limits_{{max_entries_per_ip_address, max_entries_per_recipient, max_entries_per_league}} {}

  route_response list_forms(const route_request& request, const league_query&) {
    const auto forms = forms_of(request.parameter("pyramid"));
    if (!forms)
      return problem_response(problem_of(forms.error()));
    EntryForms reply;
    reply.set_sends_email(services_.base.config.sends_mail);
    for (const auto& form : *forms)
      if (is_public_form(form))
        *reply.add_forms() = form;
    return json_reply(nlohmann::json::parse(plain_json(reply)));
  }

  route_response apply(const route_request& request, const league_query& query) {
    const auto entry = read_application(request);
    if (!entry)
      return problem_response(entry.error());
    const auto pyramid = request.parameter("pyramid");
    const auto form = open_form(pyramid, request.parameter("form"));
    if (!form)
      return problem_response(problem_of(form.error()));
    if (auto why = limits_.take(request, query, entry->applicant().mail(), pyramid))
      return problem_response(*why);
    if (auto why = check_league_has_room(pyramid))
      return problem_response(problem_of(*why));
    constexpr size_t id_bytes = 16;
    EntryApply start;
    start.set_pyramid(pyramid);
    start.set_application(random_hex(id_bytes));
    auto& details = *start.mutable_details() = *entry;
    details.set_form(form->form());
    details.set_title(form->terms().title());
    const auto started = ask(start);
    return started ? json_reply({{"mail", entry->applicant().mail()}})
                   : problem_response(problem_of(started.error()));
  }

  route_response follow_link(entry_link_use use, const route_request& request) {
    const auto body = read_body(request, entry_link_fields);
    if (!body)
      return problem_response(body.error());
    auto entry = linked_application(body->text("code"));
    // Requests that would change nothing are not sent, so that they cannot fill the journal.
    if (entry && use == entry_link_use::confirm
        && entry->stage() == EntryApplication::UNCONFIRMED) {
      if (auto why = check_confirmation(*entry))
        return problem_response(problem_of(*why));
      end_erased_applications(*client(), *services_.base.views.reader(), entry->pyramid());
      entry = respond(*entry, false);
    } else if (entry && use == entry_link_use::withdraw && actors::is_undecided(*entry)) {
      entry = respond(*entry, true);
    }
    return entry ? json_reply(nlohmann::json::parse(plain_json(*entry)))
                 : problem_response(problem_of(entry.error()));
  }

private:
  /// Without the IP address, which would outlive the application in the register's records.
  std::unique_ptr<entity_client> client() const {
    return services_.client({.account = {}, .from = "entry form"});
  }

  template <class Message>
  tl::expected<EntryApplication, refusal> ask(const Message& message) const {
    return client()->ask(message);
  }

  tl::expected<std::vector<EntryForm>, refusal> forms_of(const std::string& pyramid) {
    if (auto why = check_key(field_names::league_key, pyramid))
      return refuse(INVALID_ARGUMENT, *why);
    const auto terms = services_.hosting.wait_for(pyramid);
    if (!terms)
      return refuse(terms.error().code, terms.error().detail);
    if ((*terms)->has_suspension())
      return std::vector<EntryForm>{};
    return read_forms_without_erased(*services_.base.views.reader(), pyramid,
                                     services_.base.time.now_ms());
  }

  tl::expected<EntryForm, refusal> open_form(const std::string& pyramid,
                                             const std::string& number) {
    if (!services_.base.config.sends_mail)
      return tl::unexpected{entries_need_email()};
    const auto forms = forms_of(pyramid);
    if (!forms)
      return tl::unexpected{forms.error()};
    for (const auto& form : *forms) {
      if (std::to_string(form.form()) != number || form.terms().kind() == EntryTerms::RENEWAL)
        continue;
      if (!form.open())
        return tl::unexpected{actors::entry_form_closed(form)};
      if (auto why = actors::check_form_has_room(form))
        return tl::unexpected{*why};
      return form;
    }
    return tl::unexpected{actors::no_such_entry_form()};
  }

  /// An unconfirmed application lasts a day, so their number bounds the unwanted emails per day.
  std::optional<refusal> check_league_has_room(const std::string& pyramid) {
    const auto terms = services_.hosting.wait_for(pyramid);
    if (!terms)
      return refusal{terms.error().code, terms.error().detail};
    const auto emails
      = actors::effective_quotas(**terms, services_.hosting.configured()).emails_per_day();
    const auto count = services_.base.views.reader()->count(application_view,
                                                            {.prefix = {pyramid, "unconfirmed"}});
    if (!count)
      return count.error();
    if (*count >= max_unconfirmed_entries || (emails > 0 && *count >= emails)
        || services_.get<write_gate>().check_room({}, pyramid, {}))
      return too_many_applications();
    return std::nullopt;
  }

  tl::expected<EntryApplication, refusal> linked_application(const std::string& code) const {
    const auto key = services_.base.key.unseal(mail::entry_code_purpose, code);
    if (!key)
      return tl::unexpected{invalid_entry_link()};
    EntryGet question;
    question.set_pyramid(key->substr(0, key->find('/')));
    question.set_application(key->substr(key->find('/') + 1));
    auto entry = ask(question);
    // The workflow's own timer waits while the clock is in doubt.
    if (entry
          ? entry->expires_ms() <= services_.base.time.now_ms() || actors::has_lost_address(*entry)
          : entry.error().code == NOT_FOUND)
      return tl::unexpected{invalid_entry_link()};
    return entry;
  }

  /// Checked only now, so that nobody can use the form to find out who has applied.
  std::optional<refusal> check_confirmation(const EntryApplication& entry) {
    if (auto why = services_.get<write_gate>().check_not_suspended({}, entry.pyramid()))
      return why;
    const auto others = read_entry_rows(*services_.base.views.reader(), application_view,
                                        {entry.pyramid(), "confirmed"});
    if (!others)
      return others.error();
    if (others->size() >= max_confirmed_entries)
      return too_many_applications();
    const auto mailbox = mailbox_hash(services_.base.key, entry.applicant().mail());
    int count = 0;
    for (const auto& x : *others) {
      if (x.form() != entry.form() || x.application() == entry.application()
          || !actors::is_undecided(x) || check_mail_address(x.applicant().mail())
          || mailbox_hash(services_.base.key, x.applicant().mail()) != mailbox)
        continue;
      if (actors::is_same_name(x.team_name(), entry.team_name()))
        return refusal{ALREADY_EXISTS, phrase("entries.duplicate",
                                              "You have already confirmed an application for this "
                                              "team. The league will email you its decision.")};
      ++count;
    }
    if (count < max_entries_per_mailbox)
      return std::nullopt;
    return refusal{CONFLICT, phrase("entries.too-many-teams",
                                    "You already have {limit} applications on this form. Wait for "
                                    "the league's decisions before you enter more teams.",
                                    {{"limit", max_entries_per_mailbox}})};
  }

  tl::expected<EntryApplication, refusal> respond(const EntryApplication& entry,
                                                  bool withdraws) const {
    EntryRespond response;
    response.set_pyramid(entry.pyramid());
    response.set_application(entry.application());
    response.set_withdraws(withdraws);
    return ask(response);
  }

  league_services& services_;
  link_request_limits limits_;
};

/// The league of a command that is one of `Commands`, or else an empty string.
template <class... Commands>
std::string league_of_command(const front::exchange& x) {
  std::string out;
  const auto number = x.where.found->info->number;
  ((out += number == number_of<Commands> ? static_cast<const Commands&>(*x.message).pyramid() : ""),
   ...);
  return out;
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void free_erased_places(league_services& services, const front::shared_exchange& x,
                        std::function<void()> then) {
  const auto pyramid
    = league_of_command<EntryFormSave, EntryFormRemove, EntryApprove, EntryReject>(*x);
  if (pyramid.empty())
    return then();
  const auto job = [&base = services.base, x, pyramid, then = std::move(then)] {
    end_erased_applications(*base.client_for(x->sender()), *base.views.reader(), pyramid);
    then();
  };
  if (!services.league_reads.post(job, x->request.share))
    x->refuse(problem_of(OVERLOADED, server_busy()));
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

std::optional<refusal> check_entry_command(const front::exchange& x) {
  const auto number = x.where.found->info->number;
  if (number == number_of<EntryFormSave> && !x.config.sends_mail) {
    const auto& save = static_cast<const EntryFormSave&>(*x.message);
    if (save.form() == 0 && save.terms().kind() != EntryTerms::RENEWAL)
      return entries_need_email();
  }
  // The workflow cannot check it, because an erasure may change the text before a replay.
  if (number == number_of<EntryReject>)
    if (auto why = actors::check_entry_text(static_cast<const EntryReject&>(*x.message).reason()))
      return refusal{INVALID_ARGUMENT, *why};
  return std::nullopt;
}

void start_entries(league_services& services) {
  services.add<entry_handler>(services);
}

void add_entry_routes(application& app) {
  const auto add = [&app](const char* http, auto function, const char* name,
                          const char* description, const route_api& api) {
    add_league_route(app, http, service_member<entry_handler>(function),
                     {.name = name,
                      .allow = permission::anyone,
                      .content_type = json_media_type,
                      .description = description,
                      .queue = default_pool_queue,
                      .api = api});
  };
  constexpr route_parameter pyramid{"pyramid", "path", "The league's key, such as en"};
  add(
    "GET /v1/pyramids/{pyramid}/open-entry-forms", &entry_handler::list_forms, "entry.forms",
    "List a league's open entry forms, even if it is private",
    {.parameters = {pyramid}, .response = {"EntryForms"}, .messages = {EntryForms::descriptor()}});
  const auto sent
    = json_schema::object_of({{"mail", json_schema::text("The address that the link is for.")}});
  add("POST /v1/pyramids/{pyramid}/entry-forms/{form}/applications", &entry_handler::apply,
      "entry.send", "Apply to enter a team, and get a confirmation link by email",
      {.parameters = {pyramid, {"form", "path", "The form's number", "integer"}},
       .request = {"ApplicationRequest", schema_of_body(application_fields)},
       .response = {"SentApplication", sent.dump()}});
  const auto following = [](entry_link_use use) {
    return [use](entry_handler& handler, const route_request& request, const league_query&) {
      return handler.follow_link(use, request);
    };
  };
  const route_api link{.request = {"ApplicationLink", schema_of_body(entry_link_fields)},
                       .response = {"EntryApplication"},
                       .messages = {EntryApplication::descriptor()}};
  add("POST /v1/entry/check", following(entry_link_use::read), "entry.check",
      "Get the application that a link is for", link);
  add("POST /v1/entry/confirmation", following(entry_link_use::confirm), "entry.confirm",
      "Confirm an application, which takes a place or joins the waiting list", link);
  add("POST /v1/entry/withdrawal", following(entry_link_use::withdraw), "entry.withdraw",
      "Withdraw an application, unless it has been decided", link);
}

} // namespace touchline::server
