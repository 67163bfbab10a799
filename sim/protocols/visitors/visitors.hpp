#pragma once
// People with browsers: each logs in to a site, looks at a page now and then, and logs in again when he is
// asked to.

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/visits.hpp"
#include "sim/protocols/services/wrong_target.hpp"

namespace netsplit::visits {

/// Command: some of those who are logged in log out. What their browsers knew somebody has copied, and he
/// goes on with it until he is sent away.
struct LogOut {
  static constexpr std::string_view name = "log-out";
  static constexpr Text says{
      "{visitors} {visitors:visitor logs|visitors log} out at {node}",
      "{visitors} {visitors:visitante cierra|visitantes cierran} su sesión en el nodo {node}"};
  static constexpr Text help{"visitors log out, and thieves keep using their cookies",
                             "unos visitantes cierran sesión, y unos ladrones siguen usando sus cookies"};
  std::uint32_t visitors = 1;
  static void fields(Fields<LogOut>& f) {
    f("visitors", &LogOut::visitors,
      {"how many of the logged-in visitors", "cuántos de los visitantes con sesión iniciada"})
        .at_least(1);
  }
};

/// Mark: somebody has to log in again whose log-in was to hold, after 10 s in which nobody had to.
struct LoggedOut {
  static constexpr std::string_view name = "logged-out";
  static constexpr std::string_view spanish = "sesión perdida";
  static constexpr Text says{"visitors at {node} begin to lose their log-ins",
                             "los visitantes del nodo {node} empiezan a perder sus sesiones"};
  static constexpr Text because{"{server} does not know their sessions", "{server} no conoce sus sesiones"};
  NodeId server = kNobody;
  static void fields(Fields<LoggedOut>& f) {
    f("server", &LoggedOut::server,
      {"the server that did not recognize the sessions", "el servidor que no reconoció las sesiones"});
  }
};

struct Visitors {
  static constexpr std::string_view name = "visitors";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr Text about{
      "people who log in to a site, look at pages, and log in again when they must",
      "gente que inicia sesión en un sitio, mira páginas y vuelve a iniciarla cuando se lo piden"};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::p99, .of = "response", .says = {"p99 of {}", "p99 de {}"}};
  static constexpr Guarantee guarantees[] = {
      {"honest history",
       {"A visit ends as ok if its page arrived, as fail if the site refused it or required a log-in, "
        "and otherwise as info.",
        "Una visita acaba en ok si llegó su página, en fail si el sitio la rechazó o pidió iniciar "
        "sesión y, si no, en info."}}};

  struct Config {
    NodeSet site;
    std::uint32_t people = 100;
    Law think = Exponential{std::chrono::seconds{10}, Duration{0}};
    Duration patience = std::chrono::seconds{10};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Replies>;
  using Calls = List<Port>;
  using Commands = List<LogOut>;
  using Marks = List<LoggedOut, targets::WrongTarget>;
  enum class Timer : std::uint8_t { next, patience };
  static constexpr std::string_view timer_names[] = {"next", "patience"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr std::string_view operations[] = {"page", "log-in", "log-out"};
  static constexpr std::string_view history = "request";
  static constexpr std::string_view spanish_history = "peticiones";
  static constexpr std::string_view spanish_operations[] = {"páginas", "inicios de sesión",
                                                            "cierres de sesión"};
  static constexpr Measure measures[] = {{"response",
                                          Unit::duration,
                                          {"time until a page arrives", "tiempo hasta que llega una página"},
                                          "tiempo hasta la página",
                                          MetricRole::response_time}};
  static constexpr Total totals[] = {
      {"log-ins.lost",
       Unit::none,
       {"times that a visitor had to log in again although the log-in should still have been valid",
        "veces que un visitante tuvo que volver a iniciar sesión aunque la suya debía seguir siendo válida"},
       Better::less,
       "sesiones perdidas",
       Harm::by_name,
       "",
       MetricRole::anomalies,
       {"{} {0:log-in is|log-ins are} lost", "se {0:pierde|pierden} {0} {0:sesión|sesiones}"}},
      {"log-outs.ignored",
       Unit::none,
       {"pages that a thief got after the log-out", "páginas que vio un ladrón tras cerrarse la sesión"},
       Better::less,
       "cierres de sesión ignorados",
       Harm::by_name,
       "",
       MetricRole::anomalies,
       {"thieves get {} {0:page|pages} after a log-out",
        "los ladrones ven {} {0:página|páginas} tras cerrarse la sesión"}}};

  void on_start(Context<Visitors>& ctx);
  void on_timer(Context<Visitors>& ctx, Timer timer, About subject);
  void on_command(Context<Visitors>& ctx, const LogOut& command);
  void on_message(Context<Visitors>& ctx, NodeId from, const Visited& visited);
  void on_ended(Context<Visitors>& ctx, NodeId peer, Lane lane, ConnectionEnd why);

  static void observe(Observed<Visitors>& o);
  static void badge(const Visitors& self, Badge& b);

 private:
  using Ctx = Context<Visitors>;
  struct Person {
    Cookies cookies;
    /// He has logged out, and another one goes on with his cookies.
    bool is_robbed = false;
  };
  struct Pending {
    /// kNoOperation for a page of a thief, whose requests are not those of the site's users.
    OperationId operation;
    NodeId site;
    std::uint32_t person = 0;
    Wish wish = Wish::page;
    LocalTime sent{};
    serving::RequestConnections::Ticket ticket = 0;
  };
  void think(Ctx& ctx, std::uint32_t person);
  void ask(Ctx& ctx, std::uint32_t person, Wish wish);
  void take(Ctx& ctx, const Pending& asked, const Visited& visited);
  void end(Ctx& ctx, const Pending& asked, Outcome outcome);

  std::vector<Person> people_;
  std::map<std::uint64_t, Pending> pending_;
  serving::RequestConnections connections_;
  std::uint64_t next_ = 0;
  /// The last time that a log-in was lost.
  LocalTime lost_at_ = LocalTime::min();
  std::uint64_t lost_log_ins_ = 0, stolen_pages_ = 0;
};

}  // namespace netsplit::visits

namespace netsplit {
using visits::Visitors;
}  // namespace netsplit
