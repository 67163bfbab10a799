// Repeats a run, and puts the selected steps into words.

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/sequence/steps.hpp"
#include "sim/story/inspect.hpp"
#include "sim/words/drop_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::sequence {
namespace {

constexpr Text kRunAndSeed{"{} · seed {}", "{} · semilla {}"}, kNodeStarts{"{} starts", "{} arranca"},
    kLostTo{"to {}: {}", "para «{}»: {}"}, kNodeResumes{"{} resumes", "{} se reanuda"},
    kNetworkCopy{"a copy made by the network", "una copia hecha por la red"},
    kInTransit{"in transit to the end: {}", "en camino hasta el final: {}"},
    kNodeExits{"{} shuts down", "{} se apaga"}, kSeveral{"{} × {}", "{} × {}"},
    kFieldChange{"{} {} → {}", "{} {} → {}"}, kFieldSet{"{} → {}", "{} → {}"},
    kOwnMessage{"own {}: {}", "{} a sí mismo: {}"},
    kFoldedMessages{"folded: {0} {0:message|messages}", "{0} {0:mensaje omitido|mensajes omitidos}"},
    kNoMessages{"no messages", "sin mensajes"};
constexpr Text kDigestSame{"same", "igual"}, kDigestDiffers{"differs", "distinto"};
/// By Outcome.
constexpr Text kOperationEnds[] = {{"“{}” begins", "«{}» empieza"},
                                   {"“{}” succeeds", "«{}» termina bien"},
                                   {"“{}” fails", "«{}» falla"},
                                   {"“{}” ends unconfirmed", "«{}» queda sin confirmar"},
                                   {"“{}” is discarded", "«{}» se descarta"}};
constexpr std::size_t kMostBodyFields = 3, kLongestValue = 16, kMostHeldValues = 3;

bool is_blank(const Value& value) {
  return value.type == ValueType::word ? value.word.empty()
                                       : value.type == ValueType::nodes && value.nodes.empty();
}

/// A program's tuple or list is a word with JSON in it.
bool carries(const std::vector<TraceField>& fields, const Value& value) {
  return value.type == ValueType::word && std::ranges::any_of(fields, [&](const TraceField& field) {
           return field.value.word == value.word || field.value.word.contains('"' + value.word + '"');
         });
}

bool lacks_lifeline(NodeId node, const Focus& focus) {
  return node != kNobody && !focus.lifelines.empty() && !contains(focus.lifelines, node);
}

/// A message from a node without a lifeline keeps its row only if it leads to a mark.
Selection rows_of_lifelines(const StepLog& log, const Focus& focus) {
  Selection selection = select_rows(log, focus);
  std::set<Number> marked;
  for (const Noted& noted : log.all())
    if (noted.record.kind == RecordKind::mark) marked.insert(noted.step);
  std::erase_if(selection, [&](const auto& row) {
    const Record& r = log.at(row.first)->record;
    const bool is_message = r.kind == RecordKind::delivered || r.kind == RecordKind::dropped;
    return lacks_lifeline(r.node, focus) ||
           (is_message && lacks_lifeline(r.other, focus) && !marked.contains(row.first));
  });
  return selection;
}

class RowWriter final : private Observer {
 public:
  RowWriter(const std::shared_ptr<const Blueprint>& blueprint, const Focus& focus, const StepLog& log,
            const Selection& selection)
      : run_(blueprint),
        blueprint_(*blueprint),
        names_(blueprint),
        focus_(focus),
        log_(log),
        selection_(selection) {
    for (const Noted& noted : log.all()) {
      const Record& r = noted.record;
      if (r.kind == RecordKind::resumed) catching_up_.insert(noted.tick);
      if ((r.kind == RecordKind::delivered || r.kind == RecordKind::dropped) && r.time <= focus.window.until)
        in_transit_.erase(noted.origin);
      if (!selection.contains(noted.step)) continue;
      if (r.kind == RecordKind::sent && r.time < focus.window.until &&
          !(focus.folds_routine && log.is_routine(noted)))
        in_transit_.insert(noted.number);
      steps_of_tick_[noted.tick].insert(noted.step);
      if (noted.step == noted.number && noted.record.kind != RecordKind::timer)
        row_of_sending_[noted.origin] = noted.step;
    }
  }

