package office

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/robustio"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/textfile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// This file finds the receipts that a restored log lacks, and publishes their records again.

// ReceiptsIn returns a file, or the receipts in a folder and up to two levels below it.
func ReceiptsIn(path string) ([]string, error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return []string{path}, err
	}
	return slices.DeleteFunc(slices.Collect(filesIn(path)), func(file string) bool { return filepath.Ext(file) != workspace.ExtReceipt }), nil
}

// Newest returns the few receipts in a folder that were written last. A loss takes those first.
func Newest(dir string) []string {
	const few = 20
	files, _ := ReceiptsIn(dir) // Without the folder nothing is found.
	times := map[string]time.Time{}
	for _, file := range files {
		times[file] = modified(file)
	}
	slices.SortFunc(files, func(a, b string) int { return times[b].Compare(times[a]) })
	return files[:min(len(files), few)]
}

// filesIn leaves out hidden folders, and those that can't be read. It may be given a user's whole home.
func filesIn(dir string) iter.Seq[string] {
	return func(yield func(string) bool) {
		_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
			switch {
			case err != nil, d.IsDir() && name != "." && (d.Name()[0] == '.' || strings.Count(name, "/") > 1):
				return fs.SkipDir
			case d.Type().IsRegular() && !yield(filepath.Join(dir, name)):
				return fs.SkipAll
			}
			return nil
		})
	}
}

// ReadReceipt reads a receipt, and verifies nothing.
func ReadReceipt(file string) (*receipt.Receipt, error) {
	b, err := userfile.ReadText(file, receipt.MaxFile)
	if err != nil {
		return nil, err
	}
	return receipt.Read(textfile.Lines(b))
}

// Lost is a record that has a receipt, and is not in the log.
type Lost struct {
	File string
	*declaration.Signed
	Body *declarationv1.Body
	// Err says why Resend has not published it.
	Err error

	index uint64
}

// Endings that take a receipt out of the search: it is renamed if the officer gives it up, and gets a
// file beside it if the node knows its text as erased. Its draft must not look unpublished then.
const extGivenUp, extErased = ".lost", ".erased"

// FindLost holds receipts against a node's log, and returns those that it lacks, in their order. It
// leaves out a record that one of these receipts erases, or that was published anew.
func FindLost(ctx context.Context, node *client.Client, files []string) (lost []*Lost, err error) {
	if len(files) == 0 {
		return nil, nil
	}
	has, erased, seen := leavesOf(ctx, node), map[[sha256.Size]byte]bool{}, map[[sha256.Size]byte]bool{}
	for _, file := range files {
		r, err := ReadReceipt(file)
		if err != nil || exists(file+extErased) || has(r) {
			continue
		}
		l := &Lost{File: file, index: r.Proof.Index}
		if l.Signed, err = declaration.ParseSigned(r.Statement); err != nil || !isOfLog(l.Statement, node.Known()) || seen[l.Statement.BodySHA256] {
			continue
		}
		if l.Body, _, err = l.Statement.ReadBody(r.Body); err != nil || sha256.Sum256(r.Body) != l.Statement.BodySHA256 {
			continue
		}
		if e := l.Statement.Erasure(l.Body); e != nil {
			erased[e.Body] = true
		}
		lost, seen[l.Statement.BodySHA256] = append(lost, l), true
	}
	lost = slices.DeleteFunc(lost, func(l *Lost) (isSettled bool) {
		if err == nil {
			isSettled, err = l.isSettled(ctx, node)
		}
		return isSettled || erased[l.Statement.BodySHA256]
	})
	slices.SortFunc(lost, func(a, b *Lost) int {
		if a.Statement.Log == b.Statement.Log {
			return cmp.Compare(a.index, b.index)
		}
		return a.Statement.DeclaredAt.Compare(b.Statement.DeclaredAt)
	})
	return lost, err
}

// isOfLog also takes a statement from before a lost admission, which only had the same address.
func isOfLog(s *declaration.Statement, log client.Info) bool {
	return s.City == log.City && (act.Host(s.Log) == act.Host(log.Origin) || (&receipt.Trust{Earlier: log.Earlier}).Continues(s.Log))
}

// leavesOf returns a quick test for receipts that stand where they say. It costs one request for 256
// entries. Whatever it does not find is asked for.
func leavesOf(ctx context.Context, node *client.Client) func(*receipt.Receipt) bool {
	var head checkpoint.Checkpoint
	log, err := node.Files()
	if err == nil {
		note, _ := log.Checkpoint(ctx)
		head, _ = checkpoint.Unverified(note)
	}
	tiles := map[uint64][]proof.Hash{}
	return func(r *receipt.Receipt) bool {
		id, ok := tile.At(0, r.Proof.Index/tile.FullWidth, head.Size)
		if ok && tiles[id.Index] == nil {
			tiles[id.Index], _ = log.Tile(ctx, 0, id.Index, id.Width)
		}
		return slices.Contains(tiles[id.Index], proof.LeafHash(r.Statement))
	}
}

