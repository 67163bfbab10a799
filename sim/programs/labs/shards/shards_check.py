"""The rules of the lab shards. No value is written twice, so a value stands for its write."""

from netsplit_check import Check, Objection, run, say

SHARDS, GROUP_SIZE = 4, 3


class ShardsCheck(Check):
    protocol = "my-shards"
    fields = {"configuration": "integer", "owned": "list", "data": "map"}

    def start(self) -> None:
        self.written: dict[str, list[object]] = {}  # by key: its values, in the order in which a server first had them
        # By group: the configuration and the shards of its most advanced server. The others only repeat its past.
        self.newest: dict[int, tuple[int, set[int]]] = {}

    def update(self) -> None:
        node = self.after
        group = [other.me for other in self.nodes].index(node.me) // GROUP_SIZE
        number, shards = self.newest.get(group, (0, set()))
        if node.configuration >= number:
            self.newest[group] = node.configuration, set(node.owned) | (shards if node.configuration == number else set())
        self.undone: Objection = None
        self.foreign: Objection = None
        for key, value in node.data.items():
            if value not in (self.before.data.get(key, 0), 0):
                self.note_value(key, value)

    def note_value(self, key: str, value: object) -> None:
        node, known, old = self.after, self.written.setdefault(key, []), self.before.data.get(key, 0)
        if value not in known:
            known.append(value)
            if int(key) % SHARDS not in node.owned:
                self.foreign = say(
                    "Node {} writes {} to the key {}, but serves only the shards {}.",
                    "El nodo {} escribe {} en la clave {}, pero solo sirve los fragmentos {}.",
                    node.me,
                    value,
                    key,
                    node.owned,
                )
        elif not self.has_started and old in known and known.index(value) < known.index(old):
            self.undone = say(
                "Node {} changes the key {} from {} back to {}.",
                "El nodo {} cambia la clave {} de {} a su valor anterior {}.",
                node.me,
                key,
                old,
                value,
            )

    def check_one_owner(self) -> Objection:
        for shard in range(SHARDS):
            owners = [(group, number) for group, (number, shards) in sorted(self.newest.items()) if shard in shards]
            if len(owners) > 1:
                return say(
                    "Group {1} serves shard {0} in configuration {2}, and group {3} serves it in configuration {4}.",
                    "El grupo {1} sirve el fragmento {0} en la configuración {2}, y el grupo {3} lo sirve en la {4}.",
                    shard,
                    *owners[0],
                    *owners[1],
                )
        return None

    def check_served(self) -> Objection:
        lacking = set(range(SHARDS)).difference(*(shards for _number, shards in self.newest.values()))
        if not lacking:
            return None
        states = sorted(self.newest.items())
        return say(
            "No group serves shard {}. The groups are in the configurations {}, and serve the shards {}.",
            "Ningún grupo sirve el fragmento {}. Los grupos están en las configuraciones {} y sirven los fragmentos {}.",
            min(lacking),
            [number for _group, (number, _shards) in states],
            [sorted(shards) for _group, (_number, shards) in states],
        )

    def check_only_owned(self) -> Objection:
        return self.foreign

    def check_once(self) -> Objection:
        return self.undone

    def check_shown(self) -> Objection:
        if any(self.written.values()):
            return None
        return say("The field data has no written key.", "El campo data no tiene ninguna clave escrita.")


run(ShardsCheck)
