"""The rules of the lab primary-backup."""

from collections import Counter

from netsplit_check import Check, Objection, run, say


class PrimaryBackupCheck(Check):
    protocol = "my-primary-backup"
    fields = {"primary": "flag", "executed": "list"}

    def start(self) -> None:
        self.is_promoted = False

    def update(self) -> None:
        self.is_promoted = self.is_promoted or self.command == "promote"

    def check_promoted(self) -> Objection:
        if self.command == "promote" and not self.after.primary:
            return say("Node {} has not set primary.", "El nodo {} no ha activado primary.", self.after.me)
        if self.nodes[1].primary and not self.is_promoted:
            return say("Node {} promotes itself.", "El nodo {} se promueve a sí mismo.", self.nodes[1].me)
        return None

    def check_once(self) -> Objection:
        twice = [operation for operation, count in Counter(map(str, self.after.executed)).items() if count > 1]
        if twice:
            return say(
                "Node {} executes operation {} twice.", "El nodo {} ejecuta dos veces la operación {}.", self.after.me, twice[0]
            )
        return None

    def check_same_order(self) -> Objection:
        first, backup = (node.executed for node in self.nodes)
        if self.after is self.nodes[0] and first != backup[: len(first)]:
            return say(
                "The primary has executed {}, and the backup {}.",
                "El primario ha ejecutado {}, y el respaldo, {}.",
                first,
                backup,
            )
        return None

    def check_kept(self) -> Objection:
        if self.after.executed[: len(self.before.executed)] != self.before.executed:
            return say(
                "Node {} has lost some of the writes {}.",
                "El nodo {} ha perdido alguna de las escrituras {}.",
                self.after.me,
                self.before.executed,
            )
        if self.after is self.nodes[1] and self.before.primary and not self.after.primary:
            return say(
                "Node {} was promoted, but is a backup again.",
                "El nodo {} fue promovido, pero vuelve a ser el respaldo.",
                self.after.me,
            )
        return None


run(PrimaryBackupCheck)
