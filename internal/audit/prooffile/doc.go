// Package prooffile gives every offline verdict: on a receipt, a saved proof and a dossier. The
// commands and the public package verify only put its results into words.
//
// Call [Read] for the proofs in a file, [Keys.CheckFile] for them, and [Worst] for all
// results together. A file is true only if all of that is (I10). Show its [Summary] last.
//
// A page is a constant cover around its contents, which [Contents.Format] writes. All that is
// readable comes from a verdict. A true page without a cover gets [UnprovedNotice].
//
// The package reads no file, clock or network. It trusts no keys that come with a file, except
// versions of root.json that are linked to the trusted one by fingerprints or signatures.
package prooffile
