#include "nodes/front/client/async_client.hpp"

#include "messages/runtime/trace_context.hpp"
#include "nodes/front/http/common_phrases.hpp"

#include <caf/behavior.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <atomic>
#include <iterator>
#include <mutex>
#include <unordered_map>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

answer refused(const std::string& id, ErrorCode code, phrase text) {
  return {id, code, std::move(text), {}, 0, false};
}

} // namespace

// -- what callers and the actor share -------------------------------------------------------------

class async_client::desk {
public:
  desk(const actors::router& routes, const actors::clock& time, const async_client_options& options)
    : time_{time},
      options_{options},
      sender_{routes, time, options.retry_ms, [this](const caf::actor& to, caf::message content) {
                caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
                  caf::make_mailbox_element(caf::strong_actor_ptr{self_->ctrl()},
                                            caf::make_message_id(), {}, std::move(content)),
                  self_->context());
              }} {}

  struct question {
    actors::sent_message message;
    /// Of a read: what it asks. Reads of which this is the same have the same answer.
    std::string asked;
  };

  // -- called by callers --------------------------------------------------------------------------

  bool reserve() {
    if (under_way_.fetch_add(1) < options_.under_way)
      return true;
    under_way_.fetch_sub(1);
    return false;
  }

  void stamp(actors::sent_message& x) const {
    x.head.time_ms = time_.now_ms();
    x.head.deadline_ms = x.head.time_ms + options_.flow_ms;
    x.since_ms = time_.steady_ms();
    x.patience_ms = options_.request_ms;
  }

  /// True when the actor has to be woken.
  bool put(question x) {
    std::lock_guard guard{mutex_};
    arrived_.push_back(std::move(x));
    return arrived_.size() == 1;
  }

  size_t under_way() const { return under_way_.load(); }

  // -- called by the actor ------------------------------------------------------------------------

  /// `self` is the actor that sends and is answered.
  void attach(caf::event_based_actor* self) { self_ = self; }

  void take_arrived() { begin(arrived()); }

  void take(const answer& x) {
    auto lead = sender_.take(x);
    if (!lead)
      return;
    auto shared = remove_shared(lead->head.request);
    finish(*lead, x);
    for (auto& y : shared.sharing)
      finish(y.message, x);
    // Who has come meanwhile need not wait for the one after the next.
    std::ranges::move(arrived(), std::back_inserter(shared.waiting));
    begin(std::move(shared.waiting));
  }

  void tick() {
    ticking_ = false;
    for (auto& late : sender_.chase())
      expire(late);
    wake_later();
  }

  /// Nobody answers any more.
  void close() {
    std::vector<actors::sent_message> all;
    auto add = [&all](std::vector<question> more) {
      for (auto& x : more)
        all.push_back(std::move(x.message));
    };
    add(arrived());
    for (auto& lead : sender_.give_up()) {
      auto shared = remove_shared(lead.head.request);
      all.push_back(std::move(lead));
      add(std::move(shared.sharing));
      add(std::move(shared.waiting));
    }
    for (auto& x : all)
      finish(x, refused(x.head.id, UNAVAILABLE,
                        phrase("http.interrupted",
                               "The server is shutting down, so your request may or may not have "
                               "been completed. Try again in a moment.")));
  }