  /// Fills the values, and returns the rows by their first records.
  std::map<Number, Row> write(Sequence& sequence) {
    run_.observe(this);
    std::uint64_t tick = 0;
    for (const auto& [wanted, steps] : steps_of_tick_) {
      for (; tick < wanted; ++tick) run_.step();
      run_steps(steps);
      ++tick;
    }
    run_.observe(nullptr);
    if (!focus_.violation.empty() && focus_.last == kNoEvent) run_.run(kNoNumber, focus_.window.until);
    add_values(sequence);
    std::map<Number, Row> rows;
    for (auto& [number, draft] : drafts_) {
      for (const auto& [operation, count] : draft.operations) {
        const UserText one = say(kOperationEnds[operation.second], operation.first);
        draft.row.note = joined(draft.row.note, "; ", count == 1 ? one : say(kSeveral, count, one));
      }
      if (!draft.in_transit.empty())
        draft.row.note = joined(draft.row.note, "; ", say(kInTransit, draft.in_transit));
      rows[number] = std::move(draft.row);
    }
    return rows;
  }

 private:
  using Values = std::map<NodeId, Value>;
  struct Draft {
    Row row;
    std::vector<TraceField> fields;
    /// The messages of the node to itself.
    std::vector<std::pair<UserText, std::vector<TraceField>>> own;
    /// By name and outcome.
    std::map<std::pair<std::string, std::uint8_t>, std::size_t> operations;
    UserText in_transit;
    Values held;
  };

  template <class In>
  static UserText in_both(const In& in) {
    return {in(Language::english), in(Language::spanish)};
  }

  UserText words(const Value& value) const {
    constexpr std::string_view kTuple = R"({"$tuple":[)";
    if (value.word.starts_with(kTuple) && value.word.ends_with("]}"))
      return both("(" + value.word.substr(kTuple.size(), value.word.size() - kTuple.size() - 2) + ")");
    if (value.type == ValueType::nodes && !value.nodes.empty())
      return both(short_nodes(value.nodes, blueprint_));
    if (value.unit == Unit::duration) return both(to_three_digits(Duration{value.number}));
    return in_both([&](Language language) { return words_of(value, blueprint_, language); });
  }

  UserText body_of(const std::vector<TraceField>& fields) const {
    UserText body;
    std::size_t shown = 0;
    for (const TraceField& field : fields) {
      const UserText value = field.said.empty() ? words(field.value) : say(field.said);
      if (!is_blank(field.value) && shown++ < kMostBodyFields)
        body = joined(body, ", ", in_both([&](Language language) {
                        return field.name + " " + shorten(value.in(language), kLongestValue);
                      }));
    }
    return body;
  }

  const ObservationInfo& info(FieldRef field) const {
    return blueprint_.protocols[field.layer.index()]->observations[field.index];
  }

  /// A digest is the same if most running nodes of the group have it.
  UserText words_at(NodeId node, FieldRef field) const {
    const Value value = run_.read(node, field);
    if (!info(field).is_digest) return words(value);
    std::int64_t lead = 0;
    for (const NodeId other :
         nodes_of({blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()].nodes()}))
      if (run_.is_up(other)) lead += run_.read(other, field) == value ? 1 : -1;
    return say(lead > 0 ? kDigestSame : kDigestDiffers);
  }

  /// The first field of the violated condition, at the nodes where it is set.
  Values held_values() const {
    Values values;
    for (const auto& [field, nodes] : focus_.fields)
      for (const NodeId node : nodes_of({nodes})) {
        if (info(field).name != info(focus_.fields.front().first).name || !run_.nodes().is_up(node)) continue;
        if (Value value = run_.read(node, field);
            value.type == ValueType::flag ? value.is_true() : !is_blank(value))
          values[node] = std::move(value);
      }
    return values;
  }

  std::set<std::pair<NodeId, NodeId>> separated_pairs() const {
    constexpr std::size_t kMostNodes = 40;
    const std::size_t count = blueprint_.scenario.node_count();
    std::set<std::pair<NodeId, NodeId>> pairs;
    for (NodeId b{0}; count <= kMostNodes && b.value < count; ++b.value)
      for (NodeId a{0}; a < b; ++a.value)
        if (!run_.network().reaches(a, b) && !run_.network().reaches(b, a) && !run_.reaches(a, b))
          pairs.emplace(a, b);
    return pairs;
  }

