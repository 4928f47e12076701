#include "server/routes/people/person_schemas.hpp"

#include "nodes/front/api/json_schema.hpp"

namespace touchline::front::person_schemas {

using namespace json_schema;

namespace {

json described(json schema, const char* description) {
  schema["description"] = description;
  return schema;
}

json texts(const char* description) {
  return described(list_of(text()), description);
}

json any_object() {
  return {{"type", "object"}, {"additionalProperties", true}};
}

json person_fields() {
  const auto team
    = object_of({{"team", text("The team's name.")},
                 {"joined", text("The date on which they joined its squad, if they were in it.")},
                 {"left", text("The date on which they left its squad, if they have.")}});
  return {{"id", text("The person's ID. It contains no name.")},
          {"ids", texts("The IDs of all records of this person. Each one finds the person.")},
          {"name", text("The person's present name.")},
          {"earlier_names", texts("Other spellings of the name.")},
          {"date_of_birth", text("The date of birth, if it is known.")},
          {"roles", texts("Any of player, referee, official, administrator, sponsor and viewer.")},
          {"teams", described(list_of(team), "The person's teams, oldest first.")},
          {"left", text("The date on which they left the league. Empty while they are in it.")}};
}

json listed_person() {
  auto fields = person_fields();
  fields["pyramid"] = text("The key of the league in which `keys` can be merged.");
  fields["keys"] = texts("The person's player keys and own accounts, as person.merge takes them.");
  return object_of(std::move(fields));
}

json place_fields() {
  return {{"place", text("Where the text is stored, in English.")},
          {"place_phrase", text("`place` as a translatable phrase.")}};
}

json mention_fields() {
  auto fields = place_fields();
  fields.update(
    {{"id", text("Identifies the text for as long as it does not change.")},
     {"text", text("The text as it is stored.")},
     {"date", text("The date on which it was first written, in UTC.")},
     {"author", text("The account that wrote it. Empty for a local command or a background job.")},
     {"author_name", text("The present name of that account, if it has one.")},
     {"account", text("For an account's name or contact details, that account.")},
     {"match", text("Why it is listed: NAME, SHORT_NAME, FURTHER_WORDS, DETAIL or PART_OF_NAME.")},
     {"linked",
      flag("True if it is in one of the person's own records. It is then in every copy.")},
     {"other_person",
      described(object_of(person_fields()), "Somebody else whom the text is probably about.")},
     {"action", text("What an erasure does with it: KEEP, REMOVE_NAME or REMOVE.")},
     {"without_name", text("What REMOVE_NAME leaves of it.")},
     {"removed", text("What REMOVE leaves of it.")}});
  return fields;
}

json mention_list(json fields) {
  return described(list_of(object_of(std::move(fields), {"other_person"})),
                   "The texts that may be about the person, the most certain first.");
}

json namesake_list() {
  return described(list_of(object_of(person_fields())),
                   "Other people who have or had the same name, including likely duplicates.");
}

json export_fields() {
  return {
    {"league", text("The league's key.")},
    {"league_name", text("The league's name. Empty if it has none.")},
    {"exported", text("Today's date in UTC.")},
    {"person", described(object_of(person_fields()), "The person.")},
    {"details", texts("Dates of birth and contacts, including earlier ones.")},
    {"summary",
     described(map_of(list_of(any_object())),
               "Rows under transfers, registrations, line_ups, goals, cards, suspensions, "
               "appointments, unavailable, accounts, emails, privacy and texts.")},
    {"omitted", number("The number of occurrences that are not listed, because of the limit.")}};
}

} // namespace

named_schema search() {
  return {"PeopleSearch",
          object_of({{"name", text("The beginnings of words of a present or earlier name.")},
                     {"ids", texts("Only the people who have one of these IDs.")},
                     {"after", text("The value of `next` from the previous page.")}},
                    {"name", "ids", "after"})};
}

named_schema list() {
  return {"PeopleList",
          object_of({{"people", described(list_of(listed_person()), "The people, sorted by name.")},
                     {"total", number("The number of people on all pages.")},
                     {"next", text("Pass it as `after` for the next page. Empty on the last.")}})};
}

named_schema details() {
  auto fields = export_fields();
  fields["person"] = described(listed_person(), "The person.");
  fields["duplicates"]
    = described(list_of(listed_person()), "Others with the same name and date of birth.");
  auto mention = mention_fields();
  mention["in_copy"] = text("The text as a copy would have it, without other people's names.");
  fields["mentions"] = mention_list(std::move(mention));
  fields["omitted_mentions"] = number("The number of mentions that are not listed.");
  fields["namesakes"] = namesake_list();
  return {"PersonDetails", object_of(std::move(fields))};
}

named_schema exported() {
  auto fields = export_fields();
  fields["records"]
    = described(list_of(any_object()),
                "Every stored value about the person, with where and when it was "
                "written, oldest first. A mention is listed only if it is linked "
                "to the person, or given in `include`. `names` explains the keys in `fields`.");
  return {"PersonExport", object_of(std::move(fields))};
}

named_schema erasure_request() {
  return {"PersonErasureRequest",
          object_of({{"also", texts("Further words for which free text is struck.")},
                     {"keep", texts("The IDs of mentions to leave unchanged.")},
                     {"remove_name", texts("The IDs of mentions to remove only the name from.")},
                     {"remove", texts("The IDs of mentions to remove.")},
                     {"with", texts("The IDs of likely duplicates to erase too.")},
                     {"confirm", text("The ID from the path. Required to erase the person.")}},
                    {"also", "keep", "remove_name", "remove", "with", "confirm"})};
}

named_schema erasure_preview() {
  auto kept_name = place_fields();
  kept_name["text"] = text("The name or key.");
  return {
    "PersonErasurePreview",
    object_of(
      {{"replacement", text("The text that replaces the name.")},
       {"names", texts("The spellings of the name that are replaced.")},
       {"details", texts("The dates of birth and contacts that are cleared.")},
       {"mentions", mention_list(mention_fields())},
       {"takes_choices", flag("False until an upgrade is finished. Each action is then fixed.")},
       {"texts", texts("The texts of the mentions that are removed or shortened.")},
       {"possible_texts", texts("The texts of the mentions that are kept.")},
       {"kept", texts("Keys and names of things that contain the name, and are kept.")},
       {"kept_names", described(list_of(object_of(kept_name)), "The same, with their places.")},
       {"deleted_accounts", texts("The accounts that are deleted.")},
       {"shared_accounts", texts("The accounts that are kept without the person's name.")},
       {"namesakes", namesake_list()},
       {"duplicates", texts("The IDs of likely duplicates that are kept; see `with`.")},
       {"listed_as_one", texts("The IDs of the likely duplicates that are suggested for `with`.")},
       {"squads", texts("The names of the teams that release the player.")},
       {"omitted", number("The number of occurrences that are erased without being listed.")}})};
}

named_schema erasure_progress() {
  return {
    "PersonErasure",
    object_of({{"stage", text("ERASURE_ORDERED while records are rewritten, ERASURE_REWRITTEN "
                              "while the nodes clean their files, then ERASURE_COMPLETE.")},
               {"unreleased", texts("The names of teams that could not release the player. Only "
                                    "in the response that starts the erasure.")}},
              {"unreleased"})};
}

} // namespace touchline::front::person_schemas
