// Lists and queries as an application's own tests use them.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/deletion.hpp"
#include "nodes/application/view_lists.hpp"
#include "tests/runtime/views/notes_application.hpp"

#include <touchline/testing.hpp>

using namespace notes;

namespace {

struct four_notes {
  four_notes() {
    for (const auto* x :
         {"note: 'a' rank: 300 tags: ['red', 'blue']", "note: 'b' rank: -2 tags: 'red'",
          "note: 'c' rank: 0 tags: ['red', 'red']", "note: 'd' tags: 'reddish'"})
      cluster.ask<Note>(x).value();
  }

  std::string list(const std::string& text) {
    return names_of(cluster.ask<ListNotes>(text).value().notes());
  }

  template <class Message>
  touchline::ErrorCode outcome(const std::string& text) {
    const auto reply = cluster.ask<Message>(text);
    return reply ? touchline::OK : reply.error().code;
  }

  touchline::testing::simulation cluster{notes_application(), 1};
};

} // namespace

BOOST_FIXTURE_TEST_CASE(fields_select_keys_ranges_and_pages, four_notes) {
  BOOST_TEST(list("") == "a b c c a d");
  BOOST_TEST(list("tag: 'red'") == "b c c a");
  BOOST_TEST(list("tag: ''") == "");
  BOOST_TEST(list("tag: 'red' from: 0") == "c c a");
  BOOST_TEST(list("tag: 'red' from: -2 to: 300") == "b c c");
  BOOST_TEST(cluster.ask<ListNotes>("tag: 'red' from: 5 to: -5").value().total() == 0U);
  const auto first = cluster.ask<ListNotes>("tag: 'red' limit: 2").value();
  const auto after = " after: '" + first.next() + "'";
  const auto last = cluster.ask<ListNotes>("tag: 'red' limit: 2" + after).value();
  BOOST_TEST(names_of(last.notes()) == "c a");
  BOOST_TEST(last.next() == "");
  BOOST_TEST(last.total() == 4U);
  // Another list's cursor cannot lead out of the selected rows.
  BOOST_TEST(list("tag: 'blue'" + after) == "a");
  for (const auto* wrong : {"limit: 1001", "after: 'nonsense'", "from: 1"})
    BOOST_TEST(outcome<ListNotes>(wrong) == touchline::INVALID_ARGUMENT, wrong);
  BOOST_TEST(cluster.finish().empty());
}

BOOST_FIXTURE_TEST_CASE(lookups_and_queries_follow_changes, four_notes) {
  BOOST_TEST(cluster.ask<FindNote>("tag: 'blue'").value().note() == "a");
  BOOST_TEST(cluster.wait(cluster.send<OpenNote>("tag: 'blue'")).value().rank() == 300);
  cluster.ask<touchline::EntityDelete>("kind: 'note' key: 'a'").value();
  BOOST_TEST(outcome<FindNote>("tag: 'blue'") == touchline::NOT_FOUND);
  BOOST_TEST(outcome<OpenNote>("tag: 'blue'") == touchline::HANDLER_FAILED);
  BOOST_TEST(cluster.finish().empty());
}

BOOST_AUTO_TEST_CASE(finish_reports_a_function_that_throws_or_is_not_pure) {
  for (const auto& [tag, problem] :
       {std::pair{"throw", "a bad tag"}, {"random", "different rows"}}) {
    touchline::testing::simulation cluster{notes_application(), 2};
    cluster.ask<Note>(std::string{"note: 'x' tags: '"} + tag + "'").value();
    const auto found = cluster.finish().at(0);
    BOOST_TEST(found.starts_with("The view by-tag fails for note/x"), found);
    BOOST_TEST(found.find(problem) != std::string::npos, found);
  }
}

BOOST_FIXTURE_TEST_CASE(a_message_that_cannot_be_a_list_is_explained, four_notes) {
  const auto mistake = [](const char* message, const char* name) {
    return touchline::nodes::check_view_list(*touchline::catalogue_data::find(message), name)
      .value_or("");
  };
  BOOST_TEST(mistake("note.list", "by-day").ends_with("Add one with .view(...)."));
  BOOST_TEST(mistake("note.set", "by-tag").starts_with("notes.Note.tags cannot select"));
  BOOST_TEST(mistake("account.get", "by-tag").ends_with("`repeated Note`."));
}
