#pragma once
// The keys of what a file says of zones, of what things cost, and of processors. For language.cpp only.

#include <array>

#include "sim/scenario/language.hpp"

namespace netsplit::language_tables {

inline constexpr std::array kZones = {
    KeyInfo{"preset",
            KeyKind::text,
            {"published latencies to start from; see `list zones`",
             "latencias publicadas que sirven de base; véase `list zones`"}},
    KeyInfo{"within",
            KeyKind::delay,
            {"delay between nodes of the same zone; default: the network's delay",
             "retardo entre nodos de una misma zona; por defecto: el de la red"}},
    KeyInfo{"latency",
            KeyKind::latencies,
            {"one-way delays between zones; default for the reverse direction: the same delay",
             "retardos de ida entre zonas; por defecto, la vuelta tarda lo mismo"}},
};

inline constexpr std::array kCost = {
    KeyInfo{"traffic",
            KeyKind::prices,
            {"price of traffic between all zones, or between named zones, both ways (-) or one way (->); "
             "later entries override earlier ones",
             "precio del tráfico entre todas las zonas o entre las indicadas, en ambos sentidos (-) o en uno "
             "(->); prevalece la última entrada"}},
    KeyInfo{"within",
            KeyKind::price,
            {"price of traffic within a zone; default: free",
             "precio del tráfico dentro de una zona; por defecto: gratis"}},
    KeyInfo{"node-hour",
            KeyKind::money,
            {"price of a node without a size, for each hour that it is up",
             "precio de un nodo sin tamaño, por cada hora en marcha"}},
    KeyInfo{"sizes",
            KeyKind::sizes,
            {"the sizes that nodes can have, with their prices",
             "los tamaños que pueden tener los nodos, con sus precios"}},
    KeyInfo{
        "link-hour",
        KeyKind::money,
        {"price of a link per hour, even while cut; without a topology every pair of nodes has a link",
         "precio de un enlace por hora, aunque esté cortado; sin topología, cada par de nodos tiene un enlace"}},
};

inline constexpr std::array kSize = {
    KeyInfo{"cores", KeyKind::count, {"number of cores", "número de núcleos"}, true},
    KeyInfo{"hour",
            KeyKind::money,
            {"price for each hour that the node is up; default: free",
             "precio por cada hora en marcha; por defecto: gratis"}},
};

inline constexpr std::array kCpu = {
    KeyInfo{"per-message",
            KeyKind::time,
            {"time to serialise or to read a message", "tiempo para serializar o leer un mensaje"}},
    KeyInfo{"per-byte", KeyKind::time, {"time per byte of a message", "tiempo por cada byte de un mensaje"}},
};

}  // namespace netsplit::language_tables
