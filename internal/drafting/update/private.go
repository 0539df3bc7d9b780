package update

import (
	"bytes"
	"cmp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/pairing"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
)

// This file keeps the private rows out of what is signed, and lets their drafts follow the table.

// PrivateFile is a file of drafts that are only for filings.
type PrivateFile struct {
	Name string // empty for the rows that have no file yet
	// Drafts have the content of their attachments.
	Drafts []*draft.Draft
	// ByColumn says that the table has made the rows private, so that a yes there ends it.
	ByColumn bool
	// Runs are those that have made the drafts, by their ids. See ReadRuns.
	Runs map[string]*Run
}

// ReadRuns fills in Runs. One that can't be read is nil, and its drafts then stand for what their rows said.
func (f *PrivateFile) ReadRuns(read func(id string) (*Run, error)) {
	f.Runs = map[string]*Run{}
	for _, d := range f.Drafts {
		origin, hasOrigin := assumption.OriginOf(d)
		if _, isRead := f.Runs[origin.Run]; isRead || !hasOrigin {
			continue
		}

		f.Runs[origin.Run] = nil
		if run, err := read(origin.Run); err == nil {
			f.Runs[origin.Run] = run
		}
	}
}

// privateSystem is a system in such a file.
type privateSystem struct {
	candidate // without a record; its base is what the draft says
	file      *PrivateFile
	drafts    []*draft.Draft // the row's own record first
	mark      string
}

func (c *comparison) indexPrivate() {
	for _, file := range c.log.Private {
		file.Drafts = slices.Clone(file.Drafts)
		parts := map[string][]*draft.Draft{} // a data use by its nickname, an assessment by what it covers
		for i, from := range file.Drafts {
			d := cloneDraft(from)
			file.Drafts[i] = d
			for _, f := range d.Files {
				c.lists[f.SHA256] = f.Content
			}
			if covers := d.Body.GetAssessment().GetCovers(); len(covers) > 0 {
				parts[covers[0]] = append(parts[covers[0]], d)
			} else if d.Kind() == declaration.DataUse {
				parts[d.Nickname()] = append(parts[d.Nickname()], d)
			}
		}
		for _, d := range rowsAmong(file.Drafts) {
			s := &privateSystem{file: &file, drafts: []*draft.Draft{d}, mark: markOf(d.Body)}
			for _, name := range slices.Concat(declaration.DataUses(d.Body), []string{d.Nickname()}) {
				s.drafts = append(s.drafts, slices.DeleteFunc(slices.Clone(parts[name]), func(part *draft.Draft) bool { return part == d })...)
			}
			c.private = append(c.private, s)
		}
	}
}

// reserveNicknames keeps new rows from the nicknames of the private drafts. A row that this table's rule has
// kept private may have its own again.
func (c *comparison) reserveNicknames() {
	for _, s := range c.private {
		if s.file.ByColumn && c.recallPrivate(s) {
			continue
		}
		for _, d := range s.drafts {
			c.nicknames[d.Nickname()] = true
		}
	}
}

// matchPrivate finds the private draft of each row that has one. A row that goes on under the name
// of a published record is that record's.
func (c *comparison) matchPrivate() (map[*pair]*privateSystem, error) {
	var rows []*pair
	var says []*said
	for _, p := range c.pairs {
		if c.private != nil && p.system != nil && (p.candidate == nil || !c.isPlaces && p.base.Name != p.says.Name) {
			rows, says = append(rows, p), append(says, p.says)
		}
	}
	var all, own []*candidate
	owner, found := map[*candidate]*privateSystem{}, map[*pair]*privateSystem{}
	for _, s := range c.private {
		s.base = c.saidBy(&importer.System{Drafts: s.drafts}, c.in.Mapping)
		s.base.HasWords = s.base.quotes() || s.kind() == declaration.DataUse
		all, owner[&s.candidate] = append(all, &s.candidate), s
		if c.recallPrivate(s) {
			own = append(own, &s.candidate)
		}
	}
	m := newMatching(says)
	m.hasNoKinds = true
	if c.isPlaces {
		if err := c.matchPrivateLists(m, rows); err != nil {
			return nil, err
		}
	}
	m.round(all, func(p *pairing.Pairing) {
		p.ByID(func(old, new pairing.Row) bool { return old.Title == new.Title })
		p.ByContent(m.listed)
		p.ByKey(func(r pairing.Row) string { return r.Cells["name"] }, nil)
		p.ByID(isAlike)
	})
	m.round(own, func(p *pairing.Pairing) { p.ByID(nil) })
	for i, p := range rows {
		found[p] = owner[m.found[i]]
		for _, s := range c.private { // Of several rows with its name, none is published.
			if found[p] == nil && s.base.Name == p.says.Name && (!slices.Contains(m.found, &s.candidate) || p.says.MadeUp && s.base.Organisation == p.says.Organisation) {
				found[p] = &privateSystem{file: s.file}
			}
		}
	}
	return found, nil
}

