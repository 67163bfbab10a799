#pragma once
// A web server whose visitors log in, and who remembers that: this server alone, a store for all, every
// server, or the visitor himself, by a signed token.

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <variant>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/serving.hpp"
#include "sim/protocols/services/visits.hpp"
#include "sim/protocols/services/wrong_target.hpp"
#include "sim/protocols/sessions/messages.hpp"

namespace netsplit::sessions {

struct Here {
  static constexpr std::string_view name = "here";
  static constexpr Text help{"in the memory of the server where the visitor logged in",
                             "en la memoria del servidor en el que se inició la sesión"};
};
struct Store {
  static constexpr std::string_view name = "store";
  static constexpr Text help{"in a shared store, which is queried on each visit",
                             "en un almacén compartido, que se consulta en cada visita"};
  NodeId at = kNobody;
  Duration timeout = std::chrono::seconds{1};
  static void fields(Fields<Store>& f) {
    f("at", &Store::at, {"a node that runs `sessions` too", "un nodo que también ejecuta `sessions`"})
        .required()
        .names_peers();
    f("timeout", &Store::timeout,
      {"how long a server waits for the store", "cuánto espera un servidor al almacén"})
        .at_least(std::chrono::microseconds{1})
        .tunable();
  }
};
struct Replicated {
  static constexpr std::string_view name = "replicated";
  static constexpr Text help{"on every server: each one sends its log-ins to the others",
                             "en todos los servidores: cada uno envía sus sesiones a los demás"};
  NodeSet with;
  static void fields(Fields<Replicated>& f) {
    f("with", &Replicated::with,
      {"the servers; default: all that run `sessions`",
       "los servidores; por defecto, todos los que ejecutan `sessions`"})
        .names_peers();
  }
};
struct Token {
  static constexpr std::string_view name = "token";
  static constexpr Text help{
      "on no server: the visitor sends a signed token, which any server can verify",
      "en ningún servidor: el visitante envía un token firmado, que cualquier servidor puede comprobar"};
  Duration lifetime = std::chrono::minutes{15};
  static void fields(Fields<Token>& f) {
    f("lifetime", &Token::lifetime,
      {"how long it is valid; then the visitor must log in again",
       "cuánto tiempo es válido; después hay que volver a iniciar sesión"})
        .at_least(std::chrono::microseconds{1});
  }
};

struct Sessions {
  static constexpr std::string_view name = "sessions";
  static constexpr Appearance appearance{NodeRole::service};
  static constexpr Text about{
      "a web server with log-ins: where they are stored, and which are lost in a crash",
      "un servidor web con sesiones: dónde se guardan, y cuáles se pierden en una caída"};
  static constexpr Guarantee guarantees[] = {
      {"log-ins are recognized",
       {"With a running store, replication or a token, every server recognizes a log-in. Otherwise only "
        "one server does, until it crashes.",
        "Con un almacén en marcha, con réplicas o con un token, todos los servidores reconocen la "
        "sesión. Si no, solo la reconoce uno, hasta que cae."}},
      {"log-outs take effect",
       {"After a log-out the old cookies get no pages. A token is the exception: it is valid until it expires.",
        "Tras cerrar la sesión, las cookies anteriores ya no dan acceso a páginas. La excepción es el "
        "token: vale hasta que caduca."}}};

  struct Config {
    std::variant<Here, Store, Replicated, Token> kept_by;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Port, visits::Port, serving::Port>;
  using Calls = List<visits::Replies, serving::Replies>;
  using Marks = List<targets::WrongTarget>;
  enum class Timer : std::uint8_t { store };
  static constexpr std::string_view timer_names[] = {"store"};
  static constexpr causes::Deadline deadlines[] = {{Timer::store, "kept-by.timeout"}};

  void on_start(Context<Sessions>& ctx);
  void on_message(Context<Sessions>& ctx, NodeId from, const visits::Visit& visit);
  void on_message(Context<Sessions>& ctx, NodeId from, const Keep& keep);
  void on_message(Context<Sessions>& ctx, NodeId from, const Forget& forget);
  void on_message(Context<Sessions>& ctx, NodeId from, const LookFor& look);
  void on_message(Context<Sessions>& ctx, NodeId from, const Found& found);
  void on_message(Context<Sessions>& ctx, NodeId from, const AskForAll&);
  void on_message(Context<Sessions>& ctx, NodeId from, const All& all);
  /// A page that wants no log-in.
  void on_message(Context<Sessions>& ctx, NodeId from, const serving::Request& request);
  void on_message(Context<Sessions>& ctx, NodeId from, const serving::Check& check);
  void on_message(Context<Sessions>& ctx, NodeId from, const serving::AskLoad&);
  void on_timer(Context<Sessions>& ctx, Timer, About subject);

  static void observe(Observed<Sessions>& o);
  static void badge(const Sessions& self, Badge& b);

 private:
  using Ctx = Context<Sessions>;
  /// A visit that waits for the store.
  struct Asked {
    NodeId visitor;
    visits::Visit visit;
    LocalTime since{};
  };
  void log_in(Ctx& ctx, NodeId visitor, const visits::Visit& visit);
  void log_out(Ctx& ctx, const visits::Visit& visit);
  void serve(Ctx& ctx, NodeId visitor, const visits::Visit& visit);
  void answer(Ctx& ctx, NodeId visitor, const visits::Visit& visit, visits::Verdict verdict) const;
  std::uint64_t wait_for_store(Ctx& ctx, const Store& store, NodeId visitor, const visits::Visit& visit);
  /// The other servers that keep all log-ins; nobody if these are kept otherwise.
  NodeSet others(Ctx& ctx) const;

  std::set<std::uint64_t> sessions_;
  std::map<std::uint64_t, Asked> asked_;
  std::uint64_t next_ = 0;
};

}  // namespace netsplit::sessions

namespace netsplit {
using sessions::Sessions;
}  // namespace netsplit
