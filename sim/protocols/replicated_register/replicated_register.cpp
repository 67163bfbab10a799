#include "sim/protocols/replicated_register/replicated_register.hpp"

#include <algorithm>

#include "sim/protocols/primary_backup/log_view.hpp"

namespace netsplit::replicated_register {

static_assert(Protocol<Register>);

void Register::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kWords[] = {"reached", "majority", "at-once"};
  f.word("acknowledge", &Config::acknowledge, kWords,
         {"when a write is acknowledged: once all reachable members have it, once a majority of all "
          "members has it, or immediately",
          "cuándo se confirma una escritura: cuando la tienen todos los miembros alcanzables, cuando la "
          "tiene la mayoría del total, o de inmediato"})
      .compared()
      .may_become("majority");
  f("announce-every", &Config::announce_every,
    {"how often the primary announces its role to the members",
     "cada cuánto anuncia el primario su papel a los miembros"})
      .at_least(std::chrono::milliseconds{1})
      .may_lower();
}

// Who leads.

namespace {

Duration removal_margin_of(Context<Register>& ctx) {
  const auto downing = ctx.use<const Downing>();
  return downing ? downing->removal_margin() : Duration{0};
}

}  // namespace

void Register::on_start(Ctx& ctx) {
  ctx.arm_every(Timer::announce, ctx.config().announce_every);
  settle(ctx);
}

void Register::on_configured(Ctx& ctx) {
  ctx.arm_every(Timer::announce, ctx.config().announce_every);
  if (leading_) advance(ctx);
}

void Register::on_timer(Ctx& ctx, Timer timer, About member) {
  if (timer == Timer::margin) {
    up_numbers_.erase(static_cast<std::int64_t>(member.value));
    return settle(ctx);
  }
  settle(ctx);
  if (leading_) announce(ctx);
  if (!asking_) return;
  for (const NodeId peer : set_difference(reached(ctx), told_)) ctx.send(peer, Inquire{epoch_, log_.runs()});
}

void Register::on_indication(Ctx& ctx, const MemberEvent& event) {
  const bool is_out = event.change == MemberChange::downed || event.change == MemberChange::removed;
  // A node with a new address can be a member beside its previous instance.
  if (event.uid == ctx.uid() && is_out) return go_down(ctx);
  note_age(ctx, event);
  settle(ctx);
}

void Register::note_age(Ctx& ctx, const MemberEvent& event) {
  if (event.change == MemberChange::up && event.uid == ctx.uid()) {
    own_up_number_ = event.up_number;
  } else if (event.change == MemberChange::up || event.change == MemberChange::downed) {
    up_numbers_[event.uid] = event.up_number;
  } else if (event.change == MemberChange::left || event.change == MemberChange::exited) {
    up_numbers_.erase(event.uid);
  } else if (event.change == MemberChange::removed && up_numbers_.contains(event.uid)) {
    if (removal_margin_of(ctx) == Duration{0}) up_numbers_.erase(event.uid);
    else ctx.arm(Timer::margin, removal_margin_of(ctx), About{static_cast<std::uint64_t>(event.uid)});
  }
}

bool Register::awaits_elder(Ctx& ctx) const {
  // Until the event of its own coming up arrives, a node is younger than all others.
  const auto is_older = [&](const auto& other) {
    return own_up_number_ == 0 || other.second < own_up_number_;
  };
  return removal_margin_of(ctx) > Duration{0} && std::ranges::any_of(up_numbers_, is_older);
}

const NodeSet& Register::reached(Ctx& ctx) {
  const auto membership = ctx.use<const Membership>();
  const NodeSet& unreachable = membership->unreachable();
  reached_ = membership->members();
  std::erase_if(reached_, [&](NodeId node) { return node == ctx.self() || contains(unreachable, node); });
  return reached_;
}

void Register::settle(Ctx& ctx) {
  const auto membership = ctx.use<const Membership>();
  const bool leads = !down_ && membership->serves() && membership->oldest() == ctx.self();
  if (!leads) {
    // It may hear of others' going before it hears of its own.
    if (leading_ && !membership->serves()) return go_down(ctx);
    // A backup goes on as one.
    if (leading_ || asking_) stop(ctx);
    return;
  }
  if (!leading_ && !asking_) {
    if (awaits_elder(ctx)) return;
    former_ = epoch_.owner;
    epoch_ = {epoch_.number + 1, ctx.self()};
    joined_ = false;
    asking_ = true;
    told_.clear();
    longest_ = {};
    for (const NodeId peer : reached(ctx)) ctx.send(peer, Inquire{epoch_, log_.runs()});
  }
  if (asking_) lead_when_told(ctx);
  if (leading_) advance(ctx);
}

void Register::stop(Ctx&) {
  leading_ = asking_ = joined_ = false;
  waiting_.clear();
  has_.clear();
}

