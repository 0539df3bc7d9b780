package desk

import (
	"net/http"

	"github.com/cityproof/cityproof/internal/desk/frame"
)

var (
	errColleague = frame.Refuse(http.StatusForbidden, "served.colleague")
	errUnserved  = frame.Refuse(http.StatusForbidden, "served.unserved")
	errGuessing  = frame.Refuse(http.StatusTooManyRequests, "served.guessing")
	errUnsettled = frame.Refuse(http.StatusConflict, "served.unsettled")
)

// admitServed refuses what the person may not do. It also reads the workspace, which a colleague may have changed.
func admitServed(v *visit, who audience) (err error) {
	d, s := v.desk, v.Served
	if s.Invitation == "" {
		d.opts.Workspace, err = d.opts.Access.Folder(d.opts.Folder)
	}
	_, hasKey := v.uploads["key"] // Such a file says how much memory it takes to open it.
	// The passphrase of that form is a new one, and opens nothing.
	isRecovery := v.R.URL.Path == "/start" && v.Typed("answer") == "recover" && !v.NeedsSetup()
	switch {
	case who == unserved || hasKey:
		return errUnserved
	case who == officers && !s.Officer:
		return errColleague
	case v.R.PostForm.Has("passphrase") && !isRecovery && s.Guessing():
		return errGuessing
	case err == nil && v.NeedsSetup() && !s.Officer:
		return errUnsettled
	}
	return err
}
