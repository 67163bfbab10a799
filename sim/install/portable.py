"""Packs a build from a conda environment with its libraries: portable.py BUILD ENVIRONMENT ENGINE FOLDER"""

import json
import platform
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2]
OLDEST_GLIBC = (2, 28)
# The libraries of glibc, which must come from the user's system.
GLIBC = re.compile(r"ld-linux|lib(c|m|dl|pthread|rt|util|resolv)\.so")
# Packages whose headers are compiled into the programs.
COMPILED_IN = {"cli11", "libboost-headers", "nlohmann_json"}


class PackingError(Exception):
    pass


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def copy_libraries(programs: list[Path], environment: Path, folder: Path) -> list[Path]:
    """Copies all libraries that the programs load, except those of glibc. Returns the copies."""
    folder.mkdir(exist_ok=True)
    waiting = list(programs)
    while waiting:
        file = waiting.pop()
        for name in output_of("patchelf", "--print-needed", file).split():
            if "/" in name:  # SQLiteCpp names SQLite by its path in the environment.
                path, name = name, output_of("patchelf", "--print-soname", name).strip() or Path(name).name
                output_of("patchelf", "--replace-needed", path, name, file)
            if GLIBC.match(name) or (folder / name).exists():
                continue
            if not (environment / "lib" / name).exists():
                raise PackingError(f"{file.name} needs {name}, which is not in {environment}")
            shutil.copy(environment / "lib" / name, folder / name)
            waiting.append(folder / name)
    return sorted(folder.iterdir())


def check_symbols(file: Path) -> None:
    # A version without a number, such as GLIBC_ABI_DT_RELR, is newer than all that are allowed.
    for version in re.findall(r"Name: GLIBC_(\S+)", output_of("env", "LC_ALL=C", "readelf", "--version-info", "--wide", file)):
        if not version[0].isdigit() or tuple(map(int, version.split("."))) > OLDEST_GLIBC:
            raise PackingError(
                f"{file.name} needs glibc {version}, but the archive must run with {OLDEST_GLIBC[0]}.{OLDEST_GLIBC[1]}. "
                "Create the environment from sim/install/environment.yml, with CONDA_OVERRIDE_GLIBC=2.28"
            )


def copy_licences(libraries: list[Path], environment: Path, folder: Path) -> None:
    """Writes the licence and the recipe of each package. The recipe has the address of the sources, and the patches."""
    copied = {f"lib/{library.name}" for library in libraries}
    rows = []
    for record in sorted(environment.glob("conda-meta/*.json")):
        package = json.loads(record.read_text(encoding="utf-8"))
        if package["name"] not in COMPILED_IN and copied.isdisjoint(package["files"]):
            continue
        info = Path(package["link"]["source"], "info")
        if not info.is_dir():
            raise PackingError(f"the licence of {package['name']} is no longer in conda's cache. Create the environment again")
        for source in (info / "licenses", info / "recipe", info.parent / "share/licenses"):
            if source.is_dir():
                shutil.copytree(source, folder / package["name"] / source.name, dirs_exist_ok=True)
        rows.append(f"{package['name']}\t{package['version']}\t{package['license']}\n")
    (folder / "packages.tsv").write_text("".join(rows), encoding="utf-8")


def add_paths_of_manual(root: Path) -> None:
    """The manual's commands and links use the paths of a clone. They then work in the archive's folder too."""
    manual = root / "share/doc/netsplit"
    text = "".join(page.read_text(encoding="utf-8") for page in manual.rglob("*.md"))
    for name in set(re.findall(r"tests/data/[\w-]+", text)):
        if (SOURCES / name).is_dir():
            for folder in (root / "share/netsplit", manual):
                shutil.copytree(SOURCES / name, folder / name, dirs_exist_ok=True)
    shutil.copytree(SOURCES / "scenarios", manual / "scenarios", dirs_exist_ok=True)
    for name in ("CHANGELOG.md", "CITATION.cff"):
        shutil.copy(SOURCES / name, manual)
    for target in (
        "bin/netsplit",
        "share/doc/netsplit/README.md",
        "share/doc/netsplit/docs",
        "share/netsplit/sim",
        "share/netsplit/tests",
    ):
        (root / Path(target).name).symlink_to(target)


def install(build: Path, environment: Path, engine: Path, root: Path) -> None:
    output_of("cmake", "--install", build, "--component", "program", "--prefix", root, "--strip")
    shutil.copy(engine, root / "share/netsplit/netsplit-engine.js")
    programs = sorted(root.glob("bin/*"))
    libraries = copy_libraries(programs, environment, root / "lib")
    for file in programs + libraries:
        check_symbols(file)
    # conda's libraries already search their own folder. Unlike RUNPATH, RPATH comes before the user's LD_LIBRARY_PATH.
    output_of("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN/../lib", *programs)
    copy_licences(libraries, environment, root / "share/doc/netsplit/libraries")
    add_paths_of_manual(root)
    output_of(root / "bin/netsplit", "page", "--app", "--engine", engine, "-o", root / "site")


def for_any_user(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = "root"
    entry.mode = 0o755 if entry.mode & 0o100 else 0o644
    return entry


def pack(build: Path, environment: Path, engine: Path, folder: Path) -> Path:
    version = re.findall(r"CMAKE_PROJECT_VERSION:STATIC=(.*)", (build / "CMakeCache.txt").read_text(encoding="utf-8"))[0]
    name = f"netsplit-{version}-linux-{platform.machine()}"
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=folder) as scratch:
        install(build, environment, engine, Path(scratch, name))
        unfinished = Path(scratch, f"{name}.tar.gz")
        with tarfile.open(unfinished, "w:gz", compresslevel=6) as archive:
            archive.add(Path(scratch, name), name, filter=for_any_user)
        return unfinished.replace(folder / unfinished.name)


if __name__ == "__main__":
    try:
        print(pack(*map(Path, sys.argv[1:])))
    except (PackingError, OSError, subprocess.CalledProcessError) as error:
        print(f"netsplit: {error}", file=sys.stderr)
        sys.exit(2)
