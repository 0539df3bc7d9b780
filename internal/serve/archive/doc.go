// Package archive writes a static copy of a register that can be read and verified when no node is left.
//
// The folder is laid out like a node, so the browser's verifier and cityproof audit --from read it as they read a node:
//
//	index.html, LANG/…, r/…, static/…   the pages (web.Archive)
//	verifier.html, register.sqlite
//	root.json, roots/N.json             of an alliance; a lone city has trust.json
//	mirror/HASH/…, final/HASH           each log and the registry; a lone city has log/…
//	api/v1/receipts/CITY/N.receipt, N.tlog-proof, N.dates
//	api/v1/evidence
//
// Every entry, body and attachment is checked against a signed head before it is written (I10). Erased bodies and their
// attachments are left out even if a mirror still has them. An archive is never updated, so a later erasure needs a new one.
//
// A file server may guess a file's type from its content. So attachments get the ending web.AttachmentSuffix, and
// bodies that look like a web page are left out (T-38).
package archive
