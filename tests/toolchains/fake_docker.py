#!/usr/bin/env python3
"""Executes `docker build` and `docker run` without a Docker engine, for dockerfile.sh. It needs root.

Each stage is a folder in $FAKE_DOCKER_ROOTS, which starts as a copy of the Debian 13 in its folder `base`.
A named stage is reused if its folder exists. The host's micromamba replaces that of its image.
A RUN that has the word $FAKE_DOCKER_SKIP is left out. Unknown instructions and flags are errors.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from dataclasses import asdict, dataclass, field
from pathlib import Path

ROOTS = Path(os.environ["FAKE_DOCKER_ROOTS"])
DEFAULT_ENVIRONMENT = ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root"]


@dataclass
class Stage:
    name: str
    workdir: str = "/"
    environment: list[str] = field(default_factory=list)
    entrypoint: list[str] = field(default_factory=list)
    command: list[str] = field(default_factory=list)

    def folder(self, path: str) -> Path:
        """Creates a folder of the stage, and returns its path on the host."""
        folder = ROOTS / self.name / Path(self.workdir, path).relative_to("/")
        folder.mkdir(parents=True, exist_ok=True)
        return folder

    def execute(self, command: list[str], variables: list[str], user: str = "0:0", volume: str = "") -> int:
        """Returns the exit code. The mounts are private, and end with the command."""
        uid, gid = user.split(":")
        words = ["unshare", "--mount-proc", f"--root={self.folder('/')}", f"--wd={self.workdir}", "-S", uid, "-G", gid]
        words += ["/usr/bin/env", "-i", *DEFAULT_ENVIRONMENT, *self.environment, *variables, *command]
        if volume:
            source, target = volume.split(":")
            bind = 'mount --bind "$0" "$1" && shift && exec "$@"'
            words = ["unshare", "--mount", "sh", "-c", bind, source, str(self.folder(target)), *words]
        return subprocess.call(words)


def read_lines(file: Path) -> list[str]:
    return [line for line in file.read_text().replace("\\\n", "").splitlines() if line and not line.startswith("#")]


def start_stage(name: str) -> Stage:
    if not (ROOTS / name).exists():
        subprocess.check_call(["cp", "-a", ROOTS / "base", ROOTS / name])
    return Stage(name)


def copy_context(context: Path, target: Path) -> None:
    ignored = {path for pattern in read_lines(context / ".dockerignore") for path in context.glob(pattern)}
    shutil.copytree(
        context, target, dirs_exist_ok=True, ignore=lambda at, names: [name for name in names if Path(at, name) in ignored]
    )


def build(options: argparse.Namespace) -> int:
    given = dict(argument.split("=") for argument in options.build_arg)
    arguments: list[str] = []
    for line in read_lines(options.context / "Dockerfile"):
        print(line, flush=True)
        rest = line.partition(" ")[2]
        match line.split():
            case ["FROM", "debian:13", "AS", name]:
                stage, arguments = start_stage(name), []
            case ["FROM", "debian:13"]:
                shutil.rmtree(ROOTS / "image", ignore_errors=True)
                stage, arguments = start_stage("image"), []
            case ["ARG", argument]:
                name, default = argument.split("=")
                arguments.append(f"{name}={given.get(name, default)}")
            case ["ENV", variable]:
                stage.environment.append(variable)
            case ["WORKDIR", path]:
                stage.folder(path)
                stage.workdir = path
            case ["COPY", ".", target]:
                copy_context(options.context, stage.folder(target))
            case ["COPY", "--from=mambaorg/micromamba:2", "/bin/micromamba", target]:
                shutil.copy(shutil.which("micromamba") or sys.exit("micromamba is not installed"), stage.folder(target))
            case ["COPY", origin, source, target] if origin.startswith("--from="):
                subprocess.check_call(["cp", "-aT", f"{ROOTS}/{origin.removeprefix('--from=')}{source}", stage.folder(target)])
            case ["RUN", *words] if os.environ.get("FAKE_DOCKER_SKIP") in words:
                print("left out")
            case ["RUN", *_]:
                if code := stage.execute(["/bin/sh", "-c", rest], arguments):
                    return code
            case ["ENTRYPOINT", *_]:
                stage.entrypoint = json.loads(rest)
            case ["CMD", *_]:
                stage.command = json.loads(rest)
            case _:
                sys.exit(f"fake_docker.py does not support this instruction: {line}")
    (ROOTS / f"{options.tag}.json").write_text(json.dumps(asdict(stage)))
    return 0


def run(options: argparse.Namespace) -> int:
    stage = Stage(**json.loads((ROOTS / f"{options.image}.json").read_text()))
    stage.workdir = options.workdir or stage.workdir
    if not options.interactive:
        os.dup2(os.open(os.devnull, os.O_RDONLY), sys.stdin.fileno())
    if not options.user.startswith("0:"):
        stage.environment.insert(0, "HOME=/")  # Docker's value for a user without an account.
    if options.entrypoint:
        stage.entrypoint, stage.command = [options.entrypoint], []
    return stage.execute(stage.entrypoint + (options.command or stage.command), options.env, options.user, options.volume)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    verbs = parser.add_subparsers(dest="verb", required=True)
    builder = verbs.add_parser("build")
    builder.add_argument("-t", "--tag", required=True)
    builder.add_argument("--build-arg", action="append", default=[])
    builder.add_argument("context", type=Path)
    runner = verbs.add_parser("run")
    runner.add_argument("--rm", "--init", action="store_true", help="no effect")
    runner.add_argument("-i", "--interactive", action="store_true")
    runner.add_argument("-u", "--user", default="0:0")
    runner.add_argument("-v", "--volume", default="")
    runner.add_argument("-w", "--workdir")
    runner.add_argument("-e", "--env", action="append", default=[])
    runner.add_argument("--entrypoint")
    runner.add_argument("image")
    runner.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    return build(options) if options.verb == "build" else run(options)


if __name__ == "__main__":
    sys.exit(main())
