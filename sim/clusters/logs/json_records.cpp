// Finds the records in JSON of any size. Only the open records are in memory.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/clusters/logs/records.hpp"

namespace netsplit::logs {
namespace {

struct JsonBytes {
  std::string_view block;
  const Blocks& rest;
  std::uint64_t line = 1;
  /// The bytes that the parser has taken since its last token.
  std::size_t in_token = 0;

  bool is_at_end() {
    if (block.empty() && rest) block = rest();
    return block.empty();
  }
  void advance() {
    line += block.front() == '\n' ? 1U : 0U;
    ++in_token;
    block.remove_prefix(1);
  }
};

/// It ends early in a token that is too long.
struct JsonByteIterator {
  // NOLINTBEGIN(readability-identifier-naming): std::iterator_traits requires these names.
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;
  // NOLINTEND(readability-identifier-naming)

  JsonBytes* bytes = nullptr;

  /// Known messages are ASCII. Other bytes need not be valid UTF-8.
  char operator*() const {
    return static_cast<unsigned char>(bytes->block.front()) < 0x80 ? bytes->block.front() : ' ';
  }
  JsonByteIterator& operator++() {
    bytes->advance();
    return *this;
  }
  bool operator==(const JsonByteIterator& /*end*/) const {
    return bytes->is_at_end() || bytes->in_token > kLongestRecord;
  }
};

class RecordFinder final : public nlohmann::json_sax<nlohmann::json> {
 public:
  RecordFinder(JsonBytes& bytes, const RecordSink& sink) : bytes_(bytes), sink_(sink) {}

  bool null() override { return true; }
  bool boolean(bool /*value*/) override { return true; }
  bool binary(binary_t& /*value*/) override { return true; }
  bool number_integer(number_integer_t /*value*/) override { return true; }
  bool number_unsigned(number_unsigned_t value) override {
    // journalctl writes a message with colours as an array of bytes.
    if (!levels_.empty() && levels_.back().is_array && value < 0x80 && characters_.size() < kLongestRecord)
      characters_ += static_cast<char>(value);
    return add(fmt::to_string(value), true);
  }
  bool number_float(number_float_t /*value*/, const string_t& text) override { return add(text, true); }
  bool string(string_t& value) override { return add(value, false); }
  bool start_object(std::size_t /*size*/) override { return open(false); }
  bool start_array(std::size_t /*size*/) override { return open(true); }
  bool end_object() override { return close(); }
  bool end_array() override { return close(); }
  bool key(string_t& name) override {
    constexpr std::size_t kLongestKey = 100;
    bytes_.in_token = 0;
    path_.resize(levels_.back().path_size);
    if (!path_.empty()) path_ += '.';
    path_.append(name, 0, kLongestKey);
    return true;
  }
  bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                   const nlohmann::json::exception& /*error*/) override {
    return false;
  }

 private:
  struct Level {
    std::size_t path_size = 0, values = 0;
    bool is_array = false, is_record = false;
  };

  bool add(std::string_view value, bool is_number) {
    bytes_.in_token = 0;
    if (levels_.empty()) return true;
    Level& level = levels_.back();
    // CloudWatch Insights and OpenTelemetry write each field as an object with its name and its value.
    if (!field_.empty() && records_.size() > 1) {
      records_[records_.size() - 2].offer(role_of(std::exchange(field_, {})), value);
      return true;
    }
    if (level.is_record && (path_.ends_with("results.field") || path_.ends_with("attributes.key")))
      field_ = value;
    // Loki writes [time, line].
    const bool is_pair = level.is_array && level.is_record && levels_.size() > 1;
    const FieldRole role =
        is_pair ? FieldRole{level.values++ == 0 ? Part::time : Part::text, 1} : role_of(path_);
    if (!is_number || role.part == Part::time || role.part == Part::date) records_.back().offer(role, value);
    return true;
  }

  bool open(bool is_array) {
    constexpr std::size_t kDeepest = 24;
    levels_.push_back({path_.size(), 0, is_array, levels_.empty() || levels_.back().is_array});
    if (levels_.back().is_record) records_.emplace_back().line = bytes_.line;
    return levels_.size() <= kDeepest;
  }

  bool close() {
    if (!characters_.empty() && role_of(path_).part == Part::text)
      records_.back().offer(role_of(path_), characters_);
    characters_.clear();
    field_.clear();
    if (levels_.back().is_record) {
      LogRecord record = std::move(records_.back());
      records_.pop_back();
      const bool is_entry = !record[Part::text].empty() || !record[Part::time].empty();
      for (auto outer = records_.rbegin(); outer != records_.rend(); ++outer) record.inherit(*outer);
      if (is_entry) sink_(record);
    }
    path_.resize(levels_.back().path_size);
    levels_.pop_back();
    return true;
  }

  JsonBytes& bytes_;
  const RecordSink& sink_;
  std::string path_, field_, characters_;
  std::vector<Level> levels_;
  std::vector<LogRecord> records_;
};

}  // namespace

std::optional<JsonError> read_json_records(std::string_view head, const Blocks& rest,
                                           const RecordSink& sink) {
  JsonBytes bytes{head, rest};
  std::optional<JsonError> first_error;
  std::uint64_t skipped_line = 0;
  while (!bytes.is_at_end()) {
    if (kCommentSigns.contains(bytes.block.front())) skipped_line = bytes.line;
    if (bytes.line == skipped_line || std::string_view(" \t\r\n,").contains(bytes.block.front())) {
      bytes.advance();
      continue;
    }
    bytes.in_token = 0;
    RecordFinder finder(bytes, sink);
    if (nlohmann::json::sax_parse(JsonByteIterator{&bytes}, JsonByteIterator{&bytes}, &finder,
                                  nlohmann::json::input_format_t::json, false))
      continue;
    skipped_line = bytes.line;
    if (!first_error) first_error = {skipped_line, bytes.in_token > kLongestRecord};
  }
  return first_error;
}

}  // namespace netsplit::logs
