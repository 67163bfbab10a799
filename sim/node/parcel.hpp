#pragma once
// A parcel: a message of a protocol above, carried by one below that does not know its type.

#include <concepts>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/base/fingerprint.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/base/text.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"

namespace netsplit {

class Parcel;

/// A message, request or indication that carries one has it as its member `parcel`.
template <class M>
concept CarriesParcel = requires(const M& m) {
  { (m.parcel) } -> std::same_as<const Parcel&>;
};

/// Finds the parcel in the struct that carries it.
using ParcelIn = const Parcel* (*)(const void*);

/// Null if M carries none.
template <class M>
constexpr ParcelIn parcel_in() {
  if constexpr (CarriesParcel<M>)
    return [](const void* m) -> const Parcel* { return &static_cast<const M*>(m)->parcel; };
  else return nullptr;
}

template <class M>
std::uint32_t wire_bytes(const M& message);

/// Immutable: copies share the message. A message that is put into a parcel has a `name`, and may have
/// `spanish`, fields() and wire_bytes() as any other; it may carry a parcel itself.
class Parcel {
 public:
  /// Holds nothing.
  Parcel() = default;

  template <class M>
  static Parcel of(M message) {
    Parcel parcel;
    parcel.type_ = &type<M>;
    parcel.bytes_ = netsplit::wire_bytes(message);
    parcel.message_ = std::make_shared<const M>(std::move(message));
    return parcel;
  }

  bool empty() const { return type_ == nullptr; }
  /// The message, or null if it is of another type.
  template <class M>
  const M* as() const {
    return type_ == &type<M> ? static_cast<const M*>(message_.get()) : nullptr;
  }
  /// The message. Throws CheckFailed if it is of another type.
  template <class M>
  const M& open() const {
    const M* const message = as<M>();
    if (message == nullptr) fail_to_open(M::name);
    return *message;
  }

  /// What the message takes on the wire, a parcel in it included.
  std::uint32_t bytes() const { return bytes_; }
  /// "post", or "ordered(post)" if what is in it carries a parcel too. Empty if it holds nothing.
  std::string name() const;
  /// The same for people.
  UserText shown_name() const;
  /// What the fingerprint takes of it.
  std::uint64_t name_hash() const;
  std::vector<FieldInfo> fields() const;
  /// The `look` that the message declares, or null.
  const MessageLook* look() const { return empty() ? nullptr : type_->look; }
  /// For `fields()`.
  const void* message() const { return message_.get(); }
  /// The parcel that the message carries, or null.
  const Parcel* inner() const {
    return empty() || type_->inner == nullptr ? nullptr : type_->inner(message());
  }

 private:
  struct Type {
    std::string_view name;
    std::vector<FieldInfo> (*fields)();
    ParcelIn inner;
    std::string_view spanish;
    const MessageLook* look;
  };
  template <class M>
  static constexpr Type type{M::name, &fields_of<M>, parcel_in<M>(), spanish_name<M>(), declared_look<M>()};

  [[noreturn]] void fail_to_open(std::string_view wanted) const;

  const Type* type_ = nullptr;
  std::uint32_t bytes_ = 0;
  std::shared_ptr<const void> message_;
};

/// "data(post)", and in Spanish "datos (nota)": what carries something, and what it carries, if anything.
UserText with_content(const UserText& name, const UserText& content);

/// Bytes that a message takes on the wire: its wire_bytes() if it has one; else the size of the struct, with
/// what is in a parcel in the parcel's place.
template <class M>
std::uint32_t wire_bytes(const M& message) {
  if constexpr (requires { message.wire_bytes(); }) return static_cast<std::uint32_t>(message.wire_bytes());
  else if constexpr (CarriesParcel<M>)
    return static_cast<std::uint32_t>(sizeof(M) - sizeof(Parcel)) + message.parcel.bytes();
  else {
    static_assert(
        std::is_trivially_destructible_v<M>,
        "netsplit: define wire_bytes() in this message. The size of a container differs between platforms");
    return std::is_empty_v<M> ? 1U : static_cast<std::uint32_t>(sizeof(M));
  }
}

}  // namespace netsplit
