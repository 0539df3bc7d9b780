#!/usr/bin/env python3
"""Publishes a new record on a Cityproof node, and saves its receipt once that is true."""

import os
import sys
import time
from contextlib import suppress
from datetime import UTC, datetime
from http.client import HTTPException
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from nacl.signing import SigningKey

from basics import (
    CITY,
    DECIMAL,
    EXIT_CODES,
    FALSE,
    ORIGIN,
    REFUSED,
    UNTOLD,
    Failed,
    b64,
    check,
    checking,
    encode,
    match,
    need,
    parse,
    parse_canonical,
    read_file,
    sha256,
    unb64,
)
from statements import PREFIXES, STATEMENT, Schema, kind_of, pae
from trust import Root, Trust, read_root, read_trust
from verify import Receipt, caveats, common_options, from_api, verify


class Refusal(ValueError):
    """The node has answered, and said no."""


class Node:
    def __init__(self, url: str, seconds: int) -> None:
        need(url.startswith(("http://", "https://")), "its address must begin with http:// or https://")
        self.api, self.deadline = url.rstrip("/") + "/api/v1/", time.monotonic() + seconds

    def pause(self) -> bool:
        """Waits before another try, and tells whether there is time for one."""
        time.sleep(1)
        return time.monotonic() < self.deadline

    def call(self, path: str, data: bytes | None = None) -> dict[str, Any]:
        """Sends the same bytes until there is an answer. That is safe, because a node takes a statement only once."""
        request = Request(self.api + path, data, {"Content-Type": "application/json"})
        while True:
            try:
                with urlopen(request, timeout=min(30, max(1, self.deadline - time.monotonic()))) as response:
                    return parse(response.read(2**22))
            except HTTPError as error:
                problem = f"status {error.code}"
                with error, suppress(ValueError, KeyError, OSError, HTTPException):
                    problem += f", {parse(error.read(2**16))['message']!a}"
                if error.code < 500 and error.code != 429:
                    raise Refusal(problem) from error
            except (OSError, HTTPException) as error:
                problem = ascii(str(error))
            warning = "; the record may have been published" if data else ""
            check("", UNTOLD, self.pause(), f"no answer from {request.full_url}: {problem}{warning}")

    def next_subject(self, kind: str) -> str:
        number = str(self.call("next-subject/" + PREFIXES[kind]).get("number"))
        match(number, DECIMAL, "the next number")
        return f"{PREFIXES[kind]}/{number}"


def read_key(path: Path) -> SigningKey:
    with checking("", REFUSED, "the key file"):
        seeds = [line[5:] for line in read_file(path).decode().split("\n") if line.startswith("seed ")]
        need(len(seeds) == 1, "it is not an unencrypted key from cityproof keygen --plain")
        return SigningKey(unb64(seeds[0]))


def sign(key: SigningKey, statement: dict[str, Any]) -> bytes:
    payload = encode(statement)
    signature = {"keyid": sha256(bytes(key.verify_key)).hex(), "sig": b64(key.sign(pae(STATEMENT, payload)).signature)}
    return encode({"payload": b64(payload), "payloadType": STATEMENT, "signatures": [signature]})


def publish(node: Node, key: SigningKey, path: Path, trusted: Root | Trust, schema: Schema) -> tuple[bytes, dict[str, Any]]:
    """Takes the four steps of publishing, and returns the entry and the node's answer."""
    with checking("", REFUSED, "the body"):
        body = encode(parse(read_file(path)) | {"nonce": b64(os.urandom(16))})
        record = parse_canonical(body)
        unknown: list[str] = []
        kind, lowest = kind_of(record), schema.lowest(record, unknown)
        need(not unknown, f"the schema does not have {', '.join(unknown)}")
        need(len(body) <= 262_144, "it is too large")

    match(log := node.call("log"), {"origin": ORIGIN, "city": CITY}, unknown=[])
    need(isinstance(trusted, Root) or trusted.origin == log["origin"], "its log is not the one in the trust file")
    while True:
        subject, now = node.next_subject(kind), datetime.now(UTC)
        statement = {
            "body": {"sha256": sha256(body).hex(), "size": len(body)},
            "city": log["city"],
            "declared_at": f"{now:%Y-%m-%dT%H:%M:%SZ}",
            "effective_on": f"{now:%Y-%m-%d}",
            "kind": kind,
            "log": log["origin"],
            "operation": "PUBLISH",
            "provenance": "CITY_OWN",
            "revision": 1,
            "schema": lowest,
            "subject": subject,
        }
        entry = sign(key, statement)
        try:
            return entry, node.call("declarations", encode({"envelope": b64(entry), "body": b64(body)}))
        except Refusal:
            if not node.pause() or node.next_subject(kind) == subject:
                raise  # Only a number that was taken meanwhile is worth another try.


def await_receipt(node: Node, entry: bytes, answer: dict[str, Any], trusted: Root | Trust, schema: Schema) -> bytes:
    """Asks for the entry's receipt until it is true. Witnesses sign some seconds after the node."""
    path = f"receipts/{Receipt(from_api(answer)).index}"
    print(f"The node took the record, so don't publish it again. Its receipt is at {node.api}{path}", flush=True)
    if "warnings" in answer:
        print(f"The node warns: {answer['warnings']!a}")
    while True:
        data = from_api(answer)
        receipt, notes = Receipt(data), caveats(trusted)
        check("", FALSE, receipt.entry == entry, "the node gave the receipt of another entry")
        try:
            verify(receipt, trusted, schema, notes)
        except Failed as failed:
            if failed.verdict != UNTOLD or not node.pause():
                raise
            answer = node.call(path)
        else:
            print("true: every check holds", *notes, sep="\n")
            return data


def main(argv: list[str]) -> int:
    parser = common_options(__doc__)
    parser.add_argument("node", metavar="NODE", help="the address of the city's node")
    parser.add_argument("body", type=Path, metavar="BODY.json", help="the body in any layout; it gets a new nonce")
    parser.add_argument("--key", type=Path, metavar="FILE", required=True, help="a key from cityproof keygen --plain")
    parser.add_argument("--out", type=Path, metavar="NAME.receipt", required=True, help="the new file for the receipt")
    parser.add_argument("--wait", type=int, metavar="SECONDS", default=120, help="how long to keep trying (default: 120)")
    args = parser.parse_args(argv)
    if not 0 <= args.wait <= 86_400:
        parser.error("--wait must be from 0 to 86400")
    notes: list[str] = []
    try:
        trusted = read_root(args.root) if args.root else read_trust(args.trust)
        schema, key, notes = Schema(args.schema), read_key(args.key), caveats(trusted)
        with checking("", REFUSED, "--out"):  # A log can't forget, so first make sure that the receipt can be saved.
            args.out.touch(exist_ok=False)
            args.out.unlink()
        with checking("", REFUSED, "the node"):
            node = Node(args.node, args.wait)
            entry, answer = publish(node, key, args.body, trusted, schema)
        with checking("", UNTOLD, "the receipt was not saved"):
            args.out.write_bytes(await_receipt(node, entry, answer, trusted, schema))
    except Failed as failed:
        print(failed, *notes, sep="\n")
        return EXIT_CODES[failed.verdict]
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
