#!/usr/bin/env python3
"""Checks a Cityproof receipt offline. Exits with 0 for true, 1 for false, 2 for refused and 3 for could not tell."""

import argparse
import json
import re
import sys
from contextlib import suppress
from math import inf
from pathlib import Path
from statistics import median_high
from typing import Any

from basics import (
    BASE64_32,
    CITY,
    DECIMAL,
    EXIT_CODES,
    FALSE,
    ORIGIN,
    REFUSED,
    UNTOLD,
    Failed,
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
from heads import ML_DSA, Head, Key, check_note_text, ed25519_key, leads_to, parse_pair, verifies
from statements import STATEMENT, Schema, kind_of, pae, parse_envelope, parse_payload
from trust import Root, Trust, read_root, read_trust

LINES = rb'\{"statement":(.+),\n(?:"body":(\{.*\}),\n)?(?:"authority":(.+),\n)?"tlog_proof":(".*")\}\n'
PROOF = rf"(?s)c2sp\.org/tlog-proof@v1\nindex ({DECIMAL})\n((?:{BASE64_32}\n){{0,63}})\n(.+)"
PATH = [BASE64_32, 0, 63]
AUTHORITY = {
    "entry?": str,
    "members?": DECIMAL,
    "path?": PATH,
    "place?": DECIMAL,
    "registry?": str,
    "standing?": str,
    "standing_path?": PATH,
}
STANDING = {  # These are only the members that the checks use.
    "entry": {"id": CITY, "origin": ORIGIN, "log_vkeys": [str, 1, inf], "publishers": [{"key": BASE64_32}, 1, inf]},
    "stopped?": [{"officer?": BASE64_32, "log_vkeys?": [str, 1, inf], "end?": DECIMAL}, 1, inf],
    "earlier?": [{"origin": ORIGIN, "size?": DECIMAL}, 1, inf],
    "doubts?": list,
    "left?": bool,
}


def from_api(answer: dict[str, Any]) -> bytes:
    """Writes the API's form of a receipt as the lines of a receipt file."""
    parts = {"envelope", "body", "authority", "checkpoint", "index", "inclusion_path", "inclusionPath"}
    is_known = set(answer) <= {"receipt", "repeat", "warnings"} and set(answer["receipt"]) <= parts
    check("R1", UNTOLD, is_known, "a member is no part of a node's answer")
    with checking("R2", FALSE, "the API's form"):
        shape = {"envelope": str, "checkpoint": str, "index?": DECIMAL, "inclusion_path?": PATH, "inclusionPath?": PATH}
        match(answer, {"receipt": shape}, unknown=[])
        receipt = answer["receipt"]
        path = receipt.get("inclusion_path", receipt.get("inclusionPath", []))
        proof = ["c2sp.org/tlog-proof@v1", "index " + receipt.get("index", "0"), *path, "", unb64(receipt["checkpoint"]).decode()]
        lines = {
            b"statement": unb64(receipt["envelope"]),
            b"body": unb64(receipt.get("body", "")),
            b"authority": unb64(receipt.get("authority", "")),
            b"tlog_proof": encode("\n".join(proof)),
        }
        return b"{" + b",\n".join(b'"%b":%b' % (name, value) for name, value in lines.items() if value) + b"}\n"


class Receipt:
    """A receipt that has passed R1 and R2."""

    def __init__(self, data: bytes) -> None:
        check("", REFUSED, data.startswith(b"{"), "the file is not a receipt")
        members = {}
        with suppress(ValueError, RecursionError):
            members = json.loads(data)
        if isinstance(members.get("receipt"), dict) and "statement" not in members:
            data, members = from_api(members), {}
            with suppress(ValueError, RecursionError):
                members = json.loads(data)
        check("R1", UNTOLD, set(members) <= {"statement", "body", "authority", "tlog_proof"}, "a member is of a later version")

        with checking("R2", FALSE, "the receipt"):
            if len(data) > 983_167 or not (lines := re.fullmatch(LINES, data)):
                raise ValueError("it is too large, damaged or reformatted")
            self.entry, self.body, authority, quoted = lines.groups(b"")
            self.envelope = parse_envelope(self.entry)

            need(len(authority) <= 2**17, "its authority is too large")
            self.authority: dict[str, Any] | None = None
            if authority and not {"epoch"} <= parse(authority).keys() <= {"epoch", "lines", "links", "roots"}:
                self.authority = parse_canonical(authority)
                match(self.authority, AUTHORITY, "authority")

            proof = re.fullmatch(PROOF, json.loads(quoted))
            if not proof or encode(proof[0]) != quoted or int(proof[1]) > 2**63 - 2:
                raise ValueError("its proof is not well formed")
            self.index, self.path, self.note = int(proof[1]), proof[2].split(), proof[3]
            check_note_text(self.note)


def check_in_log(receipt: Receipt, trust: Trust, schema: Schema, notes: list[str]) -> dict[Key, int]:
    """Makes R3 to R17, and returns the times of the witnesses who count."""
    index, body, envelope = receipt.index, receipt.body, receipt.envelope
    payload = unb64(envelope["payload"])
    unknown: list[str] = []
    with checking("R3", FALSE, "the payload"):
        statement = parse_payload(payload, schema.newest, unknown) if envelope["payloadType"] == STATEMENT else {}

    with checking("R5", FALSE, "the head"):
        head = Head(receipt.note)  # A head that is not well formed passes R4.
        foreign = head.origin != trust.origin and statement.get("log", head.origin) == head.origin
        check("R4", UNTOLD, not foreign, f"the receipt is of another log, {head.origin!a}")
        need(head.origin == trust.origin, "it has another origin")
        need(head.signers(trust.log_keys).keys() == set(trust.log_keys), "not all of the log's keys have signed it")
        need(not head.extensions or all(key.kind != ML_DSA for key in trust.log_keys), "ML-DSA-44 signs no extension lines")
    check("R6", FALSE, leads_to(head.root, receipt.entry, receipt.path, index, head.size), "the proof does not lead to the root")

    allowed = {sha256(key).hex(): key for key, (start, end) in trust.publishers.items() if start <= index < end}
    signatures, message = envelope["signatures"], pae(envelope["payloadType"], payload)
    check("R7", FALSE, all(s["keyid"] in allowed for s in signatures), "a signer may not publish at this index")
    check("R8", FALSE, all(verifies(allowed[s["keyid"]], unb64(s["sig"]), message) for s in signatures), "a signature is wrong")

    check("R9", UNTOLD, statement, "the payload is not a statement, or is too new")
    log = next((origin for origin, size in trust.earlier if size > index), trust.origin)
    check("R10", FALSE, statement["log"] == log, "the statement was made for another log")
    check("R11", FALSE, trust.city in (None, statement["city"]), "the statement is another city's")

    check("R12", UNTOLD, body, "the body is missing, and may have been erased")
    declared = statement["body"]["sha256"], statement["body"]["size"]
    check("R13", FALSE, (sha256(body).hex(), len(body)) == declared, "the body is not the one that was signed")
    with checking("R14", FALSE, "the body"):
        record = parse_canonical(body)
        need(kind_of(record) == statement["kind"], "its record is of another kind")
    with checking("R15", FALSE, "the body"):
        need(schema.lowest(record, unknown) <= statement["schema"], "it needs a later schema than the statement names")
        need(not unknown or statement["schema"] > schema.newest, f"the schema does not have {', '.join(unknown)}")

    with checking("R16", FALSE, "the head"):
        times = head.signers(list(trust.policy.witnesses.values()))
    times = {key: time for key, time in times.items() if all(key.public != own.public for own in trust.log_keys)}
    check("R17", UNTOLD, trust.policy.is_met(set(times)), "no quorum of witnesses has signed the head")

    notes.append(f"Entry {index} of {trust.origin} is revision {statement['revision']} of {statement['subject']}.")
    notes.extend(losses([*(origin for origin, _ in trust.earlier), trust.origin]))
    if unknown:
        notes.append(f"These parts of a later schema were not understood: {', '.join(unknown)}.")
    return times


def check_in_alliance(receipt: Receipt, root: Root, schema: Schema, notes: list[str]) -> None:
    """Makes A1 to A11, which give what a trust.json would say, then R3 to R17, and last A12 and A13."""
    if (authority := receipt.authority) is None:
        raise Failed("A1", UNTOLD, "the receipt has no authority")
    with checking("A3", FALSE, "the registry's head"):
        registry = Head(authority.get("registry", ""))  # A head that is not well formed passes A2.
        check("A2", UNTOLD, registry.origin == root.registry_key.name, "the authority is of another registry")
        registry_times = registry.signers([root.registry_key, *root.policy.witnesses.values()])
    check("A4", UNTOLD, root.registry_key in registry_times, "the registry has not signed its head")
    check("A5", UNTOLD, root.policy.is_met(set(registry_times)), "no quorum of witnesses has signed the registry's head")

    with checking("A6", FALSE, "the registry's entry"):
        last, path = authority.get("entry", ""), authority.get("path", [])
        match(last, rf"cityproof/registry/v1\n{BASE64_32}\n{BASE64_32}\n", "it")
        need(leads_to(registry.root, last.encode(), path, registry.size - 1, registry.size), "it is not the last leaf")
    with checking("A7", FALSE, "the standing"):
        leaf, path = authority.get("standing", "").encode(), authority.get("standing_path", [])
        place, members = int(authority.get("place", 0)), int(authority.get("members", 0))
        need(leads_to(unb64(last.split()[2]), leaf, path, place, members), "it is not in the registry's roster")
        match(standing := parse_canonical(leaf), STANDING, unknown=[])
        entry, earlier = standing["entry"], standing.get("earlier", [])
        stopped = [(stop, int(stop["end"]) if "end" in stop else inf) for stop in standing.get("stopped", [])]
        ends = {ed25519_key(unb64(stop["officer"])): end for stop, end in stopped if "officer" in stop}
        officers = {ed25519_key(unb64(officer["key"])): inf for officer in entry["publishers"]}
        need(not officers.keys() & ends.keys(), "a publisher is also stopped")
    if standing.get("doubts"):
        notes.append("The registry holds an open proof of misbehaviour against this member.")
    if standing.get("left"):
        notes.append("This member has left the alliance, or was removed.")

    with checking("A9", FALSE, "the head"):
        head = Head(receipt.note)
        check("A8", UNTOLD, all(log["origin"] != head.origin for log in earlier), "the log has moved since this head")
        need(head.origin == entry["origin"], "it is not of this member's log")
    check("A10", UNTOLD, all("size" in log for log in earlier), "an earlier log has no end yet")
    for vkeys in [entry["log_vkeys"], *(stop.get("log_vkeys", []) for stop, end in stopped if end >= head.size)]:
        with suppress(ValueError):
            pair = parse_pair(vkeys, head.origin)
            if head.lines_of(pair[0]):
                break
    else:
        raise Failed("A11", FALSE, "the head has no line of a valid key of the log")

    publishers = {key: (0, end) for key, end in (officers | ends).items()}
    trust = Trust(head.origin, entry["id"], pair, publishers, [(log["origin"], int(log["size"])) for log in earlier], root.policy)
    times = check_in_log(receipt, trust, schema, notes)
    if median_high(times.values()) > root.expires.timestamp():
        notes.append("The root file had expired at the head's time.")

    in_order = {key for key, time in times.items() if registry_times.get(key, 0) >= time}
    check("A12", UNTOLD, root.policy.is_met(in_order), "no quorum has signed the registry's head with or after the city's")
    pending = {sha256(key).hex() for key, end in ends.items() if end == inf}
    signers = {signature["keyid"] for signature in receipt.envelope["signatures"]}
    check("A13", UNTOLD, not signers & pending, "a signer's key was stopped, and has no end yet")
    served = [officer for officer in entry["publishers"] if str(officer.get("label")).startswith("served-")]
    if signers & {sha256(unb64(officer["key"])).hex() for officer in served}:
        notes.append("A signer's key was kept on a server, whose operator could also sign with it.")
    notes.extend(losses([root.registry_key.name]))


def verify(receipt: Receipt, trusted: Root | Trust, schema: Schema, notes: list[str]) -> None:
    """Raises Failed unless the receipt is true. Whatever else the verdict should say is added to `notes`."""
    if isinstance(trusted, Root):
        check_in_alliance(receipt, trusted, schema, notes)
    else:
        check_in_log(receipt, trusted, schema, notes)


def losses(origins: list[str]) -> list[str]:
    periods = re.findall(r"/restored-(\d{12})-(\d{12})-", " ".join(origins))
    return [f"The log was restored from a backup, and may lack what was logged from {start} to {end}." for start, end in periods]


def caveats(trusted: Root | Trust) -> list[str]:
    """Returns what must be said with every verdict by these keys."""
    notes = []
    if isinstance(trusted, Root) and len(trusted.policy.witnesses) == 1:
        notes.append("This is a pilot, so nobody independent has witnessed the log.")
    if isinstance(trusted, Root) and trusted.sealed:
        notes.append(f"This alliance was a pilot until {trusted.sealed}, so all before that is its operator's word.")
    if isinstance(trusted, Trust) and not trusted.city:
        notes.append("The trust file names no city, so whose log this is was not checked.")
    if not trusted.policy.witnesses:
        notes.append("Without witnesses, nothing shows that others were given the same log.")
    return notes


def common_options(description: str | None) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description)
    keys = parser.add_mutually_exclusive_group(required=True)
    keys.add_argument("--root", type=Path, metavar="FILE", help="the root.json of an alliance or a pilot")
    keys.add_argument("--trust", type=Path, metavar="FILE", help="the trust.json of a lone city")
    parser.add_argument("--schema", type=Path, metavar="FILE", help="schema.json (default: in ../../docs/spec or ../../spec)")
    return parser


def main(argv: list[str]) -> int:
    parser = common_options(__doc__)
    parser.add_argument("receipt", type=Path, metavar="RECEIPT", help="a receipt file, or a receipt in the API's form")
    args = parser.parse_args(argv)
    notes: list[str] = []
    try:
        trusted = read_root(args.root) if args.root else read_trust(args.trust)
        schema, notes = Schema(args.schema), caveats(trusted)
        with checking("", REFUSED, "the receipt"):
            data = read_file(args.receipt) + b"\n"
        verify(Receipt(data), trusted, schema, notes)
    except Failed as failed:
        print(failed, *notes, sep="\n")
        return EXIT_CODES[failed.verdict]
    print("true: every check holds", *notes, sep="\n")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
