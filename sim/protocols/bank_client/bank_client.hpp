#pragma once
// A customer of the bank: orders transfers, asks for balances, reads the books, and keeps the history.

#include <cstdint>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/bank/account.hpp"
#include "sim/protocols/services/pending_requests.hpp"

namespace netsplit::banking {

/// Command: order a transfer.
struct ClientTransfer {
  static constexpr std::string_view name = "transfer";
  static constexpr Text says{
      "{node} orders a transfer of {amount} from account {from} to account {to}",
      "{node} pide una transferencia de {amount} de la cuenta {from} a la cuenta {to}"};
  static constexpr Text help{"order a transfer", "pide una transferencia"};
  std::uint32_t from = 0, to = 0;
  Money amount{1'000'000};
  static void fields(Fields<ClientTransfer>& f);
};

/// Command: ask an object of the bank for its balance, by its name.
struct ClientAsk {
  static constexpr std::string_view name = "ask";
  static constexpr Text says{"{node} queries {object}", "{node} consulta {object}"};
  static constexpr Text help{"query an object of the bank by name, even if access to it is not allowed",
                             "consulta un objeto del banco por su nombre, aunque no se permita acceder a él"};
  Label object;
  static void fields(Fields<ClientAsk>& f);
};

struct BankClient {
  static constexpr std::string_view name = "bank-client";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr Text about{"a customer: orders transfers, asks for balances, and records the history",
                              "un cliente: pide transferencias, consulta saldos y registra el historial"};
  static constexpr Need needs[] = {
      Need::server_of(Port::name),
      {.protocol = "bank",
       .kind = Need::Kind::as_many,
       .parameter = "accounts",
       .says = {"it uses {0} accounts, and the bank has {1}: transfers with the others are refused",
                "usa {0} cuentas y el banco tiene {1}: las transferencias con las demás se rechazan"},
       .remedy = {"give both the same \"accounts\"", "ponga los mismos \"accounts\" en los dos"}}};
  static constexpr Guarantee guarantees[] = {
      {"honest history",
       {"A transfer ends as ok if the bank confirmed it, as fail if the bank refused it, and otherwise as info.",
        "Una transferencia acaba en ok si el banco la confirmó, en fail si la rechazó y, si no, en info."}}};

  struct Config {
    NodeSet bank;
    Duration begin{0};
    std::uint32_t accounts = 10;
    Rate transfers{std::chrono::milliseconds{200}};
    Rate balances{std::chrono::seconds{1}};
    Rate reads;
    Money most{20'000'000};
    Duration patience = std::chrono::seconds{2};
    bool retries = true;
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Transfers ordered so far: none has the number of another, restarts included.
    std::uint64_t ordered = 0;
  };
  Durable durable;

  using Serves = List<Replies, BooksReplies>;
  using Calls = List<Port, BooksPort>;
  using Commands = List<ClientTransfer, ClientAsk>;
  enum class Timer : std::uint8_t { begin, transfer, balance, read, patience };
  static constexpr std::string_view timer_names[] = {"begin", "next-transfer", "next-balance", "next-read",
                                                     "patience"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr Total totals[] = {{.name = "transfers.refused",
                                      .says = {"transfers that the bank refused for lack of funds",
                                               "transferencias que el banco rechazó por falta de fondos"},
                                      .spanish = "transferencias rechazadas",
                                      .harm = Harm::none,
                                      .role = MetricRole::declined}};
  static constexpr const auto& operations = kOperations;
  static constexpr std::string_view history = kHistory;
  static constexpr std::string_view spanish_history = kSpanishHistory;
  static constexpr const auto& spanish_operations = kSpanishOperations;

  void on_start(Context<BankClient>& ctx);
  void on_configured(Context<BankClient>& ctx);
  void on_timer(Context<BankClient>& ctx, Timer timer, About subject);
  void on_command(Context<BankClient>& ctx, const ClientTransfer& command);
  void on_command(Context<BankClient>& ctx, const ClientAsk& command);
  void on_message(Context<BankClient>& ctx, NodeId from, const TransferEnded& ended);
  void on_message(Context<BankClient>& ctx, NodeId from, const BalanceIs& balance);
  void on_message(Context<BankClient>& ctx, NodeId from, const NotARoot& refused);
  void on_message(Context<BankClient>& ctx, NodeId from, const BooksSay& books);

  static void badge(const BankClient& self, Badge& b);
  static void observe(Observed<BankClient>& o);

 private:
  using Ctx = Context<BankClient>;
  /// An operation that waits for its answer.
  struct Pending {
    BankCall call = BankCall::transfer;
    std::int64_t key = 0;
    OrderTransfer order;
    /// Asked by name.
    Label object;
    /// Who was asked last.
    NodeId asked = kNobody;
  };

  void begin(Ctx& ctx);
  void arm_next(Ctx& ctx, Timer timer, Rate rate);
  void order(Ctx& ctx, std::uint32_t from, std::uint32_t to, Money amount);
  void ask(Ctx& ctx, std::uint32_t account, const Label& object);
  void send(Ctx& ctx, OperationId id, Pending& pending);
  NodeId teller(Ctx& ctx);

  PendingRequests<OperationId, Pending, Timer::patience> pending_;
  bool has_begun_ = false;
  /// Whom it asks now, by place among those it may ask; none yet.
  std::size_t teller_ = kNone;
  static constexpr std::size_t kNone = ~std::size_t{0};
  std::uint64_t done_ = 0, refused_ = 0, unknown_ = 0;
  /// The last balance that an account has told it.
  Money told_;
};

}  // namespace netsplit::banking

namespace netsplit {
using banking::BankClient;
}  // namespace netsplit
