package desk

import (
	"encoding/json"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file shows how far a request has got. It keeps the desk's turn until all is done, and so
// the city's turn behind a gate. Other requests only read what it has told.

// work is a request that the desk is working on.
type work struct {
	language *words.Language
	banner   frame.Banner
	step     atomic.Pointer[workStep]

	// result is the address of the page that tells how the signing has ended, or "". It is set before signs is closed.
	result string

	signs chan struct{} // closed once it signs, and so goes on if its page is closed
	ended chan struct{}
}

// workStep is the answer to GET /progress, and the data of templates/work.html.
type workStep struct {
	Text string `json:"text"`
	// Total is 0 while nothing can be counted.
	Done  uint64 `json:"done"`
	Total uint64 `json:"total"`
	// Advice says that she need not wait, or is empty.
	Advice string `json:"advice"`
}

// beginWork announces the request. Call end after its answer.
func (v *visit) beginWork() (end func()) {
	w := &work{language: v.Language, signs: make(chan struct{}), ended: make(chan struct{})}
	w.banner = frame.Banner{CityName: v.CityName(), Oversees: v.Oversees(), NeedsSetup: v.NeedsSetup()}
	w.tell("desk.work", 0, 0)
	v.desk.work.Store(w)
	return func() {
		v.desk.work.Store(nil)
		close(w.ended)
	}
}

func (w *work) isSigning() bool {
	select {
	case <-w.signs:
		return true
	default:
		return false
	}
}

// beginSigning is called by the form's own request.
func (w *work) beginSigning() {
	if !w.isSigning() {
		close(w.signs)
	}
	w.tell("desk.work", 0, 0)
}

// tell sets the step, by its message.
func (w *work) tell(id string, done, total uint64) {
	l := w.language
	step := &workStep{Text: l.Text("desk.work"), Done: done, Total: total}
	if total > 0 {
		step.Text = l.Text(id, "done", l.Number(int(done)), "total", l.Number(int(total))) //nolint:gosec // They count records.
	}
	if w.isSigning() {
		step.Advice = l.Text("desk.work.goes_on")
	}
	w.step.Store(step)
}

// tellIndexed sets the step of the request that is reading the register, as the first after a large import does.
func (d *Desk) tellIndexed(done, total uint64) {
	if w := d.work.Load(); w != nil {
		w.tell("desk.work.read", done, total)
	}
}

// serveProgress tells a page that waits for the next how far the desk is. It has no content while the desk is idle.
func (d *Desk) serveProgress(w http.ResponseWriter, _ *http.Request) {
	at := d.work.Load()
	if at == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(at.step.Load()) // An error means that the browser is gone.
}

// showWork answers in place of a page that would wait for a signing, and reports whether it did. The
// browser then asks again until it gets the signing's result, or else the page itself.
func (d *Desk) showWork(w http.ResponseWriter, r *http.Request) bool {
	const patience = 700 * time.Millisecond
	at := d.work.Load()
	if at == nil || r.Method != http.MethodGet {
		return false
	}
	select {
	case <-at.ended:
		return false
	case <-at.signs:
	}
	select {
	case <-at.ended:
		return false
	case <-time.After(patience):
	}

	page := &workPage{frame.Visit{Language: at.language, W: w, R: r, Base: d.base, Served: d.opts.Served}}
	page.ReadBanner = func() frame.Banner { return at.banner }
	w.Header().Set("Refresh", "1")
	if at.result != "" {
		w.Header().Set("Refresh", "1; url="+at.result)
	}
	return page.Show(http.StatusAccepted, frame.Page{Templates: &templates, Name: "work", Dot: page, Title: page.Say("desk.work.title"), Data: at.step.Load()}) == nil
}

// workPage is a request that has no turn at the desk.
type workPage struct{ frame.Visit }
