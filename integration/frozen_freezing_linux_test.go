package integration_test

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/cityproof/cityproof/internal/testkit/postgres"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// frozenHost is where frozen nodes listen. Their addresses are signed into root.json and the
// registry, so they can't be free ports. No other test uses this address of the loopback network.
const frozenHost = "127.38.86.35"

// onFrozenHost waits until no other run of the tests uses frozenHost.
func onFrozenHost(t *testing.T, programs string) *alliance {
	const first = 18000
	until(t, frozenHost+" is free", func() bool {
		lock, err := net.Listen("tcp", fmt.Sprintf("%s:%d", frozenHost, first))
		if err == nil {
			t.Cleanup(func() { _ = lock.Close() })
		}
		return err == nil
	})
	a := onThisMachine(t, storySettings)
	a.programs = programs
	port := first
	a.house = func(m *member) {
		port += 2
		m.http, m.grpc = fmt.Sprintf("%s:%d", frozenHost, port), fmt.Sprintf("%s:%d", frozenHost, port+1)
		m.machine, m.url, m.client = here{}, "http://"+m.http, http.DefaultClient
	}
	return a
}

// frozenStores is expected.json: what the release itself answered before its files were frozen.
type frozenStores struct {
	At    time.Time             `json:"at"`
	Nodes map[string]frozenNode `json:"nodes"` // by folder
	// Drafts holds an answer in each unfinished draft of the desk, by the draft's name.
	Drafts map[string]string `json:"drafts"`
	// Invitations holds the state of each invitation of the hosted city, by its code.
	Invitations map[string]string `json:"invitations"`
	// Marks is the digest of the city's marks by the alliance's rule book, on the day of the freezing.
	Marks string `json:"marks"`
	// Dossiers are dossiers and saved proofs on the city's desk that the release called true.
	Dossiers []string `json:"dossiers"`
}

type frozenNode struct {
	URL string `json:"url"`
	// At is when the node stopped, if its clock was ahead of the others'.
	At time.Time `json:"at,omitzero"`
	// Files holds the SHA-256 of what never changes, by path.
	Files map[string]string `json:"files"`
	// Heads holds the size of each head that the node had signed or kept, by path.
	Heads map[string]uint64 `json:"heads"`
}

