#pragma once
// An allocator for arrays of many megabytes that are read at random places: it asks for large pages, because
// finding the page of such a read costs as much as the read.

#include <cstddef>
#include <new>

#ifdef __linux__
#include <sys/mman.h>
#endif

namespace netsplit {

template <class T>
struct LargePages {
  using value_type = T;

  LargePages() = default;
  template <class U>
  LargePages(const LargePages<U>&) {}

  T* allocate(std::size_t count) {
    const std::size_t bytes = room_for(count);
    void* const room = ::operator new(bytes, alignment(bytes));
#ifdef __linux__
    // A wish: where it is refused the pages are small. What is left at the end has small ones anyway.
    if (bytes >= kPage) madvise(room, bytes / kPage * kPage, MADV_HUGEPAGE);
#endif
    return static_cast<T*>(room);
  }
  void deallocate(T* room, std::size_t count) { ::operator delete(room, alignment(room_for(count))); }

  friend bool operator==(const LargePages&, const LargePages&) { return true; }

 private:
  /// Unit: bytes.
  static constexpr std::size_t kPage = std::size_t{1} << 21;
  /// Rounds up to whole pages if the last one would be more than a third full.
  static constexpr std::size_t room_for(std::size_t count) {
    const std::size_t bytes = count * sizeof(T), rest = bytes % kPage;
    return rest > kPage / 3 ? bytes - rest + kPage : bytes;
  }
  static constexpr std::align_val_t alignment(std::size_t bytes) {
    return std::align_val_t{bytes < kPage ? alignof(T) : kPage};
  }
};

}  // namespace netsplit
