#include "sim/programs/client_services.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/node/describe.hpp"
#include "sim/protocols/bank/messages.hpp"
#include "sim/protocols/services/configurations.hpp"
#include "sim/protocols/services/register.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kReplyKeys{"the reply {} needs exactly the keys [{}], but it has {}",
                          "la respuesta {} necesita exactamente las claves [{}], pero tiene {}"};
constexpr Text kReplyValue{"in the reply {}, {} cannot be {}", "en la respuesta {}, {} no puede valer {}"};

/// Calls key(name, member) for each member that a program sees.
template <class M, class Key>
void for_each_key(M& m, const Key& key) {
  if constexpr (std::is_same_v<M, serving::Request>) {
    return key("number", m.number);
  } else if constexpr (std::is_same_v<M, banking::OrderTransfer>) {
    key("operation", m.operation);
    key("payer", m.from);
    key("payee", m.to);
  } else if constexpr (requires { m.operation; }) {
    key("operation", m.operation);
  } else if constexpr (requires { m.number; }) {
    key("number", m.number);
  }
  if constexpr (requires { m.key; }) key("key", m.key);
  if constexpr (requires { m.value; }) key("value", m.value);
  if constexpr (requires { m.hint; }) key("hint", m.hint);
  if constexpr (requires { m.account; }) key("account", m.account);
  if constexpr (requires { m.amount; }) key("amount", m.amount);
  if constexpr (requires { m.is_done; }) key("done", m.is_done);
  if constexpr (requires { m.balance; }) key("balance", m.balance);
  if constexpr (requires { m.opening; }) key("opening", m.opening);
  if constexpr (requires { m.opened; }) key("opened", m.opened);
  if constexpr (requires { m.balances; }) key("balances", m.balances);
  if constexpr (requires { m.result; }) key("result", m.result);
  if constexpr (requires { m.well; }) key("well", m.well);
  if constexpr (requires { m.owners; }) key("owners", m.owners);
  if constexpr (requires { m.requests; }) key("requests", m.requests);
}

template <class T>
Line member_line(const T& member) {
  if constexpr (std::is_same_v<T, OperationId>) return member.value;
  else if constexpr (std::is_same_v<T, Money>) return member.micro_usd;
  // A number that names its connection has its highest bit set, and Java has only signed integers.
  else if constexpr (std::is_same_v<T, std::uint64_t>) return static_cast<std::int64_t>(member);
  else return member;
}

/// Nothing if the value has another type.
template <class T>
std::optional<T> member_from(const Line& value, const FindNode& find) {
  if constexpr (std::is_same_v<T, NodeId>) {
    return value.is_null() ? kNobody : node_from(value, find);
  } else if constexpr (std::is_same_v<T, bool>) {
    return value.is_boolean() ? std::optional(value.get<bool>()) : std::nullopt;
  } else if constexpr (std::is_same_v<T, serving::Result>) {
    const auto* const word =
        std::ranges::find(serving::kResults, value.is_string() ? value.get<std::string>() : "");
    if (word == std::end(serving::kResults)) return {};
    return static_cast<T>(word - std::begin(serving::kResults));
  } else if constexpr (std::is_same_v<T, std::vector<Money>>) {
    T all;
    for (const Line& item : value)
      if (const auto one = member_from<Money>(item, find)) all.push_back(*one);
    return value.is_array() && all.size() == value.size() ? std::optional(all) : std::nullopt;
  } else {
    if (!value.is_number_integer()) return {};
    if constexpr (std::is_same_v<T, OperationId>) return OperationId{value.get<std::uint64_t>()};
    else if constexpr (std::is_same_v<T, Money>) return Money{value.get<std::int64_t>()};
    else return value.get<T>();
  }
}

template <class M>
Line request_body(const void* message) {
  Line body = Line::object();
  if constexpr (!std::is_empty_v<M>) {
    M request = *static_cast<const M*>(message);
    for_each_key(request, [&](const char* key, const auto& member) { body[key] = member_line(member); });
  }
  return body;
}

/// Only a request for a server names its connection.
Lane lane_of_reply(const serving::Reply& reply) { return serving::lane_of(reply.number); }
Lane lane_of_reply(const auto& /*reply*/) { return {}; }

template <class M>
Effect stored_reply(const Line& body, const FindNode& find, Effects& out) {
  M reply;
  std::vector<const char*> keys;
  for_each_key(reply, [&](const char* key, const auto&) { keys.push_back(key); });
  for_each_key(reply, [&]<class T>(const char* key, T& member) {
    if (body.size() != keys.size() || !body.contains(key))
      reject(kReplyKeys, M::name, fmt::format("{}", fmt::join(keys, ", ")), excerpt(body.dump()));
    const auto value = member_from<T>(body[key], find);
    if (!value) reject(kReplyValue, M::name, key, excerpt(body[key].dump()));
    member = *value;
  });
  const Lane lane = lane_of_reply(reply);
  return {.kind = Effect::Kind::send,
          .body = out.store(reply),
          .a = static_cast<std::int64_t>(wire_bytes(reply)),
          .b = static_cast<std::int64_t>(lane.second_word()),
          .about = lane.none() ? About{} : About{lane.first_word()}};
}

/// The declared fields of a message lack its operation, by which a program recognises a repetition.
template <class M>
std::vector<std::pair<std::string, Value>> operation_of([[maybe_unused]] const void* message) {
  if constexpr (requires(M m) { m.operation.value; })
    return {{"operation",
             Value::count(static_cast<std::int64_t>(static_cast<const M*>(message)->operation.value))}};
  else return {};
}

template <class... M>
void add_requests(List<M...> /*messages*/, std::size_t port, ClientService& service) {
  ((service.serves[port].messages[index_in<M, List<M...>>].content = operation_of<M>), ...);
  (service.requests.push_back({M::name, request_body<M>}), ...);
}

template <class... M>
void add_replies(List<M...> /*messages*/, std::size_t port, ClientService& service) {
  ((service.calls[port].messages[index_in<M, List<M...>>].content = operation_of<M>), ...);
  (service.replies.push_back({M::name, port, index_in<M, List<M...>>, stored_reply<M>}), ...);
}

template <class... Served, class... Called>
ClientService client_service(std::string_view name, List<Served...> /*served*/, List<Called...> /*called*/) {
  ClientService service{name, detail::Described<List<Served...>>::template ports<List<>>(),
                        detail::Described<List<Called...>>::template ports<List<>>()};
  (add_requests(typename Served::Messages{}, index_in<Served, List<Served...>>, service), ...);
  (add_replies(typename Called::Messages{}, index_in<Called, List<Called...>>, service), ...);
  return service;
}

}  // namespace

const std::vector<ClientService>& client_services() {
  static const std::vector<ClientService> all{
      client_service("register", List<RegisterPort>{}, List<RegisterReplies, RegisterErrors>{}),
      client_service("bank", List<banking::Port, banking::BooksPort>{},
                     List<banking::Replies, banking::BooksReplies>{}),
      client_service("serving", List<serving::Port>{}, List<serving::Replies>{}),
      client_service("sharded-register", List<RegisterPort, configurations::Replies>{},
                     List<RegisterReplies, RegisterErrors, configurations::Port>{})};
  return all;
}

}  // namespace netsplit::programs
