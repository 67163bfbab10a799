// What two-phase commit declares: parameters, invariants, fields and the badge.

#include "sim/protocols/two_phase_commit/two_phase_commit.hpp"

namespace netsplit::two_phase_commit {
namespace {

using Seen = Sight<TwoPhaseCommit>;

bool commits_against_abort(const TwoPhaseCommit& a, const TwoPhaseCommit& b) {
  return a.outcome() == Decision::commit && b.outcome() == Decision::abort;
}

bool commits_without_yes(const TwoPhaseCommit& a, const TwoPhaseCommit& b) {
  return a.outcome() == Decision::commit && !b.is_coordinator() && !b.durable.has_voted_yes;
}

template <bool (*holds)(const TwoPhaseCommit&, const TwoPhaseCommit&)>
bool in_either_order(const Seen& a, const Seen& b, bool) {
  return holds(a.of, b.of) || holds(b.of, a.of);
}

BadgeSlot outcome_slot(Text label, Decision outcome, bool is_durable) {
  if (outcome == Decision::none) return {.label = label, .is_durable = is_durable};
  return {.label = label,
          .state = is_durable ? BadgeSlot::State::settled : BadgeSlot::State::plain,
          .word = kDecisionWords[static_cast<std::size_t>(outcome)],
          .colour = outcome == Decision::commit ? 1 : 3,
          .is_durable = is_durable};
}

}  // namespace

const Guarantee TwoPhaseCommit::guarantees[] = {
    {"atomic",
     {"All nodes that finish have the same outcome, whatever crashes or is lost. The disks must survive.",
      "Todos los nodos que terminan tienen el mismo resultado, pese a caídas y pérdidas. Los discos deben conservarse."}},
    {"blocking",
     {"A participant that has voted yes keeps its lock until it reaches a node that knows the outcome.",
      "Un participante que ha votado que sí conserva su cerrojo hasta que alcanza a un nodo que conoce el resultado."}}};

const Property TwoPhaseCommit::properties[] = {
    {.name = "in-doubt",
     .claim = "some of all: locked",
     .says = {"a participant holds its lock, and does not know the outcome",
              "un participante tiene su cerrojo y no conoce el resultado"},
     .better = Better::less,
     .spanish = "en duda",
     .harm = Harm::none}};

const PairProperty<TwoPhaseCommit> TwoPhaseCommit::pair_properties[] = {
    {.name = "outcomes-differ",
     .holds = in_either_order<commits_against_abort>,
     .says = {"one node has committed, and another has aborted", "un nodo ha confirmado y otro ha abortado"},
     .spanish = "resultados distintos",
     .harm = Harm::violation,
     .includes_stopped = true},
    {.name = "commit-without-yes",
     .holds = in_either_order<commits_without_yes>,
     .says = {"a node has committed, but a participant has no yes on its disk",
              "un nodo ha confirmado, pero un participante no tiene un sí en su disco"},
     .spanish = "confirmación sin un sí",
     .harm = Harm::violation,
     .includes_stopped = true}};

const Invariant TwoPhaseCommit::invariants[] = {
    {"atomicity",
     "outcomes-differ",
     {"no node commits while another aborts", "ningún nodo confirma si otro aborta"},
     "",
     "asks-for-votes"},
    {"unanimity",
     "commit-without-yes",
     {"a commit needs a yes from all participants", "confirmar exige el sí de todos los participantes"},
     "",
     "asks-for-votes"}};

const Total TwoPhaseCommit::totals[] = {{.name = "bookings.delayed",
                                         .says = {"local bookings that had to wait for a lock",
                                                  "reservas locales que tuvieron que esperar a un cerrojo"},
                                         .better = Better::less,
                                         .spanish = "reservas retrasadas",
                                         .harm = Harm::none,
                                         .mark = "vote",
                                         .amount = {"{} {0:booking has|bookings have} to wait",
                                                    "{} {0:reserva tiene|reservas tienen} que esperar"}},
                                        {.name = "participants.committed",
                                         .says = {"participants that have committed the transaction",
                                                  "participantes que han confirmado la transacción"},
                                         .spanish = "participantes que confirman",
                                         .harm = Harm::none,
                                         .mark = "finish"}};

std::uint64_t TwoPhaseCommit::stamp() const {
  return 4 * static_cast<std::uint64_t>(outcome()) + (durable.has_voted_yes ? 2 : 0) +
         (is_coordinator_ ? 1 : 0);
}

void TwoPhaseCommit::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kBugs[] = {"none", "timeout-commits", "timeout-aborts", "forgets-vote",
                                               "forgets-decision"};
  constexpr Duration kShortest = std::chrono::milliseconds{1}, kLongest = std::chrono::hours{24};
  f("coordinator", &Config::coordinator,
    {"the coordinator; default: the first node with this protocol",
     "el coordinador; por defecto, el primer nodo con este protocolo"})
      .names_peers();
  f("refuses", &Config::refusers, {"the participants that vote no", "los participantes que votan que no"})
      .names_peers();
  f("vote-timeout", &Config::vote_timeout,
    {"the coordinator aborts if a vote is missing after this time",
     "el coordinador aborta si falta un voto pasado este tiempo"})
      .at_least(kShortest)
      .at_most(kLongest)
      .awaits_answer()
      .synonyms("timeout")
      .tunable();
  f("ask-every", &Config::ask_every,
    {"time between two questions of a participant in doubt, and between two announcements of a commit",
     "tiempo entre dos preguntas de un participante en duda, y entre dos anuncios de una confirmación"})
      .at_least(kShortest)
      .at_most(kLongest)
      .may_lower();
  f("ask-peers", &Config::asks_peers,
    {"a participant in doubt also asks the other participants",
     "un participante en duda también pregunta a los demás participantes"})
      .compared()
      .may_become("true");
  f("send-delay", &Config::send_delay,
    {"time from the coordinator's decision until it sends the outcome",
     "tiempo desde que el coordinador decide hasta que envía el resultado"})
      .at_most(kLongest);
  f("book-every", &Config::book_every,
    {"time between two local bookings of a participant, which wait for its lock; 0s: none",
     "tiempo entre dos reservas locales de un participante, que esperan a su cerrojo; 0s: ninguna"})
      .at_most(kLongest);
  f.word("bug", &Config::bug, kBugs,
         {"a known mistake to build in", "un error conocido que se introduce a propósito"});
}

