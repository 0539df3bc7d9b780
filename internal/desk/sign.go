package desk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// seal identifies all that the officer is shown before signing.
func (f *file) seal() string {
	sum := sha256.New()
	sum.Write(f.content)
	for _, d := range f.Batch.Signed() {
		body, _ := proto.MarshalOptions{Deterministic: true}.Marshal(d.Body) // The texts were read as UTF-8.
		_, _ = fmt.Fprintln(sum, d.Operation, d.Target, d.Provenance, d.EffectiveOn, len(body))
		sum.Write(body)
	}
	for _, d := range f.Batch.Drafts {
		for _, name := range d.References() {
			for _, r := range f.Batch.City().Called(name) {
				sum.Write(r.Leaf[:])
			}
		}
	}
	return hex.EncodeToString(sum.Sum(nil))
}

func (d *Desk) locked() (bool, error) { return d.opts.Access.Locked(d.known.officers) }

// signing returns the form that signs. If the officer can't sign, it returns nil and has the page say why.
func (v *visit) signing(seal string) *frame.Signing {
	locked, err := v.desk.locked()
	switch {
	case v.Served.IsColleague():
		v.Notice = &frame.Notice{Text: v.Say("served.colleague")}
	case err == nil:
		return &frame.Signing{Seal: seal, Locked: locked, MayHaveSheet: locked && v.desk.opts.Access.MayHaveSheet()}
	case errors.Is(err, connect.ErrNoKey):
		v.Notice = v.NoticeOf("start.nokey", "start.make")
	case errors.Is(err, connect.ErrNotAccepted):
		v.Notice = v.NoticeOf("start.unaccepted", "start.key")
	default:
		v.Trouble = v.TroubleOf("desk.error.key", err)
	}
	return nil
}

// sign signs and sends the draft, if it is still the one that the page showed. It reports whether the draft is signed now,
// even if it has not reached the log. s is nil if the draft can't be signed, and rows unless the page has reviewed the
// saved draft.
func (f *file) sign(s *frame.Signing, rows *draftReview) (signed bool, err error) {
	if s == nil && f.Notice != nil {
		return false, nil
	}
	if s == nil || f.R.PostFormValue("seal") != s.Seal {
		f.Trouble = &frame.Trouble{Text: f.Say("desk.error.changed")}
		return false, nil
	}
	if rows != nil && rows.leavesNothing(f.Batch.Drafts) {
		f.Trouble = &frame.Trouble{Text: f.Say("update.nothing")}
		return false, nil
	}
	shown, err := f.Batch.Numbered()
	if err != nil {
		return false, err
	}
	source := office.Shown(f.desk.folder().Path(f.desk.folder().File(f.name)), f.content, shown)
	source.Run = f.run
	f.desk.work.Load().result = f.visit.Link("/drafts/"+f.name+"/done", "awaited", "1")
	signed = f.publish(f.name, source, s, rows) || f.desk.folder().IsPending(f.name)
	if signed {
		f.desk.warnOfKept(f.desk.brought().remove(ticksFile(f.name)))
	}
	return signed, nil
}

