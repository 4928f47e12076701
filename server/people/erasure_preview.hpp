// What erasing a person would remove and keep.
#pragma once

#include "server/people/person_erasure.hpp"
#include "server/people/person_messages.hpp"

#include <string>
#include <vector>

namespace touchline::people {

/// Leaves out `namesakes` and `listed_as_one`.
/// `can_edit` is from `can_edit_texts`. It reads all of the league's records.
tl::expected<PersonErasurePreview, refusal> preview_erasure(const storage::store& from,
                                                            const people_directory& directory,
                                                            const person& who,
                                                            const erasure_request& request,
                                                            bool can_edit);

/// Why these words cannot be used in `also`, if so.
std::optional<refusal> check_further_words(const std::vector<std::string>& also);

/// The most entries in `also`.
inline constexpr size_t max_further_words = 32;

} // namespace touchline::people
