// The application of notes.proto.
#pragma once

#include "notes_messages.hpp"

#include <touchline/query.hpp>

#include <atomic>
#include <stdexcept>

namespace notes {

struct note {
  static constexpr std::string_view kind = "note";
  using state = Note;
  using event = Note;
  using messages = touchline::message_list<Note, GetNote>;

  static touchline::decided<Note> decide(const Note&, const Note& x, const touchline::header&) {
    return touchline::decision<Note>{}.record(x);
  }
  static touchline::decided<Note> decide(const Note& x, const GetNote&, const touchline::header&) {
    return touchline::decision<Note>{}.answer_with(x);
  }
  static void apply(Note& current, const Note& x) {
    if (!x.is_visit())
      current = x;
  }
};

inline std::string_view folder_of(std::string_view key) {
  return key.substr(0, key.find('.'));
}

inline constexpr touchline::view<Note> by_tag{"by-tag"};
inline constexpr touchline::view<Note> by_folder{"by-folder", folder_of, 1};
inline constexpr touchline::view<Note> rarely_read{.name = "rarely-read", .is_lazy = true};

inline std::atomic<int> function_calls = 0;
/// Stands for a change to the function in a new release.
inline std::atomic<int> rank_sign = 1;

inline touchline::rows<Note> rows_by_tag(const std::string& key, const Note& x) {
  ++function_calls;
  touchline::rows<Note> out;
  for (const auto& tag : x.tags()) {
    if (tag == "throw")
      throw std::runtime_error{"a bad tag"};
    Note row;
    row.set_note(key);
    out.push_back({{tag, tag == "random" ? function_calls.load() : x.rank() * rank_sign}, row});
  }
  return out;
}

inline touchline::application notes_application() {
  const auto is_edit = +[](const Note& x) { return !x.is_visit(); };
  const auto placeholder = [](const std::string& key) {
    Note row;
    row.set_note(key + '?');
    return touchline::rows<Note>{{"", row}};
  };
  return touchline::application{"notes", notes_messages()}
    .entity<note>()
    .view(by_tag, "note", rows_by_tag, {.changed_by = is_edit})
    .view(by_folder, "note", rows_by_tag, {is_edit, placeholder})
    .view(rarely_read, "note", rows_by_tag)
    .list<ListNotes>(by_tag)
    .list<FindNote>(by_tag)
    .query<OpenNote>([](const OpenNote& x, touchline::query_context& query) {
      GetNote get;
      get.set_note(query.views().find(by_tag, x.tag()).value().value().note());
      return query.ask(get);
    });
}

template <class Notes>
std::string names_of(const Notes& all) {
  std::string out;
  for (const auto& x : all)
    out += (out.empty() ? "" : " ") + x.note();
  return out;
}

} // namespace notes
