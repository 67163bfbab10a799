#include "gui/window/look/theme.hpp"

#include <QApplication>
#include <QFontDatabase>

#include <array>

namespace netsplit::gui {
namespace {

/// Okabe and Ito's colours, which people with any colour vision tell apart, without yellow, which is too pale
/// for lines on white: https://jfly.uni-koeln.de/color/.
constexpr std::array<QRgb, 8> kViews = {0xff0072b2, 0xffe69f00, 0xff009e73, 0xffcc79a7,
                                        0xff56b4e9, 0xffd55e00, 0xff8c6bb1, 0xff7f7f7f};

/// Darker than those of the views, and brighter ones for a dark background.
constexpr std::array<QRgb, 8> kMessages = {0xff303030, 0xff7b3294, 0xff00694a, 0xffa04a00,
                                           0xff1f4e9c, 0xff7a1f3d, 0xff4d6b00, 0xff5b4a8a};
constexpr std::array<QRgb, 8> kMessagesOnDark = {0xffe8eaed, 0xffd7a8ea, 0xff7fe0bd, 0xffffb870,
                                                 0xff9cc2ff, 0xffff9fb8, 0xffcbe37a, 0xffc3b5f0};

constexpr QRgb kProjectedDim = 0xff303848, kProjectedBorder = 0xffa8b1c2;

QColor pick(bool dark, QRgb on_light, QRgb on_dark) { return QColor::fromRgb(dark ? on_dark : on_light); }

}  // namespace

Theme Theme::of(const QPalette& palette, bool projector) {
  Theme theme;
  theme.projector = projector;
  theme.dark = !projector && palette.color(QPalette::Window).lightness() < 128;
  return theme;
}

QPalette Theme::palette(const QPalette& system) const {
  QPalette palette = system;
  const auto set = [&](std::initializer_list<QPalette::ColorRole> roles, Paint paint) {
    for (const auto role : roles) palette.setColor(role, colour(paint));
  };
  set({QPalette::Window, QPalette::Base, QPalette::Button, QPalette::ToolTipBase, QPalette::HighlightedText,
       QPalette::Light},
      Paint::surface);
  set({QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText}, Paint::text);
  set({QPalette::Highlight, QPalette::Link, QPalette::LinkVisited}, Paint::accent);
  set({QPalette::AlternateBase}, Paint::canvas);
  set({QPalette::Midlight, QPalette::Mid}, Paint::border);
  set({QPalette::Dark, QPalette::Shadow}, Paint::line);
  set({QPalette::PlaceholderText}, Paint::dim);
  for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
    palette.setColor(QPalette::Disabled, role, down());
  return palette;
}

QColor Theme::view(std::uint32_t number) const { return QColor::fromRgb(kViews[number % kViews.size()]); }

QColor Theme::view_area(std::uint32_t number) const { return pale(view(number)); }

QColor Theme::pale(const QColor& own) const {
  const QColor paper = background();
  const auto mix = [&](int a, int b) { return (a * 3 + b * 7) / 10; };
  return QColor(mix(own.red(), paper.red()), mix(own.green(), paper.green()), mix(own.blue(), paper.blue()));
}

QColor Theme::message(std::uint32_t number) const {
  return QColor::fromRgb((dark ? kMessagesOnDark : kMessages)[number % kMessages.size()]);
}

QColor Theme::ink_on(const QColor& area) {
  // Luma of ITU-R BT.601.
  return area.red() * 299 + area.green() * 587 + area.blue() * 114 > 140'000 ? QColor(Qt::black)
                                                                             : QColor(Qt::white);
}

QColor Theme::colour(Paint paint) const {
  if (paint == Paint::none) return Qt::transparent;
  // A projector washes out greys.
  if (projector && paint == Paint::text) return Qt::black;
  if (projector && (paint == Paint::dim || paint == Paint::line)) return QColor::fromRgb(kProjectedDim);
  if (projector && paint == Paint::border) return QColor::fromRgb(kProjectedBorder);
  const PaintColours& colours = kPaints[static_cast<std::size_t>(paint)];
  return pick(dark, colours.light, colours.dark);
}

QColor Theme::background() const { return colour(Paint::surface); }
QColor Theme::text() const { return colour(Paint::text); }
QColor Theme::dim_text() const { return colour(Paint::dim); }
QColor Theme::line() const { return colour(Paint::line); }
QColor Theme::grid() const { return colour(Paint::border); }
QColor Theme::bad() const { return colour(Paint::harm); }
QColor Theme::held() const { return colour(Paint::wait); }
QColor Theme::good() const { return colour(Paint::side2); }
QColor Theme::playhead() const { return colour(Paint::accent); }
QColor Theme::selected() const { return colour(Paint::accent); }
QColor Theme::down() const { return Theme{.dark = dark}.colour(Paint::line); }

QFont Theme::font(int pixels, bool bold) const {
  QFont font = QApplication::font();
  font.setPixelSize(pixels);
  static const bool has_inter = QFontDatabase::hasFamily(QStringLiteral("Inter"));
  if (has_inter) font.setFamily(QStringLiteral("Inter"));
  font.setWeight(!bold ? QFont::Normal : has_inter ? QFont::DemiBold : QFont::Bold);
  return font;
}

}  // namespace netsplit::gui
