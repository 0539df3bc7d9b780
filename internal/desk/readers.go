package desk

import (
	"context"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/secretariat"
	"github.com/cityproof/cityproof/internal/desk/start"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file gives the pages of packages start and secretariat what they need of the desk.

func ofStart(page func(*start.Visit) error) func(*visit) error {
	return func(v *visit) error { return page(v.start()) }
}

func (v *visit) start() *start.Visit {
	d := v.desk
	return &start.Visit{
		Visit:      &v.Visit,
		Setup:      d.opts.Access,
		Keyring:    d.opts.Access,
		Now:        d.opts.Now,
		Progress:   &d.first,
		Folder:     &d.opts.Folder,
		Workspace:  &d.opts.Workspace,
		CopyTried:  func(to string) error { return tables.CopyTried(d.folder(), workspace.Folder(to)) },
		ForgetCity: func() { d.known.at = time.Time{} },
		ReadCity: func() start.City {
			v.city(atOnce)
			return start.City{ID: v.CityID(), Officers: d.known.officers, Stale: d.known.stale}
		},
	}
}

func ofSecretariat(page func(*secretariat.Visit) error) func(*visit) error {
	return func(v *visit) error { return page(v.Secretariat()) }
}

// Secretariat returns the request as the secretariat's pages see it.
func (v *visit) Secretariat() *secretariat.Visit {
	d := v.desk
	return &secretariat.Visit{
		Visit:     &v.Visit,
		Desk:      v,
		Secretary: d.secretary(),
		Now:       d.opts.Now,
		Workspace: d.opts.Workspace,
		Checking:  &d.checking,
		Shown:     &d.shown,
		Node: secretariat.Node{
			Records:     func() []interview.Record { return d.known.records },
			Reload:      func() { v.city(atOnce) },
			ReloadIfOld: func() { v.city(whileWriting) },
			Signing:     v.signing,
			InOffice:    v.inOffice,
		},
		Register: secretariat.Register{
			Read:       v.inRegister,
			Members:    func() []index.City { return d.members },
			MemberName: v.memberName,
			SayVerdict: v.sayVerdict,
			LearnNames: v.learnNamesAbout,
		},
		Drafts: secretariat.Drafts{
			Folder:          d.folder(),
			IsName:          workspace.IsDraftName,
			UnpublishedName: v.unpublishedName,
			Offer:           v.offerDrafts,
			ReadDeadline:    v.readDeadline,
		},
	}
}

// secretary returns nil behind a gate, where nobody is admitted.
func (d *Desk) secretary() secretariat.Secretary {
	if d.opts.Served != nil {
		return nil
	}
	return d.opts.Access.Secretary()
}

// learnNamesAbout learns the names of the records that some findings are about.
func (v *visit) learnNamesAbout(ctx context.Context, view *index.View, findings []*declarationv1.Body) error {
	var keys []string
	for _, b := range findings {
		keys = append(keys, keyAbout(b.GetFinding()))
	}
	return v.learnNames(ctx, view, keys...)
}

func (v *visit) readDeadline(text string) (day string, problem words.Phrase) {
	city := &interview.City{Workspace: v.desk.opts.Workspace}
	city.Workspace.City = v.CityID()
	return city.ReadDeadline(v.Language, text)
}

// unpublishedName returns a draft's name, with a number if a published draft has that name.
func (v *visit) unpublishedName(name string) string {
	return interview.Nickname(name, "", v.desk.folder().IsPublished)
}

// offerDrafts saves drafts under a name, and leads to the page that signs them.
func (v *visit) offerDrafts(name string, drafts ...*draft.Draft) error {
	if !v.desk.folder().IsPending(name) { // Otherwise it is signed already, and the next page sends it again.
		if err := v.desk.folder().Write(name+workspace.ExtDraft, shorthand.Format(drafts, v.desk.opts.Workspace.Language)); err != nil {
			return err
		}
	}
	return v.GoTo(v.Link("/drafts/" + name + "/check"))
}
