package observing

import (
	"cmp"
	"context"
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/observatory"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Run is one pass over the new versions of a source.
type Run struct {
	Source     observatory.Source
	Store      *observatory.Store // The caller saves it after the run, unless that was dry.
	Config     *observatory.Config
	ConfigFile string // is named if the observer's member record is refused
	Workspace  shorthand.Workspace
	Now        func() time.Time
	// Load returns the file of a version.
	Load func(observatory.Snapshot) ([]byte, error)
	// Publish must return nil only if all drafts are in the log. Without it the run is dry.
	Publish func(context.Context, *office.Source) error

	node      *client.Client
	published observatory.Published
	declares  bool // the log has systems or data uses of its own
}

// Step is what one version shows that the log does not.
type Step struct {
	At      time.Time
	Skipped error // why the version gave no reading; the fields below are then zero
	Reading *observatory.Reading
	Events  []observatory.Event
	Lost    []changes.Column
	IsStart bool // nothing was published before it, and later versions follow
}

// UnreadError says why the newest version could not be read or compared.
type UnreadError struct{ Err error }

func (e *UnreadError) Error() string { return e.Err.Error() }
func (e *UnreadError) Unwrap() error { return e.Err }

// Recall reads what the log has of the source. Only a dry run may leave it out, and then compares
// with an empty log.
func (r *Run) Recall(ctx context.Context, node *client.Client) error {
	r.node, r.published = node, observatory.Published{}
	r.Store.Attachment = func(sum [sha256.Size]byte) ([]byte, error) {
		files, err := node.Files()
		if err != nil {
			return nil, err
		}
		return files.Attachment(ctx, sum)
	}
	recall := func(rec *client.Record) error {
		st := rec.Statement
		r.declares = r.declares || st.Provenance != declaration.ImportedByOthers
		r.Store.Recall(r.published, r.Source, recordOf(rec), st.Provenance)
		return nil
	}
	return cmp.Or(node.List(ctx, declaration.Deployment, true, recall), node.List(ctx, declaration.DataUse, true, recall))
}

func recordOf(rec *client.Record) observatory.Record {
	return observatory.Record{Subject: rec.Statement.Subject.String(), Withdrawn: rec.Statement.Operation == declaration.Withdraw, Body: rec.Body}
}

// Replay compares and publishes the snapshots in order, and shows each before it is sent. It skips
// a broken one if a later one exists, and otherwise returns an [UnreadError].
func (r *Run) Replay(ctx context.Context, snapshots []observatory.Snapshot, show func(Step) error) error {
	if r.published == nil {
		r.published = observatory.Published{}
	}
	for i, snapshot := range snapshots {
		step, isLast := Step{At: snapshot.At}, i == len(snapshots)-1
		reading, events, err := r.compare(snapshot)
		switch {
		case err == nil:
			step.Reading, step.Events, step.Lost = reading, events, r.Store.Lost(r.published, reading)
			step.IsStart = len(r.published) == 0 && !isLast
		case isLast:
			return &UnreadError{err}
		default:
			step.Skipped = err
		}
		if err := show(step); err != nil {
			return err
		}
		if step.Skipped != nil {
			continue
		}
		if r.Publish != nil {
			if err := r.send(ctx, reading, events); err != nil {
				return err
			}
		}
		r.Store.Commit(r.published, reading, events)
		r.Store.Position = snapshot.At
	}
	return nil
}

// compare loads one version, keeps its raw file, and compares it with the log.
func (r *Run) compare(snapshot observatory.Snapshot) (*observatory.Reading, []observatory.Event, error) {
	data, err := r.Load(snapshot)
	if err == nil && r.Publish != nil {
		_, err = r.Store.Keep(data)
	}
	if err != nil {
		return nil, nil, err
	}
	reading, err := r.Source.Read(data, snapshot.At, r.Now())
	if err != nil {
		return nil, nil, err
	}
	events, err := r.Store.Compare(r.published, reading, r.Config.Alarm)
	return reading, events, err
}

// send publishes the drafts of a reading.
func (r *Run) send(ctx context.Context, reading *observatory.Reading, events []observatory.Event) error {
	s, store := r.Source, r.Store
	drafts, err := r.introduction(ctx)
	if err != nil {
		return err
	}
	for _, e := range events {
		if e.Draft != nil {
			drafts = append(drafts, e.Draft)
		}
	}
	notices := map[string]observatory.Record{} // by nickname
	err = r.node.List(ctx, declaration.Notice, true, func(rec *client.Record) error {
		if name := rec.Body.GetNickname(); name == s.HeldNickname() || name == s.ReadNickname() {
			notices[name] = recordOf(rec)
		}
		return nil
	})
	if err != nil {
		return err
	}
	if d := s.HeldNotice(store.Waiting(), notices[s.HeldNickname()]); d != nil {
		drafts = append(drafts, d)
	}
	if d := s.ReadNotice(&store.State, reading, events, notices[s.ReadNickname()]); d != nil {
		drafts = append(drafts, d)
	}
	if err := store.Save(r.Now()); err != nil || len(drafts) == 0 {
		return err
	}
	// Each attempt has its own folder. The log tells what an earlier attempt published, so its
	// pending file must not be sent again.
	receipts := filepath.Join(store.Dir, "receipts")
	if err := os.MkdirAll(receipts, 0o700); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(receipts, reading.At.Format(time.DateOnly)+"-")
	if err != nil {
		return err
	}
	for _, f := range reading.FilesOf(drafts) {
		if err := durable.WriteFile(filepath.Join(dir, f.Name), f.Content, 0o644); err != nil {
			return err
		}
	}
	source := &office.Source{
		File: dir, Name: filepath.Join(dir, "row"), Folder: office.Folder(dir),
		Data: []byte(reading.SHA256), Drafts: drafts, Copies: true,
	}
	return r.Publish(ctx, source)
}

// introduction returns the observer's member record if the log has none. The pages take the
// observer's name and its address for objections from it. A city that copies a list gets none,
// because it would be shown as an observer from then on.
func (r *Run) introduction(ctx context.Context) ([]*draft.Draft, error) {
	if r.declares {
		return nil, nil
	}
	if next, err := r.node.NextNumber(ctx, declaration.Member); err != nil || next > 1 {
		return nil, err
	}
	id, who := r.node.Known().City, r.Config.Observer
	prefix, _, _ := strings.Cut(id, "-")
	language := cmp.Or(r.Workspace.Language, "en")
	names := &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new(language), Value: &who.Name}}}
	member := &declarationv1.Member{Id: &id, Kind: declarationv1.MemberKind_MEMBER_KIND_OBSERVER.Enum(),
		Names: names, Languages: []string{language}, Contact: &who.Contact,
		Country: new(cmp.Or(r.Workspace.Country, strings.ToUpper(prefix)))}
	body := &declarationv1.Body{Language: &language, Record: &declarationv1.Body_Member{Member: member}}
	return []*draft.Draft{{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: body, File: r.ConfigFile}}, nil
}
