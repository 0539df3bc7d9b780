package spec

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// gadget is a system as a town may describe it, with what it is to a reader.
type gadget struct {
	name, systemType string
	devices          []string
	// is has the technologies that it plainly is, and mayBe those that its record leaves open.
	is, mayBe []string
}

const cameras, plates = "video_camera", "licence_plate_recognition"

var (
	askedTerms = []string{faces, cameras, plates, "rfid", "BiometricIdentification", "li_dar"}
	gadgets    = []gadget{
		{name: "Gezichtsherkenning", systemType: "APP", is: []string{faces, "BiometricIdentification"}},
		{name: "ANPR at the bridge", systemType: "SENSOR_NETWORK", devices: []string{"radar"}, is: []string{plates}},
		{name: "The quay", systemType: "CAMERA_SYSTEM", is: []string{cameras}, mayBe: []string{faces, plates}},
		{name: "防犯カメラ", systemType: "OTHER", is: []string{cameras}, mayBe: []string{faces}},
		{name: "The square", systemType: "CAMERA_SYSTEM", devices: []string{cameras}, is: []string{cameras}},
		{name: "The market", systemType: "CAMERA_SYSTEM", devices: []string{"identifiable_video"}, is: []string{cameras}},
		{name: "Bin passes", systemType: "SENSOR_NETWORK", devices: []string{"identifiable_rfid"}, is: []string{"rfid"}},
		{name: "Project Heron", systemType: "OTHER", mayBe: askedTerms},
		{name: "Air meters", systemType: "SENSOR_NETWORK", devices: []string{"air_quality"}},
	}
	vendors = []string{"Kestrel", "Osprey", "Plover", "Müller"}
)

// published is an item of the plain list: what a town has said, whatever became of it in the log.
type published struct {
	gadget
	subject, vendor, use    string
	revision, day           int
	withdraws, erased, lost bool
	indexes                 []int // of its entry, and of the repeats
}

func (p *published) version() string { return fmt.Sprintf("%s v%d", p.subject, p.revision) }

// town is a drawn log with its plain list.
type town struct {
	*scene
	random                     *rand.Rand
	list                       []*published
	today                      int
	isPilot, isServed, hasLoss bool
}

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (u *suite) drawTown(seed uint64) *town {
	w := &town{scene: u.newScene(), random: rand.New(rand.NewPCG(seed, 0)), today: 1}
	w.Kind, w.list = "dossier", []*published{{subject: "not/1", revision: 1, day: 1, indexes: []int{0}}}
	switch seed % 4 {
	case 0:
		w.lone()
	case 1:
		w.isPilot, w.isServed = true, true
		w.inPilot()
		w.served()
	case 2:
		w.isPilot, w.hasLoss = true, true
		w.afterLoss()
		w.list = append(w.list, &published{gadget: pick(w.random, gadgets), vendor: pick(w.random, vendors), subject: "dep/999", revision: 1, day: 2, lost: true})
	}
	events := []func(){w.declare, w.declare, w.promise, w.revise, w.revise, w.repeatOne, w.eraseOne, w.wait}
	for range 3 + w.random.IntN(7) {
		pick(w.random, events)()
	}
	return w
}

func (w *town) publish(p published, record object, changes ...any) {
	p.day, p.revision, p.indexes = w.today, p.revision+1, []int{len(w.entries)}
	record["nonce"] = sum(p.version())[:16]
	w.say(p.subject, record, append(changes, "declared_at", stamp(day(w.today)), "schema", 5)...)
	w.list = append(w.list, &p)
}

func (w *town) newSubject(prefix string) string { return fmt.Sprint(prefix, "/", len(w.entries)+1) }

func (w *town) declare() {
	p := published{gadget: pick(w.random, gadgets), vendor: pick(w.random, vendors), subject: w.newSubject("dep")}
	body := named(p.name, p.systemType, p.devices...)
	if p.devices == nil {
		body["words"] = []object{{"head": "Supplier", "meaning": "text", "value": p.vendor}}
		w.publish(p, body, "provenance", "IMPORTED_BY_CITY")
		return
	}
	p.use = w.newSubject("use")
	w.publish(published{subject: p.use}, object{"data_use": object{"name": text("Counts")}})
	record := body["deployment"].(object)
	record["summary"], record["data_uses"] = text("Made by "+p.vendor+"."), []string{p.use}
	w.publish(p, body)
}

func (w *town) promise() {
	w.publish(published{subject: w.newSubject("com")}, object{"commitment": object{"text": text("We will ask first.")}})
}

// logged returns what is in the log, and readable what still has its text there.
func (w *town) logged() []*published {
	return slices.DeleteFunc(slices.Clone(w.list), func(p *published) bool { return p.lost })
}

func (w *town) readable() []*published {
	return slices.DeleteFunc(w.logged(), func(p *published) bool { return p.erased })
}

