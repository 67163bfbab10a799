#pragma once
// Recognises the messages of Akka, Pekko, Akka.NET, Erlang and RabbitMQ by their key words.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/logs/event.hpp"

namespace netsplit::logs {

struct KeyWords {
  /// Position in the table of messages, and offset in the line.
  std::size_t message = 0, at = 0;
};

/// Searches for all key words in one pass. It looks only at every eighth offset of a line.
class KeyWordSearch {
 public:
  KeyWordSearch();
  std::optional<KeyWords> find(std::string_view line) const;

 private:
  /// Four bytes of a message's key words, with their offset. `may_match_` has the hashes of these bytes.
  std::multimap<std::uint32_t, KeyWords> parts_;
  std::vector<std::uint8_t> may_match_;
};

/// Turns lines into events, and adds the nodes that they name to the logs.
class MessageReader {
 public:
  /// The logs must outlive it.
  explicit MessageReader(Logs& logs) : logs_(logs) {}

  /// Returns the node that names itself as the writer, or kNobody.
  NodeId writer_of(std::string_view line, const KeyWords& words);
  /// The event has no time, place and writer yet. Nothing if the line only resembles a message.
  std::optional<Event> read(std::string_view line, const KeyWords& words);

 private:
  struct Mention {
    NodeId node;
    /// The text from the end of the address to the next one.
    std::string_view rest;
  };
  NodeId node_at(std::string_view address);
  std::vector<Mention> mentions(std::string_view text, bool of_erlang, std::size_t most = ~std::size_t{0});
  void read_view(std::string_view text, Event& event);
  void read_details(std::string_view text, Event& event);

  Logs& logs_;
  std::map<std::string, NodeId, std::less<>> numbers_;
};

}  // namespace netsplit::logs
