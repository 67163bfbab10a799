#include "gui/window/lesson/result_line.hpp"

#include <QHBoxLayout>

#include <algorithm>

#include "sim/base/name_marks.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {

ResultLine::ResultLine(Desk& desk) : Pane(desk), words_(new QLabel) {
  words_->setObjectName(QStringLiteral("result"));
  words_->setTextFormat(Qt::RichText);
  words_->setWordWrap(true);
  words_->setMinimumWidth(1);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(8, 4, 8, 0);
  row->addWidget(words_);
  ResultLine::refresh(Change::run);
}

bool ResultLine::is_hidden_by_question() const {
  const bool asks =
      std::ranges::any_of(desk().bookmarks(), [](const Bookmark& stop) { return stop.question.has_value(); });
  return (asks || desk().hides_future()) && desk().now() < desk().blueprint()->end();
}

void ResultLine::refresh(Change) {
  const auto lesson = desk().lesson();
  // Two runs have their results on the card above their maps.
  if (!lesson || !desk().blueprint() || desk().rival() || is_hidden_by_question()) {
    words_->clear();
    return words_->setToolTip({});
  }
  const auto sentence = [&](const UserText& fact) {
    const Language language = desk().language();
    QString text = QString::fromStdString(
        with_display_words(plain_names(fact.in(language)), lesson->blueprint->scenario.words, language));
    return text.isEmpty() ? text : (text.left(1).toUpper() + text.mid(1) + QLatin1Char('.')).toHtmlEscaped();
  };
  const RunResult& result = lesson->result;
  const Theme& theme = desk().theme();
  words_->setFont(theme.font(theme.text_size()));
  words_->setText(QStringLiteral("<b style=\"color: %1\">%2</b> %3")
                      .arg((result.is_bad ? theme.bad() : theme.text()).name(), sentence(result.lead),
                           sentence(result.rest)));
  QStringList others;
  for (const UserText& fact : result.others) others << QStringLiteral("<p>%1</p>").arg(sentence(fact));
  words_->setToolTip(others.join(QString()));
}

}  // namespace netsplit::gui