func (w *town) newest(subject string) (newest *published) {
	for _, p := range w.list {
		if p.subject == subject {
			newest = p
		}
	}
	return newest
}

func (w *town) revise() {
	p := *w.newest(pick(w.random, w.logged()).subject)
	if p.erased {
		return
	}
	operation := pick(w.random, []string{"AMEND", "WITHDRAW"})
	if p.withdraws {
		operation = "REINSTATE"
	}
	p.withdraws = operation == "WITHDRAW"
	body := parse(w.bodies[p.indexes[0]])
	w.publish(p, body, w.after(p.indexes[0], p.revision+1, operation)...)
}

func (w *town) repeatOne() {
	p := pick(w.random, w.readable())
	p.indexes = append(p.indexes, len(w.entries))
	w.repeat(p.indexes[0])
}

func (w *town) eraseOne() {
	p := pick(w.random, w.readable())
	if strings.HasPrefix(p.subject, "not/") {
		return
	}
	w.publish(published{subject: w.newSubject("not")}, w.erasureOf(p.indexes[0]))
	p.erased = true
	for _, i := range p.indexes {
		delete(w.bodies, i)
	}
}

func (w *town) wait() {
	w.today = min(w.today+3, 9)
	if w.trust == nil && !w.isPilot {
		w.anchor(w.today, w.today, w.today)
	}
}

// drawQuestion fills the scene with an honest dossier.
func (w *town) drawQuestion() {
	w.contents, w.receipts = object{}, nil
	switch w.random.IntN(4) {
	case 0:
		w.show(0).absent(pick(w.random, askedTerms), 0)
	case 1:
		w.show(0).unsaid(pick(w.random, vendors))
	case 2:
		p := pick(w.random, w.readable())
		w.whole("records", w.lastEntries(p.subject+" ", p.use+" ", "not/1 ")...)
	default:
		w.whole("commitments", w.lastEntries("com/", "not/")...)
	}
}

// drawDossier writes a dossier, and lets its sender change up to two things.
func (w *town) drawDossier() string {
	w.drawQuestion()
	for range w.random.IntN(3) {
		w.doctor()
	}
	page, _ := w.file()
	return page
}

// lastEntries returns the last readable entry of each subject that begins so. It may be a repeat.
func (w *town) lastEntries(beginnings ...string) (indexes []int) {
	last := map[string]int{}
	for _, p := range w.readable() {
		last[p.subject] = max(last[p.subject], slices.Max(p.indexes))
	}
	for _, beginning := range beginnings {
		for _, p := range w.readable() {
			if strings.HasPrefix(p.version(), beginning) && slices.Contains(p.indexes, last[p.subject]) {
				indexes = append(indexes, last[p.subject])
			}
		}
	}
	return indexes
}

// disguises are pairs of a text and of one that looks the same.
var disguises = [][2]string{{"e", "\u0435"}, {"o", "\u03bf"}, {"l", "I"}, {"r", "r\u1160"}, {"r", "r\u200b"}, {"P", "\u146d"}}

func withoutOne[T any](r *rand.Rand, all []T) []T {
	if len(all) < 2 {
		return all
	}
	at := r.IntN(len(all))
	return slices.Delete(all, at, at+1)
}

func (w *town) doctor() {
	r, p := w.random, object{}
	for _, only := range w.contents {
		p = only.(object)
	}
	entries, _ := p["entries"].([][]byte)
	bodies, _ := p["bodies"].([][]byte)
	disguise := func() {
		by := pick(r, disguises)
		p["word"] = strings.Replace(pick(r, vendors), by[0], by[1], 1)
	}
	reorder := func() {
		slices.Reverse(w.receipts)
		w.receipts = withoutOne(r, w.receipts)
	}
	pick(r, []func(){
		disguise, disguise, reorder, reorder,
		func() { clear(w.contents) },
		func() { w.receipts = withoutOne(r, w.receipts) },
		func() { w.show(pick(r, pick(r, w.readable()).indexes)) },
		func() { p["term"] = pick(r, askedTerms) },
		func() { p["day"] = pick(r, []string{"2020-01-01", "2026-12-02", "2026-12-10", "2027-01-01"}) },
		func() { p["about"] = pick(r, []string{"records", "commitments"}) },
		func() { p["admitted"] = []int{r.IntN(len(w.entries))} },
		func() { p["entries"] = withoutOne(r, entries) },
		func() { p["bodies"] = withoutOne(r, bodies) },
		func() { slices.Reverse(entries) },
		func() { slices.Reverse(bodies) },
		func() { delete(p, "rules") },
		func() { w.absent(pick(r, askedTerms), w.cutAnywhere()) },
	})()
}

// cutAnywhere drops the file's proof, and returns a number of entries for another.
func (w *town) cutAnywhere() int {
	clear(w.contents)
	return 1 + w.random.IntN(len(w.entries))
}
