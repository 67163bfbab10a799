#include "sim/engine/event_queue.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace netsplit {

EventQueue::EventQueue(const EventQueue& other)
    : now_(other.now_),
      open_last_(other.open_last_),
      size_(other.size_),
      last_pushed_(other.last_pushed_),
      run_at_(other.run_at_),
      late_(other.late_),
      base_(other.base_),
      levels_(other.levels_),
      occupied_(other.occupied_),
      sort_most_(other.sort_most_),
      inbox_size_(other.inbox_size_),
      inbox_(other.inbox_) {
  std::size_t chains = other.run_ == kNone ? 0 : 2;
  for (const std::uint64_t places : occupied_) chains += static_cast<std::size_t>(std::popcount(places));
  chunks_.reserve((size_ - late_.size()) / kChunkEvents + chains);
  const bool tick_is_open = other.run_ != kNone && open_last_ == kNothingOpen;
  if (other.run_ != kNone && !tick_is_open) run_ = copy_chain(other, other.run_, nullptr);
  if (levels_ == 0) {
    if (open_last_ != kAlwaysOpen) slots_.resize(other.slots_.size());
    return;
  }
  slots_.resize(other.slots_.size());
  for (std::uint32_t levels = levels_; levels != 0; levels &= levels - 1) {
    const auto level = static_cast<unsigned>(std::countr_zero(levels));
    for (std::uint64_t places = occupied_[level]; places != 0; places &= places - 1) {
      const auto place = static_cast<unsigned>(std::countr_zero(places));
      Slot& copy = slot(level, place);
      copy = other.slot(level, place);
      copy.head = copy_chain(other, copy.head, &copy.tail);
    }
  }
  if (tick_is_open) run_ = slot(0, digit(base_, 0)).head;
}

EventQueue& EventQueue::operator=(const EventQueue& other) {
  if (this != &other) *this = EventQueue(other);
  return *this;
}

std::uint32_t EventQueue::copy_chain(const EventQueue& other, std::uint32_t head, std::uint32_t* tail) {
  const auto first = static_cast<std::uint32_t>(chunks_.size());
  for (std::uint32_t from = head; from != kNone; from = other.chunks_[from].next) {
    chunks_.push_back(other.chunks_[from]);
    chunks_.back().next = static_cast<std::uint32_t>(chunks_.size());
  }
  chunks_.back().next = kNone;
  if (tail != nullptr) *tail = static_cast<std::uint32_t>(chunks_.size() - 1);
  return first;
}

SimTime EventQueue::next_time() const {
  SimTime next = kForever;
  if (run_ != kNone) next = chunks_[run_].events[run_at_].time;
  if (!late_.empty()) next = std::min(next, late_.least_time());
  if (next != kForever || size_ == 0) return next;
  for (std::uint32_t i = 0; i < inbox_size_; ++i) next = std::min(next, inbox_[i].time);
  if (levels_ == 0) return next;
  const auto level = static_cast<unsigned>(std::countr_zero(levels_));
  const auto place = static_cast<unsigned>(std::countr_zero(occupied_[level]));
  return std::min(next, SimTime{Duration{slot(level, place).least}});
}

void EventQueue::advance_to(SimTime time) {
  INVARIANT(ns(time) >= now_, "time would run backwards");
  INVARIANT(time <= next_time(), "an event is pending before that time");
  now_ = ns(time);
}

std::uint32_t EventQueue::allocate() {
  if (free_ == kNone) {
    INVARIANT(chunks_.size() < kNone, "the pool of events is full");
    chunks_.emplace_back();
    return static_cast<std::uint32_t>(chunks_.size() - 1);
  }
  const std::uint32_t chunk = free_;
  free_ = chunks_[chunk].next;
  fetch_chunk(free_);
  chunks_[chunk].next = kNone;
  chunks_[chunk].count = 0;
  return chunk;
}

