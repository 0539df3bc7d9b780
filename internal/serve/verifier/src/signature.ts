// Ed25519 and ML-DSA-44, by WebCrypto where the browser has them.

import { type Bytes, Untold, hex, need } from "./bytes";

const p = 2n ** 255n - 19n;

/** isPoint reports whether 32 bytes are a point in its one encoding, and not of small order. */
function isPoint(raw: Bytes): boolean {
  const y = BigInt.asUintN(255, BigInt("0x" + hex(raw.slice().reverse())));
  // The curve has x² = u/v. A point has small order if x = 0, y = 0 or x² = -y².
  const u = 121666n * (y * y - 1n);
  const v = 121666n - 121665n * y * y;
  return y < p && !!((y * u * (u + y * y * v)) % p) && isSquare((((u * v) % p) + p) % p);
}

/** checkKey refuses what checkpoint.CheckEd25519Key refuses. WebCrypto imports any 32 bytes. */
export function checkKey(key: Bytes): Bytes {
  need(key.length === 32 && isPoint(key));
  return key;
}

/** isSquare computes the Jacobi symbol of a modulo p, for 0 < a < p. */
function isSquare(a: bigint): boolean {
  let square = true;
  for (let n = p; a; [a, n] = [n % a, a]) {
    for (; !(a & 1n); a >>= 1n) if ((n & 7n) === 3n || (n & 7n) === 5n) square = !square;
    if (a & n & 2n) square = !square;
  }
  return square;
}

/** ed25519 is checkpoint.VerifyEd25519. Engines differ on a signature whose point has small order. */
export async function ed25519(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  const imported = await crypto.subtle.importKey("raw", key, "Ed25519", false, ["verify"]);
  return signature.length === 64 && isPoint(signature.slice(0, 32)) && crypto.subtle.verify("Ed25519", imported, signature, message);
}

/** fallback.load gets ML-DSA-44 for a browser without it. Each entry point sets it. */
export const fallback = {} as { load(): Promise<typeof import("./mldsa")> };

export async function mldsa44(key: Bytes, message: Bytes, signature: Bytes): Promise<boolean> {
  if (signature.length !== 2420) return false;
  const native = await crypto.subtle.importKey("raw-public" as "raw", key, "ML-DSA-44", false, ["verify"]).catch(() => null);
  if (native) return crypto.subtle.verify("ML-DSA-44", native, signature, message);
  const { verify } = await fallback.load().catch(() => Promise.reject(new Untold("network")));
  return verify(signature, message, key);
}
