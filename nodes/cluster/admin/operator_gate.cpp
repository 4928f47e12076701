#include "nodes/cluster/admin/operator_gate.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/security/account_roles.hpp"
#include "touchline/signing.hpp"
#include "touchline/view.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include <sodium.h>

namespace touchline::cluster {

namespace {

constexpr std::string_view session_prefix = "session.";
constexpr std::string_view session_purpose = "touchline session 1";
constexpr size_t max_session_bytes = 1'024;
constexpr size_t time_bytes = 8;
constexpr size_t nonce_bytes = 16;
constexpr size_t drawn_bytes = time_bytes + nonce_bytes;

tl::unexpected<refusal> unauthenticated(std::string why) {
  return tl::unexpected<refusal>{{UNAUTHENTICATED, std::move(why)}};
}

unsigned char* bytes_of(std::string& x) {
  return reinterpret_cast<unsigned char*>(x.data());
}

const unsigned char* bytes_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

} // namespace

// -- what is asked --------------------------------------------------------------------------------

need need_of(const Request& x) {
  switch (x.kind_case()) {
    case Request::kChange:
    case Request::kFinishUpgrade:
    case Request::kPurge:
    case Request::kPin:
      return need::act;
    case Request::kPassivate:
      return need::look;
    case Request::kPartition:
      return x.partition().has_transfer()
                 || x.partition().about_case() == PartitionQuery::kDropDeadLetter
               ? need::act
               : need::nothing;
    case Request::kAdmin:
      switch (x.admin().question_case()) {
        case AdminRequest::kInspect:
          return is_for_operators(x.admin().inspect().address()) ? need::act : need::look;
        case AdminRequest::kView:
          return is_view_for_operators(x.admin().view().name()) ? need::act : need::look;
        case AdminRequest::kGateways:
        case AdminRequest::kActors:
        case AdminRequest::kTop:
        case AdminRequest::kSupervisors:
        case AdminRequest::kMetrics:
          return need::look;
        case AdminRequest::kCompact:
          return x.admin().compact() == COMPACTION_STATUS ? need::look : need::act;
        case AdminRequest::kTail:
          return x.admin().tail().open_only() ? need::nothing : need::look;
        case AdminRequest::kRebuild:
          return x.admin().rebuild().step() == RebuildOrder::POLL ? need::look : need::act;
        case AdminRequest::kOrder:
        case AdminRequest::kFault:
        case AdminRequest::kLogLevel:
        case AdminRequest::kConfirmTime:
        case AdminRequest::kSnapshot:
          return need::act;
        default:
          return need::nothing;
      }
    default:
      return need::nothing;
  }
}

bool is_for_nodes(std::string_view address) {
  return address.starts_with("cluster/");
}

bool is_for_operators(std::string_view address) {
  return address.starts_with("identity/") || address.starts_with("email-index/")
         || address.starts_with("service-tokens/");
}

bool is_view_for_operators(std::string_view name) {
  return std::ranges::any_of(nodes::installed_application().views, [name](const auto& source) {
    return source->of.name == name && is_for_operators(source->kind + '/');
  });
}

std::string entity_of(const nodes::StoreQuery& x) {
  using query = nodes::StoreQuery;
  switch (x.read_case()) {
    case query::kSnapshot:
      return x.snapshot().address();
    case query::kStream:
      return x.stream().address();
    case query::kRecord:
      return x.record().address();
    case query::kLastPosition:
      return x.last_position().address();
    case query::kCommand:
      return x.command().address();
    case query::kDeadLetter:
      return x.dead_letter().id();
    default:
      return {};
  }
}

std::string describe(const Request& x) {
  constexpr std::array wishes{"drain", "undrain", "remove"};
  if (x.has_finish_upgrade())
    return "finish upgrade";
  if (x.has_purge())
    return "purge erased data from the nodes' files";
  if (const auto& pin = x.pin(); x.has_pin())
    return pin.node() == 0 ? "unpin partition " + std::to_string(pin.partition())
                           : "pin partition " + std::to_string(pin.partition()) + " to node "
                               + std::to_string(pin.node());
  if (x.change().max_node() != 0)
    return "resize the cluster to " + std::to_string(x.change().max_node());
  if (x.has_change())
    return std::string{wishes.at(static_cast<size_t>(x.change().wish()))} + " node "
           + std::to_string(x.change().node());
  if (x.has_partition()) {
    const auto& about = x.partition();
    return about.has_transfer() ? "transfer partition " + std::to_string(about.partition())
                                    + " to node " + std::to_string(about.transfer().to())
                                : "drop dead letter " + about.drop_dead_letter();
  }
  const auto& admin = x.admin();
  switch (admin.question_case()) {
    case AdminRequest::kOrder:
      return (admin.order().what() == EntityOrder::RESTART ? "restart " : "passivate ")
             + admin.order().address();
    case AdminRequest::kFault:
      return admin.fault().has_node() ? "kill node " + std::to_string(admin.fault().node())
                                      : "fail " + admin.fault().address();
    case AdminRequest::kInspect:
      return "inspect " + admin.inspect().address();
    case AdminRequest::kView:
      // Without the keys, which can be personal data.
      return "view " + admin.view().name();
    case AdminRequest::kLogLevel:
      return "log level of node " + std::to_string(admin.log_level().node()) + ": "
             + admin.log_level().level();
    case AdminRequest::kConfirmTime:
      return "confirm the time";
    case AdminRequest::kSnapshot:
      return "snapshot";
    case AdminRequest::kRebuild:
      return (admin.rebuild().step() == RebuildOrder::FINISH ? "finish rebuild " : "rebuild ")
             + admin.rebuild().target();
    case AdminRequest::kCompact:
      return admin.compact() == ARCHIVE_RECORDS ? "archive all records" : "compact the data files";
    case AdminRequest::kNote:
      return admin.note().what();
    default:
      return "request " + std::to_string(admin.question_case());
  }
}

// -- who asks -------------------------------------------------------------------------------------

Authority authority_of(const Grant& who) {
  Authority out;
  out.set_name(who.account());
  out.set_role(std::string{nodes::name_of_role(who.role())});
  out.set_may_act(who.role() == OPERATOR);
  out.set_may_look(policy().sees_all(who, {}));
  out.set_grant(who.SerializeAsString());
  return out;
}

std::optional<refusal> check_authority(const Authority& who, need what) {
  if (what == need::nothing || (what == need::look && who.may_look())
      || (what == need::act && who.may_act()))
    return std::nullopt;
  if (who.name().empty())
    return refusal{UNAUTHENTICATED, "Only operators can do this. Sign in with an operator account, "
                                    "or present an operator certificate."};
  return refusal{FORBIDDEN,
                 who.name() + (who.role().empty() ? " has no role" : " has the role " + who.role())
                   + ". Only operators can do this."};
}

// -- sessions -------------------------------------------------------------------------------------

Session sign_session(const nodes::identity_key& key, const nodes::certificate_holder& holder,
                     int64_t expires_ms) {
  SessionContent content;
  content.set_name(holder.name);
  content.set_role(static_cast<uint32_t>(holder.role));
  content.set_expires_ms(expires_ms);
  content.set_is_node(holder.is_node);
  auto bytes = content.SerializeAsString();
  Session out;
  out.set_token(std::string{session_prefix} + to_base64(bytes) + '.'
                + to_base64(key.sign(session_purpose, bytes)));
  out.set_expires_ms(expires_ms);
  return out;
}

Session sign_node_session(const nodes::identity_key& key, const std::string& name) {
  return sign_session(key, {name, OPERATOR, true}, std::numeric_limits<int64_t>::max());
}

bool is_session(std::string_view token) {
  return token.starts_with(session_prefix);
}

tl::expected<nodes::certificate_holder, refusal> read_session(const nodes::identity_key& key,
                                                              std::string_view token,
                                                              int64_t now_ms) {
  auto none = [] { return unauthenticated("The session is not valid for this cluster."); };
  auto point = token.rfind('.');
  if (token.size() > max_session_bytes || !is_session(token) || point < session_prefix.size())
    return none();
  auto bytes = from_base64(token.substr(session_prefix.size(), point - session_prefix.size()));
  auto signature = from_base64(token.substr(point + 1));
  SessionContent content;
  if (!bytes || !signature || !key.verify(session_purpose, *bytes, *signature, crypto_auth_BYTES)
      || !content.ParseFromString(*bytes) || !Role_IsValid(static_cast<int>(content.role())))
    return none();
  if (now_ms >= content.expires_ms())
    return unauthenticated("The session has expired. Present the certificate again.");
  return nodes::certificate_holder{content.name(), static_cast<Role>(content.role()),
                                   content.is_node()};
}

operator_gate::operator_gate(std::filesystem::path authority, std::string cluster,
                             std::string shared_host)
  : authority_{std::move(authority)},
    cluster_{std::move(cluster)},
    shared_host_{std::move(shared_host)} {
  randombytes_buf(key_.data(), key_.size());
}

/// When it was drawn, chance, and a signature of both: nothing has to be remembered.
std::string operator_gate::draw_challenge(int64_t now_ms) const {
  std::string out(drawn_bytes + crypto_auth_BYTES, '\0');
  for (size_t i = 0; i < time_bytes; ++i)
    out[i] = static_cast<char>(static_cast<uint64_t>(now_ms) >> (8 * i));
  randombytes_buf(out.data() + time_bytes, nonce_bytes);
  crypto_auth(bytes_of(out) + drawn_bytes, bytes_of(out), drawn_bytes, key_.data());
  return out;
}

tl::expected<Session, refusal> operator_gate::open(const CertificateProof& proof,
                                                   const nodes::identity_key& key,
                                                   int64_t now_ms) const {
  std::string_view challenge = proof.challenge();
  if (challenge.size() != drawn_bytes + crypto_auth_BYTES
      || crypto_auth_verify(bytes_of(challenge) + drawn_bytes, bytes_of(challenge), drawn_bytes,
                            key_.data())
           != 0)
    return unauthenticated("The challenge was not issued by this node. Request a new one.");
  uint64_t drawn_ms = 0;
  for (size_t i = 0; i < time_bytes; ++i)
    drawn_ms |= uint64_t{static_cast<unsigned char>(challenge[i])} << (8 * i);
  if (now_ms - static_cast<int64_t>(drawn_ms) > challenge_ms)
    return unauthenticated("The challenge has expired. Request a new one.");
  auto holder = nodes::check_proof(authority_, cluster_, proof.certificate(), challenge,
                                   proof.signature(), shared_host_);
  if (!holder)
    return tl::unexpected{holder.error()};
  return sign_session(key, *holder, now_ms + session_ms);
}

} // namespace touchline::cluster
