#pragma once
// Values as bytes, one after the other: for two processes of one program, so in whatever form the machine
// has.

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"

namespace netsplit {

template <class T>
concept PlainData = std::is_trivially_copyable_v<T>;

class ByteWriter {
 public:
  template <PlainData T>
  void put(const T& value) {
    bytes_.append(reinterpret_cast<const char*>(&value), sizeof value);
  }
  void put(const std::string& text) {
    put(text.size());
    bytes_ += text;
  }
  template <PlainData T>
  void put(const std::vector<T>& list) {
    put(list.size());
    bytes_.append(reinterpret_cast<const char*>(list.data()), list.size() * sizeof(T));
  }
  std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

class ByteReader {
 public:
  explicit ByteReader(std::string_view bytes) : bytes_(bytes) {}

  template <PlainData T>
  void get(T& value) {
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): memcpy gets the size.
    std::memcpy(&value, take(sizeof value).data(), sizeof value);
  }
  void get(std::string& text) {
    std::size_t size = 0;
    get(size);
    text = take(size);
  }
  template <PlainData T>
  void get(std::vector<T>& list) {
    std::size_t size = 0;
    get(size);
    list.resize(size);
    // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): memcpy gets the size.
    if (size != 0) std::memcpy(list.data(), take(size * sizeof(T)).data(), size * sizeof(T));
  }

 private:
  std::string_view take(std::size_t size) {
    INVARIANT(size <= bytes_.size(), "fewer bytes came than were sent");
    const std::string_view taken = bytes_.substr(0, size);
    bytes_.remove_prefix(size);
    return taken;
  }
  std::string_view bytes_;
};

}  // namespace netsplit