/// Gives the slot another chunk, and takes the time of the event that will be its first.
void EventQueue::extend(unsigned level, unsigned place, std::int64_t time) {
  const std::uint32_t fresh = allocate();
  Slot& home = slot(level, place);
  if (home.tail == kNone) {
    home = Slot{time, 0, fresh, fresh};
    occupy(level, place);
  } else {
    chunks_[home.tail].next = fresh;
    home.tail = fresh;
  }
  home.filled = 0;
}

void EventQueue::occupy(unsigned level, unsigned place) {
  occupied_[level] |= std::uint64_t{1} << place;
  levels_ |= std::uint32_t{1} << level;
}

/// Empties the slot and hands out what it held.
EventQueue::Slot EventQueue::take(unsigned level, unsigned place) {
  const Slot taken = slot(level, place);
  slot(level, place) = Slot{};
  occupied_[level] &= ~(std::uint64_t{1} << place);
  if (occupied_[level] == 0) levels_ &= ~(std::uint32_t{1} << level);
  return taken;
}

/// The open tick's slot follows the run: its first chunk is consumed, or its last.
void EventQueue::shorten_tick() {
  if (run_ == kNone) take(0, digit(base_, 0));
  else slot(0, digit(base_, 0)).head = run_;
}

/// Finds the earliest slot a form in which its events can be consumed: a run, or the heap. Requires
/// that both are empty.
bool EventQueue::open(SimTime limit) {
  if (size_ == 0) return false;
  empty_inbox();
  const SimTime next = next_time();
  if (next > limit) return false;
  if (size_ <= kHeapAgain) {
    gather();
    return true;
  }
  for (;;) {
    const auto level = static_cast<unsigned>(std::countr_zero(levels_));
    const auto place = static_cast<unsigned>(std::countr_zero(occupied_[level]));
    const Slot taken = take(level, place);
    base_ = taken.least;
    run_at_ = 0;
    if (taken.spread == 0) {
      slot(0, digit(base_, 0)) = taken;
      occupy(0, digit(base_, 0));
      run_ = taken.head;
      open_last_ = kNothingOpen;
      return true;
    }
    if (sort_chain(taken)) {
      run_ = taken.head;
      open_last_ = base_ | ((std::int64_t{1} << (kDigitBits * level)) - 1);
      return true;
    }
    place_all(taken.head, 0);
  }
}

/// Asks the cache for a chunk that will be read as a whole.
void EventQueue::fetch_chunk(std::uint32_t chunk) const {
  if (chunk == kNone) return;
  const char* bytes = reinterpret_cast<const char*>(&chunks_[chunk]);
  for (std::size_t line = 0; line < sizeof(Chunk); line += alignof(Chunk)) __builtin_prefetch(bytes + line);
}

/// Copies the slot's events into `sorted_`, ordered by the highest bits in which their times differ. Equal
/// bits keep their order. Returns false if too many events share these bits.
bool EventQueue::sort_roughly(const Slot& slot, std::uint32_t count) {
  constexpr std::uint16_t kBucketMost = 64;
  const auto bits = static_cast<unsigned>(std::bit_width(slot.spread));
  // With two to four buckets for each event, few events share one.
  const unsigned bucket_bits = std::min(bits, static_cast<unsigned>(std::bit_width(count)) + 1);
  buckets_.assign(std::size_t{1} << bucket_bits, 0);
  const auto bucket = [all = buckets_.data(), shift = bits - bucket_bits,
                       mask = buckets_.size() - 1](const Event& e) -> std::uint16_t& {
    return all[static_cast<std::size_t>(ns(e.time) >> shift) & mask];
  };
  for (std::uint32_t c = slot.head; c != kNone; c = chunks_[c].next)
    for (const Event& event : std::span(chunks_[c].events.data(), chunks_[c].count))
      if (++bucket(event) > kBucketMost) return false;
  std::uint16_t earlier = 0;
#pragma GCC unroll 8
  for (std::uint16_t& first : buckets_)
    earlier = static_cast<std::uint16_t>(earlier + std::exchange(first, earlier));
  Event* const sorted = sorted_.data();
  for (std::uint32_t c = slot.head; c != kNone; c = chunks_[c].next)
    for (const Event& event : std::span(chunks_[c].events.data(), chunks_[c].count))
      sorted[bucket(event)++] = event;
  return true;
}

