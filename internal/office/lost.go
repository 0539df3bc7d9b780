package office

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rogpeppe/go-internal/robustio"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// This file finds the receipts that a restored log lacks.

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
	// erasures counts the lost ones of its record. So many earlier revisions may never come back.
	erasures uint32
	// leaf is that of the revision which an order erases now. A colleague may have sent the text again.
	leaf [sha256.Size]byte
}

// Erases reports whether it is the order to erase a text that the log has again.
func (l *Lost) Erases() bool { return l.Statement.Erasure(l.Body) != nil }

// Name says which record it is. A notice has only its text.
func (l *Lost) Name(in *words.Language) words.Phrase {
	if l.Erases() {
		return in.Say("loss.erasure", "record", l.about())
	}
	if name := in.RecordName(l.Body); name.String() != "" {
		return name
	}
	return in.Own(l.Body.GetNotice().GetText())
}

// Endings that take a receipt out of the search: it is renamed if the officer gives it up, and gets a
// file beside it if the node knows its text as erased. Its draft must not look unpublished then.
const extGivenUp, extErased = ".lost", ".erased"

// CheckBack returns an error while a node waits for its log from the mirrors. It then looks empty, but has lost nothing.
func CheckBack(ctx context.Context, node *client.Client) error {
	log, _ := node.Files() // A client that has only gRPC can't tell.
	if log == nil || node.Known().ReadOnly == "" {
		return nil
	}
	if _, err := log.Checkpoint(ctx); err != nil {
		return Outage.Of(errors.New("the node does not have the city's log back yet"), "wait, and change nothing; its operator knows more")
	}
	return nil
}

// FindLost holds receipts against a node's log, and returns those that it lacks, in their order. It
// leaves out a record that one of these receipts erases, or that was published anew.
func FindLost(ctx context.Context, node *client.Client, files []string) (lost []*Lost, err error) {
	if len(files) == 0 {
		return nil, nil
	}
	if err := CheckBack(ctx, node); err != nil {
		return nil, err
	}
	has, erased, seen := leavesOf(ctx, node), map[[sha256.Size]byte]bool{}, map[[sha256.Size]byte]bool{}
	erasures := map[string]uint32{}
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
			erasures[l.about()]++
		}
		lost, seen[l.Statement.BodySHA256] = append(lost, l), true
	}
	lost = slices.DeleteFunc(lost, func(l *Lost) (isSettled bool) {
		if l.erasures = erasures[l.Statement.Subject.String()]; err == nil {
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

func (l *Lost) about() string {
	return strings.TrimPrefix(cmp.Or(l.Body.GetNotice().GetAbout()...), l.Statement.City+"/")
}

// checkNotErased refuses an unchanged file whose text was erased, if the log has lost both. Only the
// receipts beside it still know of that erasure.
func (o *Office) checkNotErased(ctx context.Context, s *Source) error {
	own, _ := ReadReceipt(s.ReceiptFile()) // Most sources have none.
	if own == nil || bytes.HasPrefix(own.Proof.Checkpoint, []byte(o.Node.Known().Origin+"\n")) || modified(s.File).After(modified(s.ReceiptFile())) {
		return nil
	}
	if kept, err := o.firstPublished(ctx, s); kept != nil || err != nil {
		return err
	}
	files, err := ReceiptsIn(filepath.Dir(s.Name))
	var texts, erased [][]byte
	for _, file := range files {
		if r, err := ReadReceipt(file); err == nil {
			body, _ := declaration.PeekBody(r.Body)
			sum := sha256.Sum256(r.Body)
			if e := body.GetNotice().GetErasure(); e != nil {
				erased = append(erased, e.GetBodySha256())
			} else if strings.HasPrefix(file, filepath.Clean(s.Name)+".") && !strings.Contains(file, ".entry-") {
				texts = append(texts, sum[:])
			}
		}
	}
	for _, sum := range erased {
		if slices.ContainsFunc(texts, func(text []byte) bool { return bytes.Equal(text, sum) }) {
			return misuse(fmt.Errorf("%s has a text that was erased before the log was restored", s.File),
				"nothing was sent; take that text out of the file, or delete the file. cityproof resend offers the other records and revisions")
		}
	}
	return err
}

// isOfLog also takes a statement from before a lost admission, which only had the same address.
func isOfLog(s *declaration.Statement, log client.Info) bool {
	return s.City == log.City && (act.Host(s.Log) == act.Host(log.Origin) || (&receipt.Trust{Earlier: log.Earlier}).Continues(s.Log))
}

// leavesOf returns a quick test for receipts that stand where they say. It costs one request for 256
// entries, and none for those that the client has read. Whatever it does not find is asked for.
func leavesOf(ctx context.Context, node *client.Client) func(*receipt.Receipt) bool {
	inTiles := sync.OnceValue(func() func(*receipt.Receipt) bool { return leavesInTiles(ctx, node) })
	return func(r *receipt.Receipt) bool { return node.HasRead(r.Statement) || inTiles()(r) }
}

func leavesInTiles(ctx context.Context, node *client.Client) func(*receipt.Receipt) bool {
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
		all, err := node.History(ctx, l.about(), "")
		if _, ok := errors.AsType[*client.NoBodyError](err); ok { // The restore has kept the text out, and readers need the notice.
			return false, nil
		}
		at := slices.IndexFunc(all, func(r *client.Record) bool { return r.Statement.BodySHA256 == e.Body && r.ErasedBy == nil })
		if at >= 0 {
			l.leaf = all[at].Hash
		}
		return client.IsMissing(err) || err == nil && at < 0, nil
	}
	if l.erasures > 0 { // It may have come back as an earlier revision, or have nothing left to withdraw.
		newest, err := node.Link(ctx, s.Subject.String(), 0)
		return err == nil && newest.Statement.BodySHA256 == s.BodySHA256 ||
			client.IsMissing(err) && s.Operation == declaration.Withdraw && s.Revision <= l.erasures+1, nil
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
// An erasure stays on offer until it is done.
func (l *Lost) GiveUp() error {
	if l.Erases() {
		return refusal(fmt.Errorf("the erasure of %s can't be given up, because its text may be public again", l.about()), "send it again")
	}
	return l.setAside()
}

func (l *Lost) setAside() error {
	return robustio.Rename(l.File, fmt.Sprint(l.File, ".", l.index, extGivenUp))
}
