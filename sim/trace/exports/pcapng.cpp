// Every message as a packet, for Wireshark and its kin. Format: M. Tüxen, F. Risso, J. Bongertz, G. Combs,
// G. Harris, E. Chaudron & M. Richardson, PCAP Next Generation Capture File Format, IETF draft.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <utility>

#include "sim/trace/exports/export.hpp"
#include "sim/trace/json_object.hpp"

namespace netsplit {
namespace {

/// 2000-01-01, in Unix time: tools take 0 for "no time at all".
constexpr std::uint64_t kYear2000 = 946'684'800'000'000'000;  // nanoseconds
constexpr std::uint16_t kRawIp = 101;                         // LINKTYPE_RAW: no Ethernet to invent
constexpr std::uint16_t kFirstPort = 4000;
constexpr std::size_t kHeaders = 28, kMostBytes = 65'535;  // of IPv4 and UDP; of a packet
constexpr std::size_t kNamesInBlock = 1000;
/// A message that is under way for longer than these take to follow it is written without its end.
constexpr std::size_t kMostUnderWay = 100'000;

enum BlockType : std::uint32_t { interface = 1, names = 4, packet = 6, section = 0x0A0D0D0A };
enum OptionCode : std::uint8_t { end = 0, comment = 1, interface_name = 2, application = 4, resolution = 9 };

void add_little(std::string& out, std::uint64_t value, int bytes) {
  for (; bytes > 0; --bytes, value >>= 8U) out += static_cast<char>(value & 0xffU);
}
void add_big(std::string& out, std::uint64_t value, int bytes) {
  while (bytes-- > 0) out += static_cast<char>((value >> (8U * static_cast<unsigned>(bytes))) & 0xffU);
}

/// Options and records of names are built alike: a code, a length, and the value up to a multiple of 4.
void add_option(std::string& out, std::uint16_t code, std::string_view value) {
  value = value.substr(0, kMostBytes);
  add_little(out, code, 2);
  add_little(out, value.size(), 2);
  out += value;
  out.append((4 - value.size() % 4) % 4, '\0');
}

std::string block(BlockType type, std::string_view body) {
  std::string out;
  out.reserve(body.size() + 12);
  for (const std::uint64_t part : {std::uint64_t{type}, std::uint64_t{body.size() + 12}})
    add_little(out, part, 4);
  out += body;
  add_little(out, body.size() + 12, 4);
  return out;
}

/// 10.0.0.1 and onwards, for 15 million nodes.
std::uint32_t address_of(NodeId node) {
  constexpr std::uint32_t kInByte = 250;
  const std::uint32_t n = node.value;
  return 10U << 24U | n / kInByte / kInByte << 16U | n / kInByte % kInByte << 8U | (n % kInByte + 1);
}

/// Of an IPv4 header (RFC 1071).
std::uint16_t checksum(std::string_view header) {
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < header.size(); i += 2)
    sum += static_cast<std::uint32_t>(static_cast<unsigned char>(header[i])) << 8U |
           static_cast<unsigned char>(header[i + 1]);
  while (sum > 0xffffU) sum = (sum >> 16U) + (sum & 0xffffU);
  return static_cast<std::uint16_t>(~sum);
}

class Pcapng final : public Export {
 public:
  Pcapng(const TraceNames& names, OutputFile& file, const ExportOptions& options)
      : names_(names), file_(file), window_(options.window.value_or(TimeWindow{})) {
    std::string ports;
    for (const std::string& port : options.ports) {
      const auto number = static_cast<std::uint16_t>(kFirstPort + ports_.size());
      ports_.emplace(port, number);
      ports += fmt::format("\n{} {}", number, port);
    }
    write_head(options, ports);
  }

  void on(const Record& r) override {
    switch (r.kind) {
      case RecordKind::sent:
      case RecordKind::duplicated:
        if (window_.has(r.time)) add(r);
        break;
      case RecordKind::released: renumber(EventId{static_cast<std::uint64_t>(r.a)}, r.event); break;
      case RecordKind::delivered:
      case RecordKind::dropped: settle(r); break;
      default: break;
    }
  }

  void finish(SimTime) override {
    while (!under_way_.empty()) write_first();
  }

 private:
  struct Packet {
    EventId event;
    SimTime sent;
    std::string data;
    std::size_t length = 0;
    std::string fate;
    bool is_lost = false;
  };

  void write_head(const ExportOptions& options, const std::string& ports) {
    std::string body;
    add_little(body, 0x1A2B3C4D, 4);
    add_little(body, 1, 2);
    add_little(body, 0, 2);
    add_little(body, ~std::uint64_t{0}, 8);  // the section's length: not known yet
    add_option(body, application, options.program);
    add_option(body, comment, options.run + ports);
    add_option(body, end, {});
    file_.write(block(section, body));
    for (const std::string_view name : {"network", "lost"}) {
      body.clear();
      add_little(body, kRawIp, 2);
      add_little(body, 0, 6);
      add_option(body, interface_name, name);
      add_option(body, resolution, "\x09");  // nanoseconds
      add_option(body, end, {});
      file_.write(block(interface, body));
    }
    for (std::uint32_t first = 0; first < names_.node_count(); first += kNamesInBlock) {
      body.clear();
      for (std::uint32_t n = first; n < std::min<std::size_t>(first + kNamesInBlock, names_.node_count());
           ++n) {
        std::string record;
        add_big(record, address_of(NodeId{n}), 4);
        const std::string name = names_.node(NodeId{n});
        add_option(body, 1, record + name.substr(0, name.find('\0')) + '\0');
      }
      add_option(body, end, {});
      file_.write(block(BlockType::names, body));
    }
  }

