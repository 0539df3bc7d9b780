package cli_test

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
	"github.com/cityproof/cityproof/internal/testkit/traces"
)

// eraserDesk is a town with an officer's folder.
type eraserDesk struct {
	*town
	dir, key string
	files    int
}

func newEraser(t *testing.T, language string) *eraserDesk {
	c := &eraserDesk{dir: t.TempDir()}
	c.key = write(t, c.dir, "officer.key", towntest.KeyFile(towntest.Officer()))
	write(t, c.dir, "cityproof.yaml", []byte("language: "+language+"\ncountry: NL\n"))
	return c
}

func (c *eraserDesk) declare(files ...string) {
	c.t.Helper()
	for _, text := range files {
		c.files++
		c.ask("publish", write(c.t, c.dir, fmt.Sprint(c.files, ".yaml"), []byte(text)), "--key", c.key, "--yes").exit(c.t, 0)
	}
}

func (c *eraserDesk) erase(typed io.Reader, args string) ran {
	return runProgram(c.t, func(ctx context.Context, a *app.App, all []string) int {
		if typed != nil {
			a.In, a.Terminal = iotest.OneByteReader(typed), true
		}
		return cli.Main(ctx, a, all)
	}, append(strings.Fields("erase --ground personal_data --authority Council --reason Private. "+args),
		"--dir", c.dir, "--workspace", filepath.Join(c.dir, "cityproof.yaml"), "--key", c.key, "--node", c.url, "--trust", c.trust)...)
}

func camerasWith(line string) string {
	return strings.Replace(towntest.Cameras(), "\nparties:", "\n"+line+"\nparties:", 1)
}

func amending(subject, reason, set string) string {
	return fmt.Sprintf("amend: %s\nreason: %s\nset:\n  %s\n", subject, reason, set)
}

func TestEraseTakesTheNoticesThatQuoteTheText(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	type story struct {
		language, erase, secret string
		files                   []string
	}
	const first, name = "dep/1 --revision 1", "Thistlewick"
	relabel, recount := amending("dep/1", "Wrong.", "sites[1].label: Mill Lane"), amending("dep/1", "Counted.", "units: 2")
	named := strings.Replace(towntest.Cameras(), "Station Square cameras\n", "Thistlewick cameras\n", 1)
	use := towntest.Cameras()[strings.Index(towntest.Cameras(), "\nuse: "):]
	stories := map[string]story{
		"a text that is cut": {"en", first, name, []string{camerasWith("sites: [{label: Thistlewick" + strings.Repeat(" house", 30) + "}]"), relabel}},
		"a number":           {"en", first, "73,519", []string{camerasWith("units: 73519"), recount}},
		"a position": {"en", first, "52.3712", []string{camerasWith("sites: [{point: {latitude: 52.3712, longitude: 4.89}}]"),
			amending("dep/1", "Wrong.", "sites: [{label: Mill Lane}]")}},
		"a reason":        {"en", "dep/1 --revision 2", name, []string{towntest.Cameras(), amending("dep/1", "Thistlewick asked.", "units: 2"), amending("dep/1", "Reworded.", "summary: They film.")}},
		"an earlier name": {"en", first, name, []string{named, recount, amending("dep/1", "Renamed.", "name: Cameras")}},
		"a withdrawal":    {"en", first, name, []string{named, "withdraw: dep/1\nreason: Gone.\n"}},
		"a linked record": {"en", "use/2", name, []string{towntest.Cameras(), strings.NewReplacer("station-square", "more", "Station Square", name).Replace(use),
			amending("dep/1", "More.", "data_uses: [use/1, use/2]")}},
		"a yearly report": {"en", first, name, []string{named,
			fmt.Sprintf("notice: report\ntext: Our year.\nreport:\n  year: %d\n  achievements: %s“Assessment of Thistlewick cameras”\n", time.Now().UTC().Year()-1, strings.Repeat("Much. ", 40))}},
	}
	for _, tag := range words.Tags() {
		stories["a place in "+tag] = story{tag, first, "김철수", []string{camerasWith("sites: [{label: 김철수}]"), relabel}}
	}
	for title, s := range stories {
		t.Run(title, func(t *testing.T) {
			c := newEraser(t, s.language)
			c.town = startTown(t)
			c.declare(s.files...)
			c.ask("show", "not/1", "--raw").exit(t, 0, s.secret)
			c.erase(nil, s.erase+" --yes").exit(t, 0, "not/1, revision 1")
			c.ask("show", "not/1", "--raw").exit(t, 3, "is erased")
		})
	}
}

