#pragma once
// Unpacks gzip with zlib, which checks the length and the checksum of the data. libarchive checks neither.

#include <memory>
#include <string>
#include <string_view>

#include "sim/clusters/logs/unpack.hpp"

struct z_stream_s;  // NOLINT(readability-identifier-naming): zlib has named it.

namespace netsplit::logs {

inline bool is_gzip(std::string_view head) { return head.starts_with("\x1f\x8b"); }

/// Reads all members of a gzip file. Zeros may follow them, and other bytes count as a flaw.
class GzipReader {
 public:
  /// Requires is_gzip(head). `rest` must outlive it.
  GzipReader(std::string_view head, const Blocks& rest);
  ~GzipReader();
  GzipReader(const GzipReader&) = delete;
  GzipReader& operator=(const GzipReader&) = delete;

  /// Returns the next block, as Blocks does. After damage, it returns the bytes before it, and then none.
  std::string_view next();
  /// Final once next() has returned an empty block.
  StreamFlaw flaw() const { return flaw_; }

 private:
  enum class State : std::uint8_t { in_member, between_members, ended };

  std::unique_ptr<z_stream_s> stream_;
  std::string_view input_;
  const Blocks& rest_;
  std::string output_;
  State state_ = State::in_member;
  StreamFlaw flaw_ = StreamFlaw::none;
};

}  // namespace netsplit::logs
