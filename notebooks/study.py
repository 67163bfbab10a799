"""What the notebooks of this folder share: results, means with their intervals, and lines that a paper can print."""

import os
import re
import sqlite3
from collections.abc import Mapping
from itertools import cycle
from pathlib import Path
from typing import Any

import pandas as pd
from IPython.display import Markdown, display
from matplotlib import pyplot as plt
from matplotlib.axes import Axes
from matplotlib.figure import Figure

FOLDER = Path(os.environ.get("NETSPLIT_RESULTS", Path(__file__).parent.parent / "build" / "notebooks")).resolve()

# Told apart by colour (Okabe and Ito's, for all eyes), and in grey by marker and dashes.
STYLES: list[dict[str, Any]] = [
    {"color": color, "marker": marker, "linestyle": dashes}
    for color, marker, dashes in [
        ("#0072B2", "o", "-"),
        ("#D55E00", "s", "--"),
        ("#009E73", "^", "-."),
        ("#CC79A7", "D", ":"),
        ("#000000", "v", (0, (5, 1))),
        ("#E69F00", "P", (0, (3, 1, 1, 1))),
    ]
]
plt.rcParams.update(
    {
        "figure.dpi": 110,
        "figure.constrained_layout.use": True,
        "savefig.bbox": "tight",
        "pdf.fonttype": 42,
        "font.size": 9,
        "axes.spines.top": False,
        "axes.spines.right": False,
        "axes.grid": True,
        "axes.axisbelow": True,
        "grid.color": "#dddddd",
        "grid.linewidth": 0.6,
        "lines.markersize": 4.5,
        "lines.linewidth": 1.3,
        "legend.frameon": False,
    }
)

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0, "min": 60.0, "h": 3600.0, "d": 86400.0}


def open_results(name: str) -> sqlite3.Connection:
    """The results of the plan NAME.json, to read. `./netsplit notebook` has run it."""
    path = FOLDER / f"{name}.sqlite"
    if not path.exists():
        raise FileNotFoundError(f"{path} is not there: ./netsplit notebook {name.split('-')[0]} makes it")
    return sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True)


def read_runs(results: sqlite3.Connection) -> pd.DataFrame:
    """A row for each run. The values of the axes become numbers where they are: "500ms" is 0.5, "10%" is 0.1, "6/min" is 0.1."""
    runs = pd.read_sql("SELECT * FROM runs", results, index_col="id")
    for (axis,) in results.execute("SELECT DISTINCT name FROM setting"):
        column = axis if axis in runs else f"param {axis}"
        runs[column] = runs[column].map(number)
    return runs


def read_times(results: sqlite3.Connection, expectation: str) -> pd.Series:
    """By run: how long it took until that expectation held, in seconds; NaN where it never did, or was true already."""
    query = """SELECT run.id, CASE WHEN verdict = 'held' THEN NULLIF(took_ns, 0) END / 1e9 AS took FROM verdict
        JOIN run ON run.id = verdict.run JOIN expectation USING (configuration, number) WHERE expectation.name = ?"""
    times: pd.Series = pd.read_sql(query, results, params=(expectation,), index_col="id")["took"]
    return times


def read_most(results: sqlite3.Connection, sampled: str) -> pd.Series:
    """By run: the greatest value of something that its scenario samples."""
    query = """SELECT run.id, max(value) AS most FROM sample JOIN run ON run.id = sample.run
        JOIN sampled USING (configuration, number) WHERE what = ? GROUP BY run.id"""
    most: pd.Series = pd.read_sql(query, results, params=(sampled,), index_col="id")["most"]
    return most


def read_samples(results: sqlite3.Connection) -> pd.DataFrame:
    """What the scenario samples: a row for each run and each time in seconds at which something changed, a column for each value."""
    query = """SELECT run.id AS run, at_ns / 1e9 AS at, what, value FROM sample JOIN run ON run.id = sample.run
        JOIN sampled USING (configuration, number)"""
    changes = pd.read_sql(query, results).pivot(index=["run", "at"], columns="what", values="value")
    return changes.groupby("run").ffill()


def number(value: str) -> float | str:
    """A quantity in seconds, as a share or a second; a text that is none stays as it is."""
    rate = re.fullmatch(r"([0-9.]+) */ *([0-9.]*) *([a-z]+)", value)
    if rate is not None and rate[3] in SECONDS:
        return float(rate[1]) / (float(rate[2] or 1) * SECONDS[rate[3]])
    match = re.fullmatch(r"(-?[0-9]+(?:\.[0-9]+)?)([a-z%]*)", value)
    if match is None or match[2] not in (*SECONDS, "%", ""):
        return value
    return float(match[1]) * (0.01 if match[2] == "%" else SECONDS.get(match[2], 1.0))


def half_width(values: pd.Series) -> float:
    """Of the 95 % interval of the mean, by Student's t (Abramowitz and Stegun 26.7.5, good from 4 values on)."""
    n, z = values.count(), 1.959964
    if n < 2:
        return float("nan")
    f = n - 1
    t = (
        z
        + (z**3 + z) / (4 * f)
        + (5 * z**5 + 16 * z**3 + 3 * z) / (96 * f**2)
        + (3 * z**7 + 19 * z**5 + 17 * z**3 - 15 * z) / (384 * f**3)
    )
    return float(t * values.std() / n**0.5)


def draw_lines(axes: Axes, runs: pd.DataFrame, x: str, y: str, by: str, names: Mapping[str, str] | None = None) -> None:
    """Means of `y` against `x` with their intervals, a line for each value of `by`, which `names` may rename.
    A mark is hollow where some runs have no value: the mean is that of the others. Where `x` is no number there is
    no way between its values, and marks stand alone."""
    is_way = pd.api.types.is_numeric_dtype(runs[x])
    axes.margins(x=0.05 if is_way else 0.15)
    for style, (value, line) in zip(cycle(STYLES), runs.groupby(by, sort=False)):
        way = style if is_way else {**style, "linestyle": "none"}
        points = line.groupby(x, sort=is_way)[y].agg(["mean", half_width, "count", "size"]).dropna(subset=["mean"])
        axes.errorbar(
            points.index, points["mean"], yerr=points["half_width"], capsize=2.5, label=names[value] if names else value, **way
        )
        hollow = points[points["count"] < points["size"]]
        axes.plot(hollow.index, hollow["mean"], **{**style, "linestyle": "none"}, markerfacecolor="white", zorder=3)


def tell(english: str, spanish: str) -> None:
    """A sentence in both languages, side by side."""
    english, spanish = " ".join(english.split()), re.sub(r"(\d)\.(\d)", r"\1,\2", " ".join(spanish.split()))
    display(Markdown(f"| In English | En español |\n|:---|:---|\n| {english} | {spanish} |"))


def keep(figure: Figure, name: str) -> None:
    """Beside the results, as a PDF for a paper."""
    figure.savefig(FOLDER / f"{name}.pdf")
