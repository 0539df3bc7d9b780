package index

import (
	"context"
	"encoding/hex"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/roster"
)

// RuleBook is what a version of root.json says about a new rule book. Package rulebook interprets it.
type RuleBook struct {
	Version  int64
	LoggedOn string // after every real day until an anchor of the registry covers it
	FromOn   string
	SHA256   string // lower-case hex
	Changes  string
}

// RuleBooksOf returns the rule books that a registry has logged, oldest first. It needs no index.
func RuleBooksOf(r *roster.Roster) []RuleBook { return (&Log{Roster: r}).ruleBooks() }

func (l *Log) ruleBooks() (out []RuleBook) {
	if l.Roster == nil {
		return nil
	}
	for i, v := range l.Roster.Roots() {
		if r := v.Terms.Rules; r != nil {
			on := l.registeredOn(l.Roster.RootIndexes()[i])
			out = append(out, RuleBook{v.Version, on, r.From[:len(time.DateOnly)], hex.EncodeToString(r.Book), string(r.Changes)})
		}
	}
	return out
}

func (c *conn) addRuleBook(ctx context.Context, b RuleBook) {
	if !value[bool](ctx, c, "SELECT 1 FROM rule_book WHERE version = ? AND logged_on = ?", b.Version, b.LoggedOn) {
		c.exec(ctx, "REPLACE INTO rule_book VALUES (?, ?, ?, ?, ?)", b.Version, b.LoggedOn, b.FromOn, b.SHA256, b.Changes)
	}
}

// RuleBooks returns the rule books that the registry had logged by the view's day, oldest first.
func (v *View) RuleBooks(ctx context.Context) (out []RuleBook, err error) {
	for scan := range v.rows(ctx, "SELECT version, logged_on, from_on, sha256, changes FROM rule_book WHERE logged_on <= ? ORDER BY version", v.upto) {
		var b RuleBook
		scan(&b.Version, &b.LoggedOn, &b.FromOn, &b.SHA256, &b.Changes)
		out = append(out, b)
	}
	return out, v.err
}
