#include "gui/window/dialogs/slides.hpp"

#include <QApplication>
#include <QBoxLayout>
#include <QBuffer>
#include <QDialog>
#include <QFileInfo>
#include <QImageWriter>
#include <QLabel>
#include <QLineEdit>
#include <QPdfWriter>
#include <QPointer>
#include <QScrollArea>
#include <QSvgGenerator>
#include <QSvgRenderer>

#include "gui/model/slides/scene_slides.hpp"
#include "gui/window/panes/shape_painter.hpp"
#include "sim/report/numbers/chart.hpp"
#include "sim/report/numbers/numbers_text.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr QSize kSlidePixels(static_cast<int>(pictures::kSlide.width),
                             static_cast<int>(pictures::kSlide.height));
constexpr Text kNoSlideStops{"The scenario has no stops. Add them under \"bookmarks\".",
                             "El escenario no tiene paradas. Añádalas en \"bookmarks\"."},
    kNoSlideScene{"The run has no scene.", "La ejecución no tiene escena."},
    kSlideEndings{"This picture can have these file endings: {}.",
                  "Esta imagen admite estas extensiones: {}."};

QString ending_of(const QString& path) { return QFileInfo(path).suffix().toLower(); }

/// is_own_file() looks for this name.
QString picture_author() { return QStringLiteral("netsplit"); }

PictureFile image_file(const QImage& image, const QString& ending) {
  PictureFile file;
  QBuffer buffer(&file.bytes);
  QImageWriter writer(&buffer, ending.toLatin1());
  writer.setText(QStringLiteral("Software"), picture_author());
  if (!writer.write(image)) file.trouble = both(writer.errorString().toStdString());
  return file;
}

/// In an image, the pages stand below each other.
PictureFile painted_file(const QString& ending, QSize size, int pages,
                         const std::function<void(QPainter&, int page)>& paint) {
  if (ending != u"pdf") {
    QImage image(size.width(), size.height() * pages, QImage::Format_RGB32);
    image.fill(Qt::white);
    for (int page = 0; page < pages; ++page) {
      QPainter painter(&image);
      painter.translate(0, page * size.height());
      paint(painter, page);
    }
    return image_file(image, ending);
  }
  constexpr int kDotsPerInch = 120;
  QBuffer buffer;
  buffer.open(QIODevice::WriteOnly);
  QPdfWriter pdf(&buffer);
  pdf.setCreator(picture_author());
  pdf.setResolution(kDotsPerInch);
  pdf.setPageSize(QPageSize(QSizeF(size) / kDotsPerInch, QPageSize::Inch, {}, QPageSize::ExactMatch));
  pdf.setPageMargins({});
  QPainter painter(&pdf);
  for (int page = 0; page < pages; ++page) {
    if (page > 0) pdf.newPage();
    paint(painter, page);
  }
  painter.end();
  return {buffer.data()};
}

void paint_slide(QPainter& painter, const pictures::Shapes& page, const Theme& theme,
                 ShapePainter::View view) {
  painter.setRenderHint(QPainter::Antialiasing);
  ShapePainter shapes(painter, theme, view);
  for (const pictures::Shape& shape : page) shapes.paint(shape);
}

/// Copies what it needs from the desk, because it works on the engine's thread.
class SlideMaker {
 public:
  /// Either shapes or a finished document. Neither if the run has nothing to show.
  struct Made {
    pictures::Slides slides{};
    std::string svg;
  };

  SlideMaker(const Desk& desk, SlideKind::Content content, sequence::Excerpt excerpt = {})
      : content_(content),
        time_(desk.now()),
        language_(desk.language()),
        explanation_(desk.explanation()),
        excerpt_(std::move(excerpt)) {}

  Made operator()(const Explainer& explainer, Player& player) const {
    using Content = SlideKind::Content;
    const Recording& run = player.recording();
    if (content_ == Content::scene) return {scene_slide(player, time_), {}};
    if (content_ == Content::diagram) {
      const sequence::Focus focus =
          explanation_.lines.empty()
              ? sequence::usual_focus(explainer, run.blueprint->scenario.expectations.size())
              : sequence::focus_of(explainer, explanation_);
      return {slides_of(sequence_of(explainer.simulation().shared_blueprint(),
                                    narrowed(focus, excerpt_, *run.blueprint)),
                        language_),
              {}};
    }
    const Lesson lesson = make_lesson(run, explainer);
    if (content_ == Content::stops) return {stop_slides(player, lesson, language_), {}};
    if (content_ == Content::animation) return {.svg = animated_svg(player, lesson, language_)};
    // A smaller sheet gives larger letters.
    return {.svg = lesson.numbers ? numbers::chart_svg(*lesson.numbers, {language_, false, 1120, 630}) : ""};
  }

 private:
  SlideKind::Content content_;
  SimTime time_;
  Language language_;
  ShownExplanation explanation_;
  sequence::Excerpt excerpt_;
};

PictureFile slide_file(const SlideMaker::Made& made, const QString& ending, Language language) {
  if (ending == u"svg")
    return {QByteArray::fromStdString(made.svg.empty() ? to_svg(made.slides, language) : made.svg)};
  return painted_file(
      ending, kSlidePixels, std::max(1, static_cast<int>(made.slides.pages.size())),
      [&](QPainter& painter, int page) {
        if (made.svg.empty())
          paint_slide(painter, made.slides.pages[static_cast<std::size_t>(page)], Theme{}, {language});
        else QSvgRenderer(QByteArray::fromStdString(made.svg)).render(&painter, QRect({}, kSlidePixels));
      });
}

class SlideColumn final : public QWidget {
 public:
  SlideColumn(const Desk& desk, pictures::Slides slides)
      : desk_(desk), run_(desk.blueprint()), slides_(std::move(slides)) {
    setAccessibleName(desk.text(slides_.title));
  }

