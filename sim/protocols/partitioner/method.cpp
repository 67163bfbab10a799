#include "sim/protocols/partitioner/method.hpp"

namespace netsplit::partitioner {

void Range::fields(Fields<Range>& f) {
  f.word("cuts", &Range::cuts, cuts_words,
         {"how the alphabet is divided. letters: equal numbers of letters per node; words: equal numbers "
          "of dictionary words, as far as whole letters allow",
          "cómo se reparte el abecedario. letters: el mismo número de letras por nodo; words: el mismo "
          "número de palabras de un diccionario, en lo posible sin partir letras"});
}

void HashRing::fields(Fields<HashRing>& f) {
  f("points", &HashRing::points,
    {"points per node on the ring; more points spread the keys more evenly",
     "puntos por nodo en el anillo; con más puntos, el reparto de claves es más uniforme"})
      .at_least(1)
      .at_most(100'000)
      .may_raise();
  f("draw", &HashRing::draw,
    {"selects the positions of the points; the same number always gives the same ring, whatever the seed",
     "elige las posiciones de los puntos; el mismo número da siempre el mismo anillo, sea cual sea la semilla"});
}

void Table::fields(Fields<Table>& f) {
  f("slots", &Table::slots,
    {"number of slots for the keys", "número de ranuras en las que se reparten las claves"})
      .at_least(1)
      .at_most(1'000'000);
}

}  // namespace netsplit::partitioner
