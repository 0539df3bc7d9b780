package client

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Record is what a source says about one thing.
type Record struct {
	// ID is the source's own id. It is published as the source_id of each record in Text that has none.
	ID string
	// Text is the whole record as cityproof publish reads a new one, in YAML or JSON. It may hold others.
	Text []byte
	// Reason is published with a change, and is in the record's language.
	Reason string
	// ErasuresChecked is the index of the last erasure notice after which a person has made sure
	// that the source no longer has the erased text. The log lacks that text, so Put can't tell.
	ErasuresChecked uint64
}

// Result is the newest revision of a record after Put. Witnesses may not have signed it yet.
type Result struct {
	Subject  string
	Revision uint32
	Index    uint64
	Changed  bool // false if the log said the same already
}

// Publisher signs with one officer's key.
type Publisher struct {
	log    *Log
	office *office.Office
	folder office.Folder
	live   *audit.Live
	news   backlog

	newest   map[declaration.Subject]*client.Record
	ids      map[sourceID][]declaration.Subject // the records that have had each id
	subjects map[proof.Hash]declaration.Subject // by leaf
	erasures map[declaration.Subject]uint64     // the index of the last notice
}

type sourceID struct {
	kind declaration.Kind
	id   string
}

func idOf(d *draft.Draft) sourceID { return sourceID{d.Kind(), d.Body.GetSourceId()} }

// Publisher connects to the node. key is the content of an officer's key file, and passphrase is
// empty for a plain one. dir has cityproof.yaml and the attachments. It gets the secrets of withheld
// values, and the folder put.receipts. Close the publisher after use.
func (l *Log) Publisher(ctx context.Context, dir string, key []byte, passphrase string) (*Publisher, error) {
	folder := office.Folder(dir)
	o := &office.Office{Now: time.Now, Rand: rand.Reader, SkipsStopList: true, Web: func() (*client.Web, error) { return l.nodes.Web(l.opts.Node) }}
	settings, err := folder.ReadFile(shorthand.WorkspaceFile)
	if err == nil {
		o.Workspace, err = shorthand.ParseWorkspace(settings)
	}
	if err == nil {
		o.Key, err = signingkey.Decode(key, passphrase)
	}
	if err == nil {
		err = cmp.Or(os.MkdirAll(folder.Path(receipts), 0o750), l.updateKeys(ctx))
	}
	if err == nil {
		o.Node, err = client.Dial(ctx, client.Options{Node: l.opts.Node, City: o.Workspace.City, Trust: l.trust, TLS: l.opts.TLS})
	}
	if err != nil {
		return nil, explain(err)
	}
	return &Publisher{
		log: l, office: o, folder: folder, live: audit.NewLive(),
		newest: map[declaration.Subject]*client.Record{}, ids: map[sourceID][]declaration.Subject{},
		subjects: map[proof.Hash]declaration.Subject{}, erasures: map[declaration.Subject]uint64{},
	}, nil
}

const receipts = "put.receipts"

// AllowSecrets lets Put publish links that hold a password or an access token, which it otherwise refuses.
func (p *Publisher) AllowSecrets(allow bool) { p.office.AllowSecrets = allow }

// Close ends the publisher's connection.
func (p *Publisher) Close() { p.office.Node.Close() }

// Put makes the log say what r says, and returns a result for each record of its text. It finds a
// record by its kind and source_id, and then publishes it, replaces all that it says, or appends
// nothing. It is safe to repeat after any error. The first call reads the whole log.
func (p *Publisher) Put(ctx context.Context, r Record) (results []Result, err error) {
	defer func() { err = explain(err) }()
	drafts, err := shorthand.Parse(r.ID, r.Text, p.office.Workspace, p.folder)
	if err != nil {
		return nil, err
	}
	for i, d := range drafts {
		d.Body.SourceId = cmp.Or(d.Body.SourceId, &r.ID)
		if r.ID == "" || d.Operation != declaration.Publish || slices.ContainsFunc(drafts[:i], func(o *draft.Draft) bool { return idOf(o) == idOf(d) }) {
			return nil, fmt.Errorf("putting %q: give an ID and whole records; a second one of a kind needs a source_id of its own", r.ID)
		}
	}
	source := &office.Source{File: r.ID, Name: p.folder.Path(receipts + "/" + nameOf(r.ID)), Folder: p.folder}
	if _, err := p.office.Abandon(ctx, source.PendingFile()); err != nil {
		return nil, err
	}
	if err := p.refresh(ctx); err != nil {
		return nil, err
	}
	for _, d := range drafts {
		if changed, err := p.compare(ctx, d, r); err != nil {
			return nil, fmt.Errorf("putting %q: %w", r.ID, err)
		} else if changed {
			source.Drafts = append(source.Drafts, d)
		}
	}
	if err = p.office.Supersede(ctx, source); err == nil && len(source.Drafts) > 0 {
		err = p.refresh(ctx)
	}
	if err != nil {
		return nil, err
	}
	for _, d := range drafts {
		now, err := p.find(idOf(d))
		if now == nil || now.Hash == d.Base {
			return nil, cmp.Or(err, fmt.Errorf("the node has taken %q, but does not show it; try again", r.ID))
		}
		results = append(results, Result{now.Statement.Subject.String(), now.Statement.Revision, now.Index, slices.Contains(source.Drafts, d)})
	}
	return results, nil
}

