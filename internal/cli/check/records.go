package check

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// records are one city's, as show, history and receipt read them. A *client.Client asks the city's node, and a
// copiedRecords reads an archive or the mirrors.
type records interface {
	Newest(ctx context.Context, subject string, kind declaration.Kind) (*client.Record, error)
	Revision(ctx context.Context, subject string, kind declaration.Kind, revision uint32) (*client.Record, error)
	History(ctx context.Context, subject string, kind declaration.Kind) ([]*client.Record, error)
	Withdrawn(ctx context.Context, kind declaration.Kind, each func(*client.Record) error) error
	Receipt(ctx context.Context, index uint64) (*client.Record, error)
	// Attachments returns a function that fetches an attachment, and checks its hash.
	Attachments(ctx context.Context) (declaration.Getter, error)
}

// reading makes a command of a function that shows the record with a name.
func (q *query) reading(a *app.App, show func(context.Context, records, string, declaration.Kind) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		return q.withRecords(cmd.Context(), a, func(c records, kind declaration.Kind) error { return show(cmd.Context(), c, args[0], kind) })
	}
}

// withRecords calls f with the records that the flags name, and with --kind.
func (q *query) withRecords(ctx context.Context, a *app.App, f func(records, declaration.Kind) error) error {
	kind, err := readKind(q.kind)
	if err != nil {
		return err
	}
	fromCopies := func(c *copiedRecords) error { return f(c, kind) }
	if isFolder(q.Node) {
		a.NoEffect("grpc", "--node names a folder")
		own, _ := a.OwnCity(ctx) // Without one, the address must name the city.
		return q.withCopies(ctx, a, cmp.Or(a.Expected(), own), fromCopies)
	}
	c, _, err := dialToRead(ctx, a, q)
	if err != nil {
		return q.withMirrors(ctx, a, err, fromCopies)
	}
	defer c.Close()
	return f(c, kind)
}

// withMirrors calls f with the mirrors' copy of a log whose own node could not be dialled. It returns
// that failure instead if the node did answer, if the user has asked for that very node, or if there are no mirrors.
func (q *query) withMirrors(ctx context.Context, a *app.App, failure error, f func(*copiedRecords) error) error {
	fault, _ := connect.Explain(failure)
	isDown := client.IsDown(failure) && fault == office.Outage && ctx.Err() == nil
	if !isDown || q.Node != "" || q.GRPC != "" || !a.Profile().UsesAlliance(q.Root, q.Trust) {
		return failure
	}
	city := a.Expected()
	if city == "" {
		city, _ = a.OwnCity(ctx) // If only the node knows it, the first failure says most.
	}
	if city == "" {
		return failure
	}
	a.Note("%s", a.Fit(fmt.Sprintf("note: the node of %s does not answer, so this comes from the mirrors. They lack what it published after its last witnessed head.", city)))
	return q.withCopies(ctx, a, city, f)
}

// withCopies calls f with a city's records in the folder of --node, or else in any copy of its log. city may be
// empty if there is only one.
func (q *query) withCopies(ctx context.Context, a *app.App, city string, f func(*copiedRecords) error) error {
	d := &dossier{Register: app.RegisterIn(q.Connection), city: city}
	d.Narrow(d.city, local.Records)
	d.SkipIdle = true
	return d.UseLogs(ctx, a, func(x *index.Index, found *local.Logs) error {
		if d.city == "" && len(found.All) != 1 {
			return app.Usage(errors.New("which city?"), "name the record with its city, like nl-kanaalstad/dep/17")
		}
		d.city = cmp.Or(d.city, found.All[0].City)
		if err := d.open(ctx, a, x, found); err != nil {
			return err
		}
		return x.Read(ctx, "", func(v *index.View) error { return f(&copiedRecords{dossier: d, view: v}) })
	})
}

// copiedRecords takes a city's records from the reader's index, which has verified each of them.
type copiedRecords struct {
	*dossier
	view *index.View
}

func (c *copiedRecords) Attachments(ctx context.Context) (declaration.Getter, error) {
	return func(sum [sha256.Size]byte) ([]byte, error) { return c.copies.Attachment(ctx, sum) }, nil
}

func (c *copiedRecords) Receipt(ctx context.Context, entry uint64) (*client.Record, error) {
	var found *index.Record
	err := c.view.EachOf(ctx, c.city, func(r *index.Record) error {
		if r.Index == entry {
			found = r
		}
		return nil
	})
	if found == nil || err != nil {
		return nil, cmp.Or(err, app.Unknown(fmt.Errorf("the copy of the log of %s has no record in entry %d", c.city, entry), "name the record instead, like dep/17"))
	}
	return c.Revision(ctx, found.Subject.String(), "", found.Revision)
}

func (c *copiedRecords) Newest(ctx context.Context, subject string, kind declaration.Kind) (*client.Record, error) {
	newest, err := c.find(ctx, subject, kind)
	if err != nil {
		return nil, err
	}
	return c.record(ctx, newest)
}

