// Cityproof-verify checks receipts, saved proofs and dossiers, and does nothing else. It uses no
// network or settings, and writes no file. It reads the clock only to warn of an expired root.json.
// SECURITY.md lists all of its packages.
package main
