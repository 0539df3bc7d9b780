"""The one file that the reader trusts: checks K1 to K3."""

from dataclasses import dataclass, field
from datetime import datetime
from math import inf
from pathlib import Path
from unicodedata import category

from basics import (
    BASE64_32,
    CITY,
    DECIMAL,
    HEX_32,
    ORIGIN,
    POSITIVE,
    REFUSED,
    SIZE,
    ascending,
    check,
    checking,
    distinct,
    encode,
    match,
    need,
    parse,
    parse_time,
    read_file,
    sha256,
    unb64,
)
from heads import COSIGNATURE, ED25519, ML_DSA, Key, ed25519_key, parse_pair, parse_vkey, verifies

TRUST = {
    "version": range(1, 2),
    "origin": ORIGIN,
    "city?": CITY,
    "log_vkeys": [str, 1, 8],
    "publishers": [{"key": BASE64_32, "from_size": SIZE, "to_size?": lambda n: match(0 if n is None else n, SIZE)}, 0, 5000],
    "earlier?": [{"origin": ORIGIN, "size": SIZE}, 0, 64],
    "witness_policy?": [r"[!-~]+( [!-~]+)+", 2, 64],
}
LABEL, URL = r"[^\x00-\x1f\x7f-\x9f]{1,100}", r"https?://[^\x00-\x20]+"
WITNESS = {"member": CITY, "operator": CITY, "name": LABEL, "witness": r"[!-~]+", "mirror": r"[!-~]+", "url": URL}
ALLIANCE = {
    "alliance": ORIGIN,
    "previous?": BASE64_32,
    "name": LABEL,
    "registry": {"origin": ORIGIN + "/registry/log", "url": URL, "operator": CITY, "vkeys": [str, 2, 2]},
    "secretariat": {"keys": [BASE64_32, 2, 16], "threshold": range(2, 17)},
    "quorum": POSITIVE,
    "witnesses": [WITNESS, 1, 14],
    "witnesses_since": POSITIVE,
    "grown?": POSITIVE,
    "sealed?": parse_time,
    "heads?": [{"origin": ORIGIN, "size": SIZE, "root": BASE64_32}, 0, 1000],
    "rules?": {"from": parse_time, "book": BASE64_32, "changes": lambda text: need(unb64(text), "rules.changes is empty")},
}
SIGNED = {
    "_type": "root",
    "cityproof": ALLIANCE,
    "consistent_snapshot": lambda value: need(value is False, "consistent_snapshot is not false"),
    "expires": str,
    "keys": dict,
    "roles": {"root": {"keyids": [HEX_32, 2, 16], "threshold": range(2, 17)}},
    "spec_version": r"1\.0\.31",
    "version": POSITIVE,
}


@dataclass
class Policy:
    """Witnesses and groups by their names. The empty policy is always met."""

    witnesses: dict[str, Key] = field(default_factory=dict)
    groups: dict[str, tuple[int, list[str]]] = field(default_factory=dict)
    quorum: str = ""

    def is_met(self, signers: set[Key]) -> bool:
        met = {name for name, key in self.witnesses.items() if key in signers}
        for name, (number, members) in self.groups.items():
            if len(met.intersection(members)) >= number:
                met.add(name)
        return not self.quorum or self.quorum in met


@dataclass
class Trust:
    """What the reader believes about one log, from a trust.json or from a receipt's authority."""

    origin: str
    city: str | None
    log_keys: list[Key]
    publishers: dict[bytes, tuple[int, float]]  # A key may sign from the first index up to, but not at, the second.
    earlier: list[tuple[str, int]]
    policy: Policy


@dataclass
class Root:
    registry_key: Key  # Its name is the registry's origin.
    policy: Policy
    expires: datetime
    sealed: str  # Until then it was a pilot. It is empty if it never was one.


def parse_policy(lines: list[str]) -> Policy:
    policy = Policy()
    for line in lines:
        word, name, *rest = line.split(" ")
        known = policy.witnesses.keys() | policy.groups.keys()
        need(not policy.quorum and name != "none" and (name in known) == (word == "quorum"), f"{word} {name} is out of place")
        if word == "witness" and len(rest) == 1 and not policy.groups:
            policy.witnesses[name] = parse_vkey(rest[0], COSIGNATURE, ML_DSA)
        elif word == "group" and rest:
            number, *members = rest
            match(number, DECIMAL, "a group's number")
            distinct([*members, *(other for _, taken in policy.groups.values() for other in taken)], "a member of the groups")
            need(1 <= int(number) <= len(members) and known.issuperset(members), f"group {name} is not valid")
            policy.groups[name] = (int(number), members)
        else:
            need(word == "quorum" and not rest, f"{word} {name} is not well formed")
            policy.quorum = name
    need(not lines or (policy.quorum and len(policy.witnesses) <= 14), "a policy needs a quorum, and 1 to 14 witnesses")
    distinct([key.name for key in policy.witnesses.values()], "a witness's name")
    return policy


