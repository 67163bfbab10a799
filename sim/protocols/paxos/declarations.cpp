// What Paxos declares: parameters, invariants, fields and the badge.

#include "sim/base/sorted_set.hpp"
#include "sim/protocols/paxos/paxos.hpp"

namespace netsplit::paxos {
namespace {

constexpr Text kNothing{"nothing", "nada"};

Value ballot_value(Ballot ballot) { return Value::count(static_cast<std::int64_t>(ballot)); }

/// A value has one colour on all nodes.
BadgeSlot value_slot(Text label, const Label& value, BadgeSlot::State state) {
  constexpr std::uint64_t kColours = 3;
  return {.label = label,
          .state = state,
          .value = Value::text(value.text()),
          .colour = 1 + static_cast<std::int64_t>(value.first_word() % kColours)};
}

}  // namespace

const Guarantee Paxos::guarantees[] = {
    {"safe",
     {"At most one value is chosen, whatever crashes, is lost or comes late. The disks must survive.",
      "Se elige como mucho un valor, pese a caídas, pérdidas y retrasos. Los discos deben conservarse."},
     "ballots.agree"},
    {"valid", {"A chosen value was proposed.", "Un valor elegido es uno que se propuso."}, "ballots.valid"},
    {"learning",
     {"A node learns only a chosen value.", "Un nodo solo da por elegido un valor que lo está."},
     "ballots.learned-chosen"},
    {"progress",
     {"A proposer learns a value if it reaches a majority, and no other proposer interrupts its ballot.",
      "Un proponente conoce un valor si alcanza a una mayoría y ningún otro proponente interrumpe su ronda."}}};

const Property Paxos::properties[] = {{.name = "undecided",
                                       .claim = "some of all: proposing",
                                       .says = {"a proposer does not know the chosen value yet",
                                                "un proponente aún no conoce el valor elegido"},
                                       .spanish = "sin decidir",
                                       .harm = Harm::none}};

const Invariant Paxos::invariants[] = {
    {.name = "agreement",
     .never = {},
     .says = {"at most one value is chosen", "se elige como mucho un valor"},
     .checker = "ballots.agree"},
    {.name = "validity",
     .never = {},
     .says = {"only a proposed value is chosen", "solo se elige un valor propuesto"},
     .checker = "ballots.valid"},
    {.name = "learning",
     .never = {},
     .says = {"a node learns only a chosen value", "un nodo solo da por elegido un valor que lo está"},
     .checker = "ballots.learned-chosen"}};

void Paxos::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kBugs[] = {"none",
                                               "keeps-own-value",
                                               "adopts-lowest",
                                               "counts-old-promises",
                                               "ignores-promise",
                                               "accept-is-no-promise",
                                               "forgets-promise",
                                               "forgets-accepted"};
  constexpr Duration kLongest = std::chrono::hours{24};
  f("acceptors", &Config::acceptors,
    {"the acceptors; default: all nodes with this protocol",
     "los aceptadores; por defecto, todos los nodos con este protocolo"})
      .names_peers()
      .tells_systems_apart();
  f("retry", &Config::retry,
    {"a proposer starts a new ballot after this time", "un proponente abre otra ronda pasado este tiempo"})
      .at_least(std::chrono::milliseconds{1})
      .at_most(kLongest)
      .awaits_answer()
      .synonyms("timeout")
      .tunable();
  f("jitter", &Config::jitter,
    {"each retry waits a further random time, up to this one",
     "cada reintento espera además un tiempo aleatorio, hasta este"})
      .at_most(kLongest)
      .may_raise()
      .may_become("5s");
  f.word("bug", &Config::bug, kBugs,
         {"a known mistake to build in", "un error conocido que se introduce a propósito"});
}