// freezeStores has a release's programs play the story, and keeps what they have stored.
func freezeStores(t *testing.T) {
	a := onFrozenHost(t, releaseToFreeze().programs)
	s := playStory(t, a)
	c, inStore := s.officer, a.all[2]
	want := frozenStores{Nodes: map[string]frozenNode{}, Drafts: s.draftAtTheDesk()}
	c.must(0, "cityproof dossier "+city+"/use/1 --out saved-proof.html")
	s.loseAnswer("answered", "open_data")
	inStore.declare(0, patience)
	observer, _ := playObserver(t, a)
	tables := playTables(t, a)
	hosted, invitations := playHost(t, s.secretariat)
	want.Nodes[hosted.id], want.Invitations = frozenNode{URL: hosted.url}, invitations
	pilot, served := playPilot(t, a)
	want.Nodes[pilot.id] = served
	restored := playRestored(t, a, want.Nodes)
	grown := playGrown(t, a, want.Nodes)
	scored := playScored(t, a, want.Nodes)
	held := playHeld(t, a)
	stopped, carded := playStopped(t, a), playCarded(t, a)
	saved, certified := playSaved(t, a), playCertified(t, a)
	for _, m := range []*member{saved, certified} {
		want.Nodes[m.id] = frozenNode{URL: m.url}
	}
	s.settle()
	for file, args := range frozenDossiers {
		c.must(0, "cityproof dossier "+args+" --out "+file)
		want.Dossiers = append(want.Dossiers, file)
	}
	want.Dossiers = append(want.Dossiers, s.saveProofInBrowser())
	c.must(0, "cityproof archive ../site --lang en") // A node that runs alone can't prove its log final.
	noError(t, os.RemoveAll(s.city.file("site/en")))
	want.Marks = regexp.MustCompile(`"marks_sha256": "(\w+)"`).FindStringSubmatch(c.must(0, "cityproof scores --json --node ../site --city "+city))[1]

	out := t.TempDir()
	keep := func(m *member, files ...string) {
		for _, file := range files {
			noError(t, os.MkdirAll(filepath.Dir(filepath.Join(out, m.id, file)), 0o755))
			copyAll(t, m.file(file), filepath.Join(out, m.id, file))
		}
	}
	var origins []string
	for _, m := range a.all {
		origins = append(origins, m.origin())
	}
	for _, m := range a.all[:3] {
		want.Nodes[m.id] = recordNode(t, m, origins)
	}
	for _, m := range []*member{observer, tables, held, stopped, carded} {
		want.Nodes[m.id] = recordNode(t, m, nil)
	}
	for _, m := range []*member{observer, tables, held, stopped, carded, s.city, s.secretariat, inStore} {
		m.stop()
	}
	settings := strings.ReplaceAll(string(read(t, observer.file("observe.yaml"))), observer.dir+"/", "")
	noError(t, os.WriteFile(observer.file("observe.yaml"), []byte(settings), 0o600))
	for _, m := range []*member{observer, tables, held, stopped, carded, hosted} {
		keep(m, ".")
	}
	keep(saved, "saved", "sheet.txt", hostedID, "dossier.html", "root.json")
	keep(certified, "saved", "sheet.txt", "certificate.pem")
	keep(pilot, "pilot", hostedID, "older", "monitor", "memory", "position.json", "dossier.html")
	keep(restored, "pilot", hostedID, "saved", "keys.tar", "dossier.html", "desks", "desks.zip", "link.txt", followerID)
	keep(grown, append([]string{"pilot", hostedID, "pilot.json", "crossing.json", "root.key", "admits-1.key", "admits-2.key"}, partnerIDs...)...)
	keep(scored, "pilot", hostedID, lateID, "invitations.csv", "scores.json")
	keep(s.secretariat, "node")
	keep(s.city, "node", "site", "officer.key", "officer-2.key", "second.ticket")
	keep(inStore, "node/keys", "node/node.yaml", "node/trust.json", "node/root.json", "officer.key")

	// This is signed after the city's node was frozen, so that node has never seen it.
	s.secretariat.start()
	s.city.start()
	s.loseAnswer("unsent", "dig_once")
	s.city.stop()
	s.secretariat.stop()
	keep(s.city, "desk")
	want.At = time.Now().UTC().Truncate(time.Second)

	noError(t, os.WriteFile(filepath.Join(out, inStore.id, "store.sql"), dumpStore(t, inStore), 0o600))
	writeStores(t, out, want)
}

// writeStores freezes the members' folders in out, with what the release has answered.
func writeStores(t *testing.T, out string, want frozenStores) {
	dropWhatIsOfThisMachine(t, out)
	if t.Failed() {
		t.FailNow()
	}
	text, err := json.MarshalIndent(want, "", "  ")
	noError(t, err)
	dir := newFrozenPart(t, "stores")
	noError(t, os.WriteFile(filepath.Join(dir, "expected.json"), append(text, '\n'), 0o644))
	noError(t, os.WriteFile(filepath.Join(dir, frozenArchive), pack(t, out), 0o644))
}

// frozenArchive holds the members' folders. Git would lose their empty directories, and the nodes
// store the same long signatures so often that zstd's large window saves more than three quarters.
const frozenArchive = "folders.tar.zst"

func pack(t *testing.T, dir string) []byte {
	var packed bytes.Buffer
	z, err := zstd.NewWriter(&packed, zstd.WithEncoderLevel(zstd.SpeedBestCompression))
	noError(t, err)
	archive := tar.NewWriter(z)
	noError(t, archive.AddFS(os.DirFS(dir)))
	noError(t, archive.Close())
	noError(t, z.Close())
	return packed.Bytes()
}

