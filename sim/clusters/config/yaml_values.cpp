#include "sim/clusters/config/yaml_values.hpp"

#include "sim/base/say.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kBadYaml{"this is not valid YAML", "esto no es YAML válido"};
constexpr Text kBadYamlHint{"check the indentation and the quotes", "revise la sangría y las comillas"};
constexpr Text kYamlTooLarge{"this YAML has more than {} values, or more than {} levels",
                             "este YAML tiene más de {} valores o más de {} niveles"};

/// It builds no tree, so aliases cannot multiply the work.
class ValueCollector {
 public:
  explicit ValueCollector(const SourceFile& file) : file_(file) {}

  void take(const YamlEvent& event) {
    if (event.kind == YamlEvent::Kind::end) return close();
    // A value has a key too.
    if (++events_ > 2 * kMostAssignments || levels_.size() > kDeepestNesting)
      refuse_at({file_.path, event.line}, say(kYamlTooLarge, kMostAssignments, kDeepestNesting));
    if (event.kind == YamlEvent::Kind::scalar) return add(event.line, event.text);
    levels_.push_back({event.kind == YamlEvent::Kind::mapping ? Expects::key : Expects::item,
                       levels_.back().path_of_value(), levels_.back().key});
  }

  std::vector<YamlValue> values;

 private:
  static constexpr std::size_t kLongestYamlPath = 300;

  enum class Expects : std::uint8_t { item, key, value };
  struct Level {
    Expects expects = Expects::item;
    /// `name` is the value of the key "name".
    std::string path, key, name;

    std::string path_of_value() const {
      return (expects == Expects::item ? path : path + "." + key).substr(0, kLongestYamlPath);
    }
    void advance() {
      if (expects != Expects::item) expects = expects == Expects::key ? Expects::value : Expects::key;
    }
  };

  void close() {
    levels_.pop_back();
    levels_.back().advance();
  }

  void add(std::uint32_t line, const std::string& text) {
    Level& level = levels_.back();
    if (level.expects == Expects::key) {
      level.key = text.substr(0, kLongestYamlPath);
    } else if (!text.empty()) {
      if (level.key == "name") level.name = text.substr(0, kLongestYamlPath);
      values.push_back({level.path_of_value(),
                        level.key == "value" && !level.name.empty() ? level.name : level.key, text, line});
    }
    level.advance();
  }

  const SourceFile& file_;
  std::vector<Level> levels_ = std::vector<Level>(1);
  std::size_t events_ = 0;
};

}  // namespace

std::vector<YamlValue> read_yaml(const SourceFile& file) {
  ValueCollector collector(file);
  if (const auto line = parse_yaml(file.text, [&](const YamlEvent& event) { collector.take(event); }))
    refuse_at({file.path, *line}, say(kBadYaml), say(kBadYamlHint));
  return std::move(collector.values);
}

}  // namespace netsplit::config
