// Package mutation takes one safety of the log engine or of the verifier out at a time and checks that the tests notice.
//
// Each mutant is a small change of the source, applied to a copy through go test -overlay. A mutant whose text is not in
// the source any more fails every test run, so that the list stays true. A deep test, which .ci/full runs, has the
// specification's vectors catch each mutant of the verifier. Those of the engine take longer, and are asked for:
//
//	CITYPROOF_MUTANTS=all go test ./integration/mutation -v -timeout 60m
//
// MUTANTS.md holds the table of the last whole run.
package mutation
