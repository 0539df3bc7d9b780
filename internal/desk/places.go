package desk

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
)

// target is the system that a sheet of places is for.
type target struct {
	name, row, page string // of the draft, and of the page that asked
	nickname        string // of the system, by which it is known again
	places          int    // that it has already
	attached        bool   // some of these are in attachments

	// afterUpload has whereIs of those places, if a file has given the draft some.
	afterUpload map[string]bool
}

// openPlaces reads the table that was uploaded for a page's question about places. It returns nil
// if there is none.
func (f *file) openPlaces(page *interview.Page) (s *sheet, err error) {
	page.Each(func(q *interview.Question) {
		u, isSent := f.uploads[uploadField+q.Name]
		if q.Widget != interview.Places || !isSent {
			return
		}
		if err = u.err; err == nil {
			s, err = f.openSheet(u, importer.Table, &target{name: f.name, row: f.row, page: page.ID})
		}
	})
	if err != nil {
		return nil, err
	}
	return s, nil
}

// askPlaces leads to the page that explains a sheet of places. The draft must be saved.
func (f *file) askPlaces(s *sheet) error {
	body := f.Batch.System().Body
	s.target.nickname, s.target.places = body.GetNickname(), declaration.CountSites(body)
	s.target.attached = len(declaration.SiteLists(body)) > 0
	if s.target.attached {
		s.target.places = max(s.target.places, 1) // An old list does not say how many it has.
	}
	if f.desk.folder().Exists(f.name + workspace.ExtAccount) {
		sites, _ := places.All(body, f.attachmentsOf(f.Batch.System())) // Signing reports a list that can't be read.
		s.target.afterUpload = map[string]bool{}
		for _, site := range sites {
			s.target.afterUpload[whereIs(site)] = true
		}
	}
	f.desk.sheet = s
	return f.GoTo(f.visit.Link("/columns"))
}

// replacing asks what becomes of the places that the system has.
func (p *columnsPage) replacing() *setting {
	if p.sheet.target.attached {
		return &setting{Kind: "note", Label: p.Say("desk.ask.replace.attached")}
	}
	return &setting{Kind: "checkbox", Name: "replace", Label: p.Say("desk.ask.replace", "count", p.Number(p.sheet.target.places)),
		Choices: []choice{{Value: "yes", Label: p.Say("desk.ask.replace.yes"), Chosen: p.sheet.replace || p.isBroughtAgain()}}}
}

// savePlaces gives the target its places.
func (p *columnsPage) savePlaces() (next string, err error) {
	t := p.sheet.target
	if p.desk.folder().IsSigned(t.name) {
		return "", errChanged
	}
	f, err := p.openRow(t.name, t.row, whileWriting, true)
	if err != nil {
		return "", err
	}
	system := f.Batch.System()
	if system == nil || system.Body.GetNickname() != t.nickname {
		return "", errChanged
	}
	entries, _ := p.desk.folder().List(".") // Saving reports a folder that can't be read.
	stem := interview.Nickname(t.name, "", func(stem string) bool {
		return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return strings.HasPrefix(e.Name(), stem+"-sites") })
	})
	files, err := f.Batch.PutPlaces(stem, p.result.plan.Sites, p.result.plan.Report.Details, p.result.account.Devices, p.sheet.replace || t.attached)
	if err != nil {
		return "", err
	}
	if err := keepMargins(p.desk.folder(), t.name, system, p.result.plan.Report.Margins, p.sheet.replace || t.attached); err != nil {
		return "", err
	}
	return f.Link("/ask/" + t.page), f.saveWith(files, p.result.account)
}

// keepMargins saves the margins of the places that a draft's system gets. With replaces, those of earlier files go.
func keepMargins(folder workspace.Folder, name string, system *draft.Draft, margins []draft.Margin, replaces bool) error {
	all, err := folder.Margins(name)
	if err != nil {
		return err
	}

	key := workspace.MarginsKey(system)
	if replaces {
		delete(all, key)
	}
	all[key] = append(all[key], margins...)
	return folder.WriteMargins(name, all)
}

// shareMargins gives a draft that is split off another the same margins.
func shareMargins(folder workspace.Folder, from, to string) error {
	all, err := folder.Margins(from)
	if err != nil {
		return err
	}
	return folder.WriteMargins(to, all)
}

// isBroughtAgain reports whether the sheet has a place that the draft got from an earlier file. It is then more likely
// a correction of that file, which may keep more private, than an addition.
func (p *columnsPage) isBroughtAgain() bool {
	if p.result == nil {
		return false
	}
	isInDraft := p.sheet.target.afterUpload
	return slices.ContainsFunc(p.result.plan.Sites, func(s *declarationv1.Site) bool { return isInDraft[whereIs(s)] })
}

func whereIs(s *declarationv1.Site) string {
	if s.Point == nil {
		return s.GetLabel()
	}
	return fmt.Sprint(s.GetPoint().GetLatitudeE7(), s.GetPoint().GetLongitudeE7())
}