  void run_steps(const std::set<Number>& steps) {
    std::map<Number, NodeState> before;
    for (const Number step : steps)
      if (const Record& r = log_.at(step)->record; r.node != kNobody && r.kind != RecordKind::dropped &&
                                                   r.kind != RecordKind::start &&
                                                   r.kind != RecordKind::fault_begins)
        before[step] = inspect(run_, r.node);
    run_.step();
    for (const auto& [step, state] : before)
      if (!catching_up_.contains(log_.at(step)->tick)) add_changes(state, drafts_[step].row);
    for (const Number step : steps) {
      Draft& draft = drafts_[step];
      draft.held = held_values();
      draft.row.apart = separated_pairs();
      draft.row.down.clear();
      for (std::uint32_t n = 0; n < blueprint_.scenario.node_count(); ++n)
        if (run_.nodes().status(NodeId{n}) == NodeStatus::down) draft.row.down.push_back(NodeId{n});
    }
  }

  /// The fields of the violated condition come first, and then those of the upper layers.
  void add_changes(const NodeState& before, Row& row) const {
    const NodeState after = inspect(run_, before.node);
    for (std::size_t l = after.layers.size(); l-- > 0;)
      for (std::size_t f = 0; f < std::min(before.layers[l].fields.size(), after.layers[l].fields.size());
           ++f) {
        const LayerState::Field &old = before.layers[l].fields[f], &now = after.layers[l].fields[f];
        const UserText value = words_at(before.node, {after.layers[l].layer, static_cast<std::uint16_t>(f)});
        const bool is_read = std::ranges::any_of(
            focus_.fields, [&](const auto& read) { return &info(read.first) == now.field; });
        if (old.value == now.value || (!is_read && value.in(Language::english).size() >= kLongestValue))
          continue;
        row.changes.insert(is_read ? row.changes.begin() : row.changes.end(),
                           is_blank(old.value) || now.field->is_digest
                               ? say(kFieldSet, now.field->name, value)
                               : say(kFieldChange, now.field->name, words(old.value), value));
      }
  }

  void on(const Record& record) override {
    const Noted* noted = log_.at(count_++);
    if (record.kind == RecordKind::fault_begins) ++occurrences_[record.fault];
    if (noted == nullptr) return;
    if (const auto arrival = row_of_sending_.find(noted->number); arrival != row_of_sending_.end())
      drafts_[arrival->second].fields = names_.fields(record);
    if (!selection_.contains(noted->step)) return;
    Draft& draft = drafts_[noted->step];
    const auto name = in_both([&](Language language) { return names_.caption(record, language); });
    if (noted->number == noted->step) begin_row(record, name, selection_.at(noted->step), draft);
    else if (record.kind == RecordKind::delivered) draft.own.emplace_back(name, names_.fields(record));
    UserText& note = draft.row.note;
    if (const Noted* sending = log_.at(noted->origin);
        sending != nullptr && sending->record.kind == RecordKind::duplicated)
      note = joined(note, "; ", say(kNetworkCopy));
    if (in_transit_.contains(noted->number))
      draft.in_transit = joined(draft.in_transit, ", ", joined(name, " → ", both(names_.node(record.other))));
    if (record.kind == RecordKind::mark)
      note =
          joined(note, "; ", in_both([&](Language language) { return names_.sentence(record, language); }));
    if (record.kind == RecordKind::operation) ++draft.operations[{names_.subject(record), record.index}];
  }

