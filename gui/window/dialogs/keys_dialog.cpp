#include "gui/window/dialogs/keys_dialog.hpp"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>

#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

struct Row {
  Text keys, does;
};
constexpr Row kRows[] = {
    {{"Space", "Espacio"}, {"play, pause", "reproducir, pausa"}},
    {{"← →", "← →"}, {"one event", "un evento"}},
    {{"Ctrl ← →", "Ctrl ← →"}, {"one event of the selected node", "un evento del nodo elegido"}},
    {{"Alt ← →", "Alt ← →"}, {"along the chain of messages", "por la cadena de mensajes"}},
    {{"F6, F7, F8", "F6, F7, F8"},
     {"next fault, mark, verdict; with Shift, the previous one",
      "fallo, marca, veredicto siguiente; con Mayús, el anterior"}},
    {{"Home, End", "Inicio, Fin"}, {"start, end", "principio, final"}},
    {{"Ctrl G", "Ctrl G"}, {"go to a time", "ir a un instante"}},
    {{"Ctrl F", "Ctrl F"}, {"go to where a condition holds", "ir adonde se cumple una condición"}},
    {{"W", "W"}, {"why?", "¿por qué?"}},
    {{"Esc", "Esc"}, {"close the explanation, then deselect", "cerrar la explicación, luego deseleccionar"}},
    {{"Ctrl R", "Ctrl R"}, {"another seed, variant or setting", "otra semilla, variante o ajuste"}},
    {{"Ctrl Page Down, Page Up", "Ctrl Av Pág, Re Pág"},
     {"next, previous seed", "semilla siguiente, anterior"}},
    {{"B, Ctrl B, Ctrl Shift B", "B, Ctrl B, Ctrl Mayús B"},
     {"set a bookmark, edit its note, its question", "poner un marcador, editar su nota, su pregunta"}},
    {{"Page Down, Page Up", "Av Pág, Re Pág"}, {"next, previous bookmark", "marcador siguiente, anterior"}},
    {{"Ctrl E", "Ctrl E"},
     {"edit the step of the selected or last fault", "editar el paso del fallo elegido o del último"}},
    {{"Ctrl D", "Ctrl D"},
     {"lose the selected message; Shift delays it, Alt duplicates it",
      "perder el mensaje elegido; con Mayús retrasarlo, con Alt duplicarlo"}},
    {{"C", "C"}, {"in the network: isolate the selected nodes", "en la red: aislar los nodos elegidos"}},
    {{"mouse", "ratón"},
     {"in the network: circle nodes to select them; Ctrl-drag between nodes cuts one direction; "
      "right-click for more",
      "en la red: rodear nodos los elige; Ctrl y arrastrar de nodo a nodo corta un sentido; botón "
      "derecho: más opciones"}},
    {{"Ctrl Z, Ctrl Shift Z", "Ctrl Z, Ctrl Mayús Z"}, {"undo, redo", "deshacer, rehacer"}},
    {{"Ctrl N, O, S", "Ctrl N, O, S"}, {"new, open, save", "nuevo, abrir, guardar"}},
    {{"F10", "F10"}, {"the menus", "los menús"}},
    {{"Ctrl Shift O", "Ctrl Mayús O"}, {"open batch results", "abrir resultados de un lote"}},
    {{"Ctrl Shift C", "Ctrl Mayús C"}, {"copy the command for this view", "copiar la orden de esta vista"}},
    {{"Ctrl H", "Ctrl H"}, {"hide future events", "ocultar eventos futuros"}},
    {{"F3", "F3"}, {"switch between Watch and Build", "cambiar entre Observar y Construir"}},
    {{"F9", "F9"}, {"show the chart of the run", "mostrar la gráfica de la ejecución"}},
    {{"arrows, Space, Z, Enter", "flechas, Espacio, Z, Intro"},
     {"Build, scene: move, mark a node, a zone, apply",
      "Construir, escena: moverse, marcar nodo, zona, aplicar"}},
    {{"arrows, Enter, Delete", "flechas, Intro, Supr"},
     {"Build, fault: select or move (Shift resizes), edit, remove",
      "Construir, fallo: elegir o mover (Mayús: duración), editar, quitar"}},
    {{"F4", "F4"}, {"the lesson, or all panes", "la lección, o todos los paneles"}},
    {{"F5, Ctrl L", "F5, Ctrl L"}, {"projector mode, switch language", "modo proyector, cambiar idioma"}},
    {{"Alt Home, Alt End", "Alt Inicio, Alt Fin"},
     {"all scenarios (Esc goes back), the course", "todos los escenarios (Esc vuelve), el curso"}},
    {{"Tab", "Tab"},
     {"in the network: the next node; then the next pane",
      "en la red: el nodo siguiente; luego el panel siguiente"}},
    {{"Menu, Shift F10", "Menú, Mayús F10"},
     {"in the network: the node's menu", "en la red: el menú del nodo"}},
};

QString table_of(const Desk& desk, const Row* begin, const Row* end) {
  QString rows;
  for (const Row* row = begin; row != end; ++row)
    rows += QStringLiteral(
                "<tr><td style=\"white-space:nowrap;padding-right:10px\"><b>%1</b></td><td>%2</td></tr>")
                .arg(desk.text(row->keys).toHtmlEscaped(), desk.text(row->does).toHtmlEscaped());
  return QStringLiteral("<table>%1</table>").arg(rows);
}

}  // namespace

void show_keys(const Desk& desk, QWidget* parent) {
  const Theme& theme = desk.theme();
  auto* dialog = new QDialog(parent);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(desk.text(sentence::keys));
  const Row* const middle = std::begin(kRows) + (std::size(kRows) + 1) / 2;
  auto* words = new QLabel(
      !theme.projector
          ? table_of(desk, std::begin(kRows), std::end(kRows))
          : QStringLiteral(
                "<table><tr><td width=\"50%\" style=\"padding-right:16px\">%1</td><td>%2</td></tr></table>")
                .arg(table_of(desk, std::begin(kRows), middle), table_of(desk, middle, std::end(kRows))));
  words->setFont(theme.font(theme.text_size()));
  words->setWordWrap(true);
  words->setAlignment(Qt::AlignTop);
  auto* area = new QScrollArea;
  area->setWidget(words);
  area->setWidgetResizable(true);
  area->setFrameShape(QFrame::NoFrame);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
  buttons->setFont(words->font());
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  auto* column = new QVBoxLayout(dialog);
  column->setContentsMargins(8, 8, 8, 8);
  column->addWidget(area, 1);
  column->addWidget(buttons);
  constexpr int kWide = 680, kBeside = 40;
  const int wide = std::min(theme.projector ? 2 * kWide : kWide, parent->width());
  const int high = words->heightForWidth(wide - kBeside) + buttons->sizeHint().height() + kBeside;
  dialog->resize(wide, std::min(high, parent->height()));
  dialog->open();
}

}  // namespace netsplit::gui
