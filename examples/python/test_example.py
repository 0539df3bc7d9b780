"""Runs the specification's vectors, and publishes to a real node. cityproof and cityproof-node must be on PATH."""

import io
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import redirect_stdout, suppress
from pathlib import Path
from urllib.request import urlopen

import verify
from statements import Schema

HERE = Path(__file__).resolve().parent
VECTORS = Schema().path.parent / "vectors"
INDEX = [vector for vector in json.loads((VECTORS / "index.json").read_bytes()) if vector["kind"] in ("keys", "receipt")]
CODES = {"true": 0, "false": 1, "refused": 2, "could not tell": 3}
PATIENCE = 300  # seconds


def keys_of(vector):
    option = "root" if "root" in vector else "trust"
    return "--" + option, VECTORS / vector[option]


class Example(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.place = {"cwd": self.folder, "env": os.environ | {"HOME": str(self.folder), "XDG_CONFIG_HOME": str(self.folder)}}

    def expect(self, verdict, check, *args):
        with redirect_stdout(io.StringIO()) as out:
            code = verify.main([str(arg) for arg in args])
        wanted = f"{verdict} ({check})" if check else verdict
        self.assertEqual((out.getvalue().split(":")[0], code), (wanted, CODES[verdict]), out.getvalue())

    def command(self, *args, code=0):
        done = subprocess.run(args, capture_output=True, text=True, timeout=2 * PATIENCE, check=False, **self.place)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout.strip()

    def test_vectors(self):
        self.assertEqual({vector["kind"] for vector in INDEX}, {"keys", "receipt"})
        for vector in INDEX:
            with self.subTest(vector["file"]):
                self.expect(vector["verdict"], vector.get("check"), VECTORS / vector["file"], *keys_of(vector))

    def test_files_from_people(self):
        vector = next(vector for vector in INDEX if vector["verdict"] == "true")
        good, file = VECTORS / vector["file"], self.folder / "file"
        self.expect("refused", None, file, *keys_of(vector))
        for data, verdict, check in [
            (good.read_text("utf-8").replace("\n", " \r\n").encode("utf-16"), "true", None),
            (good.read_bytes()[:-20], "false", "R2"),
            (b"", "refused", None),
            (b"{\xff", "false", "R2"),
            (b'{"receipt":7}', "could not tell", "R1"),
            (b'{"receipt":{"index":7}}', "false", "R2"),
            (b'{"body":' * 100_000, "false", "R2"),
        ]:
            with self.subTest(data[:20]):
                file.write_bytes(data)
                self.expect(verdict, check, file, *keys_of(vector))
                self.expect("refused", "K1", good, "--trust", file)
                self.expect("refused", "K2", good, "--root", file)
                self.expect("refused", None, good, *keys_of(vector), "--schema", file)

    def start_node(self, publisher):
        with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as two:
            http, grpc = one.getsockname()[1], two.getsockname()[1]
        url = f"http://localhost:{http}"
        options = ["--url", url, "--grpc", f"127.0.0.1:{grpc}", "--publisher", publisher]
        self.command("cityproof-node", "init", "--city", "nl-dorp", "--dir", "node", *options)
        log = self.folder / "node.log"
        with log.open("wb") as out:
            node = subprocess.Popen(["cityproof-node", "run", "--config", "node/node.yaml"], stdout=out, stderr=out, **self.place)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        deadline = time.monotonic() + PATIENCE
        while node.poll() is None and time.monotonic() < deadline:
            with suppress(OSError), urlopen(url + "/api/v1/log", timeout=30):
                return url
            time.sleep(0.1)
        self.fail("the node did not start:\n" + log.read_text())

    def test_publish(self):
        for key in "officer.key", "stranger.key":
            self.command("cityproof", "keygen", key, "--plain")
        url = self.start_node(self.command("cityproof", "keygen", "officer.key", "--public"))
        trust = "--trust", self.folder / "node/trust.json"
        publish = sys.executable, HERE / "publish.py", url, *trust, "--wait", str(PATIENCE), HERE / "notice.json"

        for name in "first.receipt", "second.receipt":
            self.command(*publish, "--key", "officer.key", "--out", name)
            self.command("cityproof", "verify", name, *trust)
            self.command(sys.executable, HERE / "verify.py", name, *trust)
        with urlopen(url + "/api/v1/receipts/0", timeout=PATIENCE) as answer:
            (self.folder / "api.json").write_bytes(answer.read())
        self.expect("true", None, self.folder / "api.json", *trust)

        self.assertIn("refused: --out", self.command(*publish, "--key", "officer.key", "--out", "first.receipt", code=2))
        self.assertIn("refused: the node", self.command(*publish, "--key", "stranger.key", "--out", "no.receipt", code=2))
        self.assertFalse((self.folder / "no.receipt").exists())
