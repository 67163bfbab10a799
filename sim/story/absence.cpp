#include "sim/story/absence.hpp"

#include <algorithm>
#include <utility>

#include "sim/story/message_log.hpp"

namespace netsplit {
namespace {

/// What became of the question that the asker sent at `since`, and of the answer to it. Nothing if it sent
/// none then, or the answer came.
std::optional<Absence> unanswered_question(const MessageLog& log, NodeId asker, NodeId asked,
                                           std::span<const PortId> ports, std::span<const Exchange> exchanges,
                                           SimTime noticed, SimTime since) {
  std::vector<SentMessage> questions;
  bool is_heard_then = false;
  for (const PortId port : ports) {
    log.look_back(asker, asked, port, [&](const SentMessage& m) {
      const bool is_question = std::any_of(exchanges.begin(), exchanges.end(), [&](const Exchange& e) {
        return e.question_port == port && e.question == m.index;
      });
      if (m.sent == since && is_question) questions.push_back(m);
      return m.sent >= since;
    });
    log.look_back(asked, asker, port, [&](const SentMessage& m) {
      if (m.fate != SentMessage::Fate::delivered) return true;
      is_heard_then = is_heard_then || m.ended == since;
      return m.ended > since;
    });
  }
  // Then `since` is when it last heard, and not when it asked.
  if (questions.empty() || is_heard_then) return {};
  Absence a{
      .from = asker, .to = asked, .silent = asked, .since = since, .noticed = noticed, .last_sent = since};
  for (const SentMessage& question : questions) {
    if (question.fate == SentMessage::Fate::delivered || (a.count != 0 && a.index != question.index))
      continue;
    a.port = question.port;
    a.add(question);
  }
  if (a.count != 0) return a;
  std::swap(a.from, a.to);
  a.port = questions.front().port;
  bool is_answered = false;
  for (const PortId port : ports)
    log.look_back(asked, asker, port, [&](const SentMessage& m) {
      const bool is_delivered = m.fate == SentMessage::Fate::delivered;
      // Where it has sent other things since then, it is not silent.
      if (is_delivered) a.since = std::max(a.since, m.ended);
      if (std::any_of(questions.begin(), questions.end(),
                      [&](const SentMessage& q) { return q.id == m.cause; })) {
        is_answered = is_answered || is_delivered;
        a.port = port;
        if (!is_delivered) a.add(m);
      }
      return m.sent >= since;
    });
  if (is_answered) return {};
  // An answer that follows some work has a timer as its cause. The caller finds it by its kind.
  bool has_dropped_answer = false;
  for (const Exchange& exchange : exchanges)
    log.look_back(asked, asker, exchange.answer_port, [&](const SentMessage& m) {
      has_dropped_answer = has_dropped_answer || (m.sent >= since && m.index == exchange.answer &&
                                                  m.fate == SentMessage::Fate::dropped);
      return m.sent >= since;
    });
  if (a.count == 0 && a.since == since && has_dropped_answer) return {};
  return a;
}

}  // namespace

void Absence::add(const SentMessage& m) {
  if (count++ == 0) {
    layer = m.layer;
    index = m.index;
  }
  first_sent = m.sent;
  ordinals.push_back(m.ordinal);
  auto same = std::find_if(shares.begin(), shares.end(), [&](const Share& s) {
    return s.fate == m.fate && s.drop == m.drop && s.fault == m.fault;
  });
  if (same == shares.end()) same = shares.insert(same, {m.fate, m.drop, m.fault});
  ++same->count;
  same->longest = std::max(same->longest, m.takes);
}

void Absence::settle() {
  std::reverse(ordinals.begin(), ordinals.end());
  if (ordinals.size() > kOrdinals) ordinals.resize(kOrdinals);
  // Of two that are as large, the newer stays first.
  std::vector<std::pair<std::uint64_t, Share>> order;
  order.reserve(shares.size());
  for (const Share& share : shares) order.emplace_back(order.size(), share);
  std::sort(order.begin(), order.end(), [](const auto& x, const auto& y) {
    return std::make_pair(y.second.count, x.first) < std::make_pair(x.second.count, y.first);
  });
  for (std::size_t i = 0; i < order.size(); ++i) shares[i] = order[i].second;
}

bool Absence::is_only_under_way() const {
  const auto is_on_its_way = [](const Share& s) { return s.fate == SentMessage::Fate::under_way; };
  return also.empty() && std::all_of(shares.begin(), shares.end(), is_on_its_way);
}

Absence absence_of(const MessageLog& log, NodeId from, NodeId to, PortId port, SimTime noticed,
                   SimTime begin) {
  Absence a{.from = from, .to = to, .silent = from, .port = port, .noticed = noticed};
  // A paused node receives its messages late. All that were sent after these are missing too.
  Absence later = a;
  log.look_back(from, to, port, [&](const SentMessage& m) {
    if (m.sent >= noticed) return true;  // sent in this instant: nobody misses it yet
    if (m.fate == SentMessage::Fate::delivered) {
      if (m.ended >= begin) a = later;
      a.since = m.ended;
      a.last_sent = m.sent;
      return false;
    }
    // The sentence names one kind. A message of another kind that is still under way only stands in front.
    // One whose fate is already listed would only falsify the count.
    const auto has_its_fate = [&](const Absence::Share& s) {
      return s.fate == m.fate && s.drop == m.drop && s.fault == m.fault;
    };
    if (a.count != 0 && m.index != a.index &&
        (m.fate == SentMessage::Fate::under_way || std::ranges::any_of(a.shares, has_its_fate))) {
      if (m.fate != SentMessage::Fate::under_way && m.ended >= begin)
        a.first_sent = later.first_sent = m.sent;
      return true;
    }
    later.add(m);
    if (m.ended >= begin) a.add(m);
    return true;
  });
  a.settle();
  return a;
}

std::optional<Absence> unanswered(const MessageLog& log, NodeId asker, NodeId asked,
                                  std::span<const PortId> ports, std::span<const Exchange> exchanges,
                                  SimTime noticed, SimTime since) {
  if (exchanges.empty()) return {};
  if (auto found = unanswered_question(log, asker, asked, ports, exchanges, noticed, since)) return found;
  // What it heard last is what it waits for; or else the answer to what it asked last.
  std::optional<std::pair<PortId, std::uint8_t>> heard, asked_last;
  SimTime last = kStart;
  for (const PortId port : ports) {
    log.look_back(asked, asker, port, [&](const SentMessage& m) {
      if (m.fate != SentMessage::Fate::delivered) return true;
      if (m.ended == since) heard = {port, m.index};
      return m.ended > since;
    });
    log.look_back(asker, asked, port, [&](const SentMessage& m) {
      const bool is_question = std::any_of(exchanges.begin(), exchanges.end(), [&](const Exchange& e) {
        return e.question_port == port && e.question == m.index;
      });
      if (is_question && m.sent < noticed && m.sent >= last) {
        last = m.sent;
        asked_last = {port, m.index};
      }
      return !is_question;
    });
  }
  const auto exchange = std::find_if(exchanges.begin(), exchanges.end(), [&](const Exchange& e) {
    return heard ? *heard == std::pair(e.answer_port, e.answer)
                 : asked_last && *asked_last == std::pair(e.question_port, e.question);
  });
  if (exchange == exchanges.end()) return {};
  Absence questions{
      .from = asker, .to = asked, .silent = asked, .port = exchange->question_port, .noticed = noticed};
  Absence answers{
      .from = asked, .to = asker, .silent = asked, .port = exchange->answer_port, .noticed = noticed};
  EventId last_answered = kNoEvent;
  log.look_back(asked, asker, exchange->answer_port, [&](const SentMessage& m) {
    if (m.index != exchange->answer || m.sent >= noticed) return true;
    if (m.fate == SentMessage::Fate::delivered) {
      questions.since = answers.since = m.ended;
      questions.last_sent = answers.last_sent = m.sent;
      last_answered = m.cause;
      return false;
    }
    if (m.ended >= since) answers.add(m);
    return true;
  });
  log.look_back(asker, asked, exchange->question_port, [&](const SentMessage& m) {
    if (m.id <= last_answered) return false;
    const bool is_lost = m.sent < noticed && m.ended >= since && m.fate != SentMessage::Fate::delivered;
    if (m.index == exchange->question && is_lost) questions.add(m);
    return true;
  });
  questions.settle();
  answers.settle();
  const bool questions_first = questions.count > answers.count;
  Absence& first = questions_first ? questions : answers;
  Absence& second = questions_first ? answers : questions;
  if (second.count != 0) first.also.push_back(std::move(second));
  return std::move(first);
}

}  // namespace netsplit
