#include "sim/protocols/bulk/bulk.hpp"

#include <algorithm>

#include "sim/base/math.hpp"
#include "sim/protocols/services/arrivals.hpp"

namespace netsplit {

static_assert(Protocol<Bulk>);

namespace {

constexpr std::string_view kArrivals[] = {"poisson", "periodic"};
constexpr std::string_view kSizes[] = {"constant", "exponential"};

/// An exponential size with that mean, to the nearest byte, of at least one.
std::uint32_t exponential_size(std::int64_t mean, double unit) {
  const double bytes = -math::log(unit) * static_cast<double>(mean) + 0.5;
  return static_cast<std::uint32_t>(std::clamp(bytes, 1.0, static_cast<double>(kLargestParcel)));
}

}  // namespace

void Bulk::Config::fields(Fields<Config>& f) {
  f("rate", &Config::rate,
    {"mean rate of background messages; default: none",
     "tasa media de mensajes de fondo; por defecto, ninguno"})
      .restarts("next");
  f.word("arrivals", &Config::arrivals, kArrivals,
         {"when messages are sent: at random times or at regular intervals",
          "cuándo se envían los mensajes: en instantes aleatorios o a intervalos regulares"})
      .restarts("next")
      .compared();
  f("size", &Config::size, {"mean message size in bytes", "tamaño medio de un mensaje, en bytes"})
      .at_least(1)
      .at_most(kLargestParcel);
  f.word("sizes", &Config::sizes, kSizes,
         {"size distribution: constant, or exponential with that mean",
          "distribución del tamaño: constante, o exponencial con esa media"});
  f("to", &Config::to,
    {"the recipients; each message goes to one of them at random",
     "los destinatarios; cada mensaje va a uno de ellos al azar"})
      .synonyms("target, targets, destination")
      .names_peers();
  f("lane", &Config::lane,
    {"the lane for all messages; default: see transport",
     "el carril de todos los mensajes; por defecto, véase transport"});
  f.word("transport", &Config::transport, kSizedTransports, kSizedTransportHelp);
}

void Bulk::on_configured(Context<Bulk>& ctx) {
  ctx.disarm(Timer::next);
  arm_next(ctx);
}

void Bulk::arm_next(Context<Bulk>& ctx) {
  const Config& config = ctx.config();
  if (config.to.empty()) return;
  arm_arrival(ctx, Timer::next, config.rate,
              config.arrivals == Arrivals::periodic ? Pauses::equal : Pauses::exponential);
}

void Bulk::on_timer(Context<Bulk>& ctx, Timer) {
  arm_next(ctx);
  const Config& config = ctx.config();
  const std::size_t n = config.to.size();
  const NodeId to = config.to[n == 1 ? 0 : static_cast<std::size_t>(ctx.random().below(n))];
  const std::uint32_t size = config.sizes == Sizes::constant
                                 ? static_cast<std::uint32_t>(config.size.count)
                                 : exponential_size(config.size.count, ctx.random().unit());
  send(ctx, to, size, false);
}

void Bulk::on_command(Context<Bulk>& ctx, const BulkSend& command) {
  send(ctx, command.to, static_cast<std::uint32_t>(command.size.count), true);
}

void Bulk::send(Context<Bulk>& ctx, NodeId to, std::uint32_t size, bool commanded) {
  ++sent_;
  bytes_sent_.count += size;
  const Config& config = ctx.config();
  ctx.send(to, BulkMessage{ctx.now(), size, commanded},
           config.lane.none() ? lane_for(config.transport) : config.lane);
}

void Bulk::on_message(Context<Bulk>& ctx, NodeId from, const BulkMessage& parcel) {
  ++received_;
  bytes_received_.count += parcel.size;
  const Duration took = ctx.now() - parcel.sent;
  ctx.measure(0, took);
  if (parcel.commanded) ctx.mark(BulkDelivered{Bytes{parcel.size}, from, took});
}

void Bulk::badge(const Bulk& self, Badge& b) {
  if (self.sent_ > 0) b.count({"sent", "enviado"}, Value::quantity(Unit::bytes, self.bytes_sent_.count));
  if (self.received_ > 0)
    b.count({"received", "recibido"}, Value::quantity(Unit::bytes, self.bytes_received_.count));
}

void Bulk::observe(Observed<Bulk>& o) {
  o.number("sent", [](const Bulk& b) { return b.sent_; }, {"messages sent", "mensajes enviados"});
  o.number("received", [](const Bulk& b) { return b.received_; },
           {"messages received", "mensajes recibidos"});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo bulk() { return describe<Bulk>(); }
}  // namespace netsplit::protocols