// unpack writes one folder of an archive into dir.
func unpack(t *testing.T, file, folder, dir string) {
	z, err := zstd.NewReader(bytes.NewReader(read(t, file)))
	noError(t, err)
	defer z.Close()
	for archive := tar.NewReader(z); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return
		}
		noError(t, err)
		if !strings.HasPrefix(header.Name, folder+"/") || !filepath.IsLocal(header.Name) {
			continue
		}
		path := filepath.Join(dir, header.Name) //nolint:gosec // The name is local.
		if header.Typeflag == tar.TypeDir {
			noError(t, os.MkdirAll(path, 0o700))
			continue
		}
		content, err := io.ReadAll(archive)
		noError(t, err)
		noError(t, os.WriteFile(path, content, 0o600))
		if strings.Contains(header.Name, "-tray/") { // The tray expires files by their times.
			noError(t, os.Chtimes(path, header.ModTime, header.ModTime))
		}
	}
}

// openDesk returns the address of a desk in the clerk's folder.
func (c *clerk) openDesk() (address string, stop func()) {
	cmd := c.command("cityproof desk")
	printed, err := cmd.StdoutPipe()
	noError(c.t, err)
	noError(c.t, cmd.Start())
	return deskAddress(c.t, printed), func() {
		noError(c.t, cmd.Process.Signal(os.Interrupt))
		noError(c.t, cmd.Wait())
	}
}

