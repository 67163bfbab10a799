#pragma once
// Makes slides of the open run, shows its sequence diagram, and writes pictures as SVG, PDF or pixels.

#include <QWidget>

#include <functional>

#include "gui/window/desk/desk.hpp"
#include "sim/pictures/slide.hpp"

namespace netsplit::gui {

struct SlideKind {
  enum class Content : std::uint8_t { scene, diagram, chart, stops, animation };
  Content content;
  /// For --slide.
  std::string_view name;
  Text title;
  /// The file types. The first one is the default.
  std::string_view endings = "svg png pdf";
};
inline constexpr SlideKind kSlideKinds[] = {
    {SlideKind::Content::scene, "scene", {"Scene…", "Escena…"}},
    {SlideKind::Content::diagram, "diagram", {"Sequence diagram…", "Diagrama de secuencia…"}},
    {SlideKind::Content::chart, "chart", {"Chart…", "Gráfica…"}},
    {SlideKind::Content::stops,
     "stops",
     {"A slide for each stop…", "Una diapositiva por parada…"},
     "pdf svg png"},
    {SlideKind::Content::animation, "animation", {"Animation…", "Animación…"}, "svg"}};

/// The content of a file, or the reason why there is none.
struct PictureFile {
  QByteArray bytes;
  UserText trouble{};
};

/// The path's ending decides the format. `done` is called as for Desk::ask().
void make_slide_file(Desk& desk, const SlideKind& kind, const QString& path,
                     const std::function<void(const PictureFile&)>& done);
PictureFile picture_of(QWidget& widget, const QString& path);

/// Opens the diagram of the shown explanation, or else the one that `run --diagram` writes.
void show_sequence(Desk& desk, QWidget& window);

}  // namespace netsplit::gui
