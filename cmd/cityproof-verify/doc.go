// Cityproof-verify checks receipts, saved proofs and dossiers, and does nothing else. It uses no
// network, clock or settings, and writes no file. SECURITY.md lists all of its packages.
package main
