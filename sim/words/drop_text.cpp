#include "sim/words/drop_text.hpp"

#include "sim/base/say.hpp"

namespace netsplit {
namespace {

// {0}: how many messages; {1}: the fault; {2}: the target.
constexpr Text sentence_for(Drop drop) {
  switch (drop) {
    case Drop::none:
    case Drop::loss: return {"lost on the link", "{0:se perdió|se perdieron} en el enlace"};
    case Drop::cut:
    case Drop::degraded: return {"dropped by {1}", "{0:se descartó|se descartaron} por {1}"};
    case Drop::node_down:
      return {"dropped because {2} was down", "{0:se descartó|se descartaron} porque {2} estaba caído"};
    case Drop::node_absent:
      return {"dropped because {2} was absent", "{0:se descartó|se descartaron} porque {2} estaba ausente"};
    case Drop::no_port:
      return {"refused: {2} does not serve that port",
              "{0:se rechazó|se rechazaron}: {2} no atiende ese puerto"};
    case Drop::stopped:
      return {"refused: the protocol at {2} was stopped",
              "{0:se rechazó|se rechazaron}: el protocolo estaba parado en {2}"};
    case Drop::crashed:
      return {"waiting at {2} when it crashed", "{0:esperaba|esperaban} en {2} cuando cayó"};
    case Drop::released:
      return {"held, and dropped when the link came back",
              "{0:quedó|quedaron} en espera y se {0:descartó|descartaron} al volver el enlace"};
    case Drop::queue_full: return {"dropped by a full queue", "{0:no cupo|no cupieron} en una cola llena"};
    case Drop::corrupted: return {"damaged in transit", "{0:se dañó|se dañaron} en el camino"};
    case Drop::no_route:
    case Drop::too_many_hops: return {"without a route to {2}", "{0:no tenía|no tenían} ruta hasta {2}"};
    case Drop::moved: return {"sent to an old address", "{0:iba|iban} a una dirección antigua"};
    case Drop::too_big:
      return {"too large for a link or for {2}",
              "{0:era demasiado grande|eran demasiado grandes} para un enlace o para {2}"};
    case Drop::unknown_format:
      return {"in a format that {2} does not know", "{0:iba|iban} en un formato que {2} no conoce"};
    case Drop::rejected:
      return {"rejected by {2} as forged", "{0:se rechazó|se rechazaron} en {2} como falsificación"};
    case Drop::stream_reset:
      return {"dropped when the connection broke", "{0:se descartó|se descartaron} al romperse la conexión"};
    case Drop::unsent:
      return {"still in the send queue of a node that crashed",
              "{0:seguía|seguían} en la cola de envío de un nodo que cayó"};
  }
  return {"dropped", "{0:se descartó|se descartaron}"};
}

}  // namespace

UserText drop_text(Drop drop, std::uint64_t count, const UserText& fault, const UserText& target) {
  return say(sentence_for(drop), count, fault,
             target.empty() ? UserText{"the target", "el destino"} : target);
}

}  // namespace netsplit
