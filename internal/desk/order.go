package desk

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// order is the erasure of a record's texts, or the revealing of its withheld values. Neither can be
// undone, so neither is ever a draft's file, in which somebody else could hide it. It is made from a
// form each time, and its page reads from the log what has been done.
type order struct {
	*visit
	verb        string // "erase" or "reveal": the command that does the same
	page, title string // its template, and the message of its heading
	Subject     string
	Name        words.Phrase
	// Signing is set once the form is complete. The page then shows what will happen, and signs it.
	Signing *frame.Signing

	// These are of an erasure.
	act    *office.ErasureAct
	erases office.Erases
}

// pendingOrder matches the file of an order that is signed and not yet in the log.
var pendingOrder = regexp.MustCompile(`^(erase|reveal)-([a-z]{3}|column)-([0-9a-f]+)\` + workspace.ExtPending + `$`)

// newOrder returns the order about the record in the address.
func (v *visit) newOrder(verb string) (*order, error) {
	subject, err := declaration.ParseSubject(v.R.PathValue("kind") + "/" + v.R.PathValue("number"))
	if err != nil {
		return nil, frame.ErrNotFound
	}
	o := &order{visit: v, verb: verb, page: verb, title: "order." + verb, Subject: subject.String(), Name: words.Plain(subject.String())}
	city := v.city(atOnce)
	if r := city.Find(o.Subject); r != nil {
		o.Name = city.Name(r.Body, v.Language)
	}
	return o, nil
}

// Address returns the address of the order's page.
func (o *order) Address() string { return o.Link("/" + o.verb + "/" + o.Subject) }

// OrderLink returns the address of an order about the published record that a draft changes.
func (f *file) OrderLink(verb string) string {
	return f.visit.Link("/" + verb + "/" + f.Batch.Drafts[0].Target)
}

func (o *order) fileName() string { return o.verb + "-" + strings.ReplaceAll(o.Subject, "/", "-") }

func (o *order) isUnfinished() bool { return o.desk.folder().IsPending(o.fileName()) }

// finish is the page of an order that was cut off, or that waits for a colleague.
func (o *order) finish() error {
	return o.sendSigned(o.fileName(), "/"+o.verb+"/"+o.Subject, func() (*office.Source, error) {
		if o.act != nil {
			return o.act.Unfinished(), nil
		}
		return office.Unfinished(o.desk.opts.Folder, o.verb, o.Subject), nil
	}, nil)
}

// Typed returns what was typed into a field of the form.
func (o *order) Typed(name string) string {
	return strings.TrimSpace(strings.ReplaceAll(o.R.PostFormValue(name), "\r\n", "\n"))
}

// Chosen reports whether a box of the form was ticked.
func (o *order) Chosen(name, value string) bool { return slices.Contains(o.R.PostForm[name], value) }

// Returned reports whether the order has just come back from the tray.
func (o *order) Returned() bool { return o.R.URL.Query().Has("returned") }

// draft returns a body as a draft, and a text of the form, in a language or else in the city's.
func (o *order) draft(language, field string) (*draft.Draft, *declarationv1.LocalizedText) {
	language = cmp.Or(language, o.desk.opts.Workspace.Language, "en")
	d := &draft.Draft{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: &declarationv1.Body{Language: &language}}
	return d, &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: &language, Value: new(o.Typed(field))}}}
}

// carryOut shows an order's page for a form that was sent. If a question is open, the page names it.
// Otherwise the page shows what the drafts will do, and signs them if they are what it showed before.
func (o *order) carryOut(page any, open []words.Phrase, drafts []*draft.Draft) error {
	status := http.StatusOK
	switch {
	case !o.Posted(), o.R.PostForm.Has("back"):
	case open != nil:
		o.Trouble, status = &frame.Trouble{Text: o.Say("desk.mistakes", "n", len(open)), Items: open}, http.StatusUnprocessableEntity
	default:
		o.Signing = o.signing(sealOfDrafts(drafts))
	}
	if seal := o.R.PostFormValue("seal"); o.Signing != nil && seal != "" {
		status = http.StatusConflict
		if seal != o.Signing.Seal {
			o.Trouble = &frame.Trouble{Text: o.Say("desk.error.changed")}
		} else if o.send(drafts) {
			return o.GoTo(o.Address() + "?signed=1")
		}
	}
	return o.show(status, o.page, o.Say(o.title), page)
}

// send signs and sends the drafts, and reports whether they are signed.
func (o *order) send(drafts []*draft.Draft) bool {
	source := office.Composed(o.desk.opts.Folder, o.verb, o.Subject, drafts...)
	if o.act != nil {
		source = o.act.Source(o.erases, drafts...)
	}
	// The result of publish is of no use here, because the receipt may be that of an earlier order.
	o.publish(o.fileName(), source, o.Signing, nil)
	return o.Trouble == nil && !o.Signing.Wrong || o.isUnfinished()
}

func sealOfDrafts(drafts []*draft.Draft) string {
	var all []byte
	for _, d := range drafts {
		body, _ := proto.MarshalOptions{Deterministic: true}.Marshal(d.Body) // A text that is no UTF-8 is refused later.
		all = fmt.Appendf(all, "%s %x %v %q\n", d.Target, d.Base, d.Set, body)
	}
	return sealOf(all)
}

// unfinishedOrders lists the orders that are signed and not known to be in the log.
func (v *visit) unfinishedOrders() (out []task) {
	entries, _ := v.desk.folder().List(".") // The list of drafts reports a folder that can't be read.
	for _, e := range entries {
		if m := pendingOrder.FindStringSubmatch(e.Name()); m != nil {
			why := v.desk.unfinished(strings.TrimSuffix(e.Name(), workspace.ExtPending))
			act := office.ErasureAct{Dir: v.desk.opts.Folder, About: m[2] + "/" + m[3]}
			if begun, _ := act.Begun(); m[1] == "erase" && begun != nil && begun.IsInLog { // Its page reports a damaged file.
				why = "order.unfinished"
			}
			out = append(out, task{
				Title:  v.Say("order." + m[1]),
				About:  v.Say(why),
				Action: link{v.Say("desk.action.continue"), v.Link("/" + m[1] + "/" + m[2] + "/" + m[3])},
			})
		}
	}
	return out
}