  void begin_row(const Record& record, const UserText& name, std::size_t count, Draft& draft) const {
    Row& row = draft.row;
    row.time = record.time;
    row.node = record.node;
    const auto set = [&](Row::Kind kind, UserText note) {
      row.kind = kind;
      row.note = std::move(note);
    };
    switch (record.kind) {
      case RecordKind::start: return set(Row::Kind::step, say(kNodeStarts, names_.node(row.node)));
      case RecordKind::resumed: return set(Row::Kind::step, say(kNodeResumes, names_.node(row.node)));
      case RecordKind::exited: return set(Row::Kind::crash, say(kNodeExits, names_.node(row.node)));
      case RecordKind::command:
        return set(Row::Kind::step, joined(name, " ", body_of(names_.fields(record))));
      case RecordKind::fault_begins:
        return set(Row::Kind::fault,
                   fault_begins(record.fault, blueprint_, occurrences_.at(record.fault) - 1));
      case RecordKind::fault_ends: return set(Row::Kind::fault, fault_ends(record.fault, blueprint_));
      case RecordKind::timer: row.name = name; return set(Row::Kind::timer, {});
      case RecordKind::delivered: set(Row::Kind::arrival, {}); break;
      case RecordKind::dropped:
        set(Row::Kind::loss,
            drop_text(record.drop, count,
                      record.fault == kNoFault ? UserText{} : fault_in_sentence(record.fault, blueprint_),
                      both(names_.node(row.node))));
        break;
      default: return;
    }
    if (lacks_lifeline(record.other, focus_)) return set(Row::Kind::step, {});
    if (record.body != nullptr) draft.fields = names_.fields(record);  // An intruder may have changed it.
    // Its arrow may end at a wall, far from the receiver.
    if (row.kind == Row::Kind::loss) row.note = say(kLostTo, names_.node(row.node), row.note);
    row.sender = record.other;
    row.name = count == 1 ? name : say(kSeveral, count, name);
    const MessageInfo* const message = message_of(record, blueprint_).message;
    if (count == 1 && message_label(record, message, blueprint_).empty()) row.body = body_of(draft.fields);
  }

  void add_values(Sequence& sequence) {
    const Values last = held_values();
    std::vector<Value> values;
    for (const auto& [node, value] : last) {
      const auto number = static_cast<std::size_t>(std::ranges::find(values, value) - values.begin());
      if (number == kMostHeldValues) return sequence.values.clear();
      if (number == values.size()) {
        values.push_back(value);
        const ObservationInfo& field = info(focus_.fields.front().first);
        const auto equals = std::ranges::count(last, value, &Values::value_type::second);
        const UserText text = field.is_digest
                                  ? say(2 * equals > std::ssize(last) ? kDigestSame : kDigestDiffers)
                                  : words(value);
        sequence.values.push_back(
            {joined(both(field.name), " ", value.type == ValueType::flag ? UserText{} : text)});
      }
      sequence.values[number].nodes.push_back(node);
    }
    for (auto& [number, draft] : drafts_) {
      for (const auto& [node, value] : draft.held)
        if (last.contains(node) && last.at(node) == value) draft.row.holders.push_back(node);
      for (std::size_t v = 0; v < values.size(); ++v) {
        if (carries(draft.fields, values[v])) draft.row.value = v;
        for (const auto& [name, fields] : draft.own)
          if (draft.row.kind == Row::Kind::timer && carries(fields, values[v]))
            draft.row.changes.insert(draft.row.changes.begin(), say(kOwnMessage, name, body_of(fields)));
      }
    }
  }

  Simulation run_;
  const Blueprint& blueprint_;
  BlueprintNames names_;
  const Focus& focus_;
  const StepLog& log_;
  const Selection& selection_;
  std::map<std::uint64_t, std::set<Number>> steps_of_tick_;
  /// In these ticks a node handles all events of its pause, so a change belongs to no single row.
  std::set<std::uint64_t> catching_up_;
  /// The sendings whose messages have not ended when the diagram does.
  std::set<Number> in_transit_;
  std::map<Number, Number> row_of_sending_;
  std::map<FaultId, std::uint32_t> occurrences_;
  std::map<Number, Draft> drafts_;
  Number count_ = 0;
};

void add_deciding_field(const std::shared_ptr<const Blueprint>& blueprint, const Noted& last, Focus& focus) {
  Simulation run(blueprint);
  for (std::uint64_t tick = 0; tick < last.tick; ++tick) run.step();
  const NodeState before = inspect(run, last.record.node);
  run.step();
  std::vector<FieldRef> changed;
  for (const LayerState& layer : before.layers)
    for (std::size_t f = 0; f < layer.fields.size(); ++f)
      if (const FieldRef field{layer.layer, static_cast<std::uint16_t>(f)};
          run.read(before.node, field) != layer.fields[f].value)
        changed.push_back(field);
  for (const NodeId node : focus.nodes)
    if (changed.size() == 1 && blueprint->group_of[node.index()] == blueprint->group_of[before.node.index()])
      focus.fields.emplace_back(changed.front(), NodeRange{node, 1});
}

