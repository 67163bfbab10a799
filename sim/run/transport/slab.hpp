#pragma once
// Numbered places for values that come and go: packets, segments, connections.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace netsplit {

/// A list that grows in small blocks, so that it never holds its elements twice and can reuse the gaps of
/// the heap. Each block but the last is full. A value.
template <class T>
class BlockList {
 public:
  std::size_t size() const {
    return blocks_.empty() ? 0 : (blocks_.size() - 1) * kBlock + blocks_.back().size();
  }
  T& operator[](std::size_t position) { return blocks_[position / kBlock][position % kBlock]; }
  const T& operator[](std::size_t position) const { return blocks_[position / kBlock][position % kBlock]; }
  void push_back(T value) {
    if (size() % kBlock == 0) blocks_.emplace_back().reserve(kBlock);
    blocks_.back().push_back(std::move(value));
  }

 private:
  static constexpr std::size_t kBlock = 32;
  std::vector<std::vector<T>> blocks_;
};

/// Values that stay at a number until they are taken; numbers are used again, last-freed first. A value.
template <class T, class List = std::vector<T>>
class Slab {
 public:
  std::uint32_t add(T value) {
    if (free_.empty()) {
      all_.push_back(std::move(value));
      return static_cast<std::uint32_t>(all_.size() - 1);
    }
    const std::uint32_t number = free_.back();
    free_.pop_back();
    all_[number] = std::move(value);
    return number;
  }
  T& operator[](std::uint32_t number) { return all_[number]; }
  const T& operator[](std::uint32_t number) const { return all_[number]; }
  /// Removes it.
  T take(std::uint32_t number) {
    free_.push_back(number);
    return std::move(all_[number]);
  }

 private:
  List all_;
  std::vector<std::uint32_t> free_;
};

}  // namespace netsplit
