"""The solutions of the labs, and wrong programs that are made from them."""

from pathlib import Path

SOLUTIONS = Path(__file__).resolve().parent / "solutions"
# The labs that run on the student's Raft, each with the lab whose solution passes it.
STACKED = {"store": "store", "snapshots": "store", "shards": "shards"}


class Mistake:
    """`rule` quotes the task. `edits` are pairs: a text of a solution, and its wrong form."""

    def __init__(self, rule, stage, *edits, design="solution"):
        self.rule, self.stage, self.edits, self.design = rule, stage, edits, design

    def source(self, lab):
        return solution(lab) if self.design == "stacked" else self.edited(solution(lab, self.design))

    def below(self, lab):
        return self.edited(below(lab)) if self.design == "stacked" else below(lab)

    def edited(self, text):
        for right, wrong in zip(self.edits[::2], self.edits[1::2]):
            assert text.count(right) == 1, right
            text = text.replace(right, wrong)
        return text


def solution(lab, design="solution", extension="py"):
    return (SOLUTIONS / f"{STACKED.get(lab, lab).replace('-', '_')}_{design}.{extension}").read_text()


def below(lab):
    """Returns the second program that the lab needs, or None."""
    return solution("raft", "stacked") if lab in STACKED else None
