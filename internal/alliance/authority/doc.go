// Package authority proves to somebody who has root.json, and nothing else, whose
// keys count in a city's log: by a final head of the registry, its last entry, and
// the city's standing in the roster. FORMAT.md in this folder shows the bytes and
// the steps, which need no more than SHA-256 and Ed25519: a browser can do the same.
package authority
