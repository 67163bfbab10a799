#include "gui/model/map/cuts.hpp"

#include <algorithm>

namespace netsplit::gui {

NodeSet CutPicture::nodes_of(std::uint32_t number) const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < side.size(); ++n)
    if (side[n] == number) nodes.push_back(NodeId{n});
  return nodes;
}

CutPicture cuts_of(const Moment& moment) {
  CutPicture picture;
  const auto n = static_cast<std::uint32_t>(moment.nodes.size());
  if (moment.reaches.empty()) return picture;
  constexpr std::uint32_t kUnseen = CutPicture::kNoSide - 1;
  const auto open = [&](std::uint32_t a, std::uint32_t b) {
    return moment.can_reach(NodeId{a}, NodeId{b}) || moment.can_reach(NodeId{b}, NodeId{a});
  };
  picture.side.assign(n, CutPicture::kNoSide);
  for (std::uint32_t a = 0; a < n; ++a)
    for (std::uint32_t b = 0; b < a; ++b)
      if (!open(a, b)) picture.side[a] = picture.side[b] = kUnseen;
  // Single links that are cut divide nothing.
  const auto between = std::count(picture.side.begin(), picture.side.end(), CutPicture::kNoSide);
  if (2 * between > static_cast<std::ptrdiff_t>(n)) picture.side.assign(n, CutPicture::kNoSide);
  std::vector<std::uint32_t> next;
  for (std::uint32_t first = 0; first < n; ++first) {
    if (picture.side[first] != kUnseen) continue;
    picture.side[first] = picture.sides;
    next = {first};
    while (!next.empty()) {
      const std::uint32_t a = next.back();
      next.pop_back();
      for (std::uint32_t b = 0; b < n; ++b)
        if (picture.side[b] == kUnseen && open(a, b)) {
          picture.side[b] = picture.sides;
          next.push_back(b);
        }
    }
    ++picture.sides;
  }
  return picture;
}

}  // namespace netsplit::gui
