#include "sim/clusters/config/yaml_values.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <sstream>

#include "sim/base/say.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kBadYaml{"this is not valid YAML", "esto no es YAML válido"};
constexpr Text kBadYamlHint{"check the indentation and the quotes", "revise la sangría y las comillas"};
constexpr Text kYamlTooLarge{"this YAML has more than {} values, or more than {} levels",
                             "este YAML tiene más de {} valores o más de {} niveles"};

/// It builds no tree, so aliases cannot multiply the work.
class ValueCollector final : public YAML::EventHandler {
 public:
  explicit ValueCollector(const SourceFile& file) : file_(file) {}

  void OnDocumentStart(const YAML::Mark& mark) override { count(mark); }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t) override { add(mark, ""); }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t) override { add(mark, ""); }
  void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t,
                const std::string& text) override {
    add(mark, text);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t,
                       YAML::EmitterStyle::value) override {
    open(mark, Expects::item);
  }
  void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t,
                  YAML::EmitterStyle::value) override {
    open(mark, Expects::key);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapEnd() override { close(); }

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

  static std::uint32_t line_of(const YAML::Mark& mark) { return static_cast<std::uint32_t>(mark.line + 1); }

  void count(const YAML::Mark& mark) {
    // A value has a key too.
    if (++events_ > 2 * kMostAssignments || levels_.size() > kDeepestNesting)
      refuse_at({file_.path, line_of(mark)}, say(kYamlTooLarge, kMostAssignments, kDeepestNesting));
  }

  void open(const YAML::Mark& mark, Expects expects) {
    count(mark);
    levels_.push_back({expects, levels_.back().path_of_value(), levels_.back().key});
  }

  void close() {
    levels_.pop_back();
    levels_.back().advance();
  }

  void add(const YAML::Mark& mark, const std::string& text) {
    count(mark);
    Level& level = levels_.back();
    if (level.expects == Expects::key) {
      level.key = text.substr(0, kLongestYamlPath);
    } else if (!text.empty()) {
      if (level.key == "name") level.name = text.substr(0, kLongestYamlPath);
      const auto at = static_cast<std::size_t>(mark.pos);
      const bool is_block = at < file_.text.size() && (file_.text[at] == '|' || file_.text[at] == '>');
      values.push_back({level.path_of_value(),
                        level.key == "value" && !level.name.empty() ? level.name : level.key, text,
                        line_of(mark) + (is_block ? 1U : 0U)});
    }
    level.advance();
  }

  const SourceFile& file_;
  std::vector<Level> levels_ = std::vector<Level>(1);
  std::size_t events_ = 0;
};

}  // namespace

std::vector<YamlValue> read_yaml(const SourceFile& file) try {
  std::istringstream text(file.text);
  YAML::Parser parser(text);
  ValueCollector collector(file);
  while (parser.HandleNextDocument(collector)) {
  }
  return std::move(collector.values);
} catch (const YAML::Exception& error) {
  // Its message may quote a secret.
  refuse_at({file.path, static_cast<std::uint32_t>(error.mark.line + 1)}, say(kBadYaml), say(kBadYamlHint));
}

}  // namespace netsplit::config
