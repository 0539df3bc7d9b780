package index

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sort"
	"sync"
	"unique"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/news"
)

// timeline holds in memory what happened in one log, in 16 bytes for each revision and each change.
// Changes and news are counted and sorted from it, because SQLite would step through a row for
// each. A timeline is never modified. After a write, only the entries that the write touched are
// read again.
type timeline struct {
	city               string
	base               int64 // id of entry 0
	revisions, changes []event
	labels             []label
	updated            []updated // in the order of the log
	// erasures has the erasure of each notice and amendment that belongs to one, by the entry's index.
	erasures map[uint32]*news.Erasure
	// readings has the days on which the log says that it read a register, in ascending order.
	readings map[string][]dayNumber
}

// event is a revision, or one of its changes. Events stand in the order of the log.
type event struct {
	index uint32 // of the entry
	day   dayNumber
	at    uint32 // Unix seconds; it only orders
	label uint32
}

// label is what queries ask of an event. Many events share one.
type label struct {
	revision unique.Handle[revisionLabel]
	change   unique.Handle[changeLabel]
}

type revisionLabel struct {
	// organisation is empty in a member's own record, so that all logs share these labels. former
	// is that of the revision before, if it was another.
	organisation, former string
	own                  bool
	kind, status         string
	register             string
	startsOn             dayNumber // see answer.starts_on
	what                 What      // empty for an amendment in which no change was found
	byReading            bool
	// upkeepOn is the day that an observer's notice about its own readings states, and 0 otherwise.
	upkeepOn dayNumber
	// completes says that the revision makes an import the city's own.
	completes bool
	announces bool // it is a notice of type CHANGE
	inUpdate  bool // it is among timeline.updated
	inErasure bool // it is among timeline.erasures
	erased    bool // its text is erased
	passed    bool // see metCheck
}

type changeLabel struct {
	effect       changes.Effect
	topic, field string
	copied       bool
	// renaming has both names if a register names another organisation. A revision has it if that
	// is its only change.
	renaming string
	// completes says that it is a neutral change of such a revision. A revision has it if all its changes do.
	completes bool
	// imported is set for an imported revision without changes, which would deserve a row of their own.
	imported bool
}

// dayNumber is a day as YYYYMMDD.
type dayNumber int32

func numberOf(day string) (n dayNumber) {
	for _, c := range day {
		if c != '-' {
			n = 10*n + dayNumber(c-'0')
		}
	}
	return n
}

func (n dayNumber) String() string {
	day := []byte("0000-00-00")
	for i := len(day) - 1; i >= 0; i-- {
		if day[i] != '-' {
			day[i] = byte('0' + n%10)
			n /= 10
		}
	}
	return string(day)
}

// timelines keeps the newest timeline of each log.
type timelines struct {
	mu   sync.Mutex // guards logs
	logs map[string]keptTimeline
}

type keptTimeline struct {
	*timeline
	made    uint64 // the version that the timeline shows
	written uint64 // the version of the log's last write
	touched int64  // the lowest id that was written since made
	// Below the id common, the timeline is also true of the versions from earlier on. So a reader
	// whose snapshot has just been overtaken need not read the whole log.
	earlier uint64
	common  int64
}

// untouched is above all ids.
const untouched = math.MaxInt64

// wrote says that a version changes a log's rows from an id on. It must be called before the commit.
func (k *timelines) wrote(city string, version uint64, touched int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	kept := k.logs[city]
	kept.written, kept.touched = version, min(kept.touched, touched)
	if touched == 0 {
		kept.timeline = nil
	}
	k.set(city, kept)
}

// set must be called with mu held.
func (k *timelines) set(city string, kept keptTimeline) {
	if k.logs == nil {
		k.logs = map[string]keptTimeline{}
	}
	k.logs[city] = kept
}

func (k *timelines) clear() {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.logs = nil
}

// get returns the timeline of a log in the snapshot of c, which has at least the given version.
// It returns nil after an error.
func (k *timelines) get(ctx context.Context, c *conn, l logNumber, version uint64) *timeline {
	k.mu.Lock()
	kept := k.logs[l.city]
	k.mu.Unlock()
	from := kept.touched
	switch {
	case kept.timeline == nil || version < kept.earlier:
		from = 0
	case version < kept.made:
		from = min(from, kept.common)
	}
	if from == untouched {
		return kept.timeline
	}
	t := c.readTimeline(ctx, l, kept.timeline, from)
	k.mu.Lock()
	defer k.mu.Unlock()
	if written := k.logs[l.city].written; t != nil && written <= version {
		k.set(l.city, keptTimeline{timeline: t, made: written, written: written, touched: untouched, earlier: kept.made, common: from})
	}
	return t
}

// keepTimeline brings a log's timeline up to date after a turn, so that no reader waits for that.
func (x *Index) keepTimeline(ctx context.Context, l logNumber) error {
	return x.w.transact(ctx, "BEGIN", func() error {
		x.timelines.get(context.WithoutCancel(ctx), x.w, l, x.Version())
		return nil
	})
}

