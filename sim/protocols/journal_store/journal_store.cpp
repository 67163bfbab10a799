#include "sim/protocols/journal_store/journal_store.hpp"
#include "sim/protocols/entity_store/entity_store.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace netsplit::journaling {

static_assert(Protocol<JournalStore>);

void Unsynced::fields(Fields<Unsynced>& f) {
  f("count", &Unsynced::count, {"number of events", "número de eventos"});
}

void ShortPast::fields(Fields<ShortPast>& f) {
  f("entity", &ShortPast::entity, {"the entity", "la entidad"});
  f("count", &ShortPast::count, {"number of events", "número de eventos"});
}

void JournalStore::Periodic::fields(Fields<Periodic>& f) {
  f("interval", &Periodic::interval, {"time between two syncs", "tiempo entre dos sincronizaciones"})
      .at_least(std::chrono::milliseconds{1});
}

void JournalStore::Config::fields(Fields<Config>& f) {
  f("unique-key", &Config::unique_key,
    {"event numbers are unique per entity, like a table's primary key; otherwise the store keeps both "
     "events with the same number",
     "los números de evento son únicos por entidad, como la clave primaria de una tabla; si no, el "
     "almacén guarda los dos eventos con el mismo número"})
      .may_become("true");
  f("sync", &Config::sync,
    {"when writes are synced to the disk", "cuándo se sincronizan las escrituras con el disco"})
      .may_become("each-write");
  f("write-time", &Config::write_time,
    {"time from the arrival of a write to its confirmation",
     "tiempo desde que llega una escritura hasta que se confirma"});
  f("seek-time", &Config::seek_time,
    {"time for a replay to find its first event",
     "tiempo que tarda una relectura en encontrar su primer evento"});
  f("read-time", &Config::read_time, {"time to read each event", "tiempo para leer cada evento"});
  f("page", &Config::page, {"maximum number of events per answer", "máximo de eventos por respuesta"})
      .at_least(1)
      .may_raise();
}

/// Finds all journals in the log again.
HeldValues JournalStore::held_values() const {
  HeldValues held;
  for (std::size_t i = 0; i < entries(); ++i)
    if (const auto* const event = entry(i).parcel.as<entity_store::Written>())
      held.emplace_back(event->write.key, event->write.value);
  return held;
}

void JournalStore::on_start(Ctx& ctx) {
  if (ctx.has_host_survived()) sync_upto(entries());
  const std::deque<Entry> unsynced = std::exchange(durable.unsynced, {});
  for (std::size_t i = 0; i < durable.log.size(); ++i) enter(i);
  const std::uint64_t lost = durable.acknowledged - std::min(durable.acknowledged, std::uint64_t{entries()});
  durable.acknowledged = entries();
  if (lost == 0) return;
  for (std::size_t i = 0; i < std::min<std::uint64_t>(lost, unsynced.size()); ++i)
    ++durable.lost[unsynced[i].entity];
  durable.lost_at = ctx.cause();
  ctx.add(1, static_cast<std::int64_t>(lost));
  ctx.mark(Unsynced{lost}, {.says = {std::string(Unsynced::because.en), std::string(Unsynced::because.es)}});
}

void JournalStore::enter(std::size_t position) {
  const Entry& entry = this->entry(position);
  Index& index = index_[entry.entity];
  index.highest = std::max(index.highest, entry.sequence);
  if (!entry.is_snapshot) return index.events.push_back(position);
  if (index.snapshot != kNone && entry.sequence < index.snapshot_sequence) return;
  index.snapshot = position;
  index.snapshot_sequence = entry.sequence;
  std::erase_if(index.events, [&](std::size_t i) { return this->entry(i).sequence <= entry.sequence; });
}

const Entry* JournalStore::holder(const Index& index, std::uint64_t sequence, const Writer& writer) const {
  const Entry* found = nullptr;
  for (auto i = index.events.rbegin(); i != index.events.rend(); ++i) {
    const Entry& other = entry(*i);
    if (other.sequence == sequence) found = &other;
    // Its own come in order: what is asked again is there, or is not in front of an earlier one.
    if (other.writer == writer && other.sequence <= sequence) break;
  }
  if (found == nullptr && sequence <= index.snapshot_sequence) found = &entry(index.snapshot);
  return found;
}

