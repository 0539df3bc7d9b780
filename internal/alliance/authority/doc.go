// Package authority proves which keys are valid in a city's log to a verifier that has only root.json. The proof
// consists of a final head of the registry, its last entry, and the city's standing in the roster. docs/spec/README.md
// shows the bytes and the steps. They need only SHA-256 and Ed25519, so a browser can follow them.
package authority
