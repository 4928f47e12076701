#include "server/history/history_stream.hpp"

#include "messages/runtime/direct_json.hpp"
#include "text/percent_encoding.hpp"
#include "touchline/options.pb.h"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

namespace touchline::server {

history_stream::history_stream(const std::string& address)
  : address_{address},
    owner_{address.substr(address.find('/') + 1)} {
  if (const auto slash = owner_.find('/'); slash != std::string::npos) {
    key_ = owner_.substr(slash + 1);
    owner_.resize(slash);
  }
}

std::size_t history_stream::bytes() const {
  constexpr std::size_t overhead = 1'024;
  return overhead + entries_.bytes() + state_bytes();
}

history_entry history_stream::entry_for(const Record& record, uint64_t serial,
                                        int64_t order_ms) const {
  history_entry entry;
  entry.id = fmt::format("{:015}/{}/{:012}", order_ms, address_, serial);
  entry.address = address_;
  entry.position = record.position();
  entry.serial = serial;
  entry.handled_ms = record.handled_ms();
  entry.cause.set_message(record.cause().message());
  entry.cause.set_from(record.cause().from());
  *entry.cause.mutable_by() = record.cause().by();
  return entry;
}

bool is_still_undoable(const undo_log& changes, history_entry& entry) {
  if (!entry.mark)
    return false;
  if (changes.is_current(*entry.mark))
    return true;
  entry.state = entry.mark->is_undone ? HistoryEntry::UNDONE : HistoryEntry::CHANGED_SINCE;
  return false;
}

void offer_undo(history_entry& entry, uint32_t number, const google::protobuf::Message& command) {
  const auto& info = *catalogue_data::find(number);
  const auto space = info.http.find(' ');
  auto path = info.http.substr(space + 1);
  // Fields with default values are written too: the server reads a missing one as "leave it".
  auto body = nlohmann::json::parse(direct_json(command));
  // Unused fields of this release are left out, because an older gateway would refuse them.
  const auto& values = *command.GetReflection();
  for (int i = 0; i < info.descriptor->field_count(); ++i)
    if (const auto* field = info.descriptor->field(i);
        field->options().GetExtension(since) >= 4
        && (field->is_repeated() ? values.FieldSize(command, field) == 0
                                 : !values.HasField(command, field)))
      body.erase(field->name());
  for (auto open = path.find('{'); open != std::string::npos; open = path.find('{')) {
    const auto length = path.find('}', open) - open + 1;
    const auto name = path.substr(open + 1, length - 2);
    const auto& value = body[name];
    path.replace(open, length,
                 value.is_string() ? percent_encoded(value.get<std::string>()) : value.dump());
    body.erase(name);
  }
  entry.state = HistoryEntry::UNDOABLE;
  entry.undo.set_message(info.name);
  entry.undo.set_method(info.http.substr(0, space));
  entry.undo.set_path(path);
  entry.undo.set_body(body.dump());
}

} // namespace touchline::server
