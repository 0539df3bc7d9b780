package office_test

import (
	"archive/zip"
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// cardTown is a town with two officers, whose tray a test may change.
type cardTown struct {
	*towntest.Town
	t    *testing.T
	tray cardfile.Dir
}

func newCardTown(t *testing.T) *cardTown {
	t.Helper()
	t.Parallel()
	town := &cardTown{t: t}
	town.Town = towntest.Start(t, towntest.TwoSignatures(t), func(cfg *config.Config, _ *node.Options) {
		town.tray = cardfile.InTray(cfg.Members[0].Tray, towntest.City)
	})
	return town
}

func (town *cardTown) newFolder(key ed25519.PrivateKey) *clerk {
	c := &clerk{town.Office(town.t, key), town.t, town.Town, town.t.TempDir()}
	c.Home = office.Folder(c.dir)
	return c
}

func camerasID() card.ID { return card.IDOf(towntest.City, "cameras") }

func (town *cardTown) readFile() []byte {
	file, err := os.ReadFile(town.tray.File(camerasID()))
	must(town.t, err)
	return file
}

func (town *cardTown) writeFile(file []byte) {
	must(town.t, os.WriteFile(town.tray.File(camerasID()), file, 0o600))
}

// saveCameras reads the card of the table "cameras", and saves it with another content.
func (c *clerk) saveCameras(content string) {
	c.t.Helper()
	cards, err := c.Cards(c.t.Context())
	must(c.t, err)

	cameras := &card.Card{Table: "cameras"}
	if len(cards) > 0 {
		cameras = cards[0]
	}
	cameras.Content = []byte(content)
	must(c.t, c.SaveCard(c.t.Context(), cameras))
}

// wantCards fails unless the exchange gives these cards, and the folder's copies then say the same.
func (c *clerk) wantCards(want string) {
	c.t.Helper()
	locked := *c.Office
	locked.Key = nil
	locked.Web = nil

	for _, o := range []*office.Office{c.Office, &locked} {
		cards, err := o.Cards(c.t.Context())
		must(c.t, err)
		var got []string
		for _, one := range cards {
			got = append(got, fmt.Sprintf("%s %d %s vouched=%v", one.Table, one.Version, one.Content, one.IsVouched))
		}
		if strings.Join(got, ", ") != want {
			c.t.Fatalf("Cards() = %.200q with a key: %v, want %.200q", got, o.Key != nil, want)
		}
	}
}

// askThrough puts a host between the clerk and her node. relay may call the node, and returns the answer.
func (c *clerk) askThrough(relay func(ask func() []byte) []byte) {
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write(relay(func() []byte {
			body, _ := io.ReadAll(r.Body)
			req, _ := http.NewRequestWithContext(c.t.Context(), http.MethodPost, c.town.URL+"/api/v1/tray", bytes.NewReader(body))
			resp, err := http.DefaultClient.Do(req)
			if err != nil {
				return nil
			}
			defer resp.Body.Close()
			answer, _ := io.ReadAll(resp.Body)
			return answer
		}))
	}))
	c.t.Cleanup(host.Close)

	web, err := client.NewWeb(host.URL, client.HTTPOptions{})
	must(c.t, err)
	c.t.Cleanup(web.Close)
	c.Web = func() (*client.Web, error) { return web, nil }
}

func noise(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b)
	return string(b)
}