func TestEraseTakesOnlyTheProgramsNotices(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		flags, says string
		shows       string
	}{
		"by default": {"--yes", "Will erase the body of not/1", "The body is erased"},
		"turned off": {"--yes --with-notices=false", "cityproof erase not/1 --revision 1", "Thistlewick"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newEraser(t, "en")
			c.town = startTown(t)
			c.declare(camerasWith("sites: [{label: Thistlewick}]"), amending("dep/1", "Wrong.", "sites[1].label: Mill Lane"),
				amending("dep/1", "Thistlewicks are counted.", "units: 2"), "notice: correction\nabout: [dep/1]\ntext: It was not at THISTLEWICK.\n")
			c.erase(nil, "dep/1 --revision 1 "+tc.flags).exit(t, 0, tc.says, "erase each:\n  not/3")
			c.ask("show", "not/1").exit(t, 0, tc.shows)
			c.ask("show", "not/2").exit(t, 0, "counted")
			c.ask("show", "not/3").exit(t, 0, "THISTLEWICK")
			c.erase(nil, "dep/1 --revision 1 --yes").exit(t, 1, "erased already", "not/2 may quote it")
		})
	}
}

func TestEraseKeepsARecordWithoutAName(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	write(t, c.dir, "details.csv", []byte("place,kind\nAt Thistléwick's,fixed\n"))
	c.declare(camerasWith("sites: [{label: At THISTLEWICK's}]\nattachments: [details.csv]"), "notice: correction\nabout: [dep/1]\nnickname: for-thistlewick\ntext: Dear Thistlewick, it is moved.\n")
	c.erase(nil, "dep/1 --yes --keep-without Nobody").exit(t, 1, "none of its texts")
	c.erase(nil, "dep/1 --yes --keep-without=").exit(t, 1, "none of its texts")
	c.erase(nil, "dep/1 --yes --keep-without Thistle").exit(t, 1, "except as a part of: THISTLEWICK, Thistléwick")
	erased := c.erase(nil, "dep/1 --yes --keep-without Thistlewick")
	for subject, text := range map[string]string{"dep/1": "At […]'s", "not/1": "Dear […], it"} {
		erased.exit(t, 0, text, "Once a text is erased, nobody can make a proof")
		c.ask("show", subject, "--raw").exit(t, 0, text)
		c.ask("show", subject, "--revision", "1", "--raw").exit(t, 3, "is erased")
	}
	files := t.TempDir()
	c.ask("show", "dep/1", "--attachments", files).exit(t, 0)
	if traces.InFolder(t, files, "At […]'s,fixed") == nil {
		t.Error("the attached table is not kept without the name")
	}
	for _, subject := range []string{"dep/1", "not/1", "not/2", "not/3", "not/4"} {
		if out := c.ask("show", subject, "--raw").out; strings.Contains(strings.ToLower(out), "thistlewick") {
			t.Errorf("%s has the name:\n%s", subject, out)
		}
	}
}

func TestEraseFindsTheNameBesideALongerQuotation(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := newEraser(t, "en")
	c.town = startTown(t)
	c.declare(camerasWith("sites: [{label: At Jan}, {label: The long quay of January}]"),
		"notice: correction\nabout: [dep/1]\ntext: The long quay of January is no place.\n",
		"notice: correction\nabout: [dep/1]\ntext: The long quay of January is right, and so is At Jan.\n")
	c.erase(nil, "dep/1 --yes --keep-without At-Jan --with-notices=false").exit(t, 0, "erase each:\n  not/2")
}
