// How the files of a division or cup are read. Address: import-settings/LEAGUE.
#pragma once

#include "actors/league/import_settings/import_settings.pb.h"
#include "messages/league/administration/interpretations.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The statements that are remembered for one competition, and the length of each of their texts.
inline constexpr int max_saved_statements = 512;
inline constexpr size_t max_statement_code_points = 300;

/// The context "import-settings". It does not know what the statements mean: an import ignores
/// those that do not fit its file.
struct import_settings {
  static constexpr std::string_view kind = "import-settings";
  using state = ImportSettingsState;
  using event = ImportSettingsEvent;
  using messages = message_list<InterpretationSave, InterpretationGet>;

  /// Records no event if the statements are already saved.
  static decided<event> decide(const state&, const InterpretationSave&, const header&);

  static decided<event> decide(const state&, const InterpretationGet&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
