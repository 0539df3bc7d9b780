package ledger_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"google.golang.org/protobuf/proto"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func erasure(about string, leaf proof.Hash, body [32]byte) *pb.Body {
	return &pb.Body{Language: proto.String("en"), Record: &pb.Body_Notice{Notice: &pb.Notice{
		Type: pb.NoticeType_NOTICE_TYPE_ERASURE.Enum(), About: []string{about}, Text: said("A court has ordered it."),
		Erasure: &pb.Erasure{Leaf: leaf[:], BodySha256: body[:], Ground: pb.ErasureGround_ERASURE_GROUND_COURT_ORDER.Enum(), Authority: proto.String("District court")},
	}}}
}

func TestT36ErasedBodyIsGoneAndItsNoticeStays(t *testing.T) {
	p := newPlace(t)
	l, closeAll := p.open()
	const canary = "the words that a court wants gone"
	sub := p.seal("not/1", owed(canary))
	mustPublish(t, l, sub)
	body := statement(t, sub).BodySHA256
	mustPublish(t, l, p.seal("not/2", erasure("not/1", leafOf(sub), body)))
	var erased *ledger.ErasedError
	if _, err := l.Body(body); !errors.As(err, &erased) || erased.Notice != 1 {
		t.Fatalf("Body: %v, want it erased by entry 1", err)
	}
	r, err := l.Receipt(t.Context(), 0)
	if err != nil || string(r.Envelope) != string(sub.Envelope) || r.Body != nil {
		t.Errorf("Receipt(0): %v; the statement must stay, without its body", err)
	}
	closeAll()
	if err := filepath.WalkDir(p.data, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		if bytes.Contains(b, []byte(canary)) {
			t.Errorf("%s still holds the erased words", filepath.Base(path))
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	l, _ = p.open()
	if _, err := l.Body(body); !errors.As(err, &erased) {
		t.Errorf("after a restart: %v, want it erased", err)
	}
}

func TestT36ErasureMustNameWhatItErases(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	sub := p.seal("not/1", owed("a report"))
	other, gone := p.seal("not/2", owed("another report")), p.seal("not/4", owed("what must go"))
	mustPublish(t, l, sub, other, gone)
	reason := p.seal("not/5", erasure("not/4", leafOf(gone), statement(t, gone).BodySHA256))
	mustPublish(t, l, reason)
	for name, notice := range map[string]*pb.Body{
		"no such leaf":      erasure("not/1", proof.Hash{7}, statement(t, sub).BodySHA256),
		"another's body":    erasure("not/1", leafOf(sub), statement(t, other).BodySHA256),
		"about another one": erasure("not/2", leafOf(sub), statement(t, sub).BodySHA256),
		"a reason":          erasure("not/5", leafOf(reason), statement(t, reason).BodySHA256),
	} {
		var refused *ledger.RefusedError
		if _, err := l.Publish(t.Context(), []ledger.Submission{p.seal("not/3", notice)}); !errors.As(err, &refused) {
			t.Errorf("%s: %v, want *RefusedError", name, err)
		}
	}
	if _, err := l.Body(statement(t, sub).BodySHA256); err != nil {
		t.Errorf("after refused notices the body is gone: %v", err)
	}
}

func TestErasedRecordCanBeFollowed(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	sub := p.seal("not/1", owed("a report"))
	mustPublish(t, l, sub)
	mustPublish(t, l, p.seal("not/2", erasure("not/1", leafOf(sub), statement(t, sub).BodySHA256)))
	mustPublish(t, l, p.seal("not/1", owed("a report without names"), next("AMEND", 2, leafOf(sub))))
}

func TestT36ErasedBodyIsNotStoredAgain(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	sub := p.seal("not/1", owed("a report"))
	mustPublish(t, l, sub)
	st := *statement(t, sub)
	mustPublish(t, l, p.seal("not/2", erasure("not/1", leafOf(sub), st.BodySHA256)))
	st.Subject.Number = 3
	e, err := declaration.Sign(declaration.PayloadType, st.Format(), p.officer.Signer())
	if err != nil {
		t.Fatal(err)
	}
	var malformed *ledger.MalformedError
	if _, err := l.Publish(t.Context(), []ledger.Submission{{Envelope: e.Format(), Body: sub.Body}}); !errors.As(err, &malformed) {
		t.Errorf("the erased body under another number: %v, want *MalformedError", err)
	}
	var erased *ledger.ErasedError
	if _, err := l.Body(st.BodySHA256); !errors.As(err, &erased) {
		t.Errorf("Body: %v, want it erased still", err)
	}
}

func TestT36NoTwoStatementsShareABody(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	var twins []ledger.Submission
	for n := range uint32(2) {
		d := &draft.Draft{Operation: declaration.Publish, Body: owed("a report"), Subject: declaration.Subject{Kind: declaration.Notice, Number: n + 1}}
		sub, err := draft.Seal(d, draft.Place{Log: origin, City: city, Revision: 1}, [16]byte{1}, p.now(), p.officer.Signer())
		if err != nil {
			t.Fatal(err)
		}
		twins = append(twins, ledger.Submission{Envelope: sub.Envelope, Body: sub.Body})
	}
	for _, where := range []string{"batch", "log"} {
		if _, err := l.Publish(t.Context(), twins); !errors.As(err, new(*ledger.MalformedError)) {
			t.Errorf("a twin in the %s: Publish = %v, want it refused", where, err)
		}
		mustPublish(t, l, twins[0])
	}
}

func TestT36VoidNoticeCancelsNoValidOne(t *testing.T) {
	p := newPlace(t)
	final := false
	p.obey = func(_ *declaration.Signed, index uint64) (now, never bool) { return final && index == 1, index == 2 }
	l, _ := p.open()
	sub := p.seal("not/1", owed("a report"))
	body := statement(t, sub).BodySHA256
	mustPublish(t, l, sub)
	for _, n := range []string{"not/2", "not/3"} {
		mustPublish(t, l, p.seal(n, erasure("not/1", leafOf(sub), body)))
	}
	final = true
	if err := l.FinishErasures(t.Context()); err != nil {
		t.Fatal(err)
	}
	var erased *ledger.ErasedError
	if _, err := l.Body(body); !errors.As(err, &erased) || erased.Notice != 1 {
		t.Errorf("Body: %v, want it erased by entry 1", err)
	}
}

func TestT36AttachmentGoesWithItsLastBody(t *testing.T) {
	p := newPlace(t)
	l, _ := p.open()
	file := []byte("the assessment")
	up := ledger.Upload{SHA256: sha256.Sum256(file), Size: uint32(len(file))}
	if err := l.StoreUpload(up, file); err != nil {
		t.Fatal(err)
	}
	attached := func(subject string) ledger.Submission {
		b := owed(subject)
		b.Attachments = []*pb.Attachment{{Sha256: up.SHA256[:], Size: &up.Size, Title: new("A report"), MediaType: new("text/plain")}}
		return p.seal(subject, b)
	}
	first, decoy := attached("not/1"), attached("not/2")
	mustPublish(t, l, first, decoy)
	mustPublish(t, l, p.seal("not/1", owed("without the file"), next("AMEND", 2, leafOf(first))))
	mustPublish(t, l, p.seal("not/3", erasure("not/2", leafOf(decoy), statement(t, decoy).BodySHA256)))
	if _, err := l.Attachment(up.SHA256); err != nil {
		t.Errorf("after a notice about a decoy: %v", err)
	}
	notice := erasure("not/1", leafOf(first), statement(t, first).BodySHA256)
	if _, err := l.Publish(t.Context(), []ledger.Submission{p.seal("not/2", notice, next("AMEND", 2, leafOf(decoy)))}); err == nil {
		t.Error("the door took an erasure in a second revision, which mirrors ignore")
	}
	notice.Reason = nil
	mustPublish(t, l, p.seal("not/4", notice))
	if _, err := l.Attachment(up.SHA256); !errors.As(err, new(*ledger.ErasedError)) {
		t.Errorf("after both bodies are erased: %v, want it erased", err)
	}
	if err := l.StoreUpload(up, file); err != nil {
		t.Fatal(err)
	}
	if _, err := l.Attachment(up.SHA256); err == nil {
		t.Error("an upload alone brought the file back")
	}
}
