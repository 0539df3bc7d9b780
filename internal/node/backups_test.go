package node

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	pb "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// runLone runs the lone node of a file until the test ends.
func runLone(t *testing.T, file string) *node {
	t.Helper()
	ctx, stop := context.WithCancel(context.Background())
	up, down := make(chan struct{}), make(chan error, 1)
	n := newNode(must(config.Load(file)), Options{
		Logger: slog.New(slog.DiscardHandler), Level: &slog.LevelVar{},
		Ready: func(Addresses) error { close(up); return nil },
	})
	go func() { down <- n.run(ctx, nil) }()

	select {
	case <-up:
	case err := <-down:
		t.Fatal(err)
	}
	t.Cleanup(func() {
		stop()
		if err := <-down; err != nil {
			t.Error(err)
		}
	})
	return n
}

// declare publishes a notice, and returns the hashes of its body and its entry.
func declare(t *testing.T, m *member, number uint32, notice *pb.Notice) (body [sha256.Size]byte, leaf proof.Hash) {
	t.Helper()
	notice.Text = &pb.LocalizedText{Texts: []*pb.Text{{Lang: new("en"), Value: new("A report.")}}}
	d := &draft.Draft{
		Operation: declaration.Publish, Subject: declaration.Subject{Kind: declaration.Notice, Number: number},
		Body: &pb.Body{Language: new("en"), Record: &pb.Body_Notice{Notice: notice}},
	}
	sealed := must(draft.Seal(d, draft.Place{Log: m.origin, City: busan, Revision: 1}, [16]byte{byte(number)}, time.Now(), alliancetest.Key("clerk")))
	if _, err := m.ledger.Publish(t.Context(), []ledger.Submission{{Envelope: sealed.Envelope, Body: sealed.Body}}); err != nil {
		t.Fatal(err)
	}
	return sha256.Sum256(sealed.Body), proof.LeafHash(sealed.Envelope)
}

func TestSaveBackupReturnsOnceTheFolderHasTheLogAsItIs(t *testing.T) {
	dir, saved := t.TempDir(), t.TempDir()
	made := must(admin.Init(admin.InitOptions{City: busan, URL: "https://busan.example", Dir: dir, HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{alliancetest.Public("clerk")}}))
	n := runLone(t, made.Config)
	if err := n.saveBackup(t.Context()); err != nil {
		t.Fatalf("without a folder, saveBackup = %v", err)
	}

	keep := func(string) (string, error) { return "", nil }
	if lacks, err := backup.SetUp(t.Context(), backup.Setup{Dir: dir, Folder: saved, HandOver: keep, Now: time.Now}); lacks != nil || err != nil {
		t.Fatal(lacks, err)
	}
	m := n.members.all.All()[0]
	text, leaf := declare(t, m, 1, &pb.Notice{Type: pb.NoticeType_NOTICE_TYPE_FORTHCOMING.Enum(), DueOn: new("2027-01-01")})
	isSaved := func() (has bool) {
		t.Helper()
		err := m.fromBackup(t.Context(), m.ledger.Published().Checkpoint, func(log *mirrorstore.Log) (err error) {
			has, err = log.HasBody(text)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return has
	}
	if err := n.saveBackup(t.Context()); err != nil || !isSaved() {
		t.Fatalf("saveBackup = %v, and the folder must then have the text", err)
	}

	nightlyCopy := must(os.Open(saved))
	for !must(durable.TryLock(nightlyCopy)) {
		time.Sleep(time.Millisecond)
	}
	declare(t, m, 2, &pb.Notice{
		Type: pb.NoticeType_NOTICE_TYPE_ERASURE.Enum(), About: []string{"not/1"},
		Erasure: &pb.Erasure{Leaf: leaf[:], BodySha256: text[:], Ground: pb.ErasureGround_ERASURE_GROUND_COURT_ORDER.Enum(), Authority: new("District court")},
	})
	impatient, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := n.saveBackup(impatient); !errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("while the folder is locked, saveBackup = %v", err)
	}
	time.AfterFunc(50*time.Millisecond, func() { _ = durable.CloseLocked(nightlyCopy) })
	if err := n.saveBackup(t.Context()); err != nil || isSaved() {
		t.Fatalf("saveBackup = %v, and the folder must then lack the text", err)
	}

	if err := os.Remove(filepath.Join(saved, "list")); err != nil {
		t.Fatal(err)
	}
	if err := n.saveBackup(t.Context()); err == nil {
		t.Error("saveBackup succeeds although the folder is no backup any more")
	}
	if standby := newNode(must(config.Load(made.Config)), Options{}); standby.saveBackup(t.Context()) == nil {
		t.Error("saveBackup succeeds on a node that has not opened its logs")
	}
}
