package app

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// trustPatience bounds the question of CompareTrust, which no command needs for its work.
const trustPatience = 5 * time.Second

// CheckTrust warns once with the text of CompareTrust, and reports whether the file is out of date.
func (a *App) CheckTrust(ctx context.Context, t *receipt.Trust, place string) (outdated bool) {
	warning := a.CompareTrust(ctx, t, place)
	if warning != "" && !a.call.warned.Swap(true) {
		a.Note("%s", a.Fit("warning: "+warning))
	}
	return warning != ""
}

// CompareTrust compares a trust file with the one that the node at place hands out, and says what it
// has missed, or returns "". Nothing else shows that a key was retired. The node's file is only its
// word, so nothing is ever verified with it.
func (a *App) CompareTrust(ctx context.Context, t *receipt.Trust, place string) string {
	node, err := a.Nodes.Web(strings.TrimSuffix(strings.TrimRight(place, "/"), "/log"))
	if t == nil || a.call == nil || err != nil { // A folder may be older than the file.
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, trustPatience)
	defer cancel()
	file, err := node.Get(ctx, "trust.json", receipt.MaxTrust)
	if err != nil {
		return ""
	}
	now, err := receipt.ParseTrust(file)
	if err != nil {
		return ""
	}
	missed := t.Missed(now)
	if len(missed) == 0 {
		return ""
	}
	a.call.outdated.Store(true)
	return "your trust file is out of date: the node says that the city has " + strings.Join(missed, " and ") +
		". It offers a newer trust.json at " + node.String() + "/trust.json; confirm that file with the city before you use it."
}

// ErrTold is a cause that an earlier run may have told, so it gets neither a message nor advice.
var ErrTold = errors.New("")

// AdviseTrust puts the way out before the hint of an error that an old trust file may have caused.
// It returns other errors as they are.
func (a *App) AdviseTrust(err error) error {
	if err == nil || errors.Is(err, ErrTold) || a.call == nil || a.call.trust.Load() == nil {
		return err
	}
	code, hint := Explain(err)
	suspect := a.call.trust.Load().MayBeOutdated(err.Error()) || a.call.outdated.Load() && code != ExitUsage && !client.IsMissing(err)
	if !suspect || strings.Contains(hint, "newer trust.json") {
		return err
	}
	return WithCode(err, strings.TrimSuffix(receipt.OutdatedAdvice+". Otherwise: "+hint, ". Otherwise: "), code)
}
