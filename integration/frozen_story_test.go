package integration_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// A release's story gives its programs something of everything to answer about and to store. It
// uses their commands alone, so that the programs of any release can play it.

// clerk types commands in one folder, with settings of their own.
type clerk struct {
	t        *testing.T
	programs string
	dir      string
	home     string
	vars     map[string]string // what $NAME stands for in commands and files
}

func newClerk(t *testing.T, programs, dir string) *clerk {
	noError(t, os.MkdirAll(dir, 0o700))
	now := time.Now().UTC()
	return &clerk{t, programs, dir, t.TempDir(), map[string]string{
		"today": now.Format(time.DateOnly),
		"soon":  now.AddDate(0, 0, 20).Format(time.DateOnly),
		"year":  now.Format("2006"),
	}}
}

func (c *clerk) expand(text string) string {
	return os.Expand(text, func(name string) string {
		if c.vars[name] == "" {
			c.t.Fatalf("$%s is not set", name)
		}
		return c.vars[name]
	})
}

func (c *clerk) file(name string) string { return filepath.Join(c.dir, name) }

func (c *clerk) write(name, content string) {
	c.t.Helper()
	noError(c.t, os.WriteFile(c.file(name), []byte(c.expand(content)), 0o600))
}

// saves makes a file one of the clerk's defaults.
func (c *clerk) saves(file, as string) {
	noError(c.t, os.MkdirAll(filepath.Join(c.home, ".config/cityproof"), 0o700))
	copyAll(c.t, file, filepath.Join(c.home, ".config/cityproof", as))
}

// command splits a line at its spaces.
func (c *clerk) command(line string) *exec.Cmd {
	words := strings.Fields(line)
	for i := range words {
		words[i] = c.expand(words[i])
	}
	cmd := exec.CommandContext(c.t.Context(), filepath.Join(c.programs, words[0]), words[1:]...)
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), "HOME="+c.home, "XDG_CONFIG_HOME=", "XDG_CACHE_HOME=")
	return cmd
}

func (c *clerk) run(line string) (stdout, stderr []byte, code int) {
	c.t.Helper()
	var out, errOut bytes.Buffer
	cmd := c.command(line)
	cmd.Stdout, cmd.Stderr = &out, &errOut
	noError(c.t, cmd.Start())
	late := time.AfterFunc(3*patience, func() { _ = cmd.Process.Kill() })
	defer late.Stop()
	_ = cmd.Wait() // Its state says how it ended.
	return out.Bytes(), errOut.Bytes(), cmd.ProcessState.ExitCode()
}

func (c *clerk) must(want int, line string) string {
	c.t.Helper()
	out, errOut, code := c.run(line)
	if code != want {
		c.t.Fatalf("%s: exit code %d, want %d\n%s%s", line, code, want, out, errOut)
	}
	return string(out)
}

// storySettings keep the nodes quiet while they are asked.
const storySettings = "peers:\n  allow_private: true\n  poll: 1s\n  gossip: 2s\n"

// story is an alliance of four. The log of its last town has forked, and that node is stopped.
type story struct {
	*alliance
	secretariat, city, town *member
	officer, overseer       *clerk // of the city and of the secretariat
}

// playStory returns once all that was published is final and in the city's index. In the city's
// tray are two complaints, and a change that waits for a second signature.
func playStory(t *testing.T, a *alliance) *story {
	now := time.Now()
	if left := now.Truncate(24 * time.Hour).Add(24 * time.Hour).Sub(now); left < 3*time.Minute {
		time.Sleep(left) // The story takes one day, by UTC.
	}
	a.found(3)
	a.begin()
	s := &story{alliance: a, secretariat: a.all[0], city: a.all[1], town: a.all[3]}
	s.officer, s.overseer = s.clerkOf(t, s.city), s.clerkOf(t, s.secretariat)
	s.publishRecords()
	s.publishSchema4()
	s.forkTown()
	s.fillTray()
	s.publishScorecard()
	s.settle()
	return s
}

func (s *story) clerkOf(t *testing.T, m *member) *clerk {
	c := newClerk(t, s.programs, m.file("desk"))
	c.vars["node"] = m.url
	c.write("cityproof.yaml", m.workspace+"node: $node\n")
	c.saves(s.root, "root.json")
	c.saves(m.file("officer.key"), "publisher.key")
	return c
}

// allPublic is a mapping that allows every row, and leaves the columns to the guess.
const allPublic = "public: yes\n"

const storyReport = "%PDF-1.4\n% An invented report.\n"

func (s *story) publishRecords() {
	c := s.officer
	c.write("report.pdf", storyReport)
	c.write("city.yaml", string(read(s.t, "testdata/story/city.yaml")))
	c.must(0, "cityproof publish city.yaml --yes")
	c.write("longer.yaml", "amend: video\nreason: The police asked.\neffective: $today\nset:\n  keeps[video]: 30 days\n")
	c.must(0, "cityproof amend longer.yaml --yes --final")
	c.must(0, "cityproof erase not/1 --ground personal_data --authority Council --reason Private. --yes")
	c.must(0, "cityproof keygen ../officer-2.key --label officer-2 --plain")
	s.city.own(0, "member", "change", "--new", s.city.file("officer-2.key"))
}

