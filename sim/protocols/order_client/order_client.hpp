#pragma once
// A customer: looks items up in a shop's catalogue, places an order, and tries again when no answer comes.

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <variant>

#include "sim/base/round_trip.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/services/ordering.hpp"

namespace netsplit {

/// Command: place one order.
struct Buy {
  static constexpr std::string_view name = "buy";
  static constexpr Text says{"{node} places an order of {amount}", "{node} hace un pedido de {amount}"};
  static constexpr Text help{"place one order", "hace un pedido"};
  Money amount;
  static void fields(Fields<Buy>& f);
};

/// Mark: as many tries as there are went unanswered.
struct GaveUp {
  static constexpr std::string_view name = "gave-up";
  static constexpr std::string_view spanish = "se rinde";
  static constexpr std::string_view settings = "tries, timeout";
  static constexpr Text says{"{node} gives up on order {order}", "{node} da por perdido el pedido {order}"};
  static constexpr Text because{"{shop} did not answer {tries} {tries:request|requests}",
                                "{shop} no respondió ({tries} {tries:intento|intentos})"};
  std::uint64_t order = 0;
  NodeId shop;
  std::uint32_t tries = 0;
  static void fields(Fields<GaveUp>& f);
};

/// Mark: a receipt says another amount than the customer asked for.
struct Misbilled {
  static constexpr std::string_view name = "misbilled";
  static constexpr std::string_view spanish = "cobro erróneo";
  static constexpr Text says{"{node} is charged {billed} for order {order}",
                             "a {node} le cobran {billed} por el pedido {order}"};
  static constexpr Text because{"the receipt does not match the order of {asked}",
                                "el recibo no coincide con el pedido, que era de {asked}"};
  std::uint64_t order = 0;
  Money asked;
  Money billed;
  static void fields(Fields<Misbilled>& f);
};

/// Mark: of the last 64 answers half came after it had given up waiting for them.
struct Hasty {
  static constexpr std::string_view name = "hasty";
  static constexpr std::string_view spanish = "impaciente";
  static constexpr std::string_view settings = "timeout, timeouts";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} times out before the answers arrive",
                             "{node} deja de esperar antes de que lleguen las respuestas"};
  static constexpr Text because{"{nodes:it|they} waited {given}, and the answer took {took}",
                                "{nodes:esperó|esperaron} {given}, y la respuesta tardó {took}"};
  Duration given{0};
  Duration took{0};
  static void fields(Fields<Hasty>& f);
};

/// Mark: the first page that took over a second.
struct SlowPage {
  static constexpr std::string_view name = "slow-page";
  static constexpr std::string_view spanish = "página lenta";
  static constexpr std::string_view settings = "batch";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} completes a page after {took}",
                             "{node} completa una página tras {took}"};
  static constexpr Text because{
      "{nodes:it|they} needed {questions} {questions:request|requests, one after the other}",
      "{nodes:hizo|hicieron} {questions} {questions:consulta|consultas, una tras otra}"};
  Duration took{0};
  std::uint32_t questions = 0;
  static void fields(Fields<SlowPage>& f);
};

/// Mark: the client sends an order again, after 64 receipts without such a retry.
struct OrderRepeated {
  static constexpr std::string_view name = "order-repeated";
  static constexpr std::string_view spanish = "pedido repetido";
  static constexpr std::string_view settings = "timeout";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} sends order {order} again", "{node} vuelve a enviar el pedido {order}"};
  static constexpr Text because{"no receipt arrived from {shop} within {given}",
                                "no llegó ningún recibo de {shop} en {given}"};
  std::uint64_t order = 0;
  NodeId shop;
  Duration given{0};
  static void fields(Fields<OrderRepeated>& f) {
    f("order", &OrderRepeated::order, {"the order number", "el número del pedido"});
    f("shop", &OrderRepeated::shop, {"the shop that did not answer", "la tienda que no respondió"});
    f("given", &OrderRepeated::given, {"how long the client waited", "cuánto esperó el cliente"});
  }
};

struct OrderClient {
  static constexpr std::string_view name = "order-client";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr Text about{
      "a customer: looks up items, places orders, retries, and records the history",
      "un cliente: consulta artículos, hace pedidos, reintenta y registra el historial"};
  static constexpr Guarantee guarantees[] = {
      {"honest history",
       {"An order ends as ok if its receipt arrived, as fail if it was never sent, and otherwise as info.",
        "Un pedido acaba en ok si llegó su recibo, en fail si nunca se envió y, si no, en info."}},
      {"open",
       {"New orders start regardless of the outcome of earlier ones.",
        "Los pedidos nuevos empiezan sea cual sea el resultado de los anteriores."}}};

  struct Fixed {
    static constexpr std::string_view name = "fixed";
    static constexpr Text help{"`timeout`, multiplied by `back-off` for each retry",
                               "`timeout`, multiplicado por `back-off` en cada reintento"};
  };
  struct Rfc6298 {
    static constexpr std::string_view name = "rfc-6298";
    static constexpr Text help{
        "estimated from measured response times (Jacobson, Karels, Karn); initially `timeout`",
        "se estiman a partir de los tiempos de respuesta medidos (Jacobson, Karels, Karn); al principio, "
        "`timeout`"};
    Duration least = std::chrono::seconds{1};
    Duration most = std::chrono::seconds{60};
    static void fields(Fields<Rfc6298>& f);
  };
  enum class Arrivals : std::uint8_t { poisson, steady };

