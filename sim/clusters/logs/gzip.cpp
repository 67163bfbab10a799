#include "sim/clusters/logs/gzip.hpp"

#define ZLIB_CONST
#include <zlib.h>

#include "sim/base/invariant.hpp"

namespace netsplit::logs {

GzipReader::GzipReader(std::string_view head, const Blocks& rest)
    : stream_(std::make_unique<z_stream>()), input_(head), rest_(rest), output_(kBlockSize, '\0') {
  constexpr int kWithGzipHeader = 16;
  const int status =
      inflateInit2_(stream_.get(), MAX_WBITS + kWithGzipHeader, ZLIB_VERSION, sizeof(z_stream));
  INVARIANT(status == Z_OK, "zlib cannot start");
}

GzipReader::~GzipReader() { inflateEnd(stream_.get()); }

std::string_view GzipReader::next() {
  z_stream& stream = *stream_;
  stream.next_out = reinterpret_cast<Bytef*>(output_.data());
  stream.avail_out = kBlockSize;
  while (stream.avail_out != 0 && state_ < State::ended) {
    if (input_.empty()) input_ = rest_();
    if (state_ == State::between_members) {
      state_ = input_.starts_with('\x1f') ? State::in_member : State::ended;
      if (state_ == State::ended && has_data(input_, rest_)) flaw_ = StreamFlaw::trailing_bytes;
      inflateReset(&stream);
      continue;
    }
    stream.next_in = reinterpret_cast<const Bytef*>(input_.data());
    stream.avail_in = static_cast<uInt>(input_.size());
    const int status = inflate(&stream, Z_NO_FLUSH);
    input_.remove_prefix(input_.size() - stream.avail_in);
    // Without input and without progress, the status is Z_BUF_ERROR: the file is cut short.
    if (status != Z_OK) state_ = status == Z_STREAM_END ? State::between_members : State::ended;
    if (status != Z_OK && status != Z_STREAM_END) flaw_ = StreamFlaw::damaged;
  }
  return {output_.data(), kBlockSize - stream.avail_out};
}

}  // namespace netsplit::logs