void Register::on_message(Ctx& ctx, NodeId from, const Inquire& inquiry) {
  if (!heed(ctx, from, inquiry.epoch)) return;
  const Index agreed = log_.agrees_with(inquiry.runs).value_or(Index{});
  ctx.send(from, Copy{epoch_, agreed, log_.after(agreed)});
}

void Register::on_message(Ctx& ctx, NodeId from, const Copy& copy) {
  if (!heed(ctx, from, copy.epoch) || !asking_) return;
  insert(told_, from);
  const auto end = [](const Copy& c) {
    return std::pair{c.entries.empty() ? Epoch{} : c.entries.back().epoch, c.agreed.value + c.entries.size()};
  };
  if (end(copy) > end(longest_)) longest_ = copy;
  lead_when_told(ctx);
}

void Register::lead_when_told(Ctx& ctx) {
  if (!set_difference(reached(ctx), told_).empty()) return;
  asking_ = false;
  leading_ = true;
  has_.clear();
  // A later epoch's entry, or more of the same epoch: somebody may have been told that it is written.
  const auto mine = std::pair{log_.epoch_at(log_.last()), log_.last().value};
  const auto& theirs = longest_.entries;
  if (!theirs.empty() && std::pair{theirs.back().epoch, longest_.agreed.value + theirs.size()} > mine) {
    const Removed removed = log_.truncate(longest_.agreed);
    for (const auto& entry : theirs) log_.append(entry);
    discard(ctx, removed);
  }
  longest_ = {};
  ctx.mark(Promote{epoch_.number, former_});
  announce(ctx);
}

void Register::follow(Ctx& ctx, Epoch epoch, NodeId heard_from) {
  if (leading_) ctx.mark(Depose{epoch_.number, epoch.number, heard_from});
  // Clients of writes under way get no answer: whether those writes live on is not known here.
  stop(ctx);
  epoch_ = epoch;
}

bool Register::heed(Ctx& ctx, NodeId from, Epoch epoch) {
  if (down_ || is_turned_away(ctx, from) || !contains(ctx.use<const Membership>()->members(), from))
    return false;
  if (epoch < epoch_) {
    ctx.send(from, EpochIs{epoch_});
    return false;
  }
  if (epoch > epoch_) follow(ctx, epoch, from);
  return true;
}

void Register::on_message(Ctx& ctx, NodeId from, const EpochIs& answer) {
  if (!is_turned_away(ctx, from) && contains(ctx.use<const Membership>()->members(), from) &&
      answer.epoch > epoch_)
    follow(ctx, answer.epoch, from);
}

void Register::announce(Ctx& ctx) {
  const Index stable;
  for (const NodeId peer : reached(ctx)) ctx.send(peer, Lead{epoch_, log_.last(), log_.committed(), stable});
}

// Writes.

void Register::on_message(Ctx& ctx, NodeId client, const Put& put) {
  if (!leading_) return refuse(ctx, client, put.operation);
  if (waiting_.put(log_, epoch_, client, put)) replicate_last(ctx);
  advance(ctx);
}

void Register::on_message(Ctx& ctx, NodeId client, const Get& get) {
  if (!leading_) return refuse(ctx, client, get.operation);
  waiting_.get(log_, client, get);
  advance(ctx);
}

void Register::on_message(Ctx& ctx, NodeId from, const Lead& lead) {
  if (!heed(ctx, from, lead.epoch)) return;
  if (joined_) log_.commit(lead.committed);
  if (joined_ && log_.last() >= lead.last) ctx.send(from, Appended{epoch_, log_.last()});
  else ctx.send(from, CatchUp{epoch_, log_.runs()});
}

void Register::on_message(Ctx& ctx, NodeId from, const Replicate& replicate) {
  if (!heed(ctx, from, replicate.epoch)) return;
  const std::optional<Removed> removed = primary_backup::append_entries(log_, replicate, joined_);
  if (!removed) return ctx.send(from, CatchUp{epoch_, log_.runs()});
  joined_ = true;
  discard(ctx, *removed);
  log_.commit(replicate.committed);
  ctx.send(from, Appended{epoch_, log_.last()});
}

void Register::on_message(Ctx& ctx, NodeId from, const Appended& appended) {
  if (!heed(ctx, from, appended.epoch) || !leading_) return;
  has_[from] = std::max(has_[from], appended.last);
  advance(ctx);
}

void Register::on_message(Ctx& ctx, NodeId from, const CatchUp& catch_up) {
  if (!heed(ctx, from, catch_up.epoch) || !leading_) return;
  // Nothing is ever folded away here: logs agree at index 0 at least.
  const Index agreed = log_.agrees_with(catch_up.runs).value_or(Index{});
  has_[from] = agreed;
  ctx.send(from, primary_backup::entries_after(agreed, log_, epoch_));
}