func TestCardsReachAColleagueAndLeaveNothingOfTheLastVersion(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	bob := town.newFolder(towntest.Colleague())
	ann.wantCards("")

	long := noise(card.ReadPageSize + 1)
	ann.saveCameras(long)
	bob.wantCards("cameras 1 " + long + " vouched=true")
	bob.saveCameras("short")
	must(t, bob.SaveCard(t.Context(), &card.Card{Table: "../a list", Content: []byte("x")}))
	ann.wantCards("../a list 1 x vouched=true, cameras 2 short vouched=true")

	for _, dir := range []cardfile.Dir{town.tray, ann.Home.CardCopies(towntest.City), bob.Home.CardCopies(towntest.City)} {
		files, err := os.ReadDir(dir.Path)
		must(t, err)
		for _, file := range files {
			info, err := file.Info()
			must(t, err)
			if len(files) != 2 || info.Size() > 1000 || info.Mode().Perm() != 0o600 && runtime.GOOS != "windows" {
				t.Errorf("%s has %d files, one with %d bytes and the mode %v", dir.Path, len(files), info.Size(), info.Mode())
			}
		}
	}

	var requests atomic.Int32
	ann.askThrough(func(ask func() []byte) []byte { requests.Add(1); return ask() })
	if _, err := ann.Cards(t.Context()); err != nil || requests.Load() != 1 {
		t.Errorf("Cards() without a change takes %d requests, %v; want 1", requests.Load(), err)
	}
}

func TestSaveCardRefusesAnotherVersion(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")
	town.newFolder(towntest.Colleague()).saveCameras("two")

	for _, c := range []*clerk{ann, town.newFolder(towntest.Officer())} {
		for _, version := range []uint64{0, 1, 3} {
			stale := &card.Card{Table: "cameras", Version: version}
			err := c.SaveCard(t.Context(), stale)
			wantFault(t, err, office.Refusal, "changed")
			if !errors.Is(err, office.ErrCardChanged) || stale.Version != version || stale.IsVouched {
				t.Errorf("SaveCard() of version %d = %v, and leaves %+v", version, err, stale)
			}
		}
	}

	must(t, town.newFolder(towntest.Officer()).SaveCard(t.Context(), &card.Card{Table: "cameras", Version: 2, Content: []byte("three")}))
	ann.wantCards("cameras 3 three vouched=true")
}

func TestFolderMendsTheTray(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")
	older := town.readFile()
	ann.saveCameras("two")
	whole := town.readFile()
	ownCopy := ann.Home.CardCopies(towntest.City).File(camerasID())

	// Only a card that is cut short still shows that no later one is lost.
	cut := whole[:len(whole)-1]
	for _, file := range [][]byte{nil, {}, older, card.AsRestored(older), cut} {
		must(t, os.WriteFile(ownCopy, whole, 0o600))
		town.writeFile(file)
		if file == nil {
			must(t, os.RemoveAll(town.tray.Path))
		}
		want := fmt.Sprint("cameras 2 two vouched=", string(file) == string(cut))
		ann.wantCards(want)
		town.newFolder(towntest.Colleague()).wantCards(want)
	}

	must(t, os.WriteFile(ownCopy, []byte("damaged"), 0o600))
	if _, err := ann.Home.Cards(towntest.City); err == nil {
		t.Error("Folder.Cards() passes over a damaged copy")
	}
	ann.wantCards("cameras 2 two vouched=true")
}

func TestDamagedCardWithoutAWholeCopyIsAnError(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")
	town.writeFile([]byte("damaged"))

	bob := town.newFolder(towntest.Colleague())
	_, err := bob.Cards(t.Context())
	wantFault(t, err, office.Outage, "damaged")
	wantFault(t, bob.SaveCard(t.Context(), &card.Card{Table: "cameras"}), office.Outage, "damaged")

	must(t, os.RemoveAll(town.tray.Path))
	must(t, os.WriteFile(ann.Home.CardCopies(towntest.City).File(camerasID()), nil, 0o600))
	_, err = ann.Cards(t.Context())
	wantFault(t, err, office.Outage, "damaged")
}

func TestOlderCopyMendsADamagedCardWithoutVouchingForIt(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	bob := town.newFolder(towntest.Colleague())
	ann.saveCameras("one")
	bob.saveCameras("two")
	town.writeFile(append(town.readFile(), 0))

	ann.wantCards("cameras 1 one vouched=false")
	bob.wantCards("cameras 2 two vouched=false")
	ann.wantCards("cameras 2 two vouched=false")
}