void Paxos::observe(Observed<Paxos>& o) {
  o.flag("proposing", [](const Paxos& node) { return node.attempt_.has_value(); },
         {"it proposes, and does not know the chosen value yet", "propone, y aún no conoce el valor elegido"})
      .spanish("propone");
  o.flag("decided", [](const Paxos& node) { return node.durable.learned.has_value(); },
         {"it has learned the chosen value", "conoce el valor elegido"})
      .spanish("ha decidido");
  o.word("learned", [](const Paxos& node) { return node.durable.learned.value_or(Label{}).text(); },
         {"the chosen value, once it has learned it", "el valor elegido, una vez que lo conoce"});
  o.word("accepted", [](const Paxos& node) { return node.durable.value.text(); },
         {"the last value that it has accepted", "el último valor que ha aceptado"});
  o.number("promised", [](const Paxos& node) { return node.durable.promised; },
           {"the highest ballot that it has promised", "la ronda más alta que ha prometido"});
  o.number("ballot", [](const Paxos& node) { return node.durable.ballot; },
           {"the last ballot that it has started", "la última ronda que ha abierto"});
}

void Paxos::badge(const Paxos& self, Badge& b) {
  const bool is_acceptor = contains(self.acceptors_, b.self());
  b.state(is_acceptor ? Text{"acceptor", "aceptador"} : Text{"proposer", "proponente"});
  if (is_acceptor) self.acceptor_badge(b);
  if (self.durable.ballot != 0) self.proposer_badge(b);
}

void Paxos::acceptor_badge(Badge& b) const {
  b.stored({"promised ballot", "ronda prometida"}, durable.promised);
  BadgeSlot slot{.label = {"accepted", "aceptado"}, .word = kNothing};
  if (durable.accepted != 0) {
    slot = value_slot({"accepted in ballot {}", "aceptado en la ronda {}"}, durable.value,
                      BadgeSlot::State::tentative);
    slot.about = ballot_value(durable.accepted);
  }
  slot.is_durable = true;
  b.slots({slot});
}

void Paxos::proposer_badge(Badge& b) const {
  if (!contains(acceptors_, b.self())) b.stored({"last ballot", "última ronda"}, durable.ballot);
  if (durable.learned) {
    BadgeSlot chosen = value_slot({"chosen", "elegido"}, *durable.learned, BadgeSlot::State::settled);
    chosen.is_durable = true;
    b.slots({chosen});
    return b.caption(CaptionRank::calm,
                     {"{0} {0:knows|know} that {1} is chosen.", "{0} {0:sabe|saben} que se ha elegido {1}."},
                     {chosen.value});
  }
  if (!attempt_) return;
  constexpr Text kFrom{"from {}", "de {}"};
  std::vector<BadgeSlot> promises;
  for (const NodeId acceptor : acceptors_) {
    const auto found = attempt_->promises.find(acceptor);
    if (found == attempt_->promises.end()) promises.push_back({.label = kFrom});
    else if (found->second.accepted == 0) promises.push_back({kFrom, BadgeSlot::State::plain, kNothing});
    else promises.push_back(value_slot(kFrom, found->second.value, BadgeSlot::State::tentative));
    promises.back().about = Value::set({acceptor});
  }
  b.slots(std::move(promises));
  const Value wish = Value::text(wish_.text()), ballot = ballot_value(durable.ballot);
  if (!attempt_->value) {
    b.tally({{"promises", "promesas"}, attempt_->promises.size(), majority(), acceptors_.size()});
    return b.caption(CaptionRank::activity,
                     {"{0} wants {1}, and collects promises for ballot {2}.",
                      "{0} quiere {1}, y reúne promesas para la ronda {2}."},
                     {wish, ballot});
  }
  const auto answers = accepted_by_.find(durable.ballot);
  b.tally({{"accepted by", "aceptaciones"},
           answers == accepted_by_.end() ? 0 : answers->second.size(),
           majority(),
           acceptors_.size()});
  const BadgeSlot proposed =
      value_slot({"proposed", "propuesto"}, *attempt_->value, BadgeSlot::State::tentative);
  b.slots({proposed});
  if (*attempt_->value == wish_)
    b.caption(CaptionRank::activity, {"{0} proposes {1} in ballot {2}.", "{0} propone {1} en la ronda {2}."},
              {wish, ballot});
  else
    b.caption(CaptionRank::waiting,
              {"{0} wants {1}, but must propose {2}, which may be chosen already.",
               "{0} quiere {1}, pero debe proponer {2}, que quizá ya se haya elegido."},
              {wish, proposed.value});
}

}  // namespace netsplit::paxos