def read_trust(path: Path) -> Trust:
    with checking("K1", REFUSED, "the trust file"):
        data = read_file(path)
        need(len(data) <= 2**20, "it is too large")
        match(file := parse(data), TRUST)
        log_keys = [parse_vkey(vkey, ED25519, ML_DSA) for vkey in file["log_vkeys"]]
        need(all(key.name == file["origin"] for key in log_keys), "a key of the log is not named like the origin")
        policy = parse_policy(file.get("witness_policy", []))
        officers = [ed25519_key(unb64(p["key"])) for p in file["publishers"]]
        spans = [(p["from_size"], inf if p.get("to_size") is None else p["to_size"]) for p in file["publishers"]]
        need(all(start <= end for start, end in spans), "a to_size is below its from_size")
        distinct(officers + [key.public for key in [*log_keys, *policy.witnesses.values()]], "a key")
        earlier = [(log["origin"], log["size"]) for log in file.get("earlier", [])]
        distinct([file["origin"], *(origin for origin, _ in earlier)], "a log's name")
        need(earlier == sorted(earlier, key=lambda log: log[1]), "the earlier logs are out of order")
        return Trust(file["origin"], file.get("city"), log_keys, dict(zip(officers, spans)), earlier, policy)


def read_root(path: Path) -> Root:
    with checking("K2", REFUSED, "the root file"):
        data = read_file(path)
        need(len(data) <= 2**18, "it is too large")
        match(file := parse(data), {"signatures": [{"keyid": HEX_32, "sig": "[0-9a-f]{128}"}, 0, inf], "signed": SIGNED})
        signed = file["signed"]
        signed_part = encode(signed)  # TUF's JSON differs only in control characters, which a valid file does not have.
        expires = parse_time(signed["expires"])

        role, holders = signed["roles"]["root"], {}
        for keyid, key in signed["keys"].items():
            match(key, {"keytype": "ed25519", "keyval": {"public": HEX_32}, "scheme": "ed25519"}, "key")
            need(keyid == sha256(encode(key)).hex(), "a key has the wrong keyid")
            holders[keyid] = ed25519_key(bytes.fromhex(key["keyval"]["public"]))
        need(role["keyids"] == sorted(holders), "the keys are not those of the role root")

        alliance, version = signed["cityproof"], signed["version"]
        registry, secretariat, members = alliance["registry"], alliance["secretariat"], alliance["witnesses"]
        names = "".join(party["name"] for party in [alliance, *alliance["witnesses"]])
        need(all(category(c)[0] in "LMNPS" or category(c) == "Zs" for c in names), "a name is not printable")
        need(("previous" in alliance) == (version > 1), "previous must be absent in version 1, and only there")
        need(version > 1 or alliance["alliance"] == registry["origin"], "the alliance is not named like its registry")
        need(alliance["witnesses_since"] <= version, "witnesses_since is a later version")
        need("heads" not in alliance or alliance["witnesses_since"] == version, "it has heads, but no new witnesses")
        ascending([head["origin"] for head in alliance.get("heads", [])], "the heads")
        registry_keys = parse_pair(registry["vkeys"], registry["origin"])
        admitters = [ed25519_key(unb64(key)) for key in secretariat["keys"]]
        ascending(admitters, "the secretariat's keys")
        need(role["threshold"] <= len(holders) and secretariat["threshold"] <= len(admitters), "a threshold can't be met")

        operators = [member["operator"] for member in members]
        need(len(members) >= 4 or operators == [registry["operator"]], "it has too few witnesses, and is not a pilot's")
        need(("grown" in alliance) == ("sealed" in alliance), "grown and sealed go together")
        if "grown" in alliance:
            need(2 <= alliance["grown"] <= alliance["witnesses_since"] and len(members) >= 4, "it can't have grown so")
        need(alliance["quorum"] == 2 * len(members) // 3 + 1, "the quorum does not fit the number of witnesses")
        distinct(operators, "a witness's operator")
        ascending([member["member"] for member in members], "the witnesses")
        witnesses = {member["member"]: parse_vkey(member["witness"], COSIGNATURE) for member in members}
        mirrors = [parse_vkey(member["mirror"], COSIGNATURE) for member in members]
        need(all(key.name.endswith("/witness") for key in witnesses.values()), "a witness's name must end in /witness")
        need(all(key.name.endswith("/mirror") for key in mirrors), "a mirror's name must end in /mirror")
        vkeys = [*registry_keys, *witnesses.values(), *mirrors]
        distinct([*holders.values(), *admitters, *(key.public for key in vkeys)], "a key")

    signatures = [(holders[s["keyid"]], bytes.fromhex(s["sig"])) for s in file["signatures"] if s["keyid"] in holders]
    signers = {public for public, signature in signatures if verifies(public, signature, signed_part)}
    check("K3", REFUSED, len(signers) >= role["threshold"], "too few holders have signed the root file")
    policy = Policy(witnesses, {"final": (alliance["quorum"], list(witnesses))}, "final")
    return Root(registry_keys[0], policy, expires, alliance.get("sealed", ""))
