package index

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/places"
)

// unreadable is site_list.sites of a file that contradicts its record.
const unreadable = -1

// fileList returns the number of the list that an attachment holds. It depends only on the file, so
// all revisions that name the file share its rows. It is negative, unlike the id of a revision, which
// numbers the list in that revision's body.
func (w *writer) fileList(l declaration.SiteList) int64 {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %d %q %d %x", w.log.City, l.Form, l.Count, l.GetMediaType(), l.GetSize(), l.GetSha256()))
	return -1 - signed(binary.BigEndian.Uint64(sum[:])>>1)
}

var errNoSource = errors.New("the log has no source")

func (w *writer) attachments(ctx context.Context) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		if w.log.Source == nil {
			return nil, errNoSource
		}
		return w.log.Source.Attachment(ctx, sum)
	}
}

// addSites writes the sites of a revision.
func (w *writer) addSites(ctx context.Context, r *revision) {
	if sites := capped(r.body.GetDeployment().GetSites()); len(sites) > 0 {
		w.addList(ctx, r.id, sites)
		w.exec(ctx, "INSERT INTO site_use VALUES (?1, 0, ?1, 0)", r.id)
	}
	w.addListed(ctx, r)
}

// addListed writes the sites in those attachments of a revision that it lacks so far, and reports
// whether there were any. If a file can't be had now, it notes that the revision waits for it.
func (w *writer) addListed(ctx context.Context, r *revision) (added bool) {
	first := len(r.body.GetDeployment().GetSites())
	for i, l := range declaration.SiteLists(r.body) {
		list := w.fileList(l)
		have := value[bool](ctx, w.conn, "SELECT 1 FROM site_list WHERE list = ?", list) || w.addFile(ctx, list, l)
		switch {
		case !have:
			w.exec(ctx, "INSERT OR IGNORE INTO site_awaited VALUES (?)", r.id)
		case !value[bool](ctx, w.conn, "SELECT 1 FROM site_use WHERE id = ? AND n = ?", r.id, i+1):
			w.exec(ctx, "INSERT INTO site_use VALUES (?, ?, ?, ?)", r.id, i+1, list, first)
			added = true
		}
		if l.Form == declaration.MarkedList {
			first += l.Count
		} else if !have || value[int](ctx, w.conn, "SELECT sites FROM site_list WHERE list = ?", list) != 0 {
			break // Older files are outdated if this one is a list.
		}
	}
	return added
}

// addFile writes the list in an attachment, and reports whether the source had the file.
func (w *writer) addFile(ctx context.Context, list int64, l declaration.SiteList) bool {
	data, err := w.attachments(w.fetching(ctx)).Fetch(l.Attachment)
	var sites []*declarationv1.Site
	if err == nil {
		sites, err = places.Parse(l, data)
	}
	if errors.Is(err, declaration.ErrNotAsDeclared) {
		w.exec(ctx, "INSERT INTO site_list (list, sites, located) VALUES (?, ?, 0)", list, unreadable)
		return true
	}
	if err != nil {
		return false
	}
	w.addList(ctx, list, sites)
	if w.search && len(sites) > 0 {
		text := w.listText(ctx, list)
		w.exec(ctx, siteText.insert(), list, text.tokens)
		w.words.add(text.words)
	}
	w.Compared = max(0, w.Compared-comparisonsPerSite*len(sites))
	return true
}

// addList writes the rows of one list.
func (w *writer) addList(ctx context.Context, list int64, sites []*declarationv1.Site) {
	var spots []spot
	var counted, devices int64
	all := noRect
	asOf := ""
	for n, s := range sites {
		asOf = max(asOf, short(s.GetAsOf()))
		var latitude, longitude any
		if y, x, ok := position(s); ok {
			latitude, longitude = y, x
			r := rectOf(Box{x, y, x, y})
			for _, p := range capped(s.GetArea().GetCorners()) {
				y, x = float64(p.GetLatitudeE7())/1e7, float64(p.GetLongitudeE7())/1e7
				r = r.union(rectOf(Box{x, y, x, y}))
			}
			spots, all = append(spots, spot{int32(n), r}), all.union(r) //nolint:gosec,nolintlint // at most declaration.MaxSites
		}
		if s.Units != nil {
			counted++
			devices += int64(s.GetUnits())
		}
		w.exec(ctx, "INSERT INTO site_row VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
			list, n, null(short(s.GetLabel())), latitude, longitude,
			null(enum(s.GetPrecision())), s.Mobile, outline(s.GetArea()), s.Units, null(short(s.GetId())), s.Direction,
			null(short(s.GetAddress())), null(short(s.GetLotAddress())), null(short(s.GetPurpose())), s.Pixels, null(short(s.GetView())),
			null(short(s.GetKeptFor())), null(short(s.GetInstalledOn())), null(short(s.GetContact())), null(short(s.GetAsOf())))
	}
	tree := packTree(spots)
	hash := sha256.Sum256(tree)
	w.exec(ctx, "INSERT INTO site_list VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", list, len(sites), len(spots), counted, devices,
		all.west, all.south, all.east, all.north, null(asOf), hash[:], tree)
}

