package desk

import (
	"cmp"
	"errors"
	"os"
	"slices"

	"github.com/cityproof/cityproof/internal/desk/trial"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/office"
)

// isTrying reports whether the request is for a page of a trial, which needs no workspace.
func (v *visit) isTrying() bool {
	return v.Served == nil && slices.Contains([]string{"/try", "/columns", "/columns/places", "/columns/rows"}, v.R.URL.Path)
}

// try takes a table from somebody who has no node yet, and leads to the page about its columns.
func (v *visit) try() error {
	d, u := v.desk, v.uploads["file"]
	if !v.NeedsSetup() || !v.Posted() {
		return v.GoTo(v.Link("/bring"))
	}
	s, err := v.openSheet(u, importer.Table, nil)
	if u.content == nil {
		err = cmp.Or(u.err, errors.New("no file was chosen"))
	}
	if err == nil {
		err = os.MkdirAll(d.opts.Folder, 0o750) //nolint:gosec // The officer has chosen this folder, which is to hold the mapping.
	}
	if err != nil {
		var status int
		v.Trouble, status = v.uploadTrouble(err)
		return v.start().ShowFirst(status)
	}
	d.sheet, s.IsTrial = s, true
	return v.GoTo(v.Link("/columns"))
}

// showTrial saves the sheet's mapping, and leads to its register. The sheet stays, so that the
// officer can go back and correct a column.
func (p *columnsPage) showTrial() error {
	d := p.desk
	_, out, err := p.sheet.Try()
	if err != nil {
		return err
	}
	if err := p.sheet.SaveTried(); err != nil {
		return err
	}
	site, err := trial.Open(p.R.Context(), []*office.Source{office.Shown(p.sheet.Name, nil, out.New)},
		trial.Options{Host: d.opts.Host, Base: p.Link("/trial"), Desk: p.Link("/"), Now: d.opts.Now})
	if err != nil {
		return err
	}
	return cmp.Or(d.trial.Swap(site).Close(), p.GoTo(p.Link("/trial/"+p.Tag()+"/records")))
}

// Close deletes what a trial keeps on disk. Call it after the last request.
func (d *Desk) Close() error { return d.trial.Swap(nil).Close() }
