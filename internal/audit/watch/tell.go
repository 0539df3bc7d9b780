package watch

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
)

func digest(parts ...any) string {
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Appendln(nil, parts...)))
}

// watches reports whether the events of a city count. Those of the whole alliance always do.
func (w *Watcher) watches(city string) bool {
	return city == "" || len(w.opts.Members) == 0 || slices.Contains(w.opts.Members, city)
}

// Follows reports, after a Round, whether a city is watched and has not left. The empty id is the alliance.
func (w *Watcher) Follows(city string) bool {
	c := cmp.Or(w.cities[city], w.cities[""])
	return city == "" || w.watches(city) && c != nil && !c.Left
}

// Wants reports whether events of a kind are emitted.
func (w *Watcher) Wants(k Kind) bool {
	return k.Grave() || len(w.opts.Kinds) == 0 || slices.Contains(w.opts.Kinds, k)
}

// wantsEvent is like Wants, but lets no change of words pass by whoever asks for weakenings.
func (w *Watcher) wantsEvent(e Event) bool {
	return w.Wants(e.Kind) || e.Loss != nil || e.Crossing || e.mayWeaken() && w.Wants(Weakened)
}

// passes reports whether an event passes all filters. A message for people stands for events that did.
func (w *Watcher) passes(e Event) bool {
	return e.audience == people || w.wantsEvent(e) && w.mentions(e)
}

// report emits an event.
func (w *Watcher) report(e Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.emit(e)
}

// emit is like report, but the caller holds mu.
func (w *Watcher) emit(e Event) {
	e.Time = w.opts.Now().UTC().Truncate(time.Second)
	if e.name == "" {
		w.saved.Serial++
		e.name = fmt.Sprintln(w.saved.Serial, e.Time.Unix(), e.Text)
	}
	e.ID = digest(e.City, e.name)
	w.count(e.Kind)
	if w.passes(e) {
		if w.quotesErased(&e) {
			e.dropWords()
		}
		if w.opts.Root.IsPilot() {
			e.Pilot = root.PilotNotice
			e.Text += " (" + e.Pilot + ")"
		}
		w.locate(&e)
		w.opts.Emit(e)
	}
}

// locate names an event's city and page. Only a record is linked on its city's own site, which may be down.
func (w *Watcher) locate(e *Event) {
	if lone := w.opts.Lone; lone != nil {
		if e.URL = strings.TrimSuffix(strings.TrimRight(lone.Place, "/"), "/log"); e.City == "" {
			e.CityName = lone.Trust.City
		}
	} else {
		v := w.follower.Root()
		e.CityName, e.URL = v.Terms.Name, strings.TrimSuffix(v.Terms.Registry.URL, "/registry")
		if m := w.follower.Roster().Member(e.City); m != nil {
			if e.CityName = m.Entry.GetName(); e.Subject != "" && !m.Left {
				e.URL = m.Entry.GetHttp()
			}
		}
	}
	switch {
	case !strings.Contains(e.URL, "://"):
		e.URL = ""
	case e.Subject != "":
		e.URL += "/records/" + e.City + "/" + e.Subject
	case e.City != "" && w.opts.Lone == nil:
		e.URL += "/cities/" + e.City
	default:
		e.URL += "/"
	}
}

// count lets an event decide the verdict, whether or not it is told. The caller holds mu.
func (w *Watcher) count(k Kind) {
	w.grave = w.grave || k.Grave()
	w.unsure = w.unsure || k == Away || k == Trouble
}

// maxSaid limits the events remembered for deduplication.
const maxSaid = 100_000

// once reports an event unless one with the same name, or else text, was already reported.
func (w *Watcher) once(e Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.saved.Said) >= maxSaid {
		clear(w.saved.Said) // A repeated event is better than a lost one.
	}
	e.name = cmp.Or(e.name, e.Text)
	id, until := digest(e.City, e.name), int64(0)
	if e.Kind == Trouble { // If it comes back after that time, it needs another id.
		until, e.name = w.opts.Now().Add(troubleMemory).Truncate(time.Hour).Unix(), ""
	}
	w.count(e.Kind)
	if _, said := w.saved.Said[id]; !said {
		w.emit(e)
	} else if w.keeps() && (e.Kind.Grave() || e.Kind == Trouble) {
		w.lasting = append(w.lasting, cmp.Or(e.City, "the alliance")+": "+e.Text)
	}
	w.saved.Said[id] = until
}

// Lasting returns causes of the last Round's Verdict that it may not have told again. They may contain untrusted text.
func (w *Watcher) Lasting() []string {
	all := slices.Clone(w.lasting)
	if w.follower != nil {
		for _, m := range w.follower.Roster().Members() {
			if w.watches(m.ID()) && w.forked(m) {
				all = append(all, m.ID()+": there is proof that its log signed two histories"+m.ForkOperators().Remark())
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Tell reports what the caller has found out after a Round, once for each name. bodies are those of the
// event's records. What was so of a record when its city was first read is told as State.
func (w *Watcher) Tell(e Event, name string, bodies ...*declarationv1.Body) {
	c, ofRecord := cmp.Or(w.cities[e.City], w.cities[""]), e.Kind == Overdue || e.Kind == Weakened
	if ofRecord && !w.Follows(e.City) {
		return
	}
	if ofRecord && c.first {
		e.Kind = State
	}
	e.name, e.bodies = name, bodies
	w.once(e)
}

// saySilence raises one alarm for each silence that is too long. Without an anchor, it counts from
// p.Heard or from the first look.
func (w *Watcher) saySilence(city, log string, p *Presence, clock logtime.Clock) {
	now := w.opts.Now().Truncate(time.Second)
	p.Heard = cmp.Or(clock.Lag(now.Unix(), w.opts.Thresholds).Last.Time, p.Heard, now.Unix())
	if heard := time.Unix(p.Heard, 0).UTC(); w.opts.Silence > 0 && now.Sub(heard) >= w.opts.Silence {
		w.once(Event{City: city, Kind: Alarm, Text: log + " has been silent or out of reach since " + heard.Format(time.RFC3339)})
	}
}

// mentions reports whether an event passes Options.Words. A record that could not be read does.
func (w *Watcher) mentions(e Event) bool {
	if w.opts.Words == nil || e.Subject == "" || w.opts.Words.In(e.Text) {
		return true
	}
	return slices.ContainsFunc(e.bodies, func(b *declarationv1.Body) bool { return b == nil || w.opts.Words.InBody(b) })
}