/// Gives each step of the answer to the row of its event or fault. A step without such a row gets its own.
void number_rows(const std::vector<AnswerStep>& steps, const StepLog& log, std::map<Number, Row>& rows) {
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const AnswerStep& step = steps[i];
    const Noted* const noted = log.of(step.event);
    auto row = std::ranges::find_if(rows, [&](const auto& one) {
      const Noted* const first = log.at(one.first);
      if (one.second.time != step.time) return false;
      if (first == nullptr) return step.event == kNoEvent && step.fault == kNoFault;
      if (step.fault != kNoFault) return first->record.node == kNobody && first->record.fault == step.fault;
      return noted != nullptr && one.first == noted->step;
    });
    if (row == rows.end()) {
      const auto free = std::ranges::find_if(log.all(), [&](const Noted& one) {
        return one.record.time >= step.time && !rows.contains(one.number);
      });
      if (free == log.all().end()) continue;
      const auto next = rows.lower_bound(free->number);
      const Row before = next == rows.begin() ? Row{} : std::prev(next)->second;
      row = rows.insert(next, {free->number,
                               {.time = step.time,
                                .node = step.node,
                                .down = before.down,
                                .holders = before.holders,
                                .apart = before.apart}});
    }
    if (row->second.note.empty()) row->second.note = step.says;
    row->second.steps.push_back(i + 1);
  }
}

/// The messages that arrived or were lost between two rows.
std::size_t messages_between(const StepLog& log, Number after, Number before, SimTime until,
                             const Focus& focus) {
  std::size_t count = 0;
  for (Number n = after + 1; n < before && log.at(n) != nullptr; ++n)
    if (const Record& r = log.at(n)->record;
        (r.kind == RecordKind::delivered || r.kind == RecordKind::dropped) && r.node != r.other &&
        r.time <= until && !lacks_lifeline(r.node, focus) && !lacks_lifeline(r.other, focus))
      ++count;
  return count;
}

}  // namespace

Sequence sequence_of(const std::shared_ptr<const Blueprint>& blueprint, Focus focus) {
  const auto plain = with_plain_names(blueprint);
  Sequence made{focus.title, say(kRunAndSeed, plain->scenario.called(), fmt::to_string(plain->seed)),
                plain->scenario.node_names};
  made.words = plain->scenario.words;
  const StepLog log(plain, focus);
  if (const Noted* last = log.of(focus.last); last != nullptr && focus.reads_pairs)
    add_deciding_field(plain, *last, focus);
  made.lifelines = focus.lifelines;
  std::erase_if(focus.steps, [&](const AnswerStep& step) { return lacks_lifeline(step.node, focus); });
  Selection selection = rows_of_lifelines(log, focus);
  // A period that does not fit loses its routine before its end.
  if (selection.size() > kRowsOfSlide * kMostSlides && !std::exchange(focus.folds_routine, true))
    selection = rows_of_lifelines(log, focus);
  // Up to four gaps, the violation and the steps of the answer need rows too.
  for (; selection.size() + 5 + focus.steps.size() > kRowsOfSlide * kMostSlides; ++made.rows_left_out)
    selection.erase(!focus.has_goal() ? std::prev(selection.end()) : selection.begin());
  std::map<Number, Row> rows = RowWriter(plain, focus, log, selection).write(made);
  if (!focus.violation.empty())
    rows[kNoNumber] = {.kind = Row::Kind::violation, .time = focus.window.until, .note = focus.violation};
  number_rows(focus.steps, log, rows);
  std::map<Number, std::size_t> position;
  for (auto& [number, row] : rows) {
    if (!position.empty()) {
      const Row previous = made.rows.back();
      const std::size_t hidden = messages_between(log, position.rbegin()->first, number, row.time, focus);
      made.hidden_messages += hidden;
      if (row.time - previous.time > (rows.rbegin()->second.time - rows.begin()->second.time) / 5 &&
          (hidden > 0 || row.sender == kNobody))
        made.rows.push_back({.kind = Row::Kind::gap,
                             .time = previous.time,
                             .name = both(to_three_digits(row.time - previous.time)),
                             .note = hidden == 0 ? say(kNoMessages) : say(kFoldedMessages, hidden),
                             .down = previous.down,
                             .holders = previous.holders,
                             .apart = previous.apart});
    }
    const Noted* sending = row.sender == kNobody ? nullptr : log.at(log.at(number)->origin);
    const auto sent = sending == nullptr ? position.end() : position.find(sending->step);
    if (sent != position.end() && made.rows[sent->second].node == row.sender) row.sent_in = sent->second;
    position[number] = made.rows.size();
    made.rows.push_back(row);
  }
  return made;
}

}  // namespace netsplit::sequence
