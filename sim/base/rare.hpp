#pragma once
// A value that most of its owners never need.

#include <memory>

namespace netsplit {

/// Takes a pointer's room until it is made. A copy has a value of its own.
template <class T>
class Rare {
 public:
  Rare() = default;
  Rare(const Rare& other) : value_(other.value_ ? std::make_unique<T>(*other.value_) : nullptr) {}
  Rare(Rare&&) noexcept = default;
  Rare& operator=(const Rare& other) {
    if (this != &other) value_ = other.value_ ? std::make_unique<T>(*other.value_) : nullptr;
    return *this;
  }
  Rare& operator=(Rare&&) noexcept = default;
  ~Rare() = default;

  /// Null until it is made.
  const T* get() const { return value_.get(); }
  T* get() { return value_.get(); }
  /// These require that it is made.
  const T* operator->() const { return value_.get(); }
  T* operator->() { return value_.get(); }
  /// Makes it if it is not there.
  T& make() {
    if (!value_) value_ = std::make_unique<T>();
    return *value_;
  }

 private:
  std::unique_ptr<T> value_;
};

}  // namespace netsplit