// recallPrivate gives a draft what its row last said as its base, and reports whether that row's table had the file's headers.
func (c *comparison) recallPrivate(s *privateSystem) bool {
	for _, t := range c.memory.Tables {
		for _, e := range t.Entries {
			if e.Mark == s.mark && e.Said != nil && e.Subject == "" {
				s.base, s.trust = e.Said, remembered
				return t.Heads == headsOf(c.in.Table)
			}
		}
	}

	origin, _ := assumption.OriginOf(s.drafts[0]) // No update has followed it yet.
	run := s.file.Runs[origin.Run]
	if run == nil {
		return false
	}
	at := slices.IndexFunc(run.New, func(e *entry) bool { return e.Mark == origin.Row })
	if at < 0 {
		return false
	}

	s.base = run.New[at].Said
	s.trust = remembered
	columns := run.Card.Sealed().Columns
	isLost := func(column mapping.Column) bool { return c.in.Table.Column(column.Head) < 0 }
	return len(columns) == len(c.in.Table.Columns) && !slices.ContainsFunc(columns, isLost)
}

// matchPrivateLists knows a list by its places, because its name is not in the file.
func (c *comparison) matchPrivateLists(m *matching, lists []*pair) error {
	keyOf := func(s *declarationv1.Site) string {
		return cmp.Or(string(encoded(s.GetPoint())), siteName(s))
	}
	for _, s := range c.private {
		sites, err := c.sitesOf(c.recordOf(s.drafts[0]))
		if err != nil {
			return err
		}
		has := map[string]bool{}
		for _, site := range sites {
			has[keyOf(site)] = true
		}
		for i, p := range lists {
			shared := 0
			for _, place := range p.system.Places {
				shared += count(has[keyOf(place.Site)])
			}
			if m.found[i] == nil && shared > 0 && 2*shared >= min(len(sites), len(p.new)) {
				m.found[i] = &s.candidate
			}
		}
	}
	return nil
}

func (c *comparison) recordOf(d *draft.Draft) *Record {
	r := &Record{Record: draft.Preview(d, c.opt.City, c.opt.Now)}
	r.Body, r.Statement.Subject = d.Body, declaration.Subject{Kind: d.Kind(), Number: 1}
	return r
}

// keepPrivate takes the private rows out of the pairs.
func (c *comparison) keepPrivate() error {
	found, err := c.matchPrivate()
	if err != nil {
		return err
	}
	var public []*pair
	var kept []*importer.System
	var changed []*PrivateFile
	added, claims := &PrivateFile{ByColumn: true}, map[*privateSystem]int{}
	for _, s := range found {
		claims[s]++
	}
	for _, p := range c.pairs {
		s, state, system := found[p], State(""), p.system
		switch {
		case s == nil && (p.system == nil || p.system.Publish != mapping.LeaveOut):
			public = append(public, p)
			continue
		case s != nil && s.file.ByColumn && p.system.Publish == mapping.Keep:
			p.filing = s
			public = append(public, p)
			continue
		case p.candidate != nil:
			p.why, public = Private, append(public, p)
			c.unpublished = append(c.unpublished, system)
			continue
		case s == nil:
			for _, d := range p.system.Drafts {
				added.Drafts = append(added.Drafts, c.withFiles(cloneDraft(d)))
			}
			state, changed = New, append(changed, added)
			c.filed = append(c.filed, &entry{Mark: markOf(p.system.Drafts[0].Body), Said: p.says})
		case s.drafts != nil && claims[s] == 1 && s.kind() == p.says.kind() && importer.RowID(s.drafts[0].Body) != "": // A typed draft follows no table.
			if err := c.followPrivate(p, s); err != nil {
				return err
			}
			if p.changed != nil {
				state, changed = Changed, append(changed, s.file)
			}
			c.filed = append(c.filed, &entry{Mark: s.mark, Said: c.withPlaces(p, p.says, Choices{})})
		}
		kept = append(kept, system)
		c.Private = append(c.Private, p.row(state))
	}
	c.pairs = public
	c.unpublished = append(c.unpublished, kept...)
	c.trace.Recount(importer.Private, kept...)
	for i, file := range changed {
		if slices.Index(changed, file) == i {
			c.rewritten = append(c.rewritten, *file)
		}
	}
	return nil
}

