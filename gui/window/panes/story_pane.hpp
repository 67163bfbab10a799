#pragma once
// What happened, in sentences: the current one is marked, and a click goes there.

#include <QString>

#include <optional>

#include "gui/window/panes/pane.hpp"

class QTextBrowser;
class QUrl;

namespace netsplit::gui {

class StoryPane final : public Pane {
 public:
  explicit StoryPane(Desk& desk);
  /// As a class sees it: in larger letters, with the answer to "Why?" in its place while there is one, and
  /// without what lies ahead.
  void set_for_class(double zoom);
  /// What is said before all that happened: what the scenario is about, where that has no other place.
  void set_preface(const QString& words);

 protected:
  void refresh(Change change) override;
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  /// What is shown; it is written anew only when another one is.
  struct Shown {
    const Lesson* lesson = nullptr;
    std::size_t told = 0, growth = 0;
    bool hides = false;
    Language language = Language::english;
    int size = 0;
    QString answer;
    QString preface;
    /// The largest number of past lines that are written.
    std::size_t most_before = 0;
    friend bool operator==(const Shown&, const Shown&) = default;
  };
  void fill();
  void show_current();
  bool hides_future() const;
  std::size_t most_before(int text_size) const;
  QString lines(const Shown& shown) const;
  void follow(const QUrl& link);

  QTextBrowser* text_;
  std::optional<Shown> shown_;
  QString preface_;
  double zoom_ = 1;
  bool for_class_ = false;
};

}  // namespace netsplit::gui
