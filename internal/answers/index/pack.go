package index

import (
	"cmp"
	"context"
	"crypto/sha256"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// perSegment is the number of entries in a segment. It divides perCity, so no segment has two logs.
// A write packs its segment again, and a query visits each one, so it is neither large nor small.
const perSegment = 512

// createSegments makes the table of segments. Its triggers empty a segment in the statement that
// outdates it, so none is ever wrong or keeps an erased word, whichever code changes an answer.
// For a new row, insertAnswer does that.
const createSegments = `CREATE TABLE segment (          -- the table answer as bitmaps, for the program's own lists
  number INTEGER PRIMARY KEY,    -- answer.since / 512
  sha256 BLOB, data BLOB         -- NULL: it must be packed again
) STRICT;
CREATE INDEX segment_hash ON segment (sha256);
CREATE INDEX segment_rows ON answer (since);
CREATE INDEX record_by_name ON record_revision (name_order);
CREATE TRIGGER answer_changed AFTER UPDATE ON answer
  BEGIN ` + emptySegments + `= old.since / 512; END;
CREATE TRIGGER answer_removed AFTER DELETE ON answer
  BEGIN ` + emptySegments + `= old.since / 512; END;
CREATE TRIGGER record_dated AFTER UPDATE OF known_on ON record_revision -- Its later revisions have its month.
  WHEN old.previous_id IS NULL AND old.next_id IS NOT NULL
  BEGIN ` + emptySegments + `IN (SELECT a.since / 512
    FROM record_revision r CROSS JOIN answer a USING (id) WHERE r.subject = old.subject); END;
`

const emptySegments = "UPDATE segment SET sha256 = NULL, data = NULL WHERE sha256 IS NOT NULL AND number "

// Besides the facets of answer, a segment has these columns. Each role, such as VENDOR, is one too.
const (
	// partyColumn has the ids of the organisations that a row names, as the roles' columns do.
	partyColumn = "party"
	// spellingColumn has "id|name" for each that a row names alone, without rows. The name is the first spelling.
	spellingColumn = "spelling"
	// todayColumn has one value, for the rows that stand today. Nearly every reader asks for that day.
	todayColumn = "today"
	// monthColumn has the month in which a row's record was first known.
	monthColumn = "month"
)

// pack returns the bytes of a segment from the tables, or nil if it has no rows.
func (c *conn) pack(ctx context.Context, number int64, d Directory) []byte {
	ctx = context.WithoutCancel(ctx) // The driver watches a context at a cost for each row.
	first, last := number*perSegment, (number+1)*perSegment-1
	b := &segmentBuilder{columns: map[string]map[string]*bitmapBuilder{}}
	parties := c.partiesIn(ctx, first, last, d, b)
	for scan := range c.rows(ctx, `SELECT a.id, a.known_on, a.known_until, a.known_at, a.kept, ifnull(a.starts_on, ''), a.facets,
		iif(r.previous_id IS NULL, r.known_on, (SELECT known_on FROM record_revision WHERE subject = r.subject ORDER BY id LIMIT 1))
		FROM answer a INDEXED BY segment_rows CROSS JOIN record_revision r USING (id)
		WHERE a.since BETWEEN ? AND ? ORDER BY a.since`, first, last) {
		var r row
		var from, until, starts, facets, firstKnown string
		scan(&r.id, &from, &until, &r.at, &r.kept, &starts, &facets, &firstKnown)
		r.from, r.until = numberOf(from), numberOf(until)
		b.rows = appendRow(b.rows, r)
		if until == never {
			b.set(todayColumn, "")
		}
		b.set(monthColumn, monthOf(firstKnown))
		for facet, value := range pairs(facets) {
			switch {
			case isParty(facet): // The table party has their ids.
			case facet == "status" && starts != "":
				b.set(facet, value+startsMark+starts)
			default:
				b.set(facet, value)
			}
		}
		for _, p := range parties[r.id] {
			b.set(partyColumn, p.organisation)
			if p.role != "" {
				b.set(p.role, p.organisation)
			}
		}
	}
	if b.rows == nil {
		return nil
	}
	return b.bytes()
}

func monthOf(day string) string { return day[:max(0, strings.LastIndexByte(day, '-'))] }

type partyRole struct{ organisation, role string }

// partiesIn returns the parties of a segment's rows by revision, and gives b their spellings.
// The parts of a vendor's name are parties too, but get no spelling. So "Young" is no vendor for
// standing in "Ernst & Young", unless some record names it alone.
func (c *conn) partiesIn(ctx context.Context, first, last int64, d Directory, b *segmentBuilder) map[int64][]partyRole {
	out, spelled := map[int64][]partyRole{}, map[string]bool{}
	for scan := range c.rows(ctx, `SELECT id, organisation, ifnull(role, ''), name FROM party
		WHERE id IN (SELECT id FROM answer INDEXED BY segment_rows WHERE since BETWEEN ? AND ?) ORDER BY id, n`, first, last) {
		var id int64
		var p partyRole
		var name string
		scan(&id, &p.organisation, &p.role, &name)
		out[id] = append(out[id], p)
		if p.role == "VENDOR" {
			for _, part := range joinedNames(name) {
				out[id] = append(out[id], partyRole{d.ID(part), p.role})
			}
		}
		if !spelled[p.organisation] {
			spelled[p.organisation] = true
			b.bitmap(spellingColumn, p.organisation+"|"+name)
		}
	}
	return out
}

var nameJoint = lazy.Regexp(`(?i)\sand\s|[&,;]`)

// joinedNames returns the parts of a text that may list several names, or nil if it has no parts.
func joinedNames(text string) (names []string) {
	parts := nameJoint().Split(text, -1)
	for _, part := range parts {
		if part = strings.TrimSpace(part); part != "" && len(parts) > 1 {
			names = append(names, part)
		}
	}
	return names
}

// packSegments stores the log's empty segments again, and reports whether some are left. It takes
// at most about one more turn. A reader who meets an empty one packs it for itself.
func (w *writer) packSegments(ctx context.Context) (more bool) {
	deadline := time.Now().Add(turn)
	const empty = "SELECT number FROM segment WHERE sha256 IS NULL AND number BETWEEN ? AND ?"
	for i, number := range list[int64](ctx, w.conn, empty, w.base/perSegment, w.lastID()/perSegment) {
		if i > 0 && time.Now().After(deadline) {
			return true
		}
		if data := w.pack(ctx, number, w.directory); data == nil {
			w.exec(ctx, "DELETE FROM segment WHERE number = ?", number)
		} else {
			sum := sha256.Sum256(data)
			w.exec(ctx, "UPDATE segment SET sha256 = ?, data = ? WHERE number = ?", sum[:], data, number)
		}
	}
	return false
}

// segmentKey names the content of a segment. Its hash is empty if the segment is.
type segmentKey struct {
	number int64
	hash   string
}

// maxHeldSegments limits the bytes of segments that stay in memory, which is enough for about a
// million declarations. Each query reads the others from the file.
const maxHeldSegments = 64 << 20

// segmentList names the segments of one snapshot in order, and holds their bytes.
type segmentList struct {
	keys []segmentKey
	held map[segmentKey]string
}

// segments yields the segments of the view's snapshot, in the order of slices.All or slices.Backward.
// If it is given the bases of some logs, it yields only theirs.
func (v *View) segments(ctx context.Context, order func([]segmentKey) iter.Seq2[int, segmentKey], logs ...int64) iter.Seq[segment] {
	return func(yield func(segment) bool) {
		l := remember(v, "segments", func() (*segmentList, int) {
			l := v.listSegments(ctx)
			return l, 64 * len(l.keys)
		})
		for _, key := range order(l.keys) {
			base := key.number * perSegment / perCity * perCity
			if logs != nil && !slices.Contains(logs, base) {
				continue
			}
			data, ok := l.held[key]
			if !ok {
				data = v.readSegment(ctx, key)
			}
			if v.err != nil || data != "" && !yield(segment{key.number, base, data}) {
				return
			}
		}
	}
}

// listSegments reads only the segments that the last list lacks. As they go by their hashes, that
// list may be of any snapshot.
func (v *View) listSegments(ctx context.Context) *segmentList {
	l := &segmentList{held: map[segmentKey]string{}}
	for scan := range v.rows(context.WithoutCancel(ctx), "SELECT number, ifnull(sha256, '') FROM segment INDEXED BY segment_hash") {
		var key segmentKey
		scan(&key.number, &key.hash)
		l.keys = append(l.keys, key)
	}
	slices.SortFunc(l.keys, func(a, b segmentKey) int { return cmp.Compare(a.number, b.number) })
	last, size := cmp.Or(v.x.segments.Load(), &segmentList{}), 0
	for _, key := range l.keys {
		data, ok := last.held[key]
		if !ok || key.hash == "" {
			data = v.readSegment(ctx, key)
		}
		if size += len(data); size > maxHeldSegments {
			break
		}
		l.held[key] = data
	}
	if v.err == nil {
		v.x.segments.Store(l)
	}
	return l
}

func (v *View) readSegment(ctx context.Context, key segmentKey) string {
	v.fail(ctx.Err())
	if key.hash == "" {
		return string(v.pack(ctx, key.number, v.x.opts.Directory))
	}
	data := value[[]byte](context.WithoutCancel(ctx), v.conn, "SELECT data FROM segment WHERE number = ?", key.number)
	if sum := sha256.Sum256(data); string(sum[:]) != key.hash {
		v.fail(errDamaged)
		return ""
	}
	return string(data)
}
