"""The rules of the labs store and snapshots. No value is written twice, so a value stands for its write."""

from netsplit_check import Check, Objection, run, say


class StoreCheck(Check):
    protocol = "my-store"
    fields = {"data": "map"}

    def start(self) -> None:
        self.written: dict[str, list[object]] = {}  # by key: its values, in the order in which a server first had them

    def update(self) -> None:
        self.undone: Objection = None
        self.skipped: Objection = None
        for key, value in self.after.data.items():
            known, old = self.written.setdefault(key, []), self.before.data.get(key, 0)
            if value in (old, 0):
                continue
            values = self.after.me, key, old, value
            if value not in known:
                if known and old != known[-1]:
                    self.skipped = say(
                        "Node {} changes the key {} from {} to {}. At another server, {} came first.",
                        "El nodo {} cambia la clave {} de {} a {}. En otro servidor llegó antes {}.",
                        *values,
                        known[-1],
                    )
                known.append(value)
            elif not self.has_started and old in known and known.index(value) < known.index(old):
                self.undone = say(
                    "Node {} changes the key {} from {} back to {}.",
                    "El nodo {} cambia la clave {} de {} a su valor anterior {}.",
                    *values,
                )

    def check_once(self) -> Objection:
        return self.undone

    def check_same_order(self) -> Objection:
        return self.skipped

    def check_equal(self) -> Objection:
        for node in self.nodes:
            for key, known in self.written.items():
                if known and node.data.get(key, 0) != known[-1]:
                    values = node.me, node.data.get(key, 0), key, known[-1]
                    return say(
                        "Node {} has {} for the key {}, whose last value is {}.",
                        "El nodo {} tiene {} en la clave {}, cuyo último valor es {}.",
                        *values,
                    )
        return None

    def check_shown(self) -> Objection:
        if any(self.written.values()):
            return None
        return say("The field data has no written key.", "El campo data no tiene ninguna clave escrita.")


run(StoreCheck)