void JournalStore::on_message(Ctx& ctx, NodeId from, const Append& append) {
  const Index& index = index_[append.entity];
  const Entry* const other = append.is_snapshot ? nullptr : holder(index, append.sequence, append.writer);
  if (other != nullptr && other->writer == append.writer) {
    // Asked again: it is answered when the first one is, or that answer was lost.
    const bool is_written = std::none_of(writing_.begin(), writing_.end(), [&](const auto& waiting) {
      return waiting.second.to == from && waiting.second.request == append.request;
    });
    if (is_written) ctx.send(from, Appended{append.request});
    return;
  }
  if (other != nullptr && ctx.config().unique_key) {
    ctx.add(0, 1);
    return ctx.send(from, NumberTaken{append.request, other->writer.node});
  }
  durable.unsynced.push_back(
      {append.entity, append.sequence, append.writer, append.is_snapshot, append.parcel});
  enter(entries() - 1);
  writing_[entries()] = {from, append.request};
  ctx.arm(Timer::written, ctx.work(ctx.config().write_time), About{entries()});
  if (const auto* periodic = std::get_if<Periodic>(&ctx.config().sync);
      periodic && durable.unsynced.size() == 1)
    ctx.arm(Timer::sync, periodic->interval);
  ctx.indicate(LogGrew{});
}

void JournalStore::on_message(Ctx& ctx, NodeId from, const Replay& replay) {
  if (const auto short_one = durable.lost.find(replay.entity); short_one != durable.lost.end()) {
    ctx.mark(ShortPast{replay.entity, short_one->second}, {.says = {}, .causes = {durable.lost_at}});
    durable.lost.erase(short_one);
  }
  Replayed page{replay.request, replay.after};
  if (const auto found = index_.find(replay.entity); found != index_.end()) {
    const Index& index = found->second;
    const std::uint64_t after = std::max(replay.after, index.snapshot_sequence);
    std::vector<std::size_t> events;
    std::copy_if(index.events.begin(), index.events.end(), std::back_inserter(events),
                 [&](std::size_t i) { return entry(i).sequence > after; });
    std::sort(events.begin(), events.end(), [&](std::size_t a, std::size_t b) {
      return std::pair(entry(a).sequence, a) < std::pair(entry(b).sequence, b);
    });
    std::size_t end = std::min<std::size_t>(events.size(), ctx.config().page);
    // Two events of one number are not torn apart.
    while (end < events.size() && entry(events[end]).sequence == entry(events[end - 1]).sequence) ++end;
    page.is_last = end == events.size();
    page.entries.reserve(end + 1);
    if (index.snapshot != kNone && replay.after < index.snapshot_sequence)
      page.entries.push_back(entry(index.snapshot));
    for (std::size_t i = 0; i < end; ++i) page.entries.push_back(entry(events[i]));
  }
  const Duration takes =
      ctx.config().seek_time + ctx.config().read_time * static_cast<std::int64_t>(page.entries.size());
  reading_[++reads_] = {from, std::move(page)};
  ctx.arm(Timer::read, ctx.work(takes), About{reads_});
}

void JournalStore::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::sync) return sync_upto(entries());
  if (timer == Timer::read) {
    const auto found = reading_.find(subject.value);
    ctx.send(found->second.to, found->second.replayed);
    reading_.erase(found);
    return;
  }
  const auto found = writing_.find(subject.value);
  if (std::holds_alternative<EachWrite>(ctx.config().sync))
    sync_upto(static_cast<std::size_t>(subject.value));
  durable.acknowledged = std::max(durable.acknowledged, subject.value);
  ctx.send(found->second.to, Appended{found->second.request});
  writing_.erase(found);
}

void JournalStore::sync_upto(std::size_t end) {
  while (durable.log.size() < end) {
    durable.log.push_back(durable.unsynced.front());
    durable.unsynced.pop_front();
  }
}

void JournalStore::observe(Observed<JournalStore>& o) {
  o.number("events", [](const JournalStore& s) { return s.entries(); },
           {"stored events and snapshots", "eventos e instantáneas almacenados"});
  o.number("unsynced", [](const JournalStore& s) { return s.durable.unsynced.size(); },
           {"unsynced events and snapshots, which a crash of the host would lose",
            "eventos e instantáneas sin sincronizar, que se perderían si cayera la máquina"});
}

void JournalStore::views(Views<JournalStore>& v) {
  v.log("log", {"events in order of arrival", "eventos por orden de llegada"})
      .column("entity", ValueType::word, {"the entity", "la entidad"})
      .column("sequence", ValueType::number, {"the event number", "el número del evento"})
      .column("writer", ValueType::nodes, {"the node that wrote the event", "el nodo que escribió el evento"})
      .column("event", ValueType::word, {"the type of event", "el tipo de evento"})
      .rows([](const JournalStore& s, ViewRows& rows) {
        for (std::size_t i = rows.last_of(s.entries()); i < s.entries(); ++i) {
          const Entry& entry = s.entry(i);
          rows.add(i + 1, entry.entity.text(), entry.sequence, entry.writer.node, entry.parcel.name());
        }
        rows.upto({"synced", "sincronizado"}, static_cast<std::int64_t>(s.durable.log.size()));
      });
}

}  // namespace netsplit::journaling

namespace netsplit::protocols {
ProtocolInfo journal_store() { return describe<JournalStore>(); }
}  // namespace netsplit::protocols