void TwoPhaseCommit::observe(Observed<TwoPhaseCommit>& o) {
  o.flag("locked", [](const TwoPhaseCommit& node) { return node.is_in_doubt(); },
         {"it has voted yes, and holds its lock until it knows the outcome",
          "ha votado que sí, y conserva su cerrojo hasta conocer el resultado"})
      .spanish("con cerrojo");
  o.word("outcome",
         [](const TwoPhaseCommit& node) { return kDecisions[static_cast<std::size_t>(node.outcome())]; },
         kDecisions, {"the outcome that it knows", "el resultado que conoce"});
  o.number("bookings", [](const TwoPhaseCommit& node) { return node.waiting_bookings_; },
           {"local bookings that wait for its lock", "reservas locales que esperan a su cerrojo"});
}

void TwoPhaseCommit::badge(const TwoPhaseCommit& self, Badge& b) {
  if (self.is_coordinator_) self.coordinator_badge(b);
  else self.participant_badge(b);
}

void TwoPhaseCommit::coordinator_badge(Badge& b) const {
  b.state({"coordinator", "coordinador"});
  const bool is_stored = durable.outcome == Decision::commit;
  b.slots({outcome_slot(is_stored ? Text{"on its disk", "en su disco"} : Text{"decision", "decisión"},
                        outcome(), phase_ != Phase::aborted)});
  if (phase_ != Phase::voting) return;
  b.tally({{"yes", "síes"}, yes_.size(), participants_.size(), participants_.size()});
  b.caption(CaptionRank::activity, {"{0} waits for the votes.", "{0} espera los votos."});
}

void TwoPhaseCommit::participant_badge(Badge& b) const {
  b.state({"participant", "participante"});
  BadgeSlot vote{.label = {"its vote", "su voto"}, .is_durable = true};
  if (durable.has_voted_yes) {
    vote.state = BadgeSlot::State::settled;
    vote.word = {"yes", "sí"};
  }
  b.slots({vote, outcome_slot({"outcome", "resultado"}, durable.outcome, true)});
  if (durable.outcome == Decision::commit)
    b.caption(CaptionRank::calm, {"{0} {0:has|have} committed.", "{0} {0:ha|han} confirmado."});
  if (durable.outcome == Decision::abort)
    b.caption(CaptionRank::calm, {"{0} {0:has|have} aborted.", "{0} {0:ha|han} abortado."});
  if (!is_in_doubt()) return;
  b.count({"locked for", "con cerrojo"}, Value::quantity(Unit::duration, ns(b.now() - durable.voted)));
  b.harm({"bookings wait", "reservas en espera"}, waiting_bookings_);
  if (rounds_of_asking_ == 0)
    b.caption(CaptionRank::waiting, {"{0} voted yes, and {0:waits|wait} for the outcome.",
                                     "{0} {0:votó|votaron} que sí y {0:espera|esperan} el resultado."});
  else
    b.caption(
        CaptionRank::harm,
        {"{0} voted yes, and [must keep {0:the lock|their locks}] until the outcome arrives.",
         "{0} {0:votó|votaron} que sí y [no {0:puede|pueden} soltar el cerrojo] hasta conocer el resultado."});
}

}  // namespace netsplit::two_phase_commit