  struct Config {
    NodeSet shop;
    NodeSet catalogue;
    Rate rate{std::chrono::seconds{1}};
    Arrivals arrivals = Arrivals::poisson;
    std::uint32_t orders = 0;
    Money price{10'000'000};
    std::uint32_t items = 3;
    bool batch = false;
    Duration timeout = std::chrono::seconds{1};
    std::variant<Fixed, Rfc6298> timeouts;
    std::uint32_t back_off = 2;
    std::uint32_t tries = 3;
    Bytes look_up_size{200};
    Bytes order_size{1000};
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Orders placed so far: none has the number of another, restarts included.
    std::uint64_t placed = 0;
  };
  Durable durable;

  using Serves = List<ordering::Replies>;
  using Calls = List<ordering::Port>;
  using Commands = List<Buy>;
  using Marks = List<GaveUp, Misbilled, Hasty, SlowPage, OrderRepeated>;
  enum class Timer : std::uint8_t { next, answer };
  static constexpr std::string_view timer_names[] = {"next", "answer"};
  static constexpr causes::Deadline deadlines[] = {{Timer::answer, "timeout"}};
  static constexpr std::string_view operations[] = {"place"};
  static constexpr std::string_view history = "order";
  static constexpr std::string_view spanish_history = "pedidos";
  static constexpr std::string_view spanish_operations[] = {"pedidos"};
  static constexpr Measure measures[] = {
      {"page",
       Unit::duration,
       {"time until all items of an order are looked up",
        "tiempo hasta tener consultados todos los artículos"},
       "tiempo de consulta"},
      {"purchase",
       Unit::duration,
       {"time from the first look-up to the receipt", "tiempo desde la primera consulta hasta el recibo"},
       "tiempo de compra"},
      {"round-trip",
       Unit::duration,
       {"time from a first attempt to its answer", "tiempo desde un primer intento hasta su respuesta"},
       "ida y vuelta"}};

  void on_start(Context<OrderClient>& ctx);
  void on_configured(Context<OrderClient>& ctx);
  void on_timer(Context<OrderClient>& ctx, Timer timer, About subject);
  void on_command(Context<OrderClient>& ctx, const Buy& command);
  void on_message(Context<OrderClient>& ctx, NodeId from, const ordering::Items& items);
  void on_message(Context<OrderClient>& ctx, NodeId from, const ordering::Receipt& receipt);

  static void observe(Observed<OrderClient>& o);
  static void badge(const OrderClient& self, Badge& b);

 private:
  using Ctx = Context<OrderClient>;
  /// An order on its way, from its first look-up.
  struct Purchase {
    OperationId operation;
    NodeId shop;
    NodeId catalogue;
    Money amount;
    std::uint32_t look_ups = 0;
    /// Items of each look-up.
    std::uint32_t items = 0;
    /// The look-up that waits for its answer; after the last one, the order itself.
    std::uint32_t step = 0;
    /// Tries of that, so far.
    std::uint32_t tries = 0;
    LocalTime began{};
    LocalTime sent{};
    /// When the try before the last one was sent.
    LocalTime sent_before{};
    /// The time that the last try is given.
    Duration given{0};
  };
  using Purchases = std::map<std::uint64_t, Purchase>;

  void arm_next(Ctx& ctx);
  void buy(Ctx& ctx, Money amount);
  /// Sends what the purchase is at: once more, or for the first time.
  void ask(Ctx& ctx, std::uint64_t order, Purchase& purchase);
  /// How long the next try of it is given.
  Duration patience(const Config& config, const Purchase& purchase) const;
  /// An answer to that try came. Null if nothing waits for it any more.
  Purchase* answered(Ctx& ctx, std::uint64_t order, std::uint32_t step, std::uint32_t attempt);
  void unanswered(Ctx& ctx, std::uint64_t order);
  void tell_of_haste(Ctx& ctx, const Purchase& purchase, std::uint32_t attempt, bool is_needless);
  void end(Ctx& ctx, Purchases::iterator purchase, Outcome outcome);

  Purchases pending_;
  /// Tries that were not waited for to the end: order, step, try.
  std::set<std::tuple<std::uint64_t, std::uint32_t, std::uint32_t>> given_up_;
  /// Orders that were given up after they were sent, and whose receipt has not come since.
  std::set<std::uint64_t> abandoned_;
  RoundTrip round_trip_;
  /// Those that the timer for the next order was armed for.
  Rate rate_;
  Arrivals arrivals_ = Arrivals::poisson;
  std::uint64_t confirmed_ = 0;
  std::uint64_t lost_ = 0;
  std::uint64_t misbilled_ = 0;
  std::uint64_t timeouts_ = 0;
  std::uint64_t needless_ = 0;
  std::uint64_t late_receipts_ = 0;
  resilience::Lately hasty_{32, 4}, repeats_{1, 0};
  bool had_slow_page_ = false;
  Money spent_;
  /// For the badge: how long the last page took, and the bytes of all large answers.
  Duration last_page_{0};
  Bytes downloaded_{0};
};

}  // namespace netsplit
