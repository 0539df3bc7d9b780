package web

import (
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/verifier"
)

// invitedPage returns the first page of a hosted town that has not joined yet, or else nil. An
// invitation leads here. Its code follows a #, so no browser sends it.
func invitedPage(opts *Options, in *words.Language) *page {
	if opts.Root == nil || opts.Roster == nil || opts.Host == nil {
		return nil
	}
	if members := opts.Roster(); members.Root() == nil || members.Member(opts.City) != nil {
		return nil
	}
	data := struct {
		URL, City, Desks, Script string
		Pilot                    bool
	}{opts.URL, opts.City, opts.Desks, opts.Base + verifier.InvitationPath(), opts.Root().IsPilot()}
	return &page{Template: "invited", Title: in.Say("invite.page"), Lede: in.Say("invite.once"), Data: data}
}
