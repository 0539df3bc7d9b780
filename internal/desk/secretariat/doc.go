// Package secretariat has the desk's pages for an alliance's secretariat. They admit cities through
// [Secretary], follow up on late members, check nodes, count the scores, and ask for the yearly
// reports. Each is a method of [Visit], which package desk fills in for each request.
//
// Package finding does the counting. The pages read the logs through [Register], which turns a gap
// in one member's log into a line about that member. The results of node checks stay in memory
// until they are published.
//
// The package publishes nothing itself: findings, scores and requests become [Drafts] like any
// other. The list of findings is in package desk, because every city reads it.
package secretariat
