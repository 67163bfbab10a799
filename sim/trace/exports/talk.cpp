// Who talked to whom and how much, as a graph: GraphML for networkx, Gephi, yEd and netsplit itself, DOT for
// Graphviz.

#include <fmt/format.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/escape.hpp"
#include "sim/trace/exports/export.hpp"

namespace netsplit {
namespace {

/// Memory for each pair of nodes that talked.
class Talk : public Export {
 public:
  Talk(const TraceNames& names, OutputFile& file, const ExportOptions& options)
      : names_(names), file_(file), run_(options.run), window_(options.window.value_or(TimeWindow{})) {}

  void on(const Record& r) final {
    if (!window_.has(r.time)) return;
    if (r.kind == RecordKind::sent) {
      Line& line = line_of(r.node, r.other);
      ++line.messages;
      line.bytes += r.b;
      line.add_delay(r.a);
    } else if (r.kind == RecordKind::delivered) {
      line_of(r.other, r.node).add_delay(r.a);
    } else if (r.kind == RecordKind::dropped) {
      ++line_of(r.other, r.node).lost;
    }
  }

  void finish(SimTime) final {
    begin(run_);
    for (std::uint32_t n = 0; n < names_.node_count(); ++n) add(names_.node(NodeId{n}));
    for (const auto& [pair, line] : lines_)
      add(names_.node(NodeId{static_cast<std::uint32_t>(pair >> 32U)}),
          names_.node(NodeId{static_cast<std::uint32_t>(pair)}), line);
    end();
  }

 protected:
  struct Line {
    std::int64_t messages = 0, lost = 0, bytes = 0;
    /// As links drew it, or as it was measured over several: each message knows one of them.
    std::int64_t timed = 0;
    double delays = 0;  // milliseconds
    void add_delay(std::int64_t ns) {
      if (ns == 0) return;
      ++timed;
      delays += static_cast<double>(ns) / 1e6;
    }
    double delay() const { return delays / static_cast<double>(timed); }
  };
  virtual void begin(const std::string& run) = 0;
  virtual void add(const std::string& node) = 0;
  virtual void add(const std::string& from, const std::string& to, const Line& line) = 0;
  virtual void end() = 0;
  void write(std::string_view text) { file_.write(text); }

 private:
  Line& line_of(NodeId from, NodeId to) { return lines_[std::uint64_t{from.value} << 32U | to.value]; }

  const TraceNames& names_;
  OutputFile& file_;
  std::string run_;
  TimeWindow window_;
  std::map<std::uint64_t, Line> lines_;
};

class GraphmlTalk final : public Talk {
 public:
  using Talk::Talk;

 private:
  void begin(const std::string& run) override {
    write(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<graphml xmlns=\"http://graphml.graphdrawing.org/xmlns\">\n");
    write("  <key id=\"run\" for=\"graph\" attr.name=\"run\" attr.type=\"string\"/>\n");
    for (const char* name : {"messages", "lost", "bytes"})
      write(fmt::format("  <key id=\"{0}\" for=\"edge\" attr.name=\"{0}\" attr.type=\"long\"/>\n", name));
    write("  <key id=\"delay_ms\" for=\"edge\" attr.name=\"delay_ms\" attr.type=\"double\"/>\n");
    write("  <graph edgedefault=\"directed\">\n");
    write(fmt::format("    <data key=\"run\">{}</data>\n", xml_escaped(run)));
  }
  void add(const std::string& node) override {
    write(fmt::format("    <node id=\"{}\"/>\n", xml_escaped(node)));
  }
  void add(const std::string& from, const std::string& to, const Line& line) override {
    write(fmt::format(
        "    <edge source=\"{}\" target=\"{}\"><data key=\"messages\">{}</data><data key=\"lost\">{}</data>"
        "<data key=\"bytes\">{}</data>",
        xml_escaped(from), xml_escaped(to), line.messages, line.lost, line.bytes));
    if (line.timed > 0) write(fmt::format("<data key=\"delay_ms\">{:.6f}</data>", line.delay()));
    write("</edge>\n");
  }
  void end() override { write("  </graph>\n</graphml>\n"); }
};

class DotTalk final : public Talk {
 public:
  using Talk::Talk;

 private:
  /// A label in quotation marks: Graphviz reads \N and &lt; in it too.
  static std::string quoted(std::string_view text) {
    std::string out = "\"";
    for (const char c : one_line(text)) {
      if (c == '&') {
        out += "&amp;";
        continue;
      }
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
    return out + '"';
  }

  void begin(const std::string& run) override {
    write(fmt::format("digraph netsplit {{\n  label={};\n  node [shape=circle];\n", quoted(run)));
  }
  void add(const std::string& node) override { write(fmt::format("  {};\n", quoted(node))); }
  void add(const std::string& from, const std::string& to, const Line& line) override {
    write(fmt::format("  {} -> {} [label=\"{}", quoted(from), quoted(to), line.messages));
    write(line.lost > 0 ? fmt::format("\\n{} lost\", color=red];\n", line.lost) : "\"];\n");
  }
  void end() override { write("}\n"); }
};

}  // namespace

ExportFormat graphml_format() {
  return {
      "--graphml",
      "graphml",
      {"write a graph of the nodes that exchanged messages, for networkx, Gephi and yEd",
       "escribe un grafo de los nodos que se enviaron mensajes, para networkx, Gephi y yEd"},
      {"Who talked to whom: GraphML…", "Quién habló con quién: GraphML…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        return std::make_unique<GraphmlTalk>(names, file, options);
      },
      FileKind::graphml};
}

ExportFormat dot_format() {
  return {
      "--dot",
      "dot",
      {"the same for Graphviz", "lo mismo para Graphviz"},
      {"Who talked to whom: Graphviz…", "Quién habló con quién: Graphviz…"},
      [](const TraceNames& names, OutputFile& file, const ExportOptions& options) -> std::unique_ptr<Export> {
        return std::make_unique<DotTalk>(names, file, options);
      },
      FileKind::dot};
}

}  // namespace netsplit
