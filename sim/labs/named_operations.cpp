#include "sim/labs/named_operations.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::labs {
namespace {

constexpr Text kNamedOperation{"Operation {0}: {1} ({2}).", "Operación {0}: {1} ({2})."};
constexpr Text kNamedOperationOnKey{"Operation {0}, key {3}: {1} ({2}).",
                                    "Operación {0}, clave {3}: {1} ({2})."};

constexpr Text kOtherOperations{"… {0} {0:line|lines} about other operations",
                                "… {0} {0:línea|líneas} de otras operaciones"};

/// One in so many main events is reserved for a fault, and as many for the changes of the keys.
constexpr std::size_t kReservedShare = 5;

}  // namespace

NamedOperations::NamedOperations(std::vector<ClientOperation> operations,
                                 const std::vector<ListedEvent>& events)
    : operations_(std::move(operations)) {
  for (const ListedEvent& event : events)
    for (const OperationLine& line : event.operation_lines)
      if (line.kind == OperationLine::Kind::proposes && event.message_of && names(*event.message_of))
        commands_.insert(line.command);
  for (const ListedEvent& event : events)
    if (!event.sender.empty() && has_line(event, OperationLine::Kind::begins_or_ends))
      last_server_ = event.sender;
}

bool NamedOperations::names(std::uint64_t operation) const {
  return std::ranges::contains(operations_, operation, &ClientOperation::number);
}

std::vector<UserText> NamedOperations::sentences() const {
  std::vector<UserText> all;
  for (const ClientOperation& one : operations_) {
    // If the keys differ, the words of each operation have its key.
    const bool has_one_key =
        std::ranges::count(operations_, one.key, &ClientOperation::key) == std::ssize(operations_);
    all.push_back(has_one_key ? say(kNamedOperationOnKey, one.number, one.says, one.span, one.key)
                              : say(kNamedOperation, one.number, one.says, one.span));
  }
  return all;
}

bool NamedOperations::is_own(const OperationLine& line) const {
  switch (line.kind) {
    case OperationLine::Kind::begins_or_ends:
    case OperationLine::Kind::sends: return names(line.operation);
    case OperationLine::Kind::proposes:
    case OperationLine::Kind::applies: break;
  }
  return commands_.contains(line.command);
}

bool NamedOperations::has_line(const ListedEvent& event, OperationLine::Kind kind) const {
  return std::ranges::any_of(event.operation_lines,
                             [&](const OperationLine& line) { return line.kind == kind && is_own(line); });
}

bool NamedOperations::is_concerned(const ListedEvent& event) const {
  return (event.message_of && names(*event.message_of)) ||
         std::ranges::any_of(event.operation_lines,
                             [this](const OperationLine& line) { return is_own(line); });
}

ListedEvent NamedOperations::without_others(ListedEvent event, Language language) const {
  if (operations_.empty()) return event;
  std::set<std::size_t> others;
  for (const OperationLine& line : std::exchange(event.operation_lines, {}))
    if (!is_own(line)) others.insert(line.line);
  for (auto line = others.rbegin(); line != others.rend(); ++line)
    event.lines.erase(event.lines.begin() + static_cast<std::ptrdiff_t>(*line));
  if (!others.empty())
    event.lines.insert(event.lines.begin() + static_cast<std::ptrdiff_t>(*others.begin()),
                       format(language, kOtherOperations, others.size()));
  return event;
}

bool NamedOperations::changes_key(const ListedEvent& event) const {
  return std::ranges::any_of(operations_, [&](const ClientOperation& one) {
    return std::ranges::contains(event.changed_keys, fmt::to_string(one.key));
  });
}

std::set<EventId> NamedOperations::handlers_in(const std::vector<ListedEvent>& events) const {
  std::set<EventId> handlers;
  for (const ListedEvent& event : events)
    if (!event.is_loss && event.event != kNoEvent &&
        ((event.message_of && names(*event.message_of)) || handlers.contains(event.origin)))
      handlers.insert(event.event);
  return handlers;
}

std::set<std::size_t> NamedOperations::main_events(const std::vector<ListedEvent>& events,
                                                   std::size_t most) const {
  std::set<std::size_t> chosen;
  const auto add_latest = [&](std::size_t up_to, const auto& is_wanted) {
    for (std::size_t e = events.size(); e-- > 0 && chosen.size() < std::min(up_to, most);)
      if (is_wanted(events[e])) chosen.insert(e);
  };
  const auto with_line = [this](OperationLine::Kind kind) {
    return [this, kind](const ListedEvent& event) { return has_line(event, kind); };
  };
  const std::set<EventId> handlers = handlers_in(events);
  const auto follows = [&](const ListedEvent& event) { return handlers.contains(event.origin); };
  const SimTime first = operations_.front().begin;
  const std::size_t reserved = most / kReservedShare;
  add_latest(most, with_line(OperationLine::Kind::begins_or_ends));
  add_latest(most - 2 * reserved, with_line(OperationLine::Kind::applies));
  add_latest(most - 2 * reserved,
             [this](const ListedEvent& event) { return !event.is_loss && is_concerned(event); });
  add_latest(chosen.size() + reserved,
             [](const ListedEvent& event) { return event.is_fault || event.is_repair; });
  add_latest(chosen.size() + reserved,
             [&](const ListedEvent& event) { return event.is_loss && follows(event); });
  add_latest(chosen.size() + reserved,
             [&](const ListedEvent& event) { return event.time >= first && changes_key(event); });
  add_latest(most, [this](const ListedEvent& event) { return is_concerned(event); });
  add_latest(most, [&](const ListedEvent& event) { return follows(event) && event.is_notable; });
  return chosen;
}

bool NamedOperations::arrive_in(const programs::WatchedEvent& event) const {
  if (operations_.empty()) return false;
  const Json line = json_or_text(event.line);
  if (const Json* const command = line.find("command"))
    return std::ranges::any_of(commands_,
                               [&](const std::string& own) { return json_or_text(own) == *command; });
  const Json* const operation = line.at("/body/operation");
  return operation != nullptr && operation->is_integer() &&
         names(static_cast<std::uint64_t>(operation->integer()));
}

}  // namespace netsplit::labs
