#pragma once
// Gossip: rumor mongering and anti-entropy, in push, pull and both. Source: Demers et al., Epidemic
// Algorithms for Replicated Database Maintenance, PODC 1987, and the report CSL-89-1.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/gossip/choices.hpp"
#include "sim/protocols/gossip/messages.hpp"
#include "sim/protocols/gossip/news_store.hpp"
#include "sim/protocols/services/broadcasting.hpp"

namespace netsplit {

struct Gossiper : Broadcasting {
  static constexpr std::string_view name = "gossip";
  static constexpr std::string_view synonyms = "epidemic, rumor, rumour";
  static constexpr Text about{"spreads news like an epidemic, by rumors or by anti-entropy",
                              "propaga noticias como una epidemia, por rumores o por antientropía"};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::spread,
      .of = "learns",
      .says = {"all running nodes know after {}", "todos los nodos activos se enteran en {}"},
      .otherwise = {"not all nodes know", "no se enteran todos los nodos"},
      .field = "news-digest"};
  static constexpr Guarantee guarantees[] = {
      {"anti-entropy: everybody in the end",
       {"As long as some route connects the nodes, every node eventually gets all news. The rounds never stop.",
        "Mientras alguna ruta conecte los nodos, todos acaban recibiendo todas las noticias. Las rondas "
        "no terminan nunca."}},
      {"rumors: nearly everybody",
       {"A rumor dies out by itself and misses a fraction of the nodes, the residue. A larger `k` gives "
        "a smaller residue.",
        "Un rumor se extingue solo y no llega a una fracción de los nodos, el residuo. Cuanto mayor es "
        "`k`, menor es el residuo."}}};

  enum class Style : std::uint8_t { rumors, anti_entropy };
  static constexpr std::string_view styles[] = {"rumors", "anti-entropy"};
  enum class Way : std::uint8_t { push, pull, push_pull };
  static constexpr std::string_view ways[] = {"push", "pull", "push-pull"};
  enum class Phase : std::uint8_t { lock_step, random };
  static constexpr std::string_view phases[] = {"lock-step", "random"};
  enum class Judged : std::uint8_t { round, now };
  static constexpr std::string_view judgements[] = {"round", "now"};

  struct Config {
    Style style = Style::rumors;
    Way way = Way::push;
    Duration period = std::chrono::seconds{1};
    Phase phase = Phase::random;
    gossip::Partner partner;
    gossip::Interest interest;
    bool feedback = true;
    Judged known = Judged::now;
    std::uint32_t connections = 0;
    std::uint32_t hunts = 0;
    std::uint32_t fanout = 1;
    static void fields(Fields<Config>& f);
  };
  static constexpr Need needs[] = {Need::peers()};
  using Serves = List<gossip::Port>;
  using Provides = List<Broadcasting>;
  using Commands = List<gossip::Tell>;
  using Marks = List<gossip::Learns>;
  enum class Timer : std::uint8_t { round };
  static constexpr std::string_view timer_names[] = {"round"};
  enum Remembered : std::uint8_t { kNews };
  static constexpr causes::Stored stored[] = {
      {.name = "news", .says = {"the news {key}", "la noticia {key}"}, .is_replicated = true}};
  static constexpr Total totals[] = {
      {"news-told",
       Unit::none,
       {"news items sent, needed or not", "noticias enviadas, hicieran falta o no"},
       Better::less,
       "noticias contadas"}};

  void on_start(Context<Gossiper>& ctx);
  void on_configured(Context<Gossiper>& ctx) { begin_if_needed(ctx); }
  void on_timer(Context<Gossiper>& ctx, Timer);
  void on_command(Context<Gossiper>& ctx, const gossip::Tell& tell);
  void on_request(Context<Gossiper>& ctx, const Broadcast& broadcast);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Rumor& rumor);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Letter& letter);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Feedback& feedback);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Poll&);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Busy&);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Digest& digest);
  void on_message(Context<Gossiper>& ctx, NodeId from, const gossip::Lacks& lacks);

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<Gossiper>& o);

 private:
  static std::uint32_t round_of(Context<Gossiper>& ctx) {
    return static_cast<std::uint32_t>(ctx.now().time_since_epoch() / ctx.config().period);
  }
  /// Whether the node had it when the contact counts: now, or at the beginning of the round.
  static bool had(Context<Gossiper>& ctx, const gossip::News* news);
  void begin_if_needed(Context<Gossiper>& ctx);
  void beat(Context<Gossiper>& ctx);
  void choose_partners(Context<Gossiper>& ctx);
  NodeId draw_partner(Context<Gossiper>& ctx) const;
  std::vector<NodeId> draw_partners(Context<Gossiper>& ctx, NodeId first) const;
  void talk_to(Context<Gossiper>& ctx, NodeId partner);
  void lose_interest(Context<Gossiper>& ctx);
  bool admits(Context<Gossiper>& ctx, NodeId from);
  bool learn(Context<Gossiper>& ctx, std::uint64_t news);
  void hear(Context<Gossiper>& ctx, NodeId from, std::uint64_t news, const gossip::Letter* letter);
  void tell(Context<Gossiper>& ctx, NodeId to, std::uint64_t news) const;

  gossip::NewsStore news_;
};

}  // namespace netsplit
