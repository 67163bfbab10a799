// What clients asked for and what they heard, for checkers of histories: JSON lines for Porcupine and one's
// own, EDN for Jepsen's. Sources: K. Kingsbury, Jepsen's histories; A. Athalye, Porcupine.

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/escape.hpp"
#include "sim/base/node_names.hpp"
#include "sim/base/operation_value.hpp"
#include "sim/trace/exports/export.hpp"
#include "sim/trace/json_object.hpp"

namespace netsplit {
namespace {

/// The end of an operation whose end nobody knows: later than all others, and small enough to add to.
constexpr std::int64_t kNever = std::int64_t{1} << 62U;

/// Follows the operations that began in the window, to whatever end.
class History : public Export {
 public:
  History(const TraceNames& names, OutputFile& file, const ExportOptions& options)
      : names_(names), file_(file), window_(options.window.value_or(TimeWindow{})) {}

  void on(const Record& r) final {
    if (r.kind != RecordKind::operation) return;
    const std::string outcome = names_.outcome(r);
    if (outcome == "invoke") {
      if (r.b == 0 && names_.subject(r) == "put" && value_of(r) == "0") zeros_.insert(r.a);
      if (!window_.has(r.time)) return;
      const Open begun{take_process(r.node), r.node, r.time, names_.subject(r), r.a, value_of(r)};
      invoked(begun);
      open_.emplace(r.about, begun);
      return;
    }
    const auto found = open_.find(r.about);
    if (found == open_.end() || outcome == "discard") return;
    const Open ended = std::move(found->second);
    open_.erase(found);
    // Who does not know how it ended is another client from then on: that one may still be at work.
    if (outcome != "info") free_[ended.client].push_back(ended.process);
    this->ended(ended, outcome, r.time, value_of(r));
  }

  void finish(SimTime) final {
    for (const auto& [id, open] : open_) never_ended(open);
  }

 protected:
  struct Open {
    /// One at a time: a client that asks for several things at once is several processes.
    std::uint32_t process = 0;
    NodeId client = kNobody;
    SimTime invoked;
    std::string operation;
    std::int64_t key = 0;
    /// As JSON.
    std::string value;
    bool reads() const { return operation == "get"; }
  };
  virtual void invoked(const Open& open) = 0;
  virtual void ended(const Open& open, const std::string& outcome, SimTime at, const std::string& value) = 0;
  virtual void never_ended(const Open& open) = 0;

  const TraceNames& names() const { return names_; }
  /// Whether a client has written 0 under this key. If none has, a read of 0 found nothing.
  bool has_zero(std::int64_t key) const { return zeros_.contains(key); }
  void write(std::string line) { file_.write(std::move(line) + "\n"); }

 private:
  std::uint32_t take_process(NodeId client) {
    std::vector<std::uint32_t>& free = free_[client];
    if (free.empty()) return processes_++;
    const std::uint32_t process = free.back();
    free.pop_back();
    return process;
  }

  std::string value_of(const Record& r) const {
    const auto* operation = static_cast<const OperationRecord*>(r.body);
    if (operation == nullptr || operation->carried == nullptr) return fmt::format("{}", r.b);
    std::string out;
    add_value(out, *operation->carried, names_);
    return out;
  }

  const TraceNames& names_;
  OutputFile& file_;
  TimeWindow window_;
  std::map<std::uint64_t, Open> open_;
  std::map<NodeId, std::vector<std::uint32_t>> free_;
  std::set<std::int64_t> zeros_;
  std::uint32_t processes_ = 0;
};

/// A line for each operation, when it is over. What failed did not happen.
class JsonHistory final : public History {
 public:
  using History::History;

 private:
  void invoked(const Open&) override {}
  void ended(const Open& open, const std::string& outcome, SimTime at, const std::string& value) override {
    if (outcome == "ok") write_operation(open, ns(at), value, open.reads() ? value : open.value);
    else if (outcome == "info") never_ended(open);
  }
  /// It may have happened, at any time. Of a read that says nothing.
  void never_ended(const Open& open) override {
    if (!open.reads()) write_operation(open, kNever, open.value, open.value);
  }
  void write_operation(const Open& open, std::int64_t at, const std::string& value,
                       const std::string& asked) {
    JsonObject line;
    line.number("client", open.process).text("node", names().node(open.client));
    line.number("call", ns(open.invoked)).number("return", at).text("op", open.operation);
    line.number("key", open.key);
    if (asked != value) line.json("asked", asked);
    write(line.json("value", value).close());
  }
};

/// Two lines an operation, as Jepsen's tests write them.
class EdnHistory final : public History {
 public:
  using History::History;

 private:
  void invoked(const Open& open) override { write_line(open, "invoke", open.invoked, asked(open)); }
  /// Knossos requires that an operation fails with the value that it began with.
  void ended(const Open& open, const std::string& outcome, SimTime at, const std::string& value) override {
    const bool is_unwritten = open.reads() && value == "0" && !has_zero(open.key);
    write_line(open, outcome, at, outcome != "ok" ? asked(open) : is_unwritten ? "nil" : value);
  }
  void never_ended(const Open&) override {}

  static std::string asked(const Open& open) { return open.reads() ? "nil" : open.value; }

  void write_line(const Open& open, std::string_view type, SimTime at, const std::string& value) {
    std::string node;
    add_quoted(node, names().node(open.client));
    write(fmt::format("{{:index {}, :time {}, :type :{}, :process {}, :f {}, :value [{} {}], :node {}}}",
                      lines_++, ns(at), type, open.process, keyword(open.operation), open.key, value, node));
  }
  /// Jepsen's checkers of registers look for these two.
  static std::string keyword(const std::string& operation) {
    if (operation == "get") return ":read";
    if (operation == "put") return ":write";
    return is_name(operation) ? ":" + operation : ":other";
  }

  std::uint64_t lines_ = 0;
};

}  // namespace

ExportFormat history_format() {
  return {
      "--history",
      "jsonl",
      {"write the requests of clients and the replies as JSON lines, or as EDN if FILE ends in .edn",
       "escribe las peticiones de los clientes y sus respuestas como líneas JSON, o como EDN si FILE acaba en .edn"},
      {"History of operations…", "Historial de operaciones…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        if (file.path().ends_with(".edn")) return std::make_unique<EdnHistory>(names, file, options);
        return std::make_unique<JsonHistory>(names, file, options);
      },
      FileKind::history};
}

}  // namespace netsplit
