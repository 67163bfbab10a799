#pragma once
// Messages of any size: large ones on command, and traffic in the background. What queues on a link, what a
// large message does to those behind it, and what is lost, is seen with it.

#include <cstdint>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/large_messages.hpp"

namespace netsplit {

/// The largest message. Unit: bytes.
inline constexpr std::int64_t kLargestParcel = 4'000'000'000;

/// A message of that many bytes on the wire; what is in it does not matter.
struct BulkMessage {
  static constexpr std::string_view name = "parcel";
  static constexpr std::string_view spanish = "un paquete|paquetes";
  /// On the sender's clock.
  LocalTime sent{};
  std::uint32_t size = 1;
  /// By a command, not in the background.
  bool commanded = false;

  std::uint32_t wire_bytes() const { return size; }
  static void fields(Fields<BulkMessage>& f) {
    f("size", &BulkMessage::size, {"bytes on the wire", "bytes en el cable"});
    f("commanded", &BulkMessage::commanded, {"sent by a command", "enviado por una orden"});
  }
};

struct BulkPort {
  static constexpr std::string_view name = "bulk";
  using Messages = List<BulkMessage>;
};

/// Command: send one message of that size.
struct BulkSend {
  static constexpr std::string_view name = "send";
  static constexpr Text says{"{node} sends {size} to {to}", "{node} envía {size} a {to}"};
  static constexpr Text help{"send one message of the given size", "envía un mensaje del tamaño indicado"};
  NodeId to = kNobody;
  Bytes size{1000};
  static void fields(Fields<BulkSend>& f) {
    f("to", &BulkSend::to, {"the recipient", "el destinatario"}).required().names_peers();
    f("size", &BulkSend::size, {"bytes on the wire", "bytes en el cable"})
        .at_least(1)
        .at_most(kLargestParcel)
        .required();
  }
};

/// Mark: a message that was sent on command has arrived.
struct BulkDelivered {
  static constexpr std::string_view name = "delivered";
  static constexpr std::string_view spanish = "recibe";
  static constexpr Text says{"{node} receives {size} from {from}", "{node} recibe {size} de {from}"};
  static constexpr Text because{"the transfer is complete after {took}",
                                "la transferencia terminó tras {took}"};
  Bytes size;
  NodeId from;
  /// From the sender's clock to the receiver's: right where the two agree.
  Duration took{0};
  static void fields(Fields<BulkDelivered>& f) {
    f("size", &BulkDelivered::size, {"bytes on the wire", "bytes en el cable"});
    f("from", &BulkDelivered::from, {"the sender", "el emisor"});
    f("took", &BulkDelivered::took,
      {"time from sending to arrival", "tiempo desde el envío hasta la llegada"});
  }
};

struct Bulk {
  static constexpr std::string_view name = "bulk";
  static constexpr std::string_view synonyms =
      "traffic, sender, source, sink, receiver, file transfer, tráfico";
  static constexpr Text about{
      "sends messages of any size, on command and in the background",
      "envía mensajes de cualquier tamaño, al recibir una orden o como tráfico de fondo"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::p99,
                                          .of = "delay",
                                          .says = {"p99 delay of {}", "retardo p99 de {}"},
                                          .better = Better::neutral,
                                          .beside = "messages.dropped"};
  static constexpr Guarantee guarantees[] = {
      {"in order",
       {"Messages sent at the same instant leave in file order. A lane keeps that order, and so does a "
        "link with a bandwidth.",
        "Los mensajes enviados en el mismo instante salen en el orden del archivo. Un carril mantiene "
        "ese orden, y también un enlace con ancho de banda."}},
      {"sent once",
       {"Lost datagrams are not resent. A lane does its own retransmission.",
        "Los datagramas perdidos no se reenvían. Un carril retransmite por su cuenta."}}};

  enum class Arrivals : std::uint8_t { poisson, periodic };
  enum class Sizes : std::uint8_t { constant, exponential };

  struct Config {
    Rate rate;
    Arrivals arrivals = Arrivals::poisson;
    Bytes size{1000};
    Sizes sizes = Sizes::constant;
    NodeSet to;
    Lane lane;
    SizedTransport transport = SizedTransport::by_size;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<BulkPort>;
  using Commands = List<BulkSend>;
  using Marks = List<BulkDelivered>;
  enum class Timer : std::uint8_t { next };
  static constexpr std::string_view timer_names[] = {"next"};
  static constexpr Measure measures[] = {
      {"delay",
       Unit::duration,
       {"time from sending to arrival", "tiempo desde el envío hasta la llegada"},
       "tiempo de envío"}};

  void on_start(Context<Bulk>& ctx) { arm_next(ctx); }
  void on_configured(Context<Bulk>& ctx);
  void on_timer(Context<Bulk>& ctx, Timer);
  void on_command(Context<Bulk>& ctx, const BulkSend& command);
  void on_message(Context<Bulk>& ctx, NodeId from, const BulkMessage& parcel);

  static void observe(Observed<Bulk>& o);
  static void badge(const Bulk& self, Badge& b);

 private:
  void arm_next(Context<Bulk>& ctx);
  void send(Context<Bulk>& ctx, NodeId to, std::uint32_t size, bool commanded);

  std::uint64_t sent_ = 0;
  std::uint64_t received_ = 0;
  Bytes bytes_sent_{0}, bytes_received_{0};
};

}  // namespace netsplit