// privateAfter returns the private files that change. A row that its rule now lets out leaves
// its file only when it has a record or a new draft, because it may still wait.
func (c *comparison) privateAfter(out *Outcome) []PrivateFile {
	isDrafted := map[*pair]bool{}
	for _, d := range out.New {
		isDrafted[out.pairs[d]] = true
	}

	files := slices.Clone(c.rewritten)
	for _, p := range c.pairs {
		if p.filing == nil || p.candidate == nil && !isDrafted[p] {
			continue
		}
		at := slices.IndexFunc(files, func(f PrivateFile) bool { return f.Name == p.filing.file.Name })
		if at < 0 {
			at = len(files)
			files = append(files, *p.filing.file)
		}
		isOwn := func(d *draft.Draft) bool { return slices.Contains(p.filing.drafts, d) }
		files[at].Drafts = slices.DeleteFunc(slices.Clone(files[at].Drafts), isOwn)
	}
	return files
}

// withFiles gives a draft the attachments that its body names, with their content.
func (c *comparison) withFiles(d *draft.Draft) *draft.Draft {
	for _, f := range c.filesOf(d.Body, nil) {
		d.Files = append(slices.DeleteFunc(d.Files, func(old draft.File) bool { return old.SHA256 == f.SHA256 }), f)
	}
	d.Files = slices.DeleteFunc(d.Files, func(f draft.File) bool { return !isAttached(d.Body, f) })
	return d
}

func isAttached(b *declarationv1.Body, f draft.File) bool {
	return slices.ContainsFunc(declaration.Attachments(declaration.Joined(b)), func(a *declarationv1.Attachment) bool {
		return bytes.Equal(a.GetSha256(), f.SHA256[:])
	})
}

// followPrivate merges what has changed in a row into its drafts, which keep the officer's answers.
func (c *comparison) followPrivate(p *pair, s *privateSystem) error {
	system, rest := s.drafts[0], slices.Clone(s.drafts)
	sc, seen := c.scopeOf(p, &s.candidate, c.recordOf(system)), map[declaration.Kind]int{}
	sc.addsWords = sc.isEarlier // Nothing is published, and the filing needs the words.
	for _, from := range p.system.Drafts {
		var base *declarationv1.Body
		if all := s.base.bodies(from.Kind()); seen[from.Kind()] < len(all) {
			base = all[seen[from.Kind()]]
		}
		seen[from.Kind()]++
		if at := slices.IndexFunc(rest, func(d *draft.Draft) bool { return d.Kind() == from.Kind() }); at >= 0 {
			d := rest[at]
			body, _, e := c.merged(c.recordOf(d), base, c.comparable(from.Body), sc, s.trust)
			d.Body, d.Unknown, rest = body, from.Unknown, slices.Delete(rest, at, at+1)
			c.withFiles(d)
			p.add(e)
		} else if base == nil { // Otherwise the officer has taken this part away.
			d := c.withFiles(cloneDraft(from))
			if d.Body.SourceId = system.Body.SourceId; d.Kind() == declaration.DataUse {
				system.Body.GetDeployment().DataUses = append(declaration.DataUses(system.Body), d.Nickname())
				p.change("deployment.data_uses")
			} else {
				d.Body.GetAssessment().Covers = []string{system.Nickname()}
				p.change(FieldAssessments)
			}
			s.file.Drafts = slices.Insert(s.file.Drafts, slices.Index(s.file.Drafts, system)+1, d)
		}
	}
	if !c.isPlaces || s.trust == remembered && isSamePlaces(s.base.Places, p.new) {
		return nil
	}
	list := c.withFiles(cloneDraft(p.system.Drafts[0]))
	for _, f := range list.Files {
		c.lists[f.SHA256] = f.Content
	}
	sites, err := c.sitesOf(c.recordOf(list))
	if err != nil {
		return err
	}
	dropSites(system.Body)
	system.Body.GetDeployment().Units = list.Body.GetDeployment().Units
	p.change(sitesPath)
	if _, err := p.system.Details.Put(system, system.Nickname()); err != nil {
		return err
	}
	_, err = places.Put(c.withFiles(system), system.Nickname(), sites)
	return err
}