func (c *copiedRecords) Revision(ctx context.Context, subject string, kind declaration.Kind, revision uint32) (*client.Record, error) {
	r, err := c.find(ctx, subject, kind)
	if err != nil {
		return nil, err
	}
	if r, err = c.view.Revision(ctx, r.Key(), int(revision)); err != nil {
		return nil, fmt.Errorf("reading revision %d of %s: %w", revision, subject, err)
	}
	return c.record(ctx, r)
}

func (c *copiedRecords) History(ctx context.Context, subject string, kind declaration.Kind) (all []*client.Record, err error) {
	newest, err := c.find(ctx, subject, kind)
	for n := uint32(1); err == nil && n <= newest.Revision; n++ {
		if rec, err := c.Revision(ctx, newest.Subject.String(), "", n); err == nil {
			all = append(all, rec)
		} else if !errors.Is(err, index.ErrNotFound) { // A revision by an ended key does not count.
			return nil, err
		}
	}
	return all, err
}

func (c *copiedRecords) Withdrawn(ctx context.Context, kind declaration.Kind, each func(*client.Record) error) error {
	return c.eachWhere(ctx, kind, func(r *index.Record) bool { return r.Operation == declaration.Withdraw }, each)
}

// eachWhere calls each with the revisions that newestWhere finds.
func (c *copiedRecords) eachWhere(ctx context.Context, kind declaration.Kind, fits func(*index.Record) bool, each func(*client.Record) error) error {
	subjects, err := c.newestWhere(ctx, kind, fits)
	for _, subject := range subjects {
		rec, err := c.Newest(ctx, subject, "")
		if err == nil {
			err = each(rec)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// newestWhere returns the subjects of a kind, or of any, whose newest revision fits.
func (c *copiedRecords) newestWhere(ctx context.Context, kind declaration.Kind, fits func(*index.Record) bool) ([]string, error) {
	found := map[string]bool{}
	err := c.view.EachOf(ctx, c.city, func(r *index.Record) error {
		if delete(found, r.Subject.String()); cmp.Or(kind, r.Subject.Kind) == r.Subject.Kind && fits(r) {
			found[r.Subject.String()] = true
		}
		return nil
	})
	return slices.Sorted(maps.Keys(found)), err
}

// find returns the newest revision of a subject or a nickname.
func (c *copiedRecords) find(ctx context.Context, name string, kind declaration.Kind) (*index.Record, error) {
	if _, err := declaration.ParseSubject(name); err != nil {
		named, err := c.newestWhere(ctx, kind, func(r *index.Record) bool { return r.Body.GetNickname() == name })
		if err != nil || len(named) != 1 {
			return nil, cmp.Or(err, app.Unknown(fmt.Errorf("%d records of %s have the nickname %q", len(named), c.city, name), "name one by its number, like dep/17; cityproof search finds it"))
		}
		name = named[0]
	}
	c.view.Release()
	r, err := c.view.Record(ctx, c.city+"/"+name)
	if err != nil {
		return nil, app.Unknown(fmt.Errorf("reading %s of %s: %w", name, c.city, err), "cityproof search with the same --node lists the records")
	}
	return r, nil
}

func (c *copiedRecords) record(ctx context.Context, r *index.Record) (*client.Record, error) {
	envelope, err := c.view.Envelope(ctx, r)
	if err != nil {
		return nil, err
	}
	signed, err := declaration.ParseSigned(envelope)
	if err != nil {
		return nil, err
	}
	head := client.Head{Origin: c.head.Origin, Size: c.head.Size, Root: c.head.Root}
	out := &client.Record{Raw: r.Raw, Leaf: &client.Leaf{
		Index: r.Index, Hash: r.Leaf, Envelope: envelope, Statement: signed.Statement, Head: head, Checkpoint: c.log.Checkpoint, Trusted: true,
	}}
	switch {
	case r.Raw != nil:
		out.Body, out.Unexplained, err = signed.Statement.ReadBody(r.Raw)
	case r.ErasedLater:
		err = app.Unknown(fmt.Errorf("the text of %s is erased, by %s", r.Key(), r.ErasedBy), "the town published that notice after it left the pilot, so ask its own node")
	case r.ErasedBy.IsZero():
		err = app.Unknown(fmt.Errorf("the text of %s is not in this copy of the log", r.Key()), "it may just have been erased; try again later, or try another copy")
	default:
		out.ErasedBy, err = c.Revision(ctx, r.ErasedBy.String(), "", 1)
	}
	return out, err
}

// witnesses says who has signed the copy's head, and when.
func (c *copiedRecords) witnesses() string {
	if c.alliance == nil {
		return "not checked here: cityproof verify checks the folder's receipts"
	}
	f, err := (&client.Final{Checkpoint: c.log.Checkpoint, Authority: c.authority}).Verify(c.alliance)
	if err != nil {
		return "NOT CONFIRMED: " + term.Line(err.Error())
	}
	if c.alliance.IsPilot() {
		return root.PilotNotice
	}
	return strings.Join(f.Witnesses(), ", ") + " saw this very log at " + time.Unix(f.Time(), 0).UTC().Format(time.RFC3339)
}
