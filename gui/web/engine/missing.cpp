// Replaces the libraries for file formats that a browser lacks.

#include <emscripten/emscripten.h>

#include <istream>

#include "sim/base/say.hpp"
#include "sim/clusters/config/yaml_values.hpp"
#include "sim/clusters/logs/unpack.hpp"
#include "sim/net/graphml.hpp"
#include "sim/scenario/json.hpp"

// clang-format off
EM_JS(char*, yaml_events, (const char* text), {
  const events = Module["yamlEvents"](UTF8ToString(text)), size = lengthBytesUTF8(events) + 1, copy = _malloc(size);
  stringToUTF8(events, copy, size);
  return copy;
});
// clang-format on

namespace netsplit {
namespace {

constexpr Text kNoFiles{"a page cannot read other files: write the links into the scenario",
                        "una página no puede leer otros archivos: escriba los enlaces en el escenario"};

}  // namespace

GraphmlOrError read_graphml_file(const std::filesystem::path&) {
  return std::unexpected(GraphmlError{say(kNoFiles), 0});
}

/// The page has already unpacked gzip.
UserText logs::unpack(const std::string& name, std::istream& input, const FileReader& read) {
  constexpr Text kNoArchives{
      "a browser reads only plain files and gzip. Unpack this archive, and drop its folder",
      "un navegador solo lee archivos sin comprimir y gzip. Descomprima este archivo y suelte aquí su carpeta"};
  std::string buffer(kBlockSize, '\0');
  const Blocks blocks = [&] {
    input.read(buffer.data(), kBlockSize);
    return std::string_view(buffer.data(), static_cast<std::size_t>(input.gcount()));
  };
  const std::string_view head = blocks();
  if (is_packed(head)) return say(kNoArchives);
  read(name, head, blocks);
  return {};
}

std::optional<std::uint32_t> config::parse_yaml(const std::string& text,
                                                const std::function<void(const YamlEvent&)>& take) {
  constexpr std::string_view kKinds[] = {"scalar", "sequence", "mapping", "end", "alias"};
  const std::unique_ptr<char, void (*)(void*)> answer(yaml_events(text.c_str()), std::free);
  Problems problems;
  auto parsed = read_json(answer.get(), "YAML", problems);
  if (!parsed) throw BadInput(std::move(problems));
  if (const Json* const line = parsed->find("error")) return static_cast<std::uint32_t>(line->integer());
  for (const Json& event : (*parsed)["events"].items())
    take({static_cast<YamlEvent::Kind>(std::ranges::find(kKinds, event.items()[0].text()) -
                                       std::begin(kKinds)),
          static_cast<std::uint32_t>(event.items()[1].integer()), event.items()[2].text(),
          static_cast<std::size_t>(event.items()[3].integer())});
  return {};
}

}  // namespace netsplit
