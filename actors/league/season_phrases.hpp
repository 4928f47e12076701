// Phrases that several contexts use to describe seasons, matches and scores.
#pragma once

#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// Two texts with a space between them. Either may be empty.
phrase followed_by(const phrase& first, const phrase& second);

/// "Park Rangers v AFC Millbrook".
phrase match_phrase(const google::protobuf::RepeatedPtrField<TeamRef>& teams, const Fixture& match);

/// The same from the teams' keys, which the page replaces with their names.
phrase match_phrase(const Fixture& match);

/// `score_text` as a phrase.
phrase score_phrase(const Score& score);

/// "The division ... has no season ...". `league` is the division's key.
phrase no_such_season(const std::string& league, const std::string& season);

/// The season has no team with this key.
phrase no_such_team(const std::string& season, const std::string& team);

/// The cup has no team with this key.
phrase team_not_in_cup(const std::string& team);

/// A list has the team with this name twice.
phrase team_listed_twice(const std::string& name);

/// A group stage would exceed its limit.
phrase too_many_group_matches();

/// A score includes extra time, which the match does not have.
phrase extra_time_not_played(const phrase& match);

/// The season has no match with this number.
phrase no_such_match(const std::string& season, uint32_t number);

/// The season has no request to rearrange with this number.
phrase no_such_request(const std::string& season, uint32_t request);

/// A command about one match does not say which.
phrase match_number_missing();

/// A text is not a date in the form YYYY-MM-DD.
phrase not_a_date(const std::string& text);

/// A period ends before it starts.
phrase dates_reversed(const std::string& first, const std::string& last);

/// The sender of a command saw an earlier revision of `name`.
phrase changed_by_someone_else(const phrase& name);

} // namespace touchline::actors