// draftAtTheDesk leaves two new records and a withdrawal unfinished.
func (s *story) draftAtTheDesk() map[string]string {
	t := s.officer.t
	desk, stop := s.officer.openDesk()
	defer stop()
	drafts := map[string]string{}
	answer := func(address, question, text string) {
		form := url.Values{}
		page := awaitPage(t, address, `(?s)^.*"was:`+question+`".*`)
		for _, shown := range regexp.MustCompile(`name="(was:[^"]+)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
			form.Set(shown[1], shown[2])
		}
		form.Set(question, text)
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(form.Encode()))
		noError(t, err)
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Header.Set("Origin", "http://"+req.Host)
		resp, err := http.DefaultClient.Do(req) // The desk saves a page even if answers are missing.
		noError(t, err)
		noError(t, resp.Body.Close())
		files, err := filepath.Glob(s.officer.file("*.yaml"))
		noError(t, err)
		for _, file := range files {
			if bytes.Contains(read(t, file), []byte(text)) {
				drafts[strings.TrimSuffix(filepath.Base(file), ".yaml")] = text
				return
			}
		}
		t.Fatalf("the desk has not saved %q: %s", text, resp.Status)
	}
	answer(desk+"/new/camera", "deployment.name", "Bridge cameras")
	answer(desk+"/new/promise", "commitment.text", "We publish every camera.")
	why, _ := send(t, desk+"/drafts/change-svc-1/withdraw", nil)
	answer(why, "body.reason", "The market has closed.")
	return drafts
}

// saveProofInBrowser presses "Save the proof" on the page of a changed record, and returns the
// name of that file on the city's desk.
func (s *story) saveProofInBrowser() string {
	const name = "from-the-browser.html"
	c := s.officer
	record := s.city.url + "/en/records/" + city + "/use/1"
	testenv.Browser(c.t)(c.t, "save.js", map[string]string{"ownHost": frozenHost, "record": record, "file": c.file(name)})
	c.must(0, "cityproof verify "+name)

	return name
}

// loseAnswer publishes a pledge and leaves NAME.pending, because a folder is in its receipt's way.
func (s *story) loseAnswer(name, target string) {
	c := s.officer
	c.write(name+".yaml", "pledge: adopt_policy\ntarget: "+target+"\ntext: This one is "+name+".\n"+
		"state: planned\ndue: $soon\nconsequence: none\n")
	noError(c.t, os.Mkdir(c.file(name+".receipt"), 0o700))
	out, errOut, _ := c.run("cityproof publish " + name + ".yaml --yes")
	if _, err := os.Stat(c.file(name + ".pending")); err != nil {
		c.t.Fatalf("%v\n%s%s", err, out, errOut)
	}
	noError(c.t, os.Remove(c.file(name+".receipt")))
}

// recordNode asks a node for all entries, bodies and heads that it has, of its log and of those origins.
// hosted are the paths of further logs.
func recordNode(t *testing.T, m *member, origins []string, hosted ...string) frozenNode {
	n := frozenNode{URL: m.url, Files: map[string]string{}, Heads: map[string]uint64{}}
	logs := append([]string{"/log", "/registry/log"}, hosted...)
	heads := []string{"/log/final"}
	for _, origin := range append([]string{registryLog}, origins...) {
		hash := sha256.Sum256([]byte(origin))
		heads = append(heads, fmt.Sprintf("/witness/%x/checkpoint", hash))
		if m.id != inStoreID { // A store holds no copies.
			logs = append(logs, fmt.Sprintf("/mirror/%x", hash))
		}
	}
	files := []string{"/root.json"}
	for _, log := range logs {
		heads = append(heads, log+"/checkpoint")
		if size := m.head(log + "/checkpoint").Size; size > 0 {
			for _, kind := range []string{"tile/0", "tile/entries", "bodies/bundle"} {
				files = append(files, fmt.Sprintf("%s/%s/000.p/%d", log, kind, size))
			}
			files = append(files, fmt.Sprintf("%s/attachments/%x", log, sha256.Sum256([]byte(storyReport))))
		}
	}
	if m.id != inStoreID {
		files = append(files, "/api/v1/evidence")
	}
	for _, path := range heads {
		if size := m.head(path).Size; size > 0 {
			n.Heads[path] = size
		}
	}
	for _, path := range files {
		if status, _, body := fetch(t, http.MethodGet, m.url+path); status == http.StatusOK {
			n.Files[path] = fmt.Sprintf("%x", sha256.Sum256(body))
		}
	}
	return n
}

// inStoreID is the member whose log is frozen as the rows of a store.
const inStoreID = "xx-town-02"

// dumpStore moves a stopped node into a store, and returns Trillian's rows and our tables as SQL.
func dumpStore(t *testing.T, m *member) []byte {
	e := startEngines(t, noStandby)
	m.configure(func(text string) string { return text + e.settings })
	m.must(0, cityproofNode, "move-store", "--to", "trillian", "--config", m.config())
	e.primary.Await("SELECT count(*) = 0 FROM unsequenced")
	e.signer.kill()
	var dump []byte
	for _, part := range [][]string{{"--data-only", "--exclude-table=cityproof_*"}, {"--table=cityproof_*"}} {
		args := append(part, "--column-inserts", "--no-owner", "--dbname", postgres.URL(e.primary))
		out, err := exec.Command("pg_dump", args...).Output()
		noError(t, err)
		dump = append(dump, out...)
	}
	// Comments, settings and psql's commands depend on the version of PostgreSQL.
	return regexp.MustCompile(`(?m)^((--|\\|SET |SELECT pg_catalog\.set_config).*)?\n`).ReplaceAll(dump, nil)
}

// dropWhatIsOfThisMachine also drops the index, which is large and may be built anew.
func dropWhatIsOfThisMachine(t *testing.T, dir string) {
	tempDir := regexp.MustCompile(regexp.QuoteMeta(filepath.Dir(filepath.Dir(dir))) + `/Test[^/]*/\d+/`)
	noError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case strings.HasSuffix(path, "-index"):
			noError(t, os.RemoveAll(path))
			return fs.SkipDir
		case d.IsDir():
			return nil
		case d.Name() == "node.log":
			return os.Remove(path)
		case d.Name() == "identity":
			untold := regexp.MustCompile(`(?m)^(machine|boot) .*`).ReplaceAll(read(t, path), []byte("$1 -"))
			return os.WriteFile(path, untold, 0o600)
		case d.Name() == "conditions.json": // Its advice names files.
			return os.WriteFile(path, tempDir.ReplaceAll(read(t, path), nil), 0o600)
		case bytes.Contains(read(t, path), []byte(filepath.Dir(filepath.Dir(dir))+"/Test")):
			t.Errorf("%s holds a path of this machine", path)
		}
		return nil
	}))
}

// deskAddress reads what a desk prints, and returns its address without the last slash.
func deskAddress(t testing.TB, printed io.Reader) string {
	t.Helper()
	var words []string
	for word := ""; !strings.HasPrefix(word, "http://127.0.0.1"); words = append(words, word) {
		if _, err := fmt.Fscan(printed, &word); err != nil {
			t.Fatalf("the desk printed no address: %s", strings.Join(words, " "))
		}
	}
	go func() { _, _ = io.Copy(io.Discard, printed) }()
	return strings.TrimSuffix(words[len(words)-1], "/")
}
