package connect

import (
	"errors"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestRemedyComesFromTheErrorsTypeAndNotFromItsWords(t *testing.T) {
	home := t.TempDir()
	user := &Session{Profile: &profile.Profile{Getenv: func(string) string { return home }}}
	_, noTrust := user.NeedTrust("")
	unlisted := &client.UnverifiedError{Err: declaration.ErrUnknownKey}
	for name, c := range map[string]struct {
		err   error
		trust string
		want  office.Remedy
	}{
		"a refused key":               {err: office.Outage.Of(&client.NodeError{Refusal: client.Forbidden}, "check --key"), want: office.ReviewKey},
		"a busy node":                 {err: &client.NodeError{Refusal: client.Busy}, want: office.Retry},
		"a colleague's change":        {err: &client.StaleError{}, want: office.Reread},
		"no trust file":               {err: noTrust, want: office.CompareTrust},
		"an unlisted officer":         {err: unlisted, want: office.CompareTrust},
		"a trust file that was named": {err: unlisted, trust: "trust.json"},
		"a remedy's words alone":      {err: office.Refusal.Of(errors.New("no"), office.UnlistedKeyHint)},
	} {
		got := NewOfficer(user, OfficerOptions{Options: Options{Trust: c.trust}}).Advise(c.err)
		if got.Remedy != c.want || got.Hint == "" || !errors.Is(got, c.err) {
			t.Errorf("%s: remedy %q with the hint %q, want %q and a hint", name, got.Remedy, got.Hint, c.want)
		}
	}
}
