"""The rules of the lab cart."""

from netsplit_check import Check, Objection, run, say


class CartCheck(Check):
    protocol = "my-cart"
    fields = {"cart": "map"}

    def start(self) -> None:
        self.added: set[tuple[str, str]] = set()  # an item and its tag
        self.removed: set[tuple[str, str]] = set()
        self.shown: dict[str, set[tuple[str, str]]] = {node.me: set() for node in self.nodes}
        self.gone: dict[str, set[tuple[str, str]]] = {node.me: set() for node in self.nodes}

    def update(self) -> None:
        me = self.after.me
        pairs = {(item, str(tag)) for item, tags in self.after.cart.items() for tag in tags}
        self.gained, self.lost = pairs - self.shown[me], self.shown[me] - pairs
        self.shown[me] = pairs
        self.gone[me] |= self.lost
        # An addition may replace the older tags of its item.
        self.removed |= {pair for pair in self.lost if pair[0] == self.arguments.get("item")}
        self.reused = self.gained & self.added if self.command == "add" else set()
        if self.command == "add":
            self.added |= self.gained

    def check_obeyed(self) -> Objection:
        item = self.arguments.get("item")
        if self.command == "add" and [pair[0] for pair in self.gained] != [item]:
            return say(
                "Node {} must show one new tag for {}.", "El nodo {} debe mostrar una etiqueta nueva de {}.", self.after.me, item
            )
        if self.command == "remove" and self.after.cart.get(item):
            return say("Node {} still shows {}.", "El nodo {} sigue mostrando {}.", self.after.me, item)
        return None

    def check_fresh_tags(self) -> Objection:
        return first(
            self.reused,
            "Node {} adds {} with the used tag {}.",
            "El nodo {} añade {} con la etiqueta ya usada {}.",
            self.after.me,
        )

    def check_kept(self) -> Objection:
        return first(self.lost - self.removed, "Node {} loses {} (tag {}).", "El nodo {} pierde {} (etiqueta {}).", self.after.me)

    def check_stays_removed(self) -> Objection:
        back = self.gained & self.gone[self.after.me]
        return first(back, "Node {} shows {} (tag {}) again.", "El nodo {} vuelve a mostrar {} (etiqueta {}).", self.after.me)

    def check_converged(self) -> Objection:
        right = self.added - self.removed
        for name, pairs in self.shown.items():
            if pairs - right:
                return first(pairs - right, "Node {} should not show {} (tag {}).", "Al nodo {} le sobra {} (etiqueta {}).", name)
            if right - pairs:
                return first(right - pairs, "Node {} lacks {} (tag {}).", "Al nodo {} le falta {} (etiqueta {}).", name)
        return None


def first(pairs: set[tuple[str, str]], english: str, spanish: str, node: str) -> Objection:
    return say(english, spanish, node, *min(pairs)) if pairs else None


run(CartCheck)