  /// The diagram of the desk's run that is on the screen, or null.
  static SlideColumn* shown_for(const Desk& desk) {
    for (QWidget* const widget : QApplication::allWidgets())
      if (auto* const column = dynamic_cast<SlideColumn*>(widget);
          column != nullptr && column->isVisible() && column->run_ == desk.blueprint())
        return column;
    return nullptr;
  }
  const pictures::Slides& slides() const { return slides_; }

 protected:
  void resizeEvent(QResizeEvent*) override {
    setMinimumHeight(page_height() * static_cast<int>(slides_.pages.size()));
  }
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.fillRect(rect(), desk_.theme().colour(Paint::surface));
    for (const pictures::Shapes& page : slides_.pages) {
      paint_slide(painter, page, desk_.theme(), {desk_.language(), width() / pictures::kSlide.width});
      painter.translate(0, page_height());
    }
  }

 private:
  int page_height() const { return width() * kSlidePixels.height() / kSlidePixels.width(); }

  const Desk& desk_;
  std::shared_ptr<const Blueprint> run_;
  pictures::Slides slides_;
};

/// Return in one of its fields draws the diagram again.
QWidget* excerpt_form(Desk& desk, QScrollArea& area) {
  auto* form = new QWidget;
  auto* row = new QHBoxLayout(form);
  const auto add_field = [&](const Text& label, const char* name, const char* example) {
    auto* field = new QLineEdit;
    field->setObjectName(QLatin1String(name));
    field->setPlaceholderText(QLatin1String(example));
    field->setAccessibleName(desk.text(label));
    row->addWidget(new QLabel(desk.text(label)));
    row->addWidget(field, 1);
    return field;
  };
  QLineEdit* const period = add_field(sequence::kPeriodLabel, "sequence-period", "29s..33s");
  QLineEdit* const nodes = add_field(sequence::kNodesLabel, "sequence-nodes", "a, c..e");
  auto* trouble = new QLabel;
  trouble->setTextFormat(Qt::PlainText);
  trouble->setWordWrap(true);
  row->addWidget(trouble, 3);
  const auto draw = [&desk, shown = QPointer(&area), period, nodes, trouble] {
    if (!desk.blueprint()) return;
    const sequence::Excerpt excerpt{period->text().trimmed().toStdString(),
                                    nodes->text().trimmed().toStdString()};
    try {
      narrowed({}, excerpt, *desk.blueprint());
    } catch (const BadInput& error) {
      return trouble->setText(QString::fromStdString(error.problems().to_text(desk.language())).trimmed());
    }
    trouble->clear();
    desk.ask_explainer(SlideMaker(desk, SlideKind::Content::diagram, excerpt),
                       [&desk, shown](SlideMaker::Made made) {
                         if (shown) shown->setWidget(new SlideColumn(desk, std::move(made.slides)));
                       });
  };
  for (QLineEdit* const field : {period, nodes})
    QObject::connect(field, &QLineEdit::returnPressed, form, draw);
  return form;
}

}  // namespace

void make_slide_file(Desk& desk, const SlideKind& kind, const QString& path,
                     const std::function<void(const PictureFile&)>& done) {
  const QString ending = ending_of(path);
  if (!QString::fromStdString(std::string(kind.endings)).split(u' ').contains(ending))
    return done({{}, say(kSlideEndings, std::string(kind.endings))});
  if (const SlideColumn* const shown = SlideColumn::shown_for(desk);
      shown != nullptr && kind.content == SlideKind::Content::diagram)
    return done(slide_file({shown->slides(), {}}, ending, desk.language()));
  desk.ask_explainer(SlideMaker(desk, kind.content),
                     [=, language = desk.language()](const SlideMaker::Made& made) {
                       if (!made.svg.empty() || !made.slides.pages.empty())
                         return done(slide_file(made, ending, language));
                       done({{},
                             say(kind.content == SlideKind::Content::chart   ? numbers::kNothingToChart
                                 : kind.content == SlideKind::Content::stops ? kNoSlideStops
                                                                             : kNoSlideScene)});
                     });
}

PictureFile picture_of(QWidget& widget, const QString& path) {
  const QString ending = ending_of(path);
  if (ending == u"pdf")
    return painted_file(ending, widget.size(), 1, [&](QPainter& painter, int) { widget.render(&painter); });
  if (ending != u"svg") return image_file(widget.grab().toImage(), ending);
  QBuffer buffer;
  QSvgGenerator svg;
  svg.setOutputDevice(&buffer);
  svg.setDescription(picture_author());
  svg.setSize(widget.size());
  svg.setViewBox(widget.rect());
  widget.render(&svg);
  return {buffer.data()};
}

void show_sequence(Desk& desk, QWidget& window) {
  if (!desk.blueprint()) return;
  desk.ask_explainer(SlideMaker(desk, SlideKind::Content::diagram), [&desk, &window](SlideMaker::Made made) {
    if (const SlideColumn* const earlier = SlideColumn::shown_for(desk)) earlier->window()->close();
    auto* dialog = new QDialog(&window);
    dialog->setObjectName(QStringLiteral("sequence-window"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(desk.text(made.slides.title));
    auto* area = new QScrollArea;
    area->setWidgetResizable(true);
    area->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    area->setWidget(new SlideColumn(desk, std::move(made.slides)));
    auto* layout = new QVBoxLayout(dialog);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(excerpt_form(desk, *area));
    layout->addWidget(area);
    dialog->resize(kSlidePixels.scaled(window.size() * 0.95, Qt::KeepAspectRatio));
    dialog->show();
  });
}

}  // namespace netsplit::gui
