// Anyone can use these routes, even if the league is private. A link's code is sent only in the
// body of a POST, and reading an application does not confirm it, because mail scanners open links.
#include "server/entries/entry_routes.hpp"

#include "actors/league/entries/entry_rules.hpp"
#include "actors/league/entries/entry_workflow.hpp"
#include "actors/league/entries/erased_applicant.hpp"
#include "actors/league/league_hosting/league_hosting.hpp"
#include "actors/league/league_values.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/mail_address.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/accounts/link_request_limits.hpp"
#include "server/entries/entry_email.hpp"
#include "server/entries/erased_applications.hpp"
#include "server/quotas/quota_demand.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/structure/entry_views.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <array>

namespace touchline::server {

namespace {

constexpr std::array application_fields{
  front::credential_field{"team_name", "string", true, "The team's name"},
  front::credential_field{"club_name", "string", false, "The club's name. By default, the team's"},
  front::credential_field{"stadium", "string", false, "The name of the home ground"},
  front::credential_field{"name", "string", true, "The applicant's name"},
  front::credential_field{"mail", "string", true, "The email address to confirm"},
  front::credential_field{"contact", "string", false, "The applicant's phone number"},
  front::credential_field{"text", "string", false, "A message to the league"},
  front::credential_field{"language", "string", false, "The language of emails, such as de"}};
constexpr std::array entry_link_fields{
  front::credential_field{"code", "string", true, "The last part of the link in the email"}};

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

tl::expected<EntryApplication, front::problem> read_application(
  const front::http_request& request) {
  const auto body = front::read_credentials(application_fields, request);
  if (!body)
    return tl::unexpected{body.error()};
  const auto text = [&body](const char* field) { return body->value(field, ""); };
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
      return tl::unexpected{front::wrong(INVALID_ARGUMENT, *why, check.first)};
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
      base_{services.base},
      limits_{services.base,
              {max_entries_per_ip_address, max_entries_per_recipient, max_entries_per_league}} {}

  front::http_response list_forms(const front::exchange& x) {
    const auto forms = forms_of(x.path.field("pyramid"));
    if (!forms)
      return front::response_of(front::problem_of(forms.error()));
    EntryForms reply;
    reply.set_sends_email(base_.config.sends_mail);
    for (const auto& form : *forms)
      if (is_public_form(form))
        *reply.add_forms() = form;
    return front::json_response(nlohmann::json::parse(front::answer_json(reply)));
  }

  front::http_response apply(const front::exchange& x) {
    const auto entry = read_application(x.request);
    if (!entry)
      return front::response_of(entry.error());
    const auto pyramid = x.path.field("pyramid");
    const auto form = open_form(pyramid, x.path.field("form"));
    if (!form)
      return front::response_of(front::problem_of(form.error()));
    if (auto why = limits_.take(x, entry->applicant().mail(), pyramid))
      return front::response_of(*why);
    if (auto why = check_league_has_room(pyramid))
      return front::response_of(front::problem_of(*why));
    constexpr size_t id_bytes = 16;
    EntryApply start;
    start.set_pyramid(pyramid);
    start.set_application(random_hex(id_bytes));
    auto& details = *start.mutable_details() = *entry;
    details.set_form(form->form());
    details.set_title(form->terms().title());
    const auto started = ask(start);
    return started ? front::json_response({{"mail", entry->applicant().mail()}})
                   : front::response_of(front::problem_of(started.error()));
  }

  front::http_response follow_link(entry_link_use use, const front::exchange& x) {
    const auto body = front::read_credentials(entry_link_fields, x.request);
    if (!body)
      return front::response_of(body.error());
    auto entry = linked_application(body->value("code", ""));
    // Requests that would change nothing are not sent, so that they cannot fill the journal.
    if (entry && use == entry_link_use::confirm
        && entry->stage() == EntryApplication::UNCONFIRMED) {
      if (auto why = check_confirmation(*entry))
        return front::response_of(front::problem_of(*why));
      end_erased_applications(*client(), *base_.views.reader(), entry->pyramid());
      entry = respond(*entry, false);
    } else if (entry && use == entry_link_use::withdraw && actors::is_undecided(*entry)) {
      entry = respond(*entry, true);
    }
    return entry ? front::json_response(nlohmann::json::parse(front::answer_json(*entry)))
                 : front::response_of(front::problem_of(entry.error()));
  }

private:
  /// Without the IP address, which would outlive the application in the register's records.
  std::unique_ptr<actors::client> client() const {
    return base_.client_for({.account = {}, .from = "entry form"});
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
    return read_forms_without_erased(*base_.views.reader(), pyramid, base_.time.now_ms());
  }

  tl::expected<EntryForm, refusal> open_form(const std::string& pyramid,
                                             const std::string& number) {
    if (!base_.config.sends_mail)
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
    const auto count
      = base_.views.reader()->count(application_view, {.prefix = {pyramid, "unconfirmed"}});
    if (!count)
      return count.error();
    if (*count >= max_unconfirmed_entries || (emails > 0 && *count >= emails)
        || services_.writes.check_room({}, pyramid, {}))
      return too_many_applications();
    return std::nullopt;
  }

  tl::expected<EntryApplication, refusal> linked_application(const std::string& code) const {
    const auto key = base_.key.unseal(mail::entry_code_purpose, code);
    if (!key)
      return tl::unexpected{invalid_entry_link()};
    EntryGet question;
    question.set_pyramid(key->substr(0, key->find('/')));
    question.set_application(key->substr(key->find('/') + 1));
    auto entry = ask(question);
    // The workflow's own timer waits while the clock is in doubt.
    if (entry ? entry->expires_ms() <= base_.time.now_ms() || actors::has_lost_address(*entry)
              : entry.error().code == NOT_FOUND)
      return tl::unexpected{invalid_entry_link()};
    return entry;
  }

  /// Checked only now, so that nobody can use the form to find out who has applied.
  std::optional<refusal> check_confirmation(const EntryApplication& entry) {
    if (auto why = services_.writes.check_not_suspended({}, entry.pyramid()))
      return why;
    const auto others
      = read_entry_rows(*base_.views.reader(), application_view, {entry.pyramid(), "confirmed"});
    if (!others)
      return others.error();
    if (others->size() >= max_confirmed_entries)
      return too_many_applications();
    const auto mailbox = mailbox_hash(base_.key, entry.applicant().mail());
    int count = 0;
    for (const auto& x : *others) {
      if (x.form() != entry.form() || x.application() == entry.application()
          || !actors::is_undecided(x) || check_mail_address(x.applicant().mail())
          || mailbox_hash(base_.key, x.applicant().mail()) != mailbox)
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
  front::gateway& base_;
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
    x->refuse(front::wrong(OVERLOADED, front::server_busy()));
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

void add_entry_routes(front::route_list& routes, league_services& services) {
  const auto handler = std::make_shared<entry_handler>(services);
  auto& pool = services.base.queries.queue_of(query_pool{}.name);
  constexpr front::route_parameter pyramid{"pyramid", "path", "The league's key, such as en"};
  routes.add(
    {"GET", "/v1/pyramids/{pyramid}/open-entry-forms", "entry.forms", permission::anyone,
     front::on_queue(pool, std::bind_front(&entry_handler::list_forms, handler)),
     front::route_description{.summary = "List a league's open entry forms, even if it is private",
                              .parameters = {pyramid},
                              .response = {"EntryForms"},
                              .messages = {EntryForms::descriptor()}}});
  const front::named_schema sent{
    "SentApplication",
    front::json_schema::object_of(
      {{"mail", front::json_schema::text("The address that the link is for.")}})};
  routes.add({"POST", "/v1/pyramids/{pyramid}/entry-forms/{form}/applications", "entry.send",
              permission::anyone,
              front::on_queue(pool, std::bind_front(&entry_handler::apply, handler)),
              front::route_description{
                .summary = "Apply to enter a team, and get a confirmation link by email",
                .parameters = {pyramid, {"form", "path", "The form's number", "integer"}},
                .request = {"ApplicationRequest", front::credentials_schema(application_fields)},
                .response = sent}});
  const auto add_link_route = [&](const char* path, const char* name, entry_link_use use,
                                  const char* summary) {
    routes.add({"POST", path, name, permission::anyone,
                front::on_queue(pool, std::bind_front(&entry_handler::follow_link, handler, use)),
                front::route_description{
                  .summary = summary,
                  .request = {"ApplicationLink", front::credentials_schema(entry_link_fields)},
                  .response = {"EntryApplication"},
                  .messages = {EntryApplication::descriptor()}}});
  };
  add_link_route("/v1/entry/check", "entry.check", entry_link_use::read,
                 "Get the application that a link is for");
  add_link_route("/v1/entry/confirmation", "entry.confirm", entry_link_use::confirm,
                 "Confirm an application, which takes a place or joins the waiting list");
  add_link_route("/v1/entry/withdrawal", "entry.withdraw", entry_link_use::withdraw,
                 "Withdraw an application, unless it has been decided");
}

} // namespace touchline::server