void Register::refuse(Ctx& ctx, NodeId client, OperationId operation) {
  const auto membership = ctx.use<const Membership>();
  const NodeId oldest = membership->oldest();
  const bool useful = !down_ && oldest != ctx.self() && !contains(membership->unreachable(), oldest);
  ctx.add(0, 1);
  ctx.decide(kRole);
  ctx.send(client, NotPrimary{operation, useful ? oldest : kNobody});
}

void Register::replicate_last(Ctx& ctx) {
  const Replicate message = primary_backup::entries_after(Index{log_.last().value - 1}, log_, epoch_);
  for (const NodeId peer : reached(ctx)) ctx.send(peer, message);
}

Index Register::enough(Ctx& ctx) {
  if (ctx.config().acknowledge == Acknowledge::at_once) return log_.last();
  if (ctx.config().acknowledge == Acknowledge::reached) {
    Index all = log_.last();
    for (const NodeId peer : reached(ctx)) all = std::min(all, has_[peer]);
    return all;
  }
  std::vector<Index> last{log_.last()};
  const NodeSet& members = ctx.use<const Membership>()->members();
  for (const NodeId member : members)
    if (member != ctx.self()) last.push_back(has_[member]);
  std::sort(last.rbegin(), last.rend());
  return last[members.size() / 2];
}

void Register::advance(Ctx& ctx) {
  log_.commit(enough(ctx));
  // A restarted cluster counts its epochs from 1 again.
  waiting_.answer(ctx, log_,
                  static_cast<std::int64_t>(combine(static_cast<std::uint64_t>(ctx.uid()), epoch_.number)));
}

// Lost writes.

void Register::discard(Ctx& ctx, const Removed& removed) {
  const auto dropped = primary_backup::report_discarded(
      ctx, removed, epoch_.owner,
      [&](const primary_backup::Entry& entry) { return log_.holds(entry.client, entry.operation); });
  if (dropped.count > 0) last_drop_ = {removed.after.value, dropped.count, dropped.acknowledged, ctx.now()};
}

void Register::go_down(Ctx& ctx) {
  const bool led = leading_ && !std::exchange(down_, true);
  down_ = true;
  leading_ = asking_ = false;
  waiting_.clear();
  if (!led) return;
  const auto membership = ctx.use<const Membership>();
  // Who goes down with it is no longer up. If nobody stays, those that it did not reach may yet think
  // otherwise.
  NodeSet staying = set_difference(membership->up_members(), NodeSet{ctx.self()});
  if (staying.empty()) staying = membership->unreachable();
  if (staying.empty()) return;
  Index kept;
  for (const NodeId node : staying) kept = std::max(kept, has_[node]);
  const Removed removed = log_.truncate(kept);
  Lose lost{0, std::min<std::uint64_t>(removed.committed, removed.entries.size())};
  for (const auto& entry : removed.entries) {
    ++lost.count;
    ctx.history(entry.operation, Outcome::discard, static_cast<std::size_t>(RegisterCall::put), entry.key,
                entry.value);
  }
  if (lost.count == 0) return;
  ctx.mark(lost);
  last_drop_ = {removed.after.value, lost.count, std::min<std::uint64_t>(removed.committed, lost.count),
                ctx.now()};
}

void Register::views(Views<Register>& v) {
  primary_backup::declare_log(
      v, [](const Register& r) -> const ReplicatedLog& { return r.log_; },
      [](const Register& r, ViewRows& rows) {
        if (!r.leading_) return;
        for (const auto& [node, has] : r.has_)
          rows.upto({"it has", "tiene"}, node, static_cast<std::int64_t>(has.value));
      });
}

void Register::badge(const Register& self, Badge& b) {
  b.value({"epoch", "época"}, self.epoch_.number);
  b.writes({self.log_.stretches(), self.leading_, self.last_drop_});
}

void Register::observe(Observed<Register>& o) {
  o.flag("primary", [](const Register& r) { return r.leading_; },
         {"believes that it is the primary", "cree ser el primario"})
      .spanish("primario");
  o.number("epoch", [](const Register& r) { return r.epoch_.number; },
           {"the latest epoch that it knows", "la última época que conoce"});
  o.number("writes", [](const Register& r) { return r.log_.committed().value; },
           {"committed writes, as far as it knows", "escrituras que este nodo ya ha aplicado a sus datos"});
  o.number("waiting", [](const Register& r) { return r.waiting_.size(); },
           {"client operations that wait for other members",
            "operaciones de clientes que esperan a otros miembros"});
  o.digest(
      "store", [](const Register& r) { return r.log_.registers().digest() >> 1; },
      {"a digest of its committed registers; equal registers give equal digests",
       "un resumen (hash) de sus registros confirmados; si los registros coinciden, el resumen también"});
}

}  // namespace netsplit::replicated_register

namespace netsplit::protocols {
ProtocolInfo replicated_register() { return describe<Register>(); }
}  // namespace netsplit::protocols
