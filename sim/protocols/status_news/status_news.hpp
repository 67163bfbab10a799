#pragma once
// Status news: whoever finds out that a node fell, or is back, tells everybody by the broadcast below, and
// everybody keeps what the newest news say. So each node may be watched by a few, and known of by all.

#include <cstdint>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/broadcasting.hpp"
#include "sim/protocols/services/failure_detector.hpp"

namespace netsplit {

/// "c fell", or "c is back". The newest are those of its latest life, and among them those with the highest
/// count: whoever tells the opposite of what it knows counts one up.
struct StatusNews {
  static constexpr std::string_view name = "status";
  static constexpr std::string_view spanish = "una noticia|noticias";
  NodeId about = kNobody;
  bool fell = false;
  std::uint32_t life = 0, count = 0;

  bool is_newer_than(const StatusNews& other) const {
    return std::tie(life, count) > std::tie(other.life, other.count);
  }
  static void fields(Fields<StatusNews>& f) {
    f("about", &StatusNews::about,
      {"the node that the report is about", "el nodo al que se refiere la noticia"});
    f("fell", &StatusNews::fell,
      {"whether it is down; otherwise it is back", "si cayó; si no, es que ha vuelto"});
    f("life", &StatusNews::life, {"how many times it had restarted", "cuántas veces se había reiniciado"});
    f("count", &StatusNews::count,
      {"number of the report within that incarnation", "número de la noticia dentro de esa encarnación"});
  }
};

/// "I was away: what do you know?"
struct AskForNews {
  static constexpr std::string_view name = "ask";
  static constexpr std::string_view spanish = "una pregunta por noticias|preguntas por noticias";
};

/// The newest that a node knows of each.
struct AllNews {
  static constexpr std::string_view name = "all-news";
  static constexpr std::string_view spanish = "un resumen de noticias|resúmenes de noticias";
  static constexpr std::string_view answers = "ask";
  std::vector<StatusNews> newest;
  std::uint32_t wire_bytes() const { return static_cast<std::uint32_t>(newest.size() * sizeof(StatusNews)); }
};

struct StatusPort {
  static constexpr std::string_view name = "status-news";
  using Messages = List<AskForNews, AllNews>;
};

/// Mark: a node learns by the news that another one fell.
struct HeardOfFall {
  static constexpr std::string_view name = "fell";
  static constexpr std::string_view spanish = "sabe que cayó";
  static constexpr Text says{"{node} learns that {peer} is down", "{node} se entera de que {peer} ha caído"};
  static constexpr Text because{"{by} reported it", "lo comunicó {by}"};
  NodeId peer, by;
  static void fields(Fields<HeardOfFall>& f) {
    f("peer", &HeardOfFall::peer, {"the node that is down", "el nodo caído"});
    f("by", &HeardOfFall::by, {"the node that reported it", "el nodo que lo comunicó"});
  }
};

/// Mark: a node learns that another one is back.
struct HeardOfReturn {
  static constexpr std::string_view name = "back";
  static constexpr std::string_view spanish = "sabe que volvió";
  static constexpr Text says{"{node} learns that {peer} is back", "{node} se entera de que {peer} ha vuelto"};
  static constexpr Text because{"{by} reported it", "lo comunicó {by}"};
  NodeId peer, by;
  static void fields(Fields<HeardOfReturn>& f) {
    f("peer", &HeardOfReturn::peer, {"the node that is back", "el nodo que ha vuelto"});
    f("by", &HeardOfReturn::by, {"the node that reported it", "el nodo que lo comunicó"});
  }
};

/// Mark: a node hears that it is held for fallen, and contradicts.
struct Contradicts {
  static constexpr std::string_view name = "contradicts";
  static constexpr std::string_view spanish = "desmiente";
  static constexpr Text says{"{node} announces that it is alive", "{node} anuncia que sigue vivo"};
  static constexpr Text because{"{by} had reported it as down", "{by} lo había dado por caído"};
  NodeId by;
  static void fields(Fields<Contradicts>& f) {
    f("by", &Contradicts::by, {"the node that reported it", "el nodo que lo comunicó"});
  }
};

struct StatusKeeper : FailureDetector {
  static constexpr std::string_view name = "status-news";
  static constexpr Text about{
      "reports to all nodes which nodes are down or back, using the detector and the broadcast below",
      "comunica a todos qué nodos han caído o han vuelto, con el detector y la difusión que tiene debajo"};
  static constexpr Guarantee guarantees[] = {
      {"as far as the news come",
       {"Every node that gets the report learns of a crash that one watcher detected. A node that the "
        "broadcast misses is out of date until the next report about that node.",
        "Todo nodo que recibe la noticia se entera de una caída que detectó un solo vigilante. Si la "
        "difusión no le llega, queda desactualizado hasta la siguiente noticia sobre ese nodo."}},
      {"a wrong suspicion does not last",
       {"One watcher's mistake spreads to all nodes, until the affected node receives the report and "
        "refutes it. An older report never replaces a newer one, in any order of arrival.",
        "El error de un vigilante se extiende a todos, hasta que el nodo afectado se entera y lo "
        "desmiente. Una noticia antigua nunca sustituye a otra más nueva, lleguen en el orden que lleguen."}}};

  struct Config {
    Duration patience = std::chrono::seconds{1};
    static void fields(Fields<Config>& f) {
      f("patience", &Config::patience,
        {"how long a restarted node waits for the reports that it missed before it asks another node",
         "cuánto espera un nodo reiniciado las noticias que se perdió antes de preguntar a otro"})
          .at_least(std::chrono::microseconds{1})
          .tunable();
    }
  };
  using Serves = List<StatusPort>;
  using Uses = List<FailureDetector, Broadcasting>;
  using Provides = List<FailureDetector>;
  using Marks = List<HeardOfFall, HeardOfReturn, Contradicts>;
  enum class Timer : std::uint8_t { ask };
  static constexpr std::string_view timer_names[] = {"ask"};

  struct Durable {
    /// Not the first start.
    bool has_run = false;
    /// The newest of each node of which there were any, by node; this one too.
    std::vector<StatusNews> newest;
  };
  Durable durable;

  void on_start(Context<StatusKeeper>& ctx);
  void on_indication(Context<StatusKeeper>& ctx, const Suspect& suspect);
  void on_indication(Context<StatusKeeper>& ctx, const Restore& restore);
  void on_indication(Context<StatusKeeper>& ctx, const Delivery& delivery);
  void on_message(Context<StatusKeeper>& ctx, NodeId from, const AskForNews&);
  void on_message(Context<StatusKeeper>& ctx, NodeId from, const AllNews& all);
  void on_timer(Context<StatusKeeper>& ctx, Timer) { ask_somebody(ctx); }

  bool suspects(NodeId peer) const override { return contains(fallen_, peer); }
  NodeSet suspected() const override { return fallen_; }
  const NodeSet& monitored() const override { return others_; }

  static void badge(const StatusKeeper& self, Badge& b);
  static void views(Views<StatusKeeper>& v);

 private:
  /// What is known of a node; that it is up in its first life, if there never were news.
  StatusNews known_of(NodeId node) const;
  void keep(const StatusNews& news);
  void tell(Context<StatusKeeper>& ctx, NodeId about, bool fell);
  void hear(Context<StatusKeeper>& ctx, NodeId by, const StatusNews& news);
  void ask_somebody(Context<StatusKeeper>& ctx);
  void believe(Context<StatusKeeper>& ctx, const StatusNews& news, std::uint32_t missed);

  NodeSet others_, fallen_;
};

}  // namespace netsplit
