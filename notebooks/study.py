"""What the notebooks of this folder share: results, means with their intervals, and lines that a paper can print."""

import math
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
from scipy.special import stdtrit

FOLDER = Path(os.environ.get("NETSPLIT_RESULTS", Path(__file__).parent.parent / "build" / "notebooks")).resolve()

# The language of all figures: "en" or "es".
LANGUAGE = os.environ.get("NETSPLIT_FIGURE_LANG", "en")
# Widths of figures in inches. They fit the two-column formats of IEEE and ACM without scaling.
COLUMN, PAGE = 3.3, 7.0
# Student's t assumes a normally distributed mean. A mean of fewer values than this gets no confidence interval.
ENOUGH_VALUES = 10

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
        "figure.dpi": 130,
        "figure.constrained_layout.use": True,
        "pdf.fonttype": 42,
        "font.size": 8,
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
    """Returns half the width of the 95 % interval of the mean, by Student's t.
    It is NaN for too few values, or if they are so skewed that the interval would leave their range."""
    if values.count() < ENOUGH_VALUES:
        return math.nan
    if math.isclose(values.min(), values.max()):
        return 0.0
    half = float(stdtrit(values.count() - 1, 0.975) * values.sem())
    return half if values.min() + half <= values.mean() <= values.max() - half else math.nan


def rounded(value: float) -> str:
    return f"{value:.0f}" if abs(value) >= 100 else f"{value:.3g}"


def estimate(values: pd.Series) -> str:
    """Formats a mean with its 95 % interval, "12.3 ± 1.4", or with the range of too few values, "12.3 [9; 15]".
    Equal values have neither. If some runs have no value, the number of values follows."""
    count, mean, half = values.count(), values.mean(), half_width(values)
    if count == 0:
        return "?"
    if math.isclose(values.min(), values.max()):
        text = rounded(mean)
    elif math.isnan(half):
        text = f"{rounded(mean)} [{rounded(values.min())}; {rounded(values.max())}]"
    else:
        decimals = max(0, 1 - math.floor(math.log10(half)))  # two significant digits
        text = f"{mean:.{decimals}f} ± {half:.{decimals}f}"
    return text if count == len(values) else f"{text} (n = {count})"


def choose(english: str, spanish: str) -> str:
    """Returns the text in the language of the figures."""
    return spanish if LANGUAGE == "es" else english


def draw_lines(axes: Axes, runs: pd.DataFrame, x: str, y: str, by: str, names: Mapping[str, str] | None = None) -> None:
    """Means of `y` against `x` with their intervals, a line for each value of `by`, which `names` may rename.
    A mark is hollow where some runs have no value: the mean is that of the others. If `x` is not a number, no line joins
    the marks. Small dots show the runs of a mean that has too few values for an interval."""
    is_way = pd.api.types.is_numeric_dtype(runs[x])
    axes.margins(x=0.05 if is_way else 0.15)
    for style, (value, line) in zip(cycle(STYLES), runs.groupby(by, sort=False)):
        way = style if is_way else {**style, "linestyle": "none"}
        points = line.groupby(x, sort=is_way)[y].agg(["mean", half_width, "count", "size"]).dropna(subset=["mean"])
        errors = points["half_width"].to_numpy() if points["half_width"].count() else None
        axes.errorbar(points.index, points["mean"], yerr=errors, capsize=2.5, label=names[value] if names else value, **way)
        few = line[line[x].isin(points.index[points["half_width"].isna()])]
        axes.plot(few[x].to_numpy(), few[y].to_numpy(), ".", color=style["color"], markersize=3, alpha=0.5)
        hollow = points[points["count"] < points["size"]]
        axes.plot(hollow.index, hollow["mean"], **{**style, "linestyle": "none"}, markerfacecolor="white", zorder=3)


def tell(english: str, spanish: str) -> None:
    """A sentence in both languages, side by side. It explains the notation of estimate()."""
    if "±" in english:
        english += " *(Mean ± 95 % confidence interval.)*"
        spanish += " *(Media ± intervalo de confianza del 95 %.)*"
    if re.search(r"\[\S+; \S+\]", english):
        english += " *(Mean [minimum; maximum]: too few runs for a confidence interval.)*"
        spanish += " *(Media [mínimo; máximo]: faltan ejecuciones para un intervalo de confianza.)*"
    english, spanish = " ".join(english.split()), re.sub(r"(\d)\.(\d)", r"\1,\2", " ".join(spanish.split()))
    display(Markdown(f"| In English | En español |\n|:---|:---|\n| {english} | {spanish} |"))


def keep(figure: Figure, name: str) -> None:
    """Beside the results, as a PDF for a paper."""
    figure.savefig(FOLDER / f"{name}.pdf")
