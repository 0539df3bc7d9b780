package office

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// Resend signs lost records again, with their numbers, texts and effective dates, and saves the new
// receipts under the old names. It goes on after one that fails, and sets its Err. Attached files are
// looked for in dir. A record with erased words gets an *ErasedError.
func (o *Office) Resend(ctx context.Context, dir string, lost []*Lost) (sent Receipts) {
	list := o.exchange(ctx, cmp.Or(o.Home, Folder(dir)), nil)
	for len(lost) > 0 {
		n := 1 // Records that link to each other were signed in one breath, and must arrive together.
		for n < min(len(lost), 2*maxChunk) && lost[n].index == lost[n-1].index+1 && lost[n].Statement.DeclaredAt.Sub(lost[n-1].Statement.DeclaredAt) <= time.Second &&
			!slices.ContainsFunc(lost[:n], func(l *Lost) bool { return l.Statement.Subject == lost[n].Statement.Subject }) {
			n++
		}
		err := o.resend(ctx, dir, list, lost[:n], &sent)
		for _, l := range lost[:n] {
			if l.Err = err; err != nil && n > 1 && !errors.Is(err, client.ErrWaiting) {
				l.Err = o.resend(ctx, dir, list, []*Lost{l}, &sent)
			}
			if l.Err != nil && strings.Contains(l.Err.Error(), "this very body was erased") {
				l.Err = errors.Join(errors.New("a colleague has erased it, so delete its draft and its receipt"), writePublic(l.File+extErased, nil))
			}
		}
		lost = lost[n:]
	}
	return sent
}

func (o *Office) resend(ctx context.Context, dir string, list *StopList, batch []*Lost, sent *Receipts) error {
	check := func() error { return o.checkLost(ctx, dir, list, batch) }
	if err := check(); err != nil {
		return err
	}
	var subs []draft.Submission
	for _, l := range batch {
		o.aimOrder(ctx, dir, l)
		sub, err := o.signAgain(ctx, l)
		if err == nil {
			err = o.attachAgain(ctx, dir, l.Body)
		}
		if err != nil {
			return err
		}
		subs = append(subs, sub)
	}
	out, err := o.publishChecked(ctx, subs, list, check)
	for i := 0; out != nil && i < len(out.Placed); i++ {
		b, unsaved := out.Placed[i].Receipt().Format()
		if unsaved == nil {
			unsaved = batch[i].setAside()
		}
		if unsaved == nil {
			unsaved = writePublic(batch[i].File, b)
		}
		err, sent.Files = errors.Join(err, unsaved), append(sent.Files, batch[i].File)
	}
	return err
}

// aimOrder lets a lost order erase the revision that has its text now, and tells the stop list of that notice.
func (o *Office) aimOrder(ctx context.Context, dir string, l *Lost) {
	order := l.Body.GetNotice().GetErasure()
	if !l.Erases() || l.leaf == [sha256.Size]byte{} || bytes.Equal(order.GetLeaf(), l.leaf[:]) {
		return
	}
	order.Leaf = l.leaf[:]
	if n, ok := stoplist.NoticeOf(l.Body, o.Now()); ok {
		o.exchange(ctx, cmp.Or(o.Home, Folder(dir)), []stoplist.Entry{n.Entry(o.Node.Known().City)})
	}
}

// checkLost refuses words that were erased after the records were first signed.
func (o *Office) checkLost(ctx context.Context, dir string, list *StopList, batch []*Lost) error {
	var entries []changes.Entry
	var attached []*declarationv1.Attachment
	for _, l := range batch {
		entries = append(entries, changes.Entry{Statement: l.Statement, Body: l.Body})
		attached = append(attached, declaration.Attachments(declaration.Joined(l.Body))...)
	}
	files := func(sum [sha256.Size]byte) ([]byte, error) {
		i := slices.IndexFunc(attached, func(a *declarationv1.Attachment) bool { return bytes.Equal(a.GetSha256(), sum[:]) })
		if i >= 0 {
			if data := o.findAttachment(dir, attached[i]); data != nil {
				return data, nil
			}
		}
		return nil, os.ErrNotExist
	}
	return o.checkSigned(ctx, list, files, entries...)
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
	case place.Revision+l.erasures < s.Revision:
		return none, fmt.Errorf("revision %d of %s must come first: a colleague may have its receipt, or that of its erasure", place.Revision, s.Subject)
	}
	var nonce [16]byte
	copy(nonce[:], l.Body.GetNonce())
	d := &draft.Draft{Operation: s.Operation, EffectiveOn: s.EffectiveOn, Provenance: s.Provenance, Subject: s.Subject, Body: l.Body}
	if place.Revision == 1 && s.Operation != declaration.Withdraw {
		d.Operation = declaration.Publish
	}
	return draft.Seal(d, place, nonce, o.Now(), o.Key.Signer())
}

// attachAgain uploads those of a body's files that dir has. The node says if it lacks another.
func (o *Office) attachAgain(ctx context.Context, dir string, body *declarationv1.Body) error {
	for _, a := range declaration.Attachments(declaration.Joined(body)) {
		data := o.findAttachment(dir, a)
		if data == nil {
			continue
		}
		if err := o.uploadFile(ctx, data); err != nil {
			return err
		}
	}
	return nil
}

// findAttachment looks among the files in dir, and then among those that its drafts make, such as a
// long list of places. It returns nil if none has the hash.
func (o *Office) findAttachment(dir string, a *declarationv1.Attachment) []byte {
	if a.Sha256 == nil {
		return nil
	}
	for file := range filesIn(dir) {
		if info, err := os.Stat(file); err != nil || info.Size() != int64(a.GetSize()) {
			continue
		}
		data, _ := userfile.Read(file, declaration.MaxFile)
		if sum := sha256.Sum256(data); bytes.Equal(sum[:], a.GetSha256()) {
			return data
		}
	}
	for file := range filesIn(dir) {
		for _, made := range o.filesMadeBy(file) {
			if made.Content != nil && bytes.Equal(made.SHA256[:], a.GetSha256()) {
				return made.Content
			}
		}
	}
	return nil
}

// filesMadeBy returns nothing for a file that is no valid draft.
func (o *Office) filesMadeBy(file string) (made []draft.File) {
	if !slices.Contains([]string{".yaml", ".yml", ".json", ".jsonl"}, strings.ToLower(filepath.Ext(file))) {
		return nil
	}
	sources, _ := Load([]string{file}, o.Workspace)
	for _, s := range sources {
		for _, d := range s.Drafts {
			made = append(made, d.Files...)
		}
	}
	return made
}
