#include "server/mail/mail_role.hpp"

#include "nodes/cluster/cluster_node.hpp"
#include "server/mail/mail_sender.hpp"

#include <memory>
#include <utility>

namespace touchline::mail {

namespace {

class mail_of_node final : public nodes::companion {
public:
  mail_of_node(const nodes::mail_settings& settings, nodes::cluster_node& beside,
               std::unique_ptr<nodes::companion> other)
    : other_{std::move(other)},
      sender_{std::make_unique<mail_sender>(
        sender_surroundings{beside.system(), beside.runtime(), [&beside] { return beside.key(); }},
        settings)} {}

  bool serves() const override { return !other_ || other_->serves(); }

  /// First the mail: what it reports goes to partitions that the node still leads.
  void drain() override {
    sender_.reset();
    if (other_)
      other_->drain();
  }

  /// The password is read for each connection.
  void reload() override {
    if (other_)
      other_->reload();
  }

private:
  std::unique_ptr<nodes::companion> other_;
  std::unique_ptr<mail_sender> sender_;
};

} // namespace

nodes::companion_start mail_beside_node(const std::optional<nodes::mail_settings>& settings,
                                        nodes::companion_start other) {
  if (!settings)
    return other;
  return [settings = *settings, other = std::move(other)](
           nodes::cluster_node& beside) -> std::unique_ptr<nodes::companion> {
    return std::make_unique<mail_of_node>(settings, beside, other ? other(beside) : nullptr);
  };
}

} // namespace touchline::mail
