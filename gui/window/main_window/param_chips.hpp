#pragma once
// The variant and the params of the open scenario, as buttons that change them.

#include <functional>
#include <memory>
#include <vector>

#include "gui/model/edit/declared_params.hpp"
#include "gui/window/panes/pane.hpp"

class QMenu;
class QPushButton;

namespace netsplit::gui {

class ParamChips final : public Pane {
  Q_OBJECT

 public:
  explicit ParamChips(Desk& desk);
  void set_letters(int pixels);
  void set_offers_variants(bool offers);

 Q_SIGNALS:
  void run_asked(const netsplit::Overrides& overrides);
  /// The user wants to type a value, or to see the params that have no room.
  void dialog_asked();

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fill();
  /// `offer` fills the menu. If the menu stays empty, the chip asks for the dialog.
  void add_chip(const QString& name, const QString& value, const std::function<void()>& offer);
  void add_choice(const QString& words, bool is_chosen, const Overrides& overrides);
  void offer_variants();
  void offer_values(const DeclaredParam& param);
  void arrange();

  std::shared_ptr<const Blueprint> shown_;
  std::vector<QPushButton*> chips_;
  QPushButton* more_;
  QMenu* choices_;
  int letters_ = 14;
  bool offers_variants_ = true;
};

}  // namespace netsplit::gui