// publishSchema4 plays a yearly round, and publishes a template and a list of places.
func (s *story) publishSchema4() {
	s.overseer.write("request.yaml", "notice: report_request\nrequested_year: $year\ndue_on: $soon\ntext: Tell us.\n")
	s.overseer.must(0, "cityproof publish request.yaml --yes")
	c := s.officer
	c.write("year.yaml", string(read(s.t, "testdata/story/year.yaml")))
	c.must(0, "cityproof publish year.yaml --yes")
	const places = "id,location,latitude,longitude,cameras,direction\nC1,Quay,52.11,4.91,2,90\nC2,Lock,52.12,4.92,1,180\n"
	c.write("quay.csv", places+"C3,Ferry,52.13,4.93,1,0\n")
	c.write("public.yaml", allPublic)
	c.must(0, "cityproof import table quay.csv --as quay --mapping public.yaml --update --yes")
	c.write("quay.csv", strings.Replace(places, ",2,90", ",3,90", 1)+"C4,Crane,52.14,4.94,1,270\n")
}

// publishScorecard publishes an empty one from a file, because "scores publish" has no day to count
// on an alliance's first.
func (s *story) publishScorecard() {
	c := s.overseer
	d, table := finding.Scorecard(&rulebook.Report{Day: rulebook.AddDays(c.vars["today"], -1), Book: rulebook.Shipped()})
	c.write(d.Files[0].Name, string(table))
	noError(s.t, os.WriteFile(c.file("scores.yaml"), shorthand.Format([]*draft.Draft{d}, "en"), 0o600))
	c.must(0, "cityproof publish scores.yaml --yes --final")
}

func (s *story) forkTown() {
	s.town.declare(0, patience)
	// Its own witness may be one of the three that made the head final. Once the log is frozen and
	// its node is gone, readers get a final head only if the other three have all signed it.
	for _, m := range s.all[:3] {
		until(s.t, m.id+" has signed the town's newest head", func() bool {
			_, code, _ := m.get(m, "/"+client.FinalPath(s.town.origin()))
			return code == http.StatusOK && m.signed(s.town).Size == s.town.head("/log/checkpoint").Size
		})
	}
	thiefOf(s.t, s.town.origin(), s.town.file("node/keys")).fork(s.city, func() checkpoint.Checkpoint {
		return s.city.signed(s.town)
	})
	until(s.t, "the registry has the proof", func() bool { return strings.Contains(s.town.standing(), "IN DOUBT") })
	s.town.stop()
}

func (s *story) fillTray() {
	c := s.officer
	c.must(0, "cityproof complaint send "+city+"/dep/1 --text Listed. --out ../first.ticket")
	first, err := ticket.Parse(read(s.t, s.city.file("first.ticket")))
	noError(s.t, err)
	s.city.stop()
	tray := s.city.file("node/data-tray") + "/" // Renaming the day saves waiting for midnight.
	noError(s.t, os.Rename(tray+first.ReceivedOn(), tray+first.Day.AddDate(0, 0, -1).Format(time.DateOnly)))
	s.city.configure(func(text string) string {
		text += "anchor:\n  interval: 3s\n" // Anchors date the city's entries.
		return strings.Replace(text, "    url:", "    two_signatures: true\n    url:", 1)
	})
	s.city.start()
	awaitPage(c.t, s.city.url+"/en/records/"+city+"/dep/1", "1 received")
	c.must(0, "cityproof complaint answer dep/1 --all --text Noted. --yes")
	c.must(0, "cityproof complaint send "+city+"/dep/1 --text Unlisted. --out ../second.ticket")
	c.write("more.yaml", "amend: cameras\nreason: The square has grown.\nset: {units: 3}\n")
	c.must(3, "cityproof amend more.yaml --yes")
}

// settle waits until an anchor has dated the city's entries, so that no answer depends on the moment.
func (s *story) settle() {
	s.city.awaitFinal()
	size := s.city.head("/log/checkpoint").Size + 1 // The next anchor may be of an earlier head.
	until(s.t, "the city has a new final anchor", func() bool { return s.city.final().Size > size })
}

// startLone starts a lone node, in whose folder a clerk works.
func startLone(t *testing.T, a *alliance, id, workspace string) (*member, *clerk) {
	m := &member{a: a, id: id, name: strings.TrimPrefix(id, "nl-") + ".example", dir: a.file(id)}
	a.house(m)
	t.Cleanup(m.end)
	c := newClerk(t, a.programs, m.dir)
	c.vars["node"], c.vars["http"], c.vars["grpc"] = m.url, m.http, m.grpc
	c.must(0, "cityproof keygen officer.key --plain")
	c.vars["key"] = strings.TrimSpace(c.must(0, "cityproof keygen officer.key --public"))
	c.must(0, "cityproof-node init --city "+id+" --url https://"+m.name+" --dir node "+
		"--http $http --grpc $grpc --publisher $key")
	c.write("cityproof.yaml", "city: "+id+"\nnode: $node\n"+workspace)
	c.saves(m.file("node/trust.json"), "trust.json")
	c.saves(m.file("officer.key"), "publisher.key")
	m.start()
	return m, c
}

