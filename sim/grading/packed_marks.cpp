#include "sim/grading/packed_marks.hpp"

#include <cmath>

namespace netsplit::grading {
namespace {

/// Shares cross a pipe as whole numbers.
constexpr double kShareUnits = 1e9;

}  // namespace

Json packed_marks(const std::vector<Mark>& marks) {
  Json all = Json::array();
  for (const Mark& mark : marks)
    all.push(Json::array({Json(static_cast<std::int64_t>(std::llround(mark.share * kShareUnits))),
                          packed(mark.reason), Json(static_cast<std::int64_t>(mark.state)),
                          packed(mark.remark), Json(mark.run), mark.feedback}));
  return all;
}

Mark unpacked_mark(const Json& result, std::size_t part) {
  if (const Json* error = result.find("error"))
    return {0, unpacked(*error), Mark::State::unmarked, unpacked(*error)};
  const std::vector<Json>& mark = result.items()[part].items();
  return {static_cast<double>(mark[0].integer()) / kShareUnits,
          unpacked(mark[1]),
          static_cast<Mark::State>(mark[2].integer()),
          unpacked(mark[3]),
          mark[4].text(),
          mark[5]};
}

}  // namespace netsplit::grading