// isSettled reports whether the log has the record at another place, or has no use for it.
func (l *Lost) isSettled(ctx context.Context, node *client.Client) (bool, error) {
	s := l.Statement
	rec, err := node.Link(ctx, s.Subject.String(), s.Revision)
	if !client.IsMissing(err) {
		return err == nil && rec.Statement.BodySHA256 == s.BodySHA256, err
	}
	if e := s.Erasure(l.Body); e != nil { // What it erases may be lost too.
		all, err := node.History(ctx, cmp.Or(l.Body.GetNotice().GetAbout()...), "")
		return client.IsMissing(err) || err == nil && !slices.ContainsFunc(all, func(r *client.Record) bool { return r.Hash == e.Leaf && r.ErasedBy == nil }), nil
	}
	if s.Revision == 1 && l.Body.GetNickname() != "" {
		_, err := node.Newest(ctx, l.Body.GetNickname(), s.Subject.Kind)
		return err == nil, nil
	}
	stem, _, isAside := strings.Cut(l.File, ".entry-")
	if newer, err := ReadReceipt(stem + workspace.ExtReceipt); isAside && err == nil {
		body, _ := declaration.PeekBody(newer.Body)
		return declaration.Name(body) != nil && proto.Equal(declaration.Name(body), declaration.Name(l.Body)) && leavesOf(ctx, node)(newer), nil
	}
	return false, nil
}

// GiveUp renames the receipt, so that it is offered no more. Its draft counts as unpublished again.
func (l *Lost) GiveUp() error {
	return robustio.Rename(l.File, fmt.Sprint(l.File, ".", l.index, extGivenUp))
}

// Resend signs lost records again, with their numbers, texts and effective dates, and saves the new
// receipts under the old names. It goes on after one that fails, and sets its Err. Attached files are
// looked for in dir.
func (o *Office) Resend(ctx context.Context, dir string, lost []*Lost) (sent Receipts) {
	for len(lost) > 0 {
		n := 1 // Records that link to each other were signed in one breath, and must arrive together.
		for n < min(len(lost), 2*maxChunk) && lost[n].index == lost[n-1].index+1 && lost[n].Statement.DeclaredAt.Sub(lost[n-1].Statement.DeclaredAt) <= time.Second &&
			!slices.ContainsFunc(lost[:n], func(l *Lost) bool { return l.Statement.Subject == lost[n].Statement.Subject }) {
			n++
		}
		err := o.resend(ctx, dir, lost[:n], &sent)
		for _, l := range lost[:n] {
			if l.Err = err; err != nil && n > 1 && !errors.Is(err, client.ErrWaiting) {
				l.Err = o.resend(ctx, dir, []*Lost{l}, &sent)
			}
			if l.Err != nil && strings.Contains(l.Err.Error(), "this very body was erased") {
				l.Err = errors.Join(errors.New("a colleague has erased it, so delete its draft and its receipt"), writePublic(l.File+extErased, nil))
			}
		}
		lost = lost[n:]
	}
	return sent
}

func (o *Office) resend(ctx context.Context, dir string, batch []*Lost, sent *Receipts) error {
	var subs []draft.Submission
	for _, l := range batch {
		sub, err := o.signAgain(ctx, l)
		if err == nil {
			err = o.attachAgain(ctx, dir, l.Body)
		}
		if err != nil {
			return err
		}
		subs = append(subs, sub)
	}
	out, err := o.Node.Publish(ctx, subs)
	for i := 0; out != nil && i < len(out.Placed); i++ {
		b, unsaved := out.Placed[i].Receipt().Format()
		if unsaved = cmp.Or(unsaved, batch[i].GiveUp()); unsaved == nil {
			unsaved = writePublic(batch[i].File, b)
		}
		err, sent.Files = errors.Join(err, unsaved), append(sent.Files, batch[i].File)
	}
	return err
}

func (o *Office) signAgain(ctx context.Context, l *Lost) (none draft.Submission, err error) {
	s, log := l.Statement, o.Node.Known()
	if l.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) { // Anybody may have put a file into the folder.
		if i := slices.IndexFunc(log.Publishers, func(k ed25519.PublicKey) bool { return declaration.KeyIDOf(k) == id }); i >= 0 {
			return log.Publishers[i], true
		}
		return nil, false
	}) != nil {
		return none, errors.New("the key that signed it does not count now: have it added again, or publish the draft anew")
	}
	place := draft.Place{Log: log.Origin, City: log.City, Revision: 1}
	if newest, err := o.Node.Link(ctx, s.Subject.String(), 0); err == nil {
		place.Revision, place.Previous = newest.Statement.Revision+1, newest.Hash
	} else if !client.IsMissing(err) {
		return none, err
	}
	switch {
	case place.Revision > s.Revision:
		return none, fmt.Errorf("%s has another revision %d by now: publish the draft anew", s.Subject, s.Revision)
	case place.Revision < s.Revision:
		return none, fmt.Errorf("revision %d of %s must come first: a colleague may have its receipt. If it was erased, publish the record anew", place.Revision, s.Subject)
	}
	var nonce [16]byte
	copy(nonce[:], l.Body.GetNonce())
	d := &draft.Draft{Operation: s.Operation, EffectiveOn: s.EffectiveOn, Provenance: s.Provenance, Subject: s.Subject, Body: l.Body}
	return draft.Seal(d, place, nonce, o.Now(), o.Key.Signer())
}

// attachAgain uploads those of a body's files that lie in dir. The node says if it lacks another.
func (o *Office) attachAgain(ctx context.Context, dir string, body *declarationv1.Body) error {
	for _, a := range declaration.Attachments(declaration.Joined(body)) {
		for file := range filesIn(dir) {
			if info, err := os.Stat(file); err != nil || info.Size() != int64(a.GetSize()) {
				continue
			}
			data, _ := userfile.Read(file, declaration.MaxFile)
			if sum := sha256.Sum256(data); bytes.Equal(sum[:], a.GetSha256()) {
				if err := o.uploadFile(ctx, data); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