// listText returns the words by which a list is found. It must give the same text every time:
// deleting a row needs it.
func (c *conn) listText(ctx context.Context, list int64) searchText {
	var b strings.Builder
	var label, id, before string
	for scan := range c.rows(ctx, "SELECT ifnull(label, ''), ifnull(site_id, '') FROM site_row WHERE list = ? ORDER BY n", list) {
		scan(&label, &id)
		if label != before {
			b.WriteString(label + "\n")
		}
		b.WriteString(id + "\n")
		before = label
	}
	return newSearchText(b.String())
}

// removeSites undoes addSites. A list goes with the last revision that names it.
func (w *writer) removeSites(ctx context.Context, id int64) {
	lists := list[int64](ctx, w.conn, "SELECT DISTINCT list FROM site_use WHERE id = ?", id)
	w.exec(ctx, "DELETE FROM site_use WHERE id = ?", id)
	w.exec(ctx, "DELETE FROM site_awaited WHERE id = ?", id)
	for _, l := range lists {
		if value[bool](ctx, w.conn, "SELECT 1 FROM site_use WHERE list = ? LIMIT 1", l) {
			continue
		}
		if w.search && l < 0 && value[int](ctx, w.conn, "SELECT sites FROM site_list WHERE list = ?", l) > 0 {
			text := w.listText(ctx, l)
			w.exec(ctx, siteText.delete(), l, text.tokens)
			w.words.doubt(text.words)
		}
		w.exec(ctx, "DELETE FROM site_row WHERE list = ?", l)
		w.exec(ctx, "DELETE FROM site_list WHERE list = ?", l)
	}
}

// retrySites asks again for the files that a revision waits for.
func (w *writer) retrySites(ctx context.Context, r *revision) {
	w.exec(ctx, "DELETE FROM site_awaited WHERE id = ?", r.id)
	if w.addListed(ctx, r) {
		w.deriveAgain(ctx, r)
	}
}

// The budget for comparing lists, in sites. An entry of a kilobyte can name lists of 200 MiB that the
// index holds already, so a log must not have them read again without end. New sites pay for their
// own comparisons.
const (
	maxCompared        = 8 * declaration.MaxSites
	comparisonsPerSite = 4
	comparedPerEntry   = 2000
)

var errBudget = errors.New("the log has had too many lists compared")

// sitesOf returns the function for changes.History.Sites. Where it fails, a change tells only the numbers
// that the bodies state. No rule depends on it.
func (w *writer) sitesOf(ctx context.Context) func(*declarationv1.Body) (changes.Sites, error) {
	return func(body *declarationv1.Body) (changes.Sites, error) {
		const bytesPerSite = 200 // so that padding costs too
		cost := 0
		for _, l := range declaration.SiteLists(body) {
			size := declaration.MaxAttachment
			if l.Size != nil {
				size = int(l.GetSize())
			}
			cost += max(l.Count, size/bytesPerSite)
		}
		if cost > 0 && w.Compared+cost > maxCompared {
			return changes.Sites{}, errBudget
		}
		w.Compared += cost
		return places.Read(body, w.attachments(w.fetching(ctx)))
	}
}

// position returns a site's point or the mean of its corners in degrees, if it has either.
func position(s *declarationv1.Site) (latitude, longitude float64, ok bool) {
	points := s.GetArea().GetCorners()
	if s.GetPoint() != nil {
		points = []*declarationv1.Point{s.GetPoint()}
	}
	if len(points) == 0 {
		return 0, 0, false
	}
	for _, p := range points {
		latitude += float64(p.GetLatitudeE7())
		longitude += float64(p.GetLongitudeE7())
	}
	scale := 1e7 * float64(len(points))
	return latitude / scale, longitude / scale, true
}
