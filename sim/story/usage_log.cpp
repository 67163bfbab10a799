#include "sim/story/usage_log.hpp"

#include "sim/node/setting.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::causes {
namespace {

constexpr std::uint32_t kSharedProcessorSite = 0xffffffffU;

std::uint64_t usage_key(NodeId node, std::uint32_t part) { return std::uint64_t{node.value} << 32 | part; }

bool ends_jobs_of(const Record& record, LayerId layer) {
  if (record.kind == RecordKind::stopped_above) return layer != kNoLayer && layer.value > record.layer.value;
  return layer != kNoLayer || record.b != kOfProcessOnly;
}

/// The engine's processor notes a wait only for some jobs, and a take for each one.
void use_engine_processor(numbers::UsageMeter& meter, const Note& note) {
  if (note.kind == Note::Kind::wait) {
    meter.arrive();
    return meter.add_waiting(1);
  }
  if (meter.waiting() > 0) meter.add_waiting(-1);
  else meter.arrive();
  meter.book({.lasts = note.lasts});
}

}  // namespace

void UsageLog::on(const Record& record) {
  switch (record.kind) {
    case RecordKind::fault_begins:
    case RecordKind::fault_ends:
      return phases_.on(simulation_.step_of(record.fault), record.kind == RecordKind::fault_begins,
                        record.time);
    case RecordKind::paused:
    case RecordKind::resumed:
    case RecordKind::crashed:
    case RecordKind::left:
    case RecordKind::stopped_above:
    case RecordKind::configured: return change_node(record);
    default: return;
  }
}

void UsageLog::change_node(const Record& record) {
  const auto last = sites_.upper_bound(usage_key(record.node, kSharedProcessorSite));
  for (auto site = sites_.lower_bound(usage_key(record.node, 0)); site != last; ++site)
    for (const std::size_t entry : site->second.entries) {
      numbers::UsageMeter& meter = meter_at(entry, record.time);
      const Resource* const declared = entries_[entry].declared;
      if (record.kind == RecordKind::configured) {
        read_capacity(entries_[entry]);
      } else if (record.kind == RecordKind::paused) {
        // A job keeps its worker or its connection in a pause, but the processor stands still.
        if (declared == nullptr || declared->kind == Resource::Kind::processor) meter.pause();
      } else if (record.kind == RecordKind::resumed || !ends_jobs_of(record, entries_[entry].layer)) {
        meter.resume();
      } else {
        meter.clear();
        site->second.jobs.clear();
      }
    }
}

void UsageLog::use(const Note& note) {
  const Resource* declared = nullptr;
  std::uint32_t part = std::uint32_t{note.layer.value} << 8 | note.index;
  if (note.layer != kNoLayer) {
    declared = &simulation_.blueprint().protocols[note.layer.index()]->resources[note.index];
    if (declared->kind == Resource::Kind::processor) part = kSharedProcessorSite;
    else if (declared->kind != Resource::Kind::slots) return;
  } else if (note.index != kProcessor) {
    return;
  }
  Site& site = sites_[usage_key(note.node, part)];
  if (note.kind == Note::Kind::release) return release(site, note);
  const std::size_t entry = entry_of(site, note, declared);
  if (entry == kNoEntry) return;
  numbers::UsageMeter& meter = meter_at(entry, note.time);
  if (note.which.capacity != 0) meter.set_capacity(note.which.capacity);
  if (declared == nullptr) return use_engine_processor(meter, note);
  if (note.kind == Note::Kind::refuse) return meter.arrive(true);
  if (!note.is_timed) return claim(site, entry, note);
  meter.arrive();
  meter.book({note.waits, note.lasts});
}

void UsageLog::claim(Site& site, std::size_t entry, const Note& note) {
  numbers::UsageMeter& meter = entries_[entry].meter;
  const auto [job, is_new] = site.jobs.try_emplace({note.job, entry}, false);
  if (is_new) {
    meter.arrive();
    meter.add_waiting(1);
  }
  const bool holds = note.kind == Note::Kind::take;
  if (std::exchange(job->second, holds) == holds) return;
  meter.add_holders(holds ? 1 : -1);
  meter.add_waiting(holds ? -1 : 1);
}

void UsageLog::release(Site& site, const Note& note) {
  for (auto job = site.jobs.lower_bound({note.job, 0});
       job != site.jobs.end() && job->first.first == note.job; job = site.jobs.erase(job)) {
    numbers::UsageMeter& meter = meter_at(job->first.second, note.time);
    if (job->second) meter.add_holders(-1);
    else meter.add_waiting(-1);
  }
}

void UsageLog::cross(const Note& note) {
  const auto drop = static_cast<Drop>(note.drop);
  if (drop == Drop::cut) return;
  const std::uint64_t key = usage_key(note.node, note.which.peer.value);
  auto link = links_.find(key);
  if (link == links_.end()) {
    if (links_.size() == kMostMeters) {
      is_partial_ = true;
      return;
    }
    link = links_.emplace(key, add_entry(note, nullptr)).first;
  }
  numbers::UsageMeter& meter = meter_at(link->second, note.time);
  meter.arrive(drop == Drop::queue_full, note.amount);
  if (drop != Drop::queue_full) meter.book({note.waits, note.lasts, note.amount});
}

/// The first note of a link cancels its bookings, and each further one books a packet again.
void UsageLog::rebook(const Note& note) {
  const auto link = links_.find(usage_key(note.node, note.which.peer.value));
  if (link == links_.end()) return;
  numbers::UsageMeter& meter = meter_at(link->second, note.time);
  if (note.is_timed) meter.book({note.waits, note.lasts, note.amount});
  else meter.clear();
}

std::size_t UsageLog::entry_of(Site& site, const Note& note, const Resource* declared) {
  for (const std::size_t entry : site.entries) {
    const Which& which = entries_[entry].which;
    if (which.key == note.which.key && which.peer == note.which.peer && which.label == note.which.label)
      return entry;
  }
  if (entries_.size() - links_.size() < kMostMeters)
    return site.entries.emplace_back(add_entry(note, declared));
  is_partial_ = true;
  return kNoEntry;
}

std::size_t UsageLog::add_entry(const Note& note, const Resource* declared) {
  entries_.push_back({note.node, note.layer, declared, note.index, note.which,
                      numbers::UsageMeter(numbers::slice_of(simulation_.blueprint().scenario.length))});
  read_capacity(entries_.back());
  return entries_.size() - 1;
}

void UsageLog::read_capacity(Entry& entry) const {
  if (entry.declared == nullptr || entry.which.capacity != 0) return;
  const Stacks& stacks = simulation_.stacks();
  const void* const config =
      stacks.population(entry.layer).config(entry.node.value - stacks.wiring(entry.layer).first.value);
  const ProtocolInfo& protocol = *simulation_.blueprint().protocols[entry.layer.index()];
  if (const auto value = read_setting(protocol, config, entry.declared->capacity))
    entry.meter.set_capacity(value->number);
}

numbers::UsageMeter& UsageLog::meter_at(std::size_t entry, SimTime now) {
  entries_[entry].meter.advance(now, phases_);
  return entries_[entry].meter;
}

}  // namespace netsplit::causes
