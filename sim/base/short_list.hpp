#pragma once
// A sequence that keeps its first few elements inside the object. It suits the many lists of a run that
// usually hold one element: reading such a list costs no second cache miss.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace netsplit {

/// A contiguous sequence that allocates nothing while it holds at most `Inside` elements. push_back() and
/// pop_front() take amortised constant time. Every change invalidates pointers to the elements.
template <class T, std::size_t Inside = 1>
class ShortList {
 public:
  bool empty() const { return size_ == 0; }
  std::size_t size() const { return size_; }

  T* begin() { return outside_.empty() ? inside_.data() : outside_.data() + (outside_.size() - size_); }
  T* end() { return begin() + size_; }
  const T* begin() const {
    return outside_.empty() ? inside_.data() : outside_.data() + (outside_.size() - size_);
  }
  const T* end() const { return begin() + size_; }
  T& operator[](std::size_t position) { return begin()[position]; }
  const T& operator[](std::size_t position) const { return begin()[position]; }
  T& front() { return *begin(); }
  const T& front() const { return *begin(); }

  void push_back(T value) {
    if (outside_.empty() && size_ < Inside) {
      inside_[size_++] = value;
      return;
    }
    if (outside_.empty()) outside_.assign(inside_.begin(), inside_.end());
    outside_.push_back(value);
    ++size_;
  }

  /// Requires !empty().
  void pop_front() {
    --size_;
    if (outside_.empty()) {
      for (std::size_t i = 1; i < Inside; ++i) inside_[i - 1] = inside_[i];
    } else if (outside_.size() > 2 * std::size_t{size_}) {
      outside_.erase(outside_.begin(), outside_.end() - size_);
    }
  }

  /// Removes one element and keeps the order of the others. O(distance from the front).
  void erase(T* element) {
    std::copy_backward(begin(), element, element + 1);
    pop_front();
  }

  std::vector<T> to_vector() const { return {begin(), end()}; }

 private:
  /// If not empty, its last size_ elements are the list.
  std::vector<T> outside_;
  std::uint32_t size_ = 0;
  std::array<T, Inside> inside_{};
};

}  // namespace netsplit