// nameOf makes of any id a name that suits a file and a record.
func nameOf(id string) string { return fmt.Sprintf("id-%.12x", sha256.Sum256([]byte(id))) }

// compare reports whether a draft must be published, and makes it an amendment if its record exists.
func (p *Publisher) compare(ctx context.Context, d *draft.Draft, r Record) (bool, error) {
	current, err := p.find(idOf(d))
	if err != nil {
		return false, err
	}
	if current == nil { // The node gives a nickname out once, so two runs at a time can't both publish.
		d.Body.Nickname = cmp.Or(d.Body.Nickname, new(nameOf(d.Body.GetSourceId())))
	} else {
		d.Body.Nickname = cmp.Or(d.Body.Nickname, current.Body.Nickname)
		if changed, err := p.office.Revise(ctx, d, current, r.Reason, p.folder); !changed {
			return false, err
		}
	}
	var last uint64
	for subject, notice := range p.erasures { // The id is erased too, so any new record may be the erased one.
		if subject.Kind == d.Kind() && (current == nil || subject == current.Statement.Subject) {
			last = max(last, notice)
		}
	}
	if last > r.ErasuresChecked {
		return false, fmt.Errorf("%w: check the source against the erasures up to entry %d, and then set ErasuresChecked to %[2]d", ErrErased, last)
	}
	return true, nil
}

// find returns the newest revision of the record with an id, or nil.
func (p *Publisher) find(id sourceID) (found *client.Record, err error) {
	for _, subject := range p.ids[id] {
		switch r := p.newest[subject]; {
		case r.Body.GetSourceId() != id.id:
		case r.Statement.Operation == declaration.Withdraw:
			err = fmt.Errorf("%s: %w; reinstate it, or take it out of the source", subject, ErrWithdrawn)
		case found != nil:
			return nil, fmt.Errorf("%s and %s have the same source_id; withdraw or amend one", found.Statement.Subject, subject)
		default:
			found = r
		}
	}
	if found != nil {
		return found, nil
	}
	return nil, err
}

// refresh reads what the log has gained, final or not.
func (p *Publisher) refresh(ctx context.Context) error {
	_, note, err := p.office.Node.HeadNow(ctx)
	if err == nil {
		err = p.live.UpdateOwn(ctx, p.log.roster, p.log.trust, p.log.files, note, p.news.add)
	}
	if err = cmp.Or(err, p.news.err); err != nil {
		return err
	}
	return p.news.drain(ctx, p.log, p.log.files, func(r *client.Record) error {
		subject := r.Statement.Subject
		p.newest[subject], p.subjects[r.Hash] = r, subject
		if id := (sourceID{subject.Kind, r.Body.GetSourceId()}); id.id != "" && !slices.Contains(p.ids[id], subject) {
			p.ids[id] = append(p.ids[id], subject)
		}
		if r.ErasedBy != nil { // Its notice may be newer than the head.
			p.erasures[subject] = max(p.erasures[subject], r.ErasedBy.Index)
		} else if e := r.Statement.Erasure(r.Body); e != nil {
			erased := p.subjects[e.Leaf]
			p.erasures[erased] = max(p.erasures[erased], r.Index)
			if last := p.newest[erased]; last != nil && last.Hash == e.Leaf {
				last.Body = nil
			}
		}
		return nil
	})
}