func TestRestoredCardIsNotVouchedUntilItIsSaved(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")
	town.writeFile(card.AsRestored(town.readFile()))
	ann.wantCards("cameras 1 one vouched=false")

	must(t, os.RemoveAll(town.tray.Path)) // Putting it back does not vouch for it.
	ann.wantCards("cameras 1 one vouched=false")
	bob := town.newFolder(towntest.Colleague())
	bob.wantCards("cameras 1 one vouched=false")

	bob.saveCameras("two")
	ann.wantCards("cameras 2 two vouched=true")
}

func TestWritesOnBothSidesOfARestoreAreContested(t *testing.T) {
	for _, writes := range []struct{ lost, since int }{{1, 1}, {1, 3}, {3, 1}} {
		t.Run(fmt.Sprint(writes), func(t *testing.T) {
			town := newCardTown(t)
			ann := town.newFolder(towntest.Officer())
			bob := town.newFolder(towntest.Colleague())
			ann.saveCameras("first")
			backup := town.readFile()
			for range writes.lost {
				ann.saveCameras("lost")
			}
			town.writeFile(card.AsRestored(backup))
			for range writes.since {
				bob.saveCameras("since")
			}

			if err := ann.SaveCard(t.Context(), &card.Card{Table: "cameras", Version: uint64(1 + writes.lost)}); !errors.Is(err, office.ErrCardChanged) {
				t.Errorf("SaveCard() on top of a lost write = %v", err)
			}
			ann.wantCards(fmt.Sprintf("cameras %d since vouched=false", 1+writes.since))
			bob.wantCards(fmt.Sprintf("cameras %d since vouched=true", 1+writes.since))

			bob.saveCameras("unaware")
			ann.wantCards(fmt.Sprintf("cameras %d unaware vouched=false", 2+writes.since))
			ann.saveCameras("seen")
			ann.wantCards(fmt.Sprintf("cameras %d seen vouched=true", 3+writes.since))
		})
	}
}

func TestCutOffUploadLeavesTheLastCard(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")

	var requests atomic.Int32
	ann.askThrough(func(ask func() []byte) []byte {
		if requests.Add(1) == 3 {
			return nil
		}
		return ask()
	})
	next := &card.Card{Table: "cameras", Version: 1, Content: []byte(noise(3 * card.WritePageSize))}
	wantFault(t, ann.SaveCard(t.Context(), next), office.Outage, "tray")
	ann.wantCards("cameras 1 one vouched=true")

	must(t, ann.SaveCard(t.Context(), next))
	town.newFolder(towntest.Colleague()).wantCards("cameras 2 " + string(next.Content) + " vouched=true")
}

func TestHostCantWidenACard(t *testing.T) {
	town := newCardTown(t)
	_, hostKey, err := ed25519.GenerateKey(nil)
	must(t, err)
	seal := func(city, table string, key ed25519.PrivateKey) *card.Sealed {
		sealed, err := card.Seal(city, table, []byte("yes"), nil, card.WriteID{}, key)
		must(t, err)
		return sealed
	}
	serving := func(digest string, raw []byte) *clerk {
		page, _ := json.Marshal(card.Page{
			Cards:    []card.Listed{{ID: camerasID(), Version: 1, Digest: digest, Size: len(raw)}},
			Officers: []ed25519.PublicKey{hostKey.Public().(ed25519.PublicKey), towntest.Officer().Public().(ed25519.PublicKey)},
			Data:     raw,
		})
		answer, _ := json.Marshal(ticket.TrayPage{Cards: page})
		c := town.newFolder(towntest.Officer())
		c.askThrough(func(func() []byte) []byte { return answer })
		return c
	}

	genuine := seal(towntest.City, "cameras", towntest.Officer())
	serving(genuine.Digest(), genuine.Bytes()).wantCards("cameras 1 yes vouched=true")
	own := seal(towntest.City, "cameras", hostKey)
	serving(own.Digest(), own.Bytes()).wantCards("cameras 1 yes vouched=false")
	retired := seal(towntest.City, "cameras", towntest.Colleague()) // The trust file still has her key.
	serving(retired.Digest(), retired.Bytes()).wantCards("cameras 1 yes vouched=false")

	lamps := seal(towntest.City, "lamps", towntest.Officer())
	elsewhere := seal("nl-dorp", "cameras", towntest.Officer())
	for _, c := range []*clerk{
		serving(genuine.Digest(), bytes.Replace(genuine.Bytes(), []byte("size 3"), []byte("size 4"), 1)),
		serving(genuine.Digest(), append(bytes.Clone(genuine.Bytes()), 0)),
		serving(genuine.Digest(), own.Bytes()),
		serving(lamps.Digest(), lamps.Bytes()),
		serving(elsewhere.Digest(), elsewhere.Bytes()),
	} {
		_, err := c.Cards(t.Context())
		wantFault(t, err, office.Refusal, "is wrong")
		if copies, err := c.Home.Cards(towntest.City); copies != nil || err != nil {
			t.Errorf("the folder keeps %v, %v", copies, err)
		}
	}
}

