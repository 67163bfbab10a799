"""The rules of the lab primary-backup."""

from netsplit_check import Check, Objection, run, say


class PrimaryBackupCheck(Check):
    protocol = "my-primary-backup"
    fields = {"primary": "flag", "executed": "list"}

    def check_once(self) -> Objection:
        twice = [operation for operation in self.after.executed if self.after.executed.count(operation) > 1]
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
