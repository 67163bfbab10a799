#pragma once
// What a site has of all that one site wrote. Each entry is kept once, whoever has it: a log is the last
// entry, which leads to those before it, and how many of them count.

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/protocols/tsae/messages.hpp"

namespace netsplit::tsae {

/// An entry with those that its site wrote before. Immutable.
class Written {
 public:
  Written(Entry entry, std::shared_ptr<const Written> before);
  ~Written();
  Written(const Written&) = delete;
  Written& operator=(const Written&) = delete;

  const Entry& entry() const { return entry_; }
  /// Null before the first.
  const std::shared_ptr<const Written>& before() const { return before_; }
  /// How many there are up to this one.
  std::uint32_t length() const { return length_; }

 private:
  Entry entry_;
  mutable std::shared_ptr<const Written> before_;
  std::uint32_t length_;
};

/// A value of 24 bytes.
class SiteLog {
 public:
  /// Adds one that this site itself writes, later than all before.
  void write(const Entry& entry);
  /// Adds one that came from another site.
  void take(const Entry& entry);
  /// Forgets those up to that time. How many they were.
  std::uint32_t purge(std::int64_t upto);

  /// Of the last one that came, purged or not; 0 before the first.
  std::int64_t last_stamp() const { return last_ == nullptr ? 0 : last_->entry().stamp; }
  /// The last one that came, purged or not; null before the first.
  const Entry* last() const { return last_ == nullptr ? nullptr : &last_->entry(); }
  std::uint32_t size() const { return size_; }
  /// Those after that time, in their order. O(their number).
  std::vector<Entry> after(std::int64_t stamp) const;
  std::vector<Entry> entries() const { return after(0); }

 private:
  void append(const Entry& entry);

  std::shared_ptr<const Written> last_;
  /// So many of them count, the last ones.
  std::uint32_t size_ = 0;
};

}  // namespace netsplit::tsae
