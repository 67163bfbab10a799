#include "gui/page/embedded_assets.hpp"

#include <cstdlib>
#include <fstream>
#include <iterator>

#include "sim/base/installed.hpp"

namespace netsplit::gui {

std::string shipped_engine() {
  const char* named = std::getenv("NETSPLIT_ENGINE");
  const auto file = named != nullptr ? std::filesystem::path(named)
                                     : installed("share/netsplit/" + std::string(kEngineFile));
  std::ifstream in(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::string fill_page(std::string_view markup, const std::map<std::string_view, std::string>& gaps) {
  std::string page;
  for (std::size_t begin = markup.find("{{"); begin != std::string_view::npos; begin = markup.find("{{")) {
    const std::size_t end = markup.find("}}", begin);
    page += markup.substr(0, begin);
    page += gaps.at(markup.substr(begin + 2, end - begin - 2));
    markup.remove_prefix(end + 2);
  }
  return page += markup;
}

std::string html_text(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    switch (c) {
      case '&': safe += "&amp;"; break;
      case '<': safe += "&lt;"; break;
      case '>': safe += "&gt;"; break;
      case '"': safe += "&quot;"; break;
      case '\'': safe += "&#39;"; break;
      default: safe += c;
    }
  }
  return safe;
}

}  // namespace netsplit::gui
