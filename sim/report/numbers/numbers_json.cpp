#include "sim/report/numbers/numbers_json.hpp"
#include "sim/base/display.hpp"

#include <array>
#include <cmath>
#include <utility>

namespace netsplit::numbers {
namespace {

Json rounded_json(double value) { return Json::fraction(std::round(value * 1e6) / 1e6); }
Json words_json(const UserText& text) { return {{"en", text.en}, {"es", text.es}}; }

Json requests_json(const Requests& r) {
  const auto time = [&](Duration d) { return r.ok == 0 || d == kNoAnswer ? Json() : Json(d.count()); };
  return {{"sent", r.sent},
          {"ok", r.ok},
          {"not-ok", r.not_ok},
          {"open", r.open()},
          {"median", time(r.median)},
          {"p99", time(r.p99)},
          {"ok-median", time(r.ok_median)},
          {"ok-p99", time(r.ok_p99)}};
}

Json use_json(const Use& use, Duration length, bool is_link) {
  Json json{{"utilisation", rounded_json(mean_over(use.busy, length))},
            {"mean-queue", rounded_json(mean_over(use.queued, length))},
            {"longest-queue", use.longest_queue},
            {"arrivals", use.arrivals},
            {"refusals", use.refusals}};
  if (is_link)
    json.add("offered-bytes", std::llround(use.offered)).add("carried-bytes", std::llround(use.carried));
  return json;
}

/// Appends each member of `row` to the array of that name.
void append_columns(Json& columns, const Json& row) {
  for (const JsonMember& member : row.members()) columns[member.key].push(member.value);
}

Json period_json(const Numbers& numbers, std::size_t position) {
  constexpr std::array kKinds{"before", "during", "after", "rest"};
  const Period& period = numbers.periods[position];
  const UsedResource* const busiest = numbers.busiest(position);
  return {{"kind", kKinds[static_cast<std::size_t>(period.kind)]},
          {"title", words_json(period.title)},
          {"faults", period.faults},
          {"from", ns(period.from)},
          {"length", period.length.count()},
          {"spans", period.spans},
          {"requests", requests_json(period.requests)},
          {"busiest", busiest == nullptr ? Json() : Json(busiest - numbers.resources.data())}};
}

Json resource_json(const Numbers& numbers, const UsedResource& used) {
  Json json{{"node", used.node},
            {"peer", used.peer},
            {"name", used.name},
            {"says", words_json(used.says)},
            {"setting", used.setting}};
  for (std::size_t i = 0; i < used.periods.size(); ++i) {
    const Use& use = used.periods[i];
    json["periods"].push(use_json(use, numbers.periods[i].length, used.is_link)
                             .add("capacity", use.capacity > 0 ? Json(use.capacity) : Json()));
  }
  return json;
}

}  // namespace

Json numbers_json(const Numbers& numbers) {
  Json json{{"requests", requests_json(numbers.total)},
            {"periods", Json::array()},
            {"resources", Json::array()},
            {"partial", numbers.is_partial},
            {"slice", numbers.slice.count()},
            {"slices", Json()},
            {"curves", Json::array()}};
  for (std::size_t i = 0; i < numbers.periods.size(); ++i) json["periods"].push(period_json(numbers, i));
  for (const UsedResource& used : numbers.resources) json["resources"].push(resource_json(numbers, used));
  if (numbers.total.sent > 0)
    for (const Requests& slice : numbers.slices) append_columns(json["slices"], requests_json(slice));
  for (const Curve& curve : numbers.curves) {
    Json columns{{"title", words_json(curve.title)}, {"members", curve.members}};
    for (std::size_t i = 0; i < curve.slices.size(); ++i)
      append_columns(columns, use_json(curve.slices[i], numbers.slices[i].length, curve.is_link));
    json["curves"].push(std::move(columns));
  }
  return json;
}

}  // namespace netsplit::numbers
