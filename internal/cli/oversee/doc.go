// Package oversee has the commands that hold members to account: findings, scores, rules and alliance report. Anybody can
// run them. The secretariat has no command of its own; its findings only count for more.
package oversee
