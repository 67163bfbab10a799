#pragma once
// What is said to a bank, within it, and what it keeps as events.

#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/label.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::banking {

/// Position of each operation in the `operations` of clients.
enum class BankCall : std::uint8_t { transfer, balance, read };
inline constexpr std::string_view kOperations[] = {"transfer", "balance", "read"};
inline constexpr std::string_view kHistory = "bank";
/// The same in Spanish, for people.
inline constexpr std::string_view kSpanishOperations[] = {"transferencias", "saldos", "lecturas"};
inline constexpr std::string_view kSpanishHistory = "órdenes al banco";

/// A transfer, named by who ordered it and its number there: however often it is ordered, it is the same one.
struct OrderId {
  NodeId client = kNobody;
  std::uint64_t number = 0;
  friend auto operator<=>(const OrderId&, const OrderId&) = default;
};

// Clients and the bank.

/// Take so much from one account to another.
struct OrderTransfer {
  static constexpr std::string_view name = "order-transfer";
  static constexpr MessageLook look{{"transfers", "transferencias"}};
  static constexpr std::string_view spanish = "una orden de transferencia|órdenes de transferencia";
  OperationId operation;
  std::uint64_t number = 0;
  /// How often it was ordered, this time among them.
  std::uint32_t attempt = 1;
  std::uint32_t from = 0, to = 0;
  Money amount;
  /// The client repeats the order until it gets an answer.
  bool is_repeated = false;
  static void fields(Fields<OrderTransfer>& f) {
    f("from", &OrderTransfer::from, {"the account that pays", "la cuenta que paga"});
    f("to", &OrderTransfer::to, {"the account that receives", "la cuenta que recibe"});
    f("amount", &OrderTransfer::amount, {"the amount", "el importe"});
  }
};
/// How much is on that account?
struct AskBalance {
  static constexpr std::string_view name = "ask-balance";
  static constexpr MessageLook look{{"balances", "saldos"}};
  static constexpr std::string_view spanish = "una consulta de saldo|consultas de saldo";
  OperationId operation;
  std::uint32_t account = 0;
  static void fields(Fields<AskBalance>& f) {
    f("account", &AskBalance::account, {"the account", "la cuenta"});
  }
};
/// The same, of an object by its name: "account-3", or something within it, "account-3/limit".
struct AskObject {
  static constexpr std::string_view name = "ask-object";
  static constexpr std::string_view spanish = "una consulta de objeto|consultas de objetos";
  OperationId operation;
  Label object;
  static void fields(Fields<AskObject>& f) { f("object", &AskObject::object, {"the object", "el objeto"}); }
};
struct Port {
  static constexpr std::string_view name = "bank";
  using Messages = List<OrderTransfer, AskBalance, AskObject>;
};

struct TransferEnded {
  static constexpr std::string_view name = "transfer-ended";
  static constexpr std::string_view spanish = "un resultado de transferencia|resultados de transferencias";
  static constexpr std::string_view answers = "order-transfer";
  OperationId operation;
  bool is_done = false;
  static void fields(Fields<TransferEnded>& f) {
    f("done", &TransferEnded::is_done,
      {"the transfer was completed; otherwise it was refused",
       "la transferencia se completó; si no, se rechazó"});
  }
};
struct BalanceIs {
  static constexpr std::string_view name = "balance-is";
  static constexpr std::string_view spanish = "un saldo|saldos";
  static constexpr std::string_view answers = "ask-balance";
  OperationId operation;
  Money balance;
  /// What the account was opened with.
  Money opening;
  static void fields(Fields<BalanceIs>& f) {
    f("balance", &BalanceIs::balance, {"the balance of the account", "el saldo de la cuenta"});
  }
};
/// There is no such account, or it is within an aggregate: only its root can be asked.
struct NotARoot {
  static constexpr std::string_view name = "not-a-root";
  static constexpr std::string_view spanish = "un aviso de que no es raíz|avisos de que no es raíz";
  static constexpr std::string_view answers = "ask-object";
  OperationId operation;
  Label root;
  static void fields(Fields<NotARoot>& f) {
    f("root", &NotARoot::root,
      {"the aggregate root to ask instead", "la raíz del agregado a la que hay que preguntar"});
  }
};
struct Replies {
  static constexpr std::string_view name = "bank-replies";
  using Messages = List<TransferEnded, BalanceIs, NotARoot>;
};