func TestCardsNeedAnOfficerAndANodeThatKeepsThem(t *testing.T) {
	town := newCardTown(t)
	_, strangerKey, err := ed25519.GenerateKey(nil)
	must(t, err)
	_, err = town.newFolder(strangerKey).Cards(t.Context())
	wantFault(t, err, office.Outage, "only the city's officers")

	ann := town.newFolder(towntest.Officer())
	ann.askThrough(func(func() []byte) []byte { return []byte(`{"letters":null}`) })
	_, err = ann.Cards(t.Context())
	for _, err := range []error{err, ann.SaveCard(t.Context(), &card.Card{Table: "cameras"})} {
		wantFault(t, err, office.Outage, "too old")
		if !errors.Is(err, office.ErrNoCards) {
			t.Errorf("%v is not ErrNoCards", err)
		}
	}
}

func TestI8FullTrayTakesNoNewTable(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")
	for i := range card.MaxCards - 1 {
		sealed, err := card.Seal(towntest.City, fmt.Sprint(i), nil, nil, card.WriteID{}, towntest.Officer())
		must(t, err)
		must(t, os.WriteFile(town.tray.File(sealed.ID()), card.Stored{Sealed: sealed, Mark: card.Current}.Format(), 0o600))
	}

	wantFault(t, ann.SaveCard(t.Context(), &card.Card{Table: "lamps"}), office.Refusal, "at most")
	must(t, ann.SaveCard(t.Context(), &card.Card{Table: "cameras", Version: 1}))
}

func TestCardFromABackupIsNotSignedAnewUnseen(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	bob := town.newFolder(towntest.Colleague())
	bob.saveCameras("one")
	town.writeFile(card.AsRestored(town.readFile()))
	must(t, bob.SaveCard(t.Context(), &card.Card{Table: "lamps", Content: []byte("his")}))
	must(t, ann.SaveCard(t.Context(), &card.Card{Table: "signs", Content: []byte("hers")}))

	his := []ed25519.PublicKey{towntest.Colleague().Public().(ed25519.PublicKey)}
	must(t, ann.SignCardsAnew(t.Context(), his, func([]string) (bool, error) { return true, nil }))
	ann.wantCards("cameras 1 one vouched=false, lamps 2 his vouched=true, signs 1 hers vouched=true")
}

func TestCopyFromABackupOfAFolderRefillsATrayWithoutVouching(t *testing.T) {
	town := newCardTown(t)
	ann := town.newFolder(towntest.Officer())
	ann.saveCameras("one")

	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	_, _, err := ann.Home.Pack(archive, "")
	must(t, errors.Join(err, archive.Close()))
	unpacked := func() *clerk {
		files, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
		must(t, err)
		c := town.newFolder(towntest.Officer())
		must(t, os.CopyFS(c.dir, files))
		return c
	}

	unpacked().wantCards("cameras 1 one vouched=true")
	must(t, os.RemoveAll(town.tray.Path))
	unpacked().wantCards("cameras 1 one vouched=false")
}
