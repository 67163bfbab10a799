#pragma once
// The ports of a shop: what a customer asks of it, and what it answers. Every message carries the order that
// it belongs to and the number of the try, and is as long on the wire as its sender makes it.

#include <cstdint>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/units.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::ordering {

/// Asks what these items cost, and whether they are there: a question of the catalogue, before an order.
struct LookUp {
  static constexpr std::string_view name = "look-up";
  static constexpr std::string_view spanish = "una consulta del catálogo|consultas del catálogo";
  /// The order that the customer is about to place: the customer's own count.
  std::uint64_t order = 0;
  /// Which of the order's look-ups.
  std::uint32_t step = 0;
  std::uint32_t attempt = 1;
  std::uint32_t items = 1;
  std::uint32_t bytes = 0;
  std::uint32_t wire_bytes() const { return bytes; }
  static void fields(Fields<LookUp>& f) {
    f("order", &LookUp::order, {"the order that it belongs to", "el pedido al que pertenece"});
    f("items", &LookUp::items, {"items looked up", "artículos que consulta"});
  }
};

/// Charge this to the customer's account. The customer and the customer's count of orders name an order: what
/// is sent again is the same one.
struct Order {
  static constexpr std::string_view name = "order";
  static constexpr MessageLook look{{"orders", "pedidos"}};
  static constexpr std::string_view spanish = "un pedido|pedidos";
  std::uint64_t order = 0;
  Money amount;
  NodeId customer = kNobody;
  std::uint32_t attempt = 1;
  std::uint32_t bytes = 0;
  std::uint32_t wire_bytes() const { return bytes; }
  static void fields(Fields<Order>& f) {
    f("order", &Order::order, {"the customer's order number", "el número de pedido del cliente"});
    f("customer", &Order::customer, {"the customer to charge", "el cliente al que se cobra"});
    f("amount", &Order::amount, {"the amount to charge", "el importe que se cobra"});
  }
};

struct Port {
  static constexpr std::string_view name = "orders";
  using Messages = List<LookUp, Order>;
};

/// Some items of the catalogue.
struct Items {
  static constexpr std::string_view name = "items";
  static constexpr MessageLook look{{"items", "artículos"}};
  static constexpr std::string_view spanish = "una lista de artículos|listas de artículos";
  static constexpr std::string_view answers = "look-up";
  std::uint64_t order = 0;
  std::uint32_t step = 0;
  /// That of the look-up which it answers.
  std::uint32_t attempt = 1;
  std::uint32_t items = 1;
  std::uint32_t bytes = 0;
  std::uint32_t wire_bytes() const { return bytes; }
  static void fields(Fields<Items>& f) {
    f("order", &Items::order, {"the order that it belongs to", "el pedido al que pertenece"});
    f("items", &Items::items, {"items in it", "artículos que trae"});
  }
};

/// The order is charged.
struct Receipt {
  static constexpr std::string_view name = "receipt";
  static constexpr MessageLook look{{"receipts", "recibos"}};
  static constexpr std::string_view spanish = "un recibo|recibos";
  static constexpr std::string_view answers = "order";
  std::uint64_t order = 0;
  /// The amount that was charged for it.
  Money amount;
  std::uint32_t attempt = 1;
  std::uint32_t bytes = 0;
  std::uint32_t wire_bytes() const { return bytes; }
  static void fields(Fields<Receipt>& f) {
    f("order", &Receipt::order, {"the customer's order number", "el número de pedido del cliente"});
    f("amount", &Receipt::amount, {"the amount charged", "el importe cobrado"});
  }
};

struct Replies {
  static constexpr std::string_view name = "orders-replies";
  using Messages = List<Items, Receipt>;
};

}  // namespace netsplit::ordering
