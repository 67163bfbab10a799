#!/usr/bin/env python3
"""review gives a verdict on the stock files and the live settings of the newest Redis and Valkey of conda-forge.

Usage: newest_redis_test.py PROGRAM [CLASS]

Without micromamba, it exits with 77, which ctest counts as skipped.
"""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from real_clusters import HOST, Cluster, free_ports, wait_until

PROGRAM = str(Path(sys.argv.pop(1)).resolve())
FAULTS = Path(__file__).resolve().parents[1] / "data/advice/blip.json"


class Newest(unittest.TestCase):
    def install(self, name):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        folder.chmod(0o755)
        channel = "--override-channels", "-c", "conda-forge"
        subprocess.run(["micromamba", "create", "-q", "-y", "-p", folder / name, *channel, f"{name}-server"], check=True)
        return folder / name

    def check_verdict(self, name, *files):
        flags = "--nodes", "3", "--faults", FAULTS, "--may-lose", "15s", "--json", "-q"
        ended = subprocess.run([PROGRAM, "review", *files, *flags], capture_output=True, text=True)
        self.assertIn(ended.returncode, (0, 1), ended.stderr)
        answer = json.loads(ended.stdout)
        settings = answer["settings"]
        print(*(file.name for file in files), answer["finding"], [note["key"] for note in settings["not-modelled"]])
        self.assertEqual((settings["not-understood"], settings["product"]), ([], name))
        self.assertIsNotNone(answer["safe"])
        return settings["parameters"]

    def check_running(self, name, prefix):
        """A real server and a real sentinel print and rewrite their settings."""
        cluster, (server, sentinel) = Cluster(self), free_ports(2)
        own = cluster.write(f"{name}.conf", f"bind {HOST}\nport {server}\n")
        watcher = cluster.write("sentinel.conf", f"bind {HOST}\nport {sentinel}\nsentinel monitor shop {HOST} {server} 2\n")
        cluster.start("server", f"{prefix}/bin/{name}-server", str(own))
        cluster.start("sentinel", f"{prefix}/bin/{name}-sentinel", str(watcher))
        client = f"{prefix}/bin/{name}-cli -h {HOST} -p {server}"
        wait_until(lambda: "PONG" in cluster.shell(f"{client} PING") and "myid" in watcher.read_text(), "both programs")
        print(cluster.shell(f"{prefix}/bin/{name}-server --version"))
        self.assertEqual(
            cluster.shell(f"{client} CONFIG SET min-replicas-to-write 1; {client} CONFIG REWRITE").split(), ["OK"] * 2
        )
        files = [own]
        for form, command in {
            "piped": "CONFIG GET '*'",
            "terminal": "--no-raw CONFIG GET '*'",
            "resp3": "-3 --no-raw CONFIG GET '*'",
            "joined": "CONFIG GET '*' | paste -d' ' - -",
        }.items():
            cluster.shell(f"{client} {command} > {form}.txt")
            files.append(cluster.folder / f"{form}.txt")
        for file in files:
            with self.subTest(file.name):
                self.assertIn("primary-replica.min-replicas-to-write=1", self.check_verdict(name, file, watcher))

    def test_redis(self):
        prefix = self.install("redis")
        self.check_verdict("redis", prefix / "etc/redis.conf", prefix / "etc/redis-sentinel.conf")
        self.check_running("redis", prefix)

    def test_valkey(self):
        prefix = self.install("valkey")
        # The package of version 9.1 has no stock files.
        if stock := sorted(prefix.glob("etc/**/*valkey*.conf")):
            self.check_verdict("valkey", *stock)
        self.check_running("valkey", prefix)


if __name__ == "__main__":
    if not shutil.which("micromamba"):
        print("micromamba is not installed")
        sys.exit(77)
    unittest.main()