private:
  /// Who asks the same as a read that is under way. Those that came before it was sent share its
  /// answer; the others wait for the next one, so that no answer is older than its request.
  struct same_reads {
    std::string asked;
    std::vector<question> sharing;
    std::vector<question> waiting;
  };

  std::vector<question> arrived() {
    std::lock_guard guard{mutex_};
    return std::exchange(arrived_, {});
  }

  /// Sends what is not the same as something that is under way.
  void begin(std::vector<question> all) {
    const auto before = sender_.last();
    for (auto& x : all) {
      if (x.asked.empty()) {
        sender_.send(std::move(x.message));
        continue;
      }
      auto [at, is_new] = reads_.try_emplace(x.asked, 0);
      if (is_new) {
        at->second = sender_.send(std::move(x.message));
        shared_[at->second].asked = std::move(x.asked);
        continue;
      }
      auto& same = shared_[at->second];
      (at->second > before ? same.sharing : same.waiting).push_back(std::move(x));
    }
    wake_later();
  }

  /// Takes out who asked the same as a read that is no longer under way.
  same_reads remove_shared(uint64_t request) {
    auto at = shared_.find(request);
    if (at == shared_.end())
      return {};
    auto out = std::move(at->second);
    shared_.erase(at);
    reads_.erase(out.asked);
    return out;
  }

  void wake_later() {
    if (ticking_ || sender_.under_way() == 0)
      return;
    ticking_ = true;
    self_->delayed_anon_send(self_, std::chrono::milliseconds{options_.retry_ms}, caf::tick_atom_v);
  }

  void finish(const actors::sent_message& x, const answer& with) {
    under_way_.fetch_sub(1);
    x.done(with);
  }

  /// Who asked the same has waited less long, and is asked for anew.
  void expire(const actors::sent_message& lead) {
    auto now_ms = time_.steady_ms();
    auto shared = remove_shared(lead.head.request);
    finish(lead, late_answer(lead));
    std::vector<question> others;
    for (auto* group : {&shared.sharing, &shared.waiting})
      for (auto& x : *group) {
        if (now_ms < x.message.deadline_ms()) {
          others.push_back(std::move(x));
          continue;
        }
        x.message.refusal = lead.refusal;
        x.message.is_out = lead.is_out;
        x.message.sent_to = lead.sent_to;
        finish(x.message, late_answer(x.message));
      }
    begin(std::move(others));
  }

  const actors::clock& time_;
  const async_client_options options_;
  std::atomic<size_t> under_way_ = 0;
  std::mutex mutex_;
  /// What the actor has not seen yet. Guarded by `mutex_`.
  std::vector<question> arrived_;
  // The rest is the actor's alone.
  caf::event_based_actor* self_ = nullptr;
  actors::message_sender sender_;
  /// The read under way for each question, and who shares its answer.
  std::unordered_map<std::string, uint64_t> reads_;
  std::unordered_map<uint64_t, same_reads> shared_;
  bool ticking_ = false;
};

// -- the client -----------------------------------------------------------------------------------

async_client::async_client(caf::actor_system& system, const actors::router& routes,
                           const actors::clock& time, const async_client_options& options)
  : system_{system},
    desk_{std::make_shared<desk>(routes, time, options)} {
  // The atoms are CAF's own: nothing that only this process says needs a type id.
  actor_ = system_.spawn([x = desk_](caf::event_based_actor* self) -> caf::behavior {
    // A partition that ends in the middle of a message leaves its sender an error: the message is
    // given up in its time, and the others go on.
    self->set_error_handler([](caf::error&) {});
    x->attach(self);
    return {[x](caf::put_atom) { x->take_arrived(); }, [x](caf::tick_atom) { x->tick(); },
            [x](const answer& y) { x->take(y); }};
  });
}

async_client::~async_client() {
  {
    caf::scoped_actor self{system_};
    self->send_exit(actor_, caf::exit_reason::user_shutdown);
    self->wait_for(actor_);
  }
  desk_->close();
}

void async_client::ask(std::string id, const message_info& info,
                       std::shared_ptr<const google::protobuf::Message> body,
                       actors::answer_callback done, std::string traceparent, origin by,
                       bool is_linearizable) {
  auto to = catalogue_data::first_address_of(info, *body);
  if (!to)
    return done(refused(id, to.error().code, to.error().text));
  if (to->size() > max_address_bytes)
    return done(refused(id, INVALID_ARGUMENT,
                        "The keys in " + info.name
                          + " are too long: the entity's address would exceed "
                          + std::to_string(max_address_bytes) + " bytes."));
  if (!desk_->reserve())
    return done(refused(id, OVERLOADED, server_busy()));
  desk::question question;
  auto& x = question.message;
  x.number = info.number;
  // What is traced is done for its trace.
  if (info.mode == message_mode::read && !is_sampled(traceparent))
    question.asked = info.name + (is_linearizable ? '!' : ' ') + body->SerializeAsString();
  x.body = std::move(body);
  x.head.to = std::move(*to);
  x.head.correlation = id;
  x.head.id = std::move(id);
  x.head.traceparent = std::move(traceparent);
  x.head.by = std::move(by);
  x.head.is_linearizable = is_linearizable;
  x.done = std::move(done);
  desk_->stamp(x);
  if (desk_->put(std::move(question)))
    caf::anon_send(actor_, caf::put_atom_v);
}

size_t async_client::under_way() const {
  return desk_->under_way();
}

} // namespace touchline::front
