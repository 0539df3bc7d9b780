package citiestest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// Logs returns the logs of the cities nl-city1, nl-city2 and so on, at least four, and the time after their last anchors. Each
// Source is an *alliancetest.Log.
//
// Of every ten declarations, three are deployments, three data uses, one an assessment, one a service, and two amend a
// retention. An anchor follows every fiftieth, 30 days after the one before. In logs of 500 declarations,
// over half of the deployments have the name of one in another city, as in the Dutch register.
func Logs(t testing.TB, cities, each int) ([]index.Log, time.Time) {
	var members []*alliancetest.City
	for i := range cities {
		members = append(members, alliancetest.NewCity(t, fmt.Sprint("nl-city", i+1)))
	}
	a := alliancetest.Found(t, members[:4]...)
	for _, c := range members[4:] {
		a.Admit(c)
	}
	logs := Fill(t, a, members, each)
	return logs, a.Now
}

// Fill is Logs for members of an alliance that exists. It sets a.Now to the time after the last anchors.
func Fill(t testing.TB, a *alliancetest.Alliance, members []*alliancetest.City, each int) []index.Log {
	a.Anchor()
	random := rand.New(rand.NewPCG(1, 2)) //nolint:gosec // the same logs every time
	g, founded := &generator{examples(t), random, rand.NewZipf(random, 1.1, 2, 50_000)}, a.Now
	var out []index.Log
	for city, c := range members {
		log := alliancetest.NewLog(t, c)
		a.Now = founded
		for i := range each / 10 {
			g.declareTen(log, city, i)
			if i%5 == 4 {
				size, root := log.Head()
				a.Now = a.Now.AddDate(0, 0, 30)
				log.Append(a.Final(c, size, root))
			}
		}
		size, root := log.Head()
		out = append(out, index.Log{City: c.ID, Roster: a.Roster, Source: log, Checkpoint: a.Signed(c, size, root)})
	}
	return out
}

func examples(t testing.TB) map[declaration.Kind][]*declarationv1.Body {
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, err := os.OpenRoot(filepath.Join(testenv.Root(t), "internal/drafting/shorthand/testdata/examples"))
	check(err)
	defer dir.Close()
	b, err := dir.ReadFile(shorthand.WorkspaceFile)
	check(err)
	ws, err := shorthand.ParseWorkspace(b)
	check(err)
	out := map[declaration.Kind][]*declarationv1.Body{}
	for _, name := range []string{"a-plaza-cameras.yaml", "b-benefit-model.yaml", "g-service.yaml"} {
		b, err := dir.ReadFile(name)
		check(err)
		drafts, err := shorthand.Parse(name, b, ws, dir)
		check(err)
		for _, d := range drafts {
			kind, _ := declaration.KindOf(d.Body)
			out[kind] = append(out[kind], d.Body)
		}
	}
	return out
}

type generator struct {
	examples map[declaration.Kind][]*declarationv1.Body
	random   *rand.Rand
	words    *rand.Zipf
}

// Word returns the word with a rank in frequency, from 0. All are invented but three, which mean
// "parking" and together are about as frequent as the word of rank 200.
func Word(rank uint64) string {
	switch rank {
	case 550:
		return "parking"
	case 551:
		return "parkeervergunning"
	case 552:
		return "stationnement"
	}
	word := ""
	for n := rank*7919%1_000_000 + 100; n > 0; n /= 100 {
		word += string("bcdfghjklmnpqrstvwxz"[n%20]) + string("aeiou"[n/20%5])
	}
	return word + "n"
}

func (g *generator) text(words int) *declarationv1.LocalizedText {
	var all []string
	for range words {
		all = append(all, Word(g.words.Uint64()))
	}
	return &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("nl"), Value: new(strings.Join(all, " "))}}}
}

func (g *generator) body(kind declaration.Kind) *declarationv1.Body {
	b := proto.CloneOf(g.examples[kind][g.random.IntN(len(g.examples[kind]))])
	b.Nonce = fmt.Appendf(nil, "%016x", g.random.Uint64())
	b.Nickname = new("n" + string(b.Nonce)) // No door takes two records with one nickname.
	return b
}

func (g *generator) declareTen(log *alliancetest.Log, city, round int) {
	const officer = "officer-1"
	assessment, service := g.body(declaration.Assessment), g.body(declaration.Service)
	asm := fmt.Sprint("asm/", round+1)
	for i := range 3 {
		use, dep := fmt.Sprint("use/", 3*round+i+1), fmt.Sprint("dep/", 3*round+i+1)
		data, deployment := g.body(declaration.DataUse), g.body(declaration.Deployment)
		u, d := data.GetDataUse(), deployment.GetDeployment()
		u.Name, u.Summary, d.Name, d.Summary = g.text(3), g.text(100), g.text(3), g.text(150)
		if n := 3*round + i; city%(1+n/40) == 0 {
			d.Name.Texts[0].Value = new(Word(uint64(1000+n)) + " " + Word(uint64(2000+n))) //nolint:gosec // n is not negative
		}
		d.DataUses, d.Assessments = []string{use}, []string{asm}
		d.Parties = append(d.Parties, &declarationv1.Party{Name: new(Word(g.random.Uint64N(500))), Role: declarationv1.PartyRole_PARTY_ROLE_VENDOR.Enum()})
		log.State(use, declaration.Publish, data, officer)
		log.State(dep, declaration.Publish, deployment, officer)
		if i > 0 {
			kept := u.Retention[len(u.Retention)-1]
			data.Reason, kept.Mode, kept.Duration = g.text(15), declarationv1.RetentionMode_RETENTION_MODE_FIXED.Enum(), new(fmt.Sprintf("P%dD", 1+g.random.IntN(60)))
			log.State(use, declaration.Amend, data, officer)
		}
		assessment.GetAssessment().Covers, service.GetService().DataUses = []string{dep}, []string{use}
	}
	assessment.GetAssessment().PublicSummary, service.GetService().Name, service.GetService().Summary = g.text(100), g.text(3), g.text(100)
	log.State(asm, declaration.Publish, assessment, officer)
	log.State(fmt.Sprint("svc/", round+1), declaration.Publish, service, officer)
}