// touch notes that the turn writes the rows of a revision, which the timeline must read again.
func (w *writer) touch(id int64) { w.touched = min(w.touched, id) }

// touchSince touches what the turn has read and dated. before is the progress at its start.
func (w *writer) touchSince(before progress) {
	if w.Next != before.Next {
		w.touch(w.id(before.Next))
	}
	switch {
	case w.erased: // An erased body must leave no label behind, and labels go only all together.
		w.touch(0)
	case w.Anchor == before.Anchor:
	case before.Anchor == nil:
		w.touch(0)
	default:
		w.touch(w.id(before.Anchor.Size))
	}
}

// logNumber is a row of the table city.
type logNumber struct {
	city string
	base int64
}

func (v *View) logNumbers(ctx context.Context) []logNumber {
	return remember(v, "log numbers", func() ([]logNumber, int) {
		all := perLog(ctx, v, "number", func(ctx context.Context, city string) []logNumber {
			return []logNumber{{city, perCity * value[int64](ctx, v.conn, "SELECT number FROM city WHERE city = ?", city)}}
		})
		return all, 24 * len(all)
	})
}

// timeline returns the timeline of a log. It is empty after an error, which is in v.err.
func (v *View) timeline(ctx context.Context, l logNumber) *timeline {
	t := v.timelines[l.city]
	switch {
	case v.timelines == nil: // Nothing tells which version a session or a scratch shows.
		t = v.readTimeline(ctx, l, nil, 0)
	case t == nil:
		t = v.x.timelines.get(ctx, v.conn, l, v.atLeast)
		v.timelines[l.city] = t
	}
	return cmp.Or(t, &timeline{})
}

// readTimeline keeps the events of old below an id, and reads the rest. It returns nil after an error.
func (c *conn) readTimeline(ctx context.Context, l logNumber, old *timeline, from int64) *timeline {
	t := &timeline{city: l.city, base: l.base}
	from = max(from, l.base)
	if from > l.base {
		below := func(events []event) []event {
			return slices.Clip(events[:searchEvents(events, from-l.base)])
		}
		t.revisions, t.changes, t.labels = below(old.revisions), below(old.changes), slices.Clip(old.labels)
		kept, _ := old.searchUpdated(uint32(from - l.base)) //nolint:gosec // It is below perCity.
		t.updated = slices.Clip(old.updated[:kept])
		t.erasures = old.erasures // See touchErasure.
	} else {
		t.erasures = c.readErasures(ctx, l)
	}
	t.updated = append(t.updated, c.readUpdated(ctx, from, l.base+perCity-1)...)
	numbers := make(map[label]uint32, len(t.labels))
	for i, l := range t.labels {
		numbers[l] = uint32(i)
	}
	labelled := func(e event, r unique.Handle[revisionLabel], c changeLabel) event {
		l := label{r, unique.Make(c)}
		n, ok := numbers[l]
		if !ok {
			n = uint32(len(t.labels)) //nolint:gosec // as above
			numbers[l], t.labels = n, append(t.labels, l)
		}
		e.label = n
		return e
	}
	changed := c.changeLabels(ctx, from, l.base+perCity-1)
	for scan := range c.rows(ctx, revisionLabels, from, l.base+perCity-1) {
		id, e, r := scanRevisionLabel(scan)
		if _, r.inUpdate = t.searchUpdated(e.index); r.inUpdate && r.what == Imported {
			r.what = New
		}
		r.inErasure = t.erasures[e.index] != nil
		var only changeLabel
		if len(changed[id]) == 1 {
			only.renaming = changed[id][0].renaming
		}
		only.completes = r.completes && len(changed[id]) > 0 && !slices.ContainsFunc(changed[id], func(c changeLabel) bool { return c.effect != changes.Neutral })
		only.imported = r.what == Imported && len(changed[id]) == 0
		if r.what == "" && len(changed[id]) > 0 {
			r.what = Changed
		}
		handle := unique.Make(r)
		t.revisions = append(t.revisions, labelled(e, handle, only))
		for _, change := range changed[id] {
			change.completes = r.completes && change.effect == changes.Neutral
			change.copied = change.copied || r.byReading && r.what != New
			t.changes = append(t.changes, labelled(e, handle, change))
		}
	}
	if c.err != nil {
		return nil
	}
	t.findReadings()
	return t
}

// searchEvents returns the position of the first event whose entry has at least the given index.
func searchEvents(events []event, index int64) int {
	return sort.Search(len(events), func(i int) bool { return int64(events[i].index) >= index })
}