// publish signs and sends a draft, and reports whether it is in the log. If not, it says why in Trouble or in s.
// rows may be nil.
func (v *visit) publish(name string, source *office.Source, s *frame.Signing, rows *draftReview) bool {
	const patience = 10 * time.Minute
	ctx, cancel := context.WithTimeout(context.WithoutCancel(v.R.Context()), patience) // Closing the page must not stop it halfway.
	defer cancel()
	d := v.desk
	work := d.work.Load()
	work.beginSigning()

	final := false
	err := v.inOffice(ctx, func(o *office.Office) error {
		o.AllowSecrets = v.R.PostForm.Has("secrets")
		o.Ask = answersIn(v.R.PostForm)
		if rows != nil {
			o.Tick = rows.tick
		}
		plan, err := o.Prepare(ctx, source)
		if err != nil {
			return err
		}

		sent := func(p office.Progress) { work.tell("desk.work.sent", uint64(p.Done), uint64(p.Total)) } //nolint:gosec // They count records.
		sent(office.Progress{Total: plan.Count()})
		receipts, err := o.Send(ctx, plan, sent)
		final = err == nil && d.opts.Access.AwaitWitnesses(ctx, receipts.Files, func(done, total uint64) { work.tell("desk.work.final", done, total) })
		if err == nil && source.Erases != nil {
			return endErasure(ctx, d, o, source.Erases.Act)
		}
		return err
	})
	d.known.at = time.Time{}
	if d.folder().IsPublished(name) {
		d.final[name] = final
	}
	s.Wrong = errors.Is(err, signingkey.ErrPassphrase)
	if broken, ok := errors.AsType[*office.RulesError](err); ok {
		v.Trouble = v.brokenRules(broken)
		s.Secret = slices.ContainsFunc(broken.Problems, func(r office.Result) bool { return r.Rule == office.SecretRule })
		offerAllowing(v, s, broken.Problems)
	} else if private, ok := errors.AsType[*office.PrivateError](err); ok {
		v.Trouble = &frame.Trouble{Text: v.Say("desk.kept.repeated"), Items: []words.Phrase{words.Own(private.Error(), "en")}}
	} else if trouble := v.tableTrouble(err); trouble != nil {
		v.Trouble = trouble
	} else if inList, ok := errors.AsType[*update.InListError](err); ok {
		v.Trouble = &frame.Trouble{Text: v.Say("ticks.in_list", "line", v.lineOf(inList.Line, ""))}
	} else if errors.Is(err, office.ErrNotFinal) || errors.Is(err, office.ErrNotSaved) {
		v.Trouble = v.TroubleOf("order.unfinished", err)
	} else if errors.Is(err, errUnanswered) {
		v.Trouble = &frame.Trouble{Text: v.Say("desk.columns.open")}
	} else if errors.Is(err, office.ErrAssumed) {
		v.Trouble = &frame.Trouble{Text: v.Say("rows.refused")}
	} else if err != nil && !s.Wrong && !errors.Is(err, client.ErrWaiting) {
		v.Trouble = v.unsent("desk.error.refused", err)
	}
	return d.folder().IsPublished(name)
}

// brokenRules lists the rules for which a draft was refused, each with the name of its record. The
// page has checked the draft before, so these are what only the node knows, or what has changed since.
func (v *visit) brokenRules(e *office.RulesError) *frame.Trouble {
	const most = 20
	t, city := &frame.Trouble{Text: v.Say("desk.error.refused")}, v.city(whileWriting)
	shown := e.Problems[:min(len(e.Problems), most)]
	for _, p := range shown {
		why := words.Own(strings.TrimSpace(p.Message+" "+p.Hint), "en")
		if id := "desk.rule." + p.Rule; v.Language != words.English() && v.Has(id) {
			why = v.Say("desk.wrong.rule", "rule", v.Say(id), "english", why)
		} else if p.Rule == office.SecretRule {
			why = v.Say("unsure.secret", "where", v.sayField(p.Field))
		} else if p.Rule == office.RepeatedRule || p.Rule == office.TooSoonRule {
			why = v.sayUncounted(city, p)
		} else if p.Rule == office.ErasedRule || p.Rule == office.LeftOutRule || p.Rule == office.HiddenRule {
			why = sayStopped(v, p)
		}
		t.Items = append(t.Items, v.Say("pages.pair", "name", city.Name(p.Draft.Body, v.Language), "value", why))
	}
	if more := len(e.Problems) - len(shown) + e.Omitted; more > 0 {
		t.Items = append(t.Items, v.Say("pages.more", "n", more))
	}
	return t
}

// checkReceipt returns an error unless the city's log has what a draft says. A receipt beside the draft may be another record's.
func (v *visit) checkReceipt(name string) error {
	f, err := v.open(name, atOnce)
	switch {
	case v.Offline() != nil:
		return fmt.Errorf("the draft has a receipt, but the city's records can't be read, so look under Published later: %w", v.Offline())
	case err != nil || slices.ContainsFunc(f.Batch.Signed(), f.isUnpublished):
		return fmt.Errorf("nothing was signed: the file %s%s is not this draft's receipt, so remove it", name, workspace.ExtReceipt)
	}
	return nil
}

func (f *file) isUnpublished(d *draft.Draft) bool {
	city := f.Batch.City()
	if d.Target == "" && d.Nickname() == "" { // Only its name can find such a record.
		return !slices.ContainsFunc(city.Records, func(r interview.Record) bool {
			return r.Stands() && r.Statement.Subject.Kind == d.Kind() && slices.Equal(f.Batch.Name(r.Body), f.Batch.Name(d.Body))
		})
	}
	r := city.Find(cmp.Or(d.Target, d.Nickname()))
	return r == nil || d.Operation == declaration.Amend || r.Stands() == (d.Operation == declaration.Withdraw)
}
