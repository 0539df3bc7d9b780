// Package duties puts into words what the rule book has found: duties, findings, scores and their
// trend. Make a [Review] of a report, and pass it to [AsksOf], [Describe], [ScoreTableOf] or [BoardOf].
//
// Pages count a duty once for a city ([Once]), and show only the ranks of a [SignedScorecard].
//
// It runs no rule and never waits for one. The caller gets the report before it opens its view of
// the index.
package duties