// Clients and the books, the bank's read side.

/// How much is on all accounts?
struct ReadBooks {
  static constexpr std::string_view name = "read-books";
  static constexpr std::string_view spanish = "una consulta de los libros|consultas de los libros";
  OperationId operation;
};
struct BooksPort {
  static constexpr std::string_view name = "bank-books";
  using Messages = List<ReadBooks>;
};
struct BooksSay {
  static constexpr std::string_view name = "books-say";
  static constexpr std::string_view spanish = "un extracto de los libros|extractos de los libros";
  static constexpr std::string_view answers = "read-books";
  OperationId operation;
  /// What all accounts were opened with.
  Money opened;
  std::vector<Money> balances;
  std::uint32_t wire_bytes() const {
    return static_cast<std::uint32_t>(16 + balances.size() * sizeof(Money));
  }
};
struct BooksReplies {
  static constexpr std::string_view name = "bank-books-replies";
  using Messages = List<BooksSay>;
};

// Between entities, in parcels.

/// Whether a transfer repeats a message that got no answer.
enum class Repeats : std::uint8_t {
  never,
  while_it_runs,  ///< the client does not wake it after a crash
  always,
};

/// To a transfer, or to the aggregate of all accounts: a client orders this.
struct Begin {
  static constexpr std::string_view name = "begin";
  static constexpr std::string_view spanish = "un encargo|encargos";
  NodeId client;
  OrderTransfer order;
  Repeats repeats = Repeats::never;
  OrderId id() const { return {client, order.number}; }
};
/// To an account, or to the aggregate of all: a client asks.
struct Ask {
  static constexpr std::string_view name = "ask";
  static constexpr std::string_view spanish = "una consulta|consultas";
  NodeId client;
  AskBalance question;
};
/// From a transfer to an account: pay, or take, less than 0.
struct Move {
  static constexpr std::string_view name = "move";
  static constexpr std::string_view spanish = "un movimiento|movimientos";
  Label transfer;
  OrderId order;
  Money amount;
  static void fields(Fields<Move>& f) {
    f("transfer", &Move::transfer, {"the transfer", "la transferencia"});
    f("amount", &Move::amount, {"the amount; negative: a withdrawal", "el importe; negativo: una retirada"});
  }
};
/// The account's answer.
struct MoveEnded {
  static constexpr std::string_view name = "move-ended";
  static constexpr std::string_view spanish = "un resultado del movimiento|resultados de movimientos";
  /// As in the move.
  Money amount;
  bool is_done = false;
  static void fields(Fields<MoveEnded>& f) {
    f("amount", &MoveEnded::amount,
      {"the amount; negative: a withdrawal", "el importe; negativo: una retirada"});
    f("done", &MoveEnded::is_done,
      {"the amount was applied; otherwise the balance was too low",
       "el importe se aplicó; si no, el saldo era insuficiente"});
  }
};

// Events.

/// So many accounts, from that one on, have that much on them.
struct Opened {
  static constexpr std::string_view name = "opened";
  static constexpr std::string_view spanish = "una apertura|aperturas";
  std::uint32_t account = 0, accounts = 1;
  Money each;
};
/// Money came to an account, or left it. Less than 0: left.
struct Moved {
  static constexpr std::string_view name = "moved";
  static constexpr std::string_view spanish = "un apunte|apuntes";
  std::uint32_t account = 0;
  OrderId order;
  Money amount;
};
/// Money went from one account to another, in one aggregate.
struct Transferred {
  static constexpr std::string_view name = "transferred";
  static constexpr std::string_view spanish = "una transferencia|transferencias";
  OrderId order;
  std::uint32_t from = 0, to = 0;
  Money amount;
};
/// There was too little for it: nothing moves, also if it is asked again.
struct Refused {
  static constexpr std::string_view name = "refused";
  static constexpr std::string_view spanish = "un rechazo|rechazos";
  OrderId order;
};

}  // namespace netsplit::banking
