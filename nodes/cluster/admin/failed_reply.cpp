#include "nodes/cluster/admin/failed_reply.hpp"

#include <utility>

namespace touchline::cluster {

Reply failed(ErrorCode code, std::string text) {
  Reply reply;
  reply.set_code(static_cast<uint32_t>(code));
  reply.set_text(std::move(text));
  return reply;
}

Reply failed(const refusal& why) {
  return failed(why.code, why.text);
}

answer refused(const std::string& id, uint64_t request, refusal why) {
  return {id, why.code, std::move(why.text), {}, 0, false, request};
}

} // namespace touchline::cluster
