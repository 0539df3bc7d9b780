"""Keys, signed heads and Merkle proofs."""

import re
from dataclasses import dataclass

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.mldsa import MLDSA44PublicKey
from nacl.bindings import crypto_core_ed25519_add
from nacl.exceptions import CryptoError
from nacl.signing import VerifyKey

from basics import BASE64_32, DECIMAL, match, need, sha256, unb64

ED25519, COSIGNATURE, ML_DSA = b"\x01", b"\x04", b"\x06"
NAME = r"[^\s+]+"


def ed25519_key(public: bytes) -> bytes:
    """Returns a valid key. libsodium's is_valid_point is too strict here: it also refuses points of mixed order."""
    need(len(public) == 32 and int.from_bytes(public, "little") % 2**255 < 2**255 - 19, "a key is not well formed")
    point = public
    try:
        for _ in range(3):
            point = crypto_core_ed25519_add(point, point)
    except CryptoError:
        raise ValueError("a key is not a point of the curve") from None
    need(point != (1).to_bytes(32, "little"), "a key has small order")
    return public


def verifies(public: bytes, signature: bytes, message: bytes, kind: bytes = ED25519) -> bool:
    try:
        if kind == ML_DSA:
            MLDSA44PublicKey.from_public_bytes(public).verify(signature, message)
        else:
            VerifyKey(public).verify(message, signature)  # libsodium refuses a large S, and an R of small order.
    except (CryptoError, InvalidSignature, ValueError):
        return False
    return True


@dataclass(frozen=True)
class Key:
    name: str
    id: bytes
    kind: bytes
    public: bytes


def parse_vkey(vkey: str, *kinds: bytes) -> Key:
    match(vkey, NAME + r"\+[0-9a-f]{8}\+.+", "a vkey")
    name, key_id, encoded = vkey.split("+", 2)
    data = unb64(encoded)
    key = Key(name, bytes.fromhex(key_id), data[:1], data[1:])
    need(key.kind in kinds and len(name.encode()) <= 255, "a vkey has the wrong type or too long a name")
    need(key.id == sha256(name.encode() + b"\n" + data)[:4], "a vkey has the wrong ID")
    need(len(key.public) == 1312 if key.kind == ML_DSA else ed25519_key(key.public), "a vkey has the wrong length")
    return key


def parse_pair(vkeys: list[str], origin: str) -> list[Key]:
    """Reads the two keys of a log in an alliance."""
    need(len(vkeys) == 2 and all(vkey.startswith(origin + "+") for vkey in vkeys), "a log needs two keys of its own name")
    return [parse_vkey(vkeys[0], ED25519), parse_vkey(vkeys[1], ML_DSA)]


def check_note_text(note: str) -> None:
    need(len(note.encode()) <= 65536 and note.endswith("\n"), "the head is too long or has no newline at its end")
    need(not re.search(r"[\x00-\x09\x0b-\x1f]", note), "the head has a control character")


class Head:
    """A head that is well formed. Only signers() shows who vouches for it."""

    def __init__(self, note: str) -> None:
        check_note_text(note)
        match(note, rf".+\n({DECIMAL})\n{BASE64_32}\n(.+\n)*\n(— {NAME} \S+\n){{1,16}}", "it")
        text, signatures = note.split("\n\n")
        self.origin, size, root, *self.extensions = text.split("\n")
        self.text, self.size, self.root = text.encode() + b"\n", int(size), unb64(root)
        self.lines = [(name, unb64(data)) for _, name, data in map(str.split, signatures.splitlines())]
        need(self.size < 2**63 and all(len(data) > 4 for _, data in self.lines), "it is not well formed")

    def lines_of(self, key: Key) -> list[bytes]:
        return [data[4:] for name, data in self.lines if (name, data[:4]) == (key.name, key.id)]

    def signed_bytes(self, key: Key, time: int) -> bytes:
        if key.kind == ED25519:
            return self.text
        if key.kind == COSIGNATURE:
            return b"cosignature/v1\ntime %d\n" % time + self.text
        name, origin = (bytes([len(text)]) + text for text in (key.name.encode(), self.origin.encode()))
        return b"subtree/v1\n\0" + name + time.to_bytes(8) + origin + bytes(8) + self.size.to_bytes(8) + self.root

    def signers(self, keys: list[Key]) -> dict[Key, int]:
        """Returns the keys that have signed, with their times. Raises ValueError unless the head is sound for all keys."""
        need(self.size > 0 or self.root == sha256(b""), "it has size 0, but not the empty tree's root")
        times = {}
        for key in keys:
            lines = self.lines_of(key)
            need(len(lines) <= 1, f"{key.name!a} has two lines")
            for line in lines:
                time, signature = (0, line) if key.kind == ED25519 else (int.from_bytes(line[:8]), line[8:])
                valid = time < 2**63 and verifies(key.public, signature, self.signed_bytes(key, time), key.kind)
                need(valid, f"a line of {key.name!a} does not verify")
                if key.kind == ED25519 or time > 0:
                    times[key] = time
        return times


def leads_to(root: bytes, entry: bytes, path: list[str], index: int, size: int) -> bool:
    """Tells whether an entry is leaf `index` of the tree with this root and size."""
    node, last = sha256(b"\x00" + entry), size - 1
    if not 0 <= index <= last:
        return False
    for sibling in map(unb64, path):
        if last == 0:
            return False
        if index % 2 == 1 or index == last:
            node = sha256(b"\x01" + sibling + node)
            while index % 2 == 0 and index > 0:
                index, last = index // 2, last // 2
        else:
            node = sha256(b"\x01" + node + sibling)
        index, last = index // 2, last // 2
    return last == 0 and node == root