// revisionLabels selects the revisions in a range of ids. A withdrawal has no facets, so it gets
// those of the revision that it withdraws.
const revisionLabels = `SELECT r.id, r.known_on, r.known_at, r.kind, r.operation, r.provenance <> 'IMPORTED_BY_OTHERS', r.by_reading,
	iif(r.provenance = 'IMPORTED_BY_OTHERS', ifnull(r.organisation, ''), ''),
	ifnull((SELECT organisation FROM record_revision WHERE id = r.previous_id AND organisation IS NOT r.organisation), ''),
	ifnull(a.facets, ''), ifnull(a.starts_on, ''),
	iif(r.kind = 'notice' AND instr(a.facets, '|notice=DECISION|') AND (SELECT json ->> 'nickname' GLOB '` + changes.HeldPrefix + `*'
		OR json ->> 'nickname' GLOB '` + changes.ReadPrefix + `*' FROM body WHERE id = r.id AND octet_length(json) < 8192), r.effective_on, ''),
	r.provenance = 'CITY_OWN' AND r.operation = 'AMEND'
		AND EXISTS (SELECT 1 FROM record_revision WHERE id = r.previous_id AND provenance = 'IMPORTED_BY_CITY'),
	r.kind = 'finding' AND EXISTS (SELECT 1 FROM finding_fields f WHERE f.id = r.id AND ` + metCheck + `),
	r.operation = 'PUBLISH' AND (r.provenance = 'IMPORTED_BY_CITY' OR r.provenance = 'IMPORTED_BY_OTHERS'
		AND EXISTS (SELECT 1 FROM body WHERE id = r.id AND json ->> 'source_id' NOT NULL AND json ->> '$.source.register' ISNULL)),
	r.erased_by IS NOT NULL
	FROM record_revision r
	LEFT JOIN answer a ON a.kind = r.kind AND a.id = iif(r.operation = 'WITHDRAW', r.previous_id, r.id) AND a.since = a.id
	WHERE r.id BETWEEN ?1 AND ?2 ORDER BY r.id`

// changeNotice is the value of the facet "notice" in a notice of change.
const changeNotice = "CHANGE"

func scanRevisionLabel(scan scanner) (id int64, e event, r revisionLabel) {
	var at int64
	var operation declaration.Operation
	var day, facets, startsOn, upkeepOn string
	var isImport bool
	scan(&id, &day, &at, &r.kind, &operation, &r.own, &r.byReading, &r.organisation, &r.former, &facets, &startsOn, &upkeepOn, &r.completes, &r.passed, &isImport, &r.erased)
	for facet, value := range pairs(facets) {
		switch facet {
		case "status":
			r.status = value
		case "register":
			r.register = value
		case "notice":
			r.announces = value == changeNotice
		}
	}
	r.startsOn, r.upkeepOn = numberOf(startsOn), numberOf(upkeepOn)
	switch {
	case isImport:
		r.what = Imported
	case operation == declaration.Publish || operation == declaration.Reinstate:
		r.what = New
	case operation == declaration.Withdraw:
		r.what = Gone
	}
	e = event{index: uint32(id % perCity), day: numberOf(day), at: uint32(min(max(at, 0), math.MaxUint32))} //nolint:gosec // Both fit.
	return id, e, r
}

// changeLabels returns the changes of the revisions in a range of ids, each revision's in their order.
func (c *conn) changeLabels(ctx context.Context, first, last int64) map[int64][]changeLabel {
	out := map[int64][]changeLabel{}
	for scan := range c.rows(ctx, `SELECT id, shown, topic, field, field GLOB 'source.*', iif(field = 'source.organisation',
		(SELECT json_array(old, new) FROM main.difference WHERE serial = d.serial), '')
		FROM main.difference d WHERE id BETWEEN ?1 AND ?2 AND shown NOT NULL ORDER BY id, n`, first, last) {
		var id int64
		var l changeLabel
		scan(&id, &l.effect, &l.topic, &l.field, &l.copied, &l.renaming)
		out[id] = append(out[id], l)
	}
	return out
}

// findReadings sets t.readings. A notice about a reading counts only for a register that the log copies.
func (t *timeline) findReadings() {
	t.readings = map[string][]dayNumber{}
	if !slices.ContainsFunc(t.labels, func(l label) bool { return l.revision.Value().byReading }) {
		return
	}
	last := make([]dayNumber, len(t.labels))
	for _, e := range t.revisions {
		if last[e.label] == e.day {
			continue
		}
		last[e.label] = e.day
		r := t.labels[e.label].revision.Value()
		day := e.day
		if r.upkeepOn != 0 && t.readings[r.register] != nil {
			day = min(day, r.upkeepOn)
		} else if !r.byReading || r.register == "" {
			continue
		}
		if i, found := slices.BinarySearch(t.readings[r.register], day); !found {
			t.readings[r.register] = slices.Insert(t.readings[r.register], i, day)
		}
	}
}

// firstReading returns the day of the first reading of the register that a revision was copied
// from, or 0. An erased copy no longer names its register, so it gets the log's first reading.
func (t *timeline) firstReading(r *revisionLabel) (first dayNumber) {
	if !r.byReading {
		return 0
	}
	if days := t.readings[r.register]; days != nil {
		return days[0]
	}
	for _, days := range t.readings {
		if first == 0 || days[0] < first {
			first = days[0]
		}
	}
	return first
}