/// Puts the events of a slot in order: by time alone, and stable, because events of equal time arrived in
/// the order of their sequence. False, and nothing changes, if they are too many or lie too unevenly for that
/// to be cheaper than dealing them out.
bool EventQueue::sort_chain(const Slot& slot) {
  std::uint32_t count = 0;
  for (std::uint32_t c = slot.head; c != kNone; c = chunks_[c].next) {
    fetch_chunk(c);
    if ((count += chunks_[c].count) > sort_most_) return false;
  }

  if (sorted_.size() < count) sorted_.resize(count);
  Event* const sorted = sorted_.data();
  if (slot.head == slot.tail) std::copy_n(chunks_[slot.head].events.data(), count, sorted);
  else if (!sort_roughly(slot, count)) return false;
  for (Event* next = sorted + 1; next != sorted + count; ++next) {
    if (next->time >= next[-1].time) continue;
    const Event event = *next;
    Event* at = next;
    for (; at != sorted && event.time < at[-1].time; --at) *at = at[-1];
    *at = event;
  }
  const Event* from = sorted;
  for (std::uint32_t c = slot.head; c != kNone; from += chunks_[c].count, c = chunks_[c].next)
    std::copy_n(from, chunks_[c].count, chunks_[c].events.data());
  return true;
}

/// Finds all slots first, so that the processor overlaps this work. Requires at most kChunkEvents events.
void EventQueue::place_batch(std::span<const Event> events) {
  std::array<std::uint16_t, kChunkEvents> homes{};
  for (std::size_t i = 0; i < events.size(); ++i) homes[i] = static_cast<std::uint16_t>(home_of(events[i]));
  for (std::size_t i = 0; i < events.size(); ++i) place(events[i], homes[i]);
}

void EventQueue::empty_inbox() { place_batch({inbox_.data(), std::exchange(inbox_size_, 0)}); }

/// Places the events of a chain anew, in order, beginning with number `at` of the first chunk.
void EventQueue::place_all(std::uint32_t chunk, std::uint32_t at) {
  while (chunk != kNone) {
    fetch_chunk(chunks_[chunk].next);
    // Each event can need a new chunk, and the pool must not move meanwhile.
    if (chunks_.capacity() - chunks_.size() < kChunkEvents)
      chunks_.reserve(2 * chunks_.size() + kChunkEvents);
    const Chunk& from = chunks_[chunk];
    place_batch(std::span(from.events).subspan(at, from.count - at));
    release(std::exchange(chunk, from.next));
    at = 0;
  }
}

/// All events of the wheel go to the heap, which then takes whatever is pushed.
void EventQueue::gather() {
  while (levels_ != 0) {
    const auto level = static_cast<unsigned>(std::countr_zero(levels_));
    const auto place = static_cast<unsigned>(std::countr_zero(occupied_[level]));
    const Slot taken = take(level, place);
    for (std::uint32_t from = taken.head; from != kNone;) {
      const Chunk& chunk = chunks_[from];
      for (std::uint32_t i = 0; i < chunk.count; ++i) late_.push(chunk.events[i]);
      const std::uint32_t next = chunk.next;
      release(from);
      from = next;
    }
  }
  open_last_ = kAlwaysOpen;
}

/// The open interval closes again: what is left in it goes to levels below the one it came from.
void EventQueue::spill() {
  if (slots_.empty()) slots_.resize(kLevels * kSlots);
  empty_inbox();
  base_ = now_;
  open_last_ = kNothingOpen;
  // The run first: it was pushed before all that is in the heap.
  if (run_ != kNone) {
    sort_most_ = std::max(sort_most_ / 2, kSortLeast);
    place_all(run_, run_at_);
    run_ = kNone;
  }
  for (const Event& event : late_.sort()) place(event, home_of(event));
  late_.clear();
}

}  // namespace netsplit