// playObserver starts a lone node whose clerk has read a register twice. One difference is held.
func playObserver(t *testing.T, a *alliance) (*member, *clerk) {
	m, c := startLone(t, a, "nl-stadskrant", "language: nl\n")
	c.write("rows.json", registerRows(1, "Ja"))
	c.must(0, "cityproof observe add nl-algorithm-register rows.json --licence CC0-1.0 "+
		"--name Stadskrant --contact info@stadskrant.example")
	c.must(0, "cityproof observe run --yes")
	c.write("rows.json", registerRows(2, "Nee"))
	c.must(0, "cityproof observe run --yes")
	return m, c
}

// registerRows is the file of an invented register, as it was fetched on a day in May 2026.
func registerRows(day int, assessed string) string {
	var rows []string
	for i := range 4 {
		const row = `{"id":"%d","title":"Teller","organisatie":"Dorp %[1]d","status":"in_gebruik","impactassessment":%q}`
		rows = append(rows, fmt.Sprintf(row, i+1, assessed))
	}
	return fmt.Sprintf(`{"fetched_at":"2026-05-%02dT07:00:00Z","algoritmes":[%s]}`, day, strings.Join(rows, ","))
}

const systemsTable = "Name,Description,Status,Supplier\n" +
	"Bin forecast,Predicts which bins will be ful.,In use,Secret Supplies\n" +
	"Pothole finder,Finds damage in roads.,Pilot,Secret Supplies\n"

// playRequest starts a pilot under the newest rule book, whose secretariat has asked for a policy. A town
// has adopted that, promised another, erased a text, and shares a system with a second town. It returns the pilot,
// the operator's clerk and the first town's.
func playRequest(t *testing.T, r release) (p *pilotServer, operator, officer *clerk) {
	p = newPilot(t)
	p.bin, p.program = r.programs, filepath.Join(r.programs, "cityproof-node")
	p.start()
	town := p.addCity("nl-dorp")
	operator, officer = newClerk(t, r.programs, p.home), newClerk(t, r.programs, town.dir)
	operator.vars["node"], officer.vars["node"] = p.url, town.url
	operator.saves(p.root, "root.json")
	operator.write("towns.csv", "name,mail,language\nDuin,office@duin.example,nl\n")
	officer.saves(p.root, "root.json")
	officer.saves(town.key, "publisher.key")

	p.asSecretariat(0, "policies", "ask", "dig_once", "--by", time.Now().AddDate(0, 0, 40).Format(time.DateOnly))
	p.publish(0, town, "apples")
	officer.must(0, "cityproof erase not/1 --ground personal_data --authority Council --reason Private. --yes")
	officer.write("minutes.txt", "Adopted.")
	officer.write("policies.yaml", adoptedPolicy+"---\npledge: adopt_policy\ntarget: open_data\nstate: planned\ndue: $soon\nconsequence: none\n")
	officer.must(0, "cityproof publish policies.yaml --yes --final")
	p.await("/en/records/nl-dorp/com/2", "")

	operator.vars["description"] = shareSystem(t, p, town, p.addCity("nl-veen"))
	officer.write("early.yaml", earlyNotice)
	officer.write("plain.yaml", notice("Report on plums."))
	officer.write("systems.csv", systemsTable)
	officer.write("more.csv", systemsTable+"Leaf sweeper,Plans the sweeping.,In use,Oak Ltd\n")
	officer.write("public.yaml", "rows: systems\npublic: file\ncolumns: {Name: name, Description: summary, Status: status, Supplier: vendor}\n")
	officer.write("asking.yaml", "rows: systems\npublic: ask\ncolumns: {Name: name, Description: summary, Status: status, Supplier: vendor}\n")
	officer.write("typo.yaml", "amend: com/2\nreason: It lacked a text.\nset: {text: We will open our data.}\n")
	return p, operator, officer
}

// shareSystem has towns publish the same system, and returns the key of its description.
func shareSystem(t *testing.T, p *pilotServer, towns ...pilotCity) string {
	const description = "Counts the visitors of the town hall."
	for _, town := range towns {
		c := newClerk(t, p.bin, town.dir)
		c.saves(p.root, "root.json")
		c.write("counters.csv", "Name,Description\nTeller,"+description+"\n")
		c.write("public.yaml", allPublic)
		c.must(0, "cityproof import table counters.csv --mapping public.yaml --update --yes --final --key officer.key")
	}
	key := fmt.Sprintf("%.16x", sha256.Sum256([]byte(description)))
	p.await("/en/shared/descriptions/"+key, description)
	return key
}

// earlyNotice breaks a rule of publication.
const earlyNotice = "notice: forthcoming\ndue: $soon\neffective: $soon\ntext: It takes effect later.\n"

const adoptedPolicy = "pledge: adopt_policy\ntarget: dig_once\nstate: done\nattachments: minutes.txt\nconsequence: none\n"
