#include "sim/protocols/gossip/news_store.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"

namespace netsplit::gossip {
namespace {

bool comes_before(const News& news, std::uint64_t number) { return news.number < number; }

}  // namespace

News* NewsStore::find_more(std::uint64_t number) {
  std::vector<News>& more = aside_.get()->more;
  const auto at = std::lower_bound(more.begin(), more.end(), number, comes_before);
  return at == more.end() || at->number != number ? nullptr : &*at;
}

News& NewsStore::add(News news) {
  INVARIANT(news.number != 0 && find(news.number) == nullptr, "news that are known, or have no number");
  if (empty()) {
    news.node_beats = first_.node_beats;
    return first_ = news;
  }
  std::vector<News>& more = aside_.make().more;
  return *more.insert(std::lower_bound(more.begin(), more.end(), news.number, comes_before), news);
}

std::uint32_t NewsStore::hot() const {
  std::uint32_t hot = first_.is_hot ? 1 : 0;
  if (aside_.get() != nullptr)
    for (const News& news : aside_.get()->more) hot += news.is_hot ? 1 : 0;
  return hot;
}

std::uint64_t NewsStore::digest() const {
  std::uint64_t sum = empty() ? 0 : combine(0, first_.number);
  if (aside() != nullptr)
    for (const News& news : aside()->more) sum += combine(0, news.number);
  return sum;
}

}  // namespace netsplit::gossip