  std::string payload_of(const Record& r, const std::string& port, bool with_body) const {
    JsonObject data;
    data.text("message", names_.subject(r)).text("layer", names_.layer(r.layer)).text("port", port);
    data.id("event", r.event.value).id("cause", r.cause.value);
    if (r.kind == RecordKind::sent) data.number("bytes", r.b);
    if (with_body) data.fields("body", names_.fields(r), names_);
    return data.close();
  }

  void add(const Record& r) {
    if (under_way_.size() >= kMostUnderWay) write_first();
    const std::string port = names_.port(r);
    std::string payload = payload_of(r, port, true);
    if (payload.size() + kHeaders > kMostBytes) payload = payload_of(r, port, false);
    const auto simulated =
        static_cast<std::size_t>(r.kind == RecordKind::sent ? std::max<std::int64_t>(r.b, 0) : 0);
    const std::size_t length = std::min(kHeaders + std::max(payload.size(), simulated), kMostBytes);
    const auto number = ports_.find(port);
    const std::uint64_t udp = number == ports_.end() ? 0 : number->second;

    std::string data;
    data.reserve(kHeaders + payload.size());
    add_big(data, 0x4500, 2);
    add_big(data, length, 2);
    add_big(data, r.event.value & 0xffffU, 2);
    add_big(data, 0x4000'4011'0000, 6);  // not in fragments, 64 hops at most, UDP, the checksum's place
    add_big(data, address_of(r.node), 4);
    add_big(data, address_of(r.other), 4);
    const std::uint16_t sum = checksum(data);
    data[10] = static_cast<char>(sum >> 8U);
    data[11] = static_cast<char>(sum & 0xffU);
    for (const std::uint64_t part : {udp, udp, static_cast<std::uint64_t>(length - 20), std::uint64_t{0}})
      add_big(data, part, 2);
    data += payload;
    places_.emplace(r.event.value, written_ + under_way_.size());
    under_way_.push_back({r.event, r.time, std::move(data), length, {}});
  }

  /// Null of a message that was sent outside the window.
  Packet* find(EventId event) {
    const auto place = places_.find(event.value);
    return place == places_.end() ? nullptr : &under_way_[place->second - written_];
  }

  void renumber(EventId was, EventId is) {
    Packet* packet = find(was);
    if (packet == nullptr) return;
    packet->event = is;
    places_.emplace(is.value, places_.at(was.value));
    places_.erase(was.value);
  }

  void settle(const Record& r) {
    Packet* packet = find(r.event);
    if (packet == nullptr) return;
    packet->is_lost = r.kind == RecordKind::dropped;
    if (packet->is_lost) {
      packet->fate = fmt::format("dropped: {}", name_of(r.drop));
      if (r.fault != kNoFault) packet->fate += fmt::format(" ({})", names_.fault(r.fault));
    } else {
      packet->fate =
          fmt::format("delivered after {:.3f} ms", static_cast<double>(ns(r.time - packet->sent)) / 1e6);
    }
    while (!under_way_.empty() && !under_way_.front().fate.empty()) write_first();
  }

  void write_first() {
    const Packet& packet = under_way_.front();
    const std::uint64_t time = kYear2000 + static_cast<std::uint64_t>(ns(packet.sent));
    std::string body;
    body.reserve(packet.data.size() + packet.fate.size() + 40);
    for (const std::uint64_t part : {std::uint64_t{packet.is_lost}, time >> 32U, time & 0xffffffffU,
                                     std::uint64_t{packet.data.size()}, std::uint64_t{packet.length}})
      add_little(body, part, 4);
    body += packet.data;
    body.append((4 - packet.data.size() % 4) % 4, '\0');
    add_option(body, comment, packet.fate.empty() ? "under way" : packet.fate);
    add_option(body, end, {});
    file_.write(block(BlockType::packet, body));
    places_.erase(packet.event.value);
    under_way_.pop_front();
    ++written_;
  }

  const TraceNames& names_;
  OutputFile& file_;
  TimeWindow window_;
  std::map<std::string, std::uint16_t> ports_;
  /// In the order in which they were sent: one whose end is not known keeps back those behind it.
  std::deque<Packet> under_way_;
  /// How many went before the first of these, and which one a message is, counted from the first ever.
  std::uint64_t written_ = 0;
  std::map<std::uint64_t, std::uint64_t> places_;
};

}  // namespace

ExportFormat pcapng_format() {
  return {
      "--pcapng",
      "pcapng",
      {"write every message as a packet, for Wireshark",
       "escribe cada mensaje como un paquete, para Wireshark"},
      {"Messages for Wireshark…", "Mensajes para Wireshark…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        return std::make_unique<Pcapng>(names, file, options);
      },
      FileKind::pcapng};
}

}  // namespace netsplit
