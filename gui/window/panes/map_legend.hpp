#pragma once
// What the signs of a map mean and what its messages are called, at its foot, in every size: in one line, or
// in as many as it takes.

#include <QRectF>
#include <QString>

#include <cstdint>
#include <vector>

#include "gui/model/scene/scene.hpp"
#include "gui/window/desk/desk.hpp"

namespace netsplit::gui {

class MapLegend {
 public:
  struct Item {
    QString words;
    /// With the sign at its left.
    QRectF box;
    scenes::Shapes shapes{};
  };

  struct Message {
    /// Position among the recording's names.
    std::uint16_t name = 0;
    QString words;
    QRectF box;
  };

  void fill(const std::vector<scenes::LegendEntry>& signs, const Desk& desk, QSizeF picture,
            const Recording& recording);
  static double height_below_cards(const Theme& theme, QSizeF picture);
  /// Names messages that are to be seen, by their positions: the run's rarest last, or among those that are
  /// only counted where there is no room.
  void name_messages(const std::vector<std::uint16_t>& seen, const Desk& desk);

  const std::vector<Item>& items() const { return items_; }
  const std::vector<Message>& messages() const { return messages_; }
  /// "and 2 more", which opens lines for all of them, or closes those; empty where all have room.
  const Message& more() const { return more_; }
  void open(bool on) { is_open_ = on; }
  bool is_open() const { return is_open_; }
  /// Where it begins; the picture's height if there is nothing to tell.
  double top() const { return top_; }
  int letters() const { return letters_; }
  /// Of the sign before the words.
  double sign_width() const { return 1.7 * letters_; }
  /// Between what stands beside each other.
  double gap() const { return 0.84 * letters_; }

 private:
  /// Leaves out the signs that need more than `most_lines`.
  void lay_out(const Desk& desk, QSizeF picture, const Recording& recording, double most_lines);

  bool is_open_ = false;
  std::vector<Item> items_;
  /// All that the run has, the rarest last, and where their names may stand.
  std::vector<Message> kinds_;
  std::vector<QRectF> lines_;
  std::vector<Message> messages_;
  Message more_;
  int letters_ = 0;
  double top_ = 0;
};

}  // namespace netsplit::gui
