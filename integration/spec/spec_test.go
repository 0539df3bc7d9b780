package spec

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/serve/verifier"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const dir = "../../docs/spec/"

// suite collects the generated files.
type suite struct {
	t        *testing.T
	alliance *alliancetest.Alliance
	grown    *alliancetest.Alliance
	outcomes map[string]string // the last column of the specification's tables, by check
	files    map[string]string
	all      []vectors.Vector
}

func (u *suite) cities(ids ...string) (all []*alliancetest.City) {
	for _, id := range ids {
		all = append(all, alliancetest.NewCity(u.t, id))
	}
	return all
}

func (u *suite) draft(witnesses ...string) root.Draft {
	return alliancetest.Draft(u.t, u.cities(witnesses...)...)
}

// cases are by their names. A name begins with the check that fails, or else with "true".
type cases map[string]func(*scene)

// verdicts says what the other outcomes of a check mean for a whole vector.
var verdicts = map[string]string{
	"not taken": "could not tell", "no date": "true", "that later date": "true", "void": "false", "newer": "could not tell", "repeat": "true", "late": "true", "no time": "true", "": "true",
}

func (u *suite) collect(kind string, all cases) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		s := u.newScene()
		if s.Check, s.Name, _ = strings.Cut(name, " "); s.Check == "true" {
			s.Check = ""
		} else if u.outcomes[s.Check] == "" {
			u.t.Errorf("the specification has no check for %q", name)
		}
		s.Kind, s.Verdict = kind, cmp.Or(verdicts[u.outcomes[s.Check]], u.outcomes[s.Check])
		all[name](s)
		content, ending := s.file()
		s.File = kind + "/" + regexp.MustCompile(`\W+`).ReplaceAllString(strings.ReplaceAll(name, "'", ""), "-") + ending
		if u.files[s.File] = s.tamper(content); s.trust != nil {
			s.Trust = u.keep("trust", indented(s.trust))
		} else {
			s.Root = u.keep("root", s.keys)
		}
		u.all = append(u.all, s.Vector)
	}
}

func (u *suite) keep(kind, content string) string {
	name := fmt.Sprintf("keys/%s-%.3x.json", kind, sum(content))
	u.files[name] = content
	return name
}

func TestEachCheckHasAVectorAndAllFilesAreCurrent(t *testing.T) {
	u := &suite{t: t, outcomes: map[string]string{}, files: map[string]string{"../schema.json": schema(), "../terms.json": terms(t), "../lines.json": wordings()}}
	for _, row := range regexp.MustCompile(`(?m)^\| ([A-Z]\d+) \|.*\| ([a-z ]+) \|$`).FindAllStringSubmatch(string(must(os.ReadFile(dir+"README.md"))), -1) {
		u.outcomes[row[1]] = row[2]
	}
	u.files["../headlines.json"] = string(prooffile.HeadlinesJSON)
	u.files["../covers.json"] = string(prooffile.CoversJSON)
	u.files["../names.json"] = indented(verifier.Names("en"))
	u.files["../../../internal/audit/prooffile/names.json"] = u.files["../names.json"]
	u.found()
	u.collect("keys", keyCases)
	u.collect("receipt", receiptCases)
	u.collect("receipt", authorityCases)
	u.collect("date", dateCases)
	u.collect("dossier", dossierCases)
	u.collect("version", versionCases)
	u.collect("absence", absenceCases)
	u.collect("absence", wordCases())
	u.collectDoubts()
	u.collect("last-word", lastWordCases)
	u.collect("log", logCases)
	u.collectCrossings()
	u.collectAnchors()
	u.collectSummaries()
	for check := range u.outcomes {
		if !slices.ContainsFunc(u.all, func(v vectors.Vector) bool { return v.Check == check }) {
			t.Errorf("%s has no vector", check)
		}
	}
	u.files["index.json"] = lines(u.all)
	for _, name := range must(fs.Glob(os.DirFS(dir+"vectors"), "*/*")) {
		u.files[name] += ""
	}
	for name, want := range u.files {
		file := filepath.Join(dir, "vectors", name)
		switch got, _ := os.ReadFile(file); {
		case string(got) == want:
		case !vectors.Updating():
			t.Errorf("%s is out of date: run this test with -update", name)
		case want == "":
			must(0, os.Remove(file))
		default:
			must(0, errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(want), 0o644)))
		}
	}
}

// found makes a real registry, in which the city's second officer has a key that ended at size 2.
func (u *suite) found() {
	a, c := alliancetest.Found(u.t, u.cities(witnessIDs...)...), u.cities(city)[0]
	a.Admit(c)
	a.Do(c.Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[:1] }), act.Change, officer, city+" recovery")
	u.alliance = a
	a.End(c, 2, proof.Hash(treeOf(u.newScene().tell("by", ended).entries...).Hash()))
	u.keepRegistry("keys/registry.json", a)
}

func (u *suite) keepRegistry(name string, a *alliancetest.Alliance) {
	var files []string
	for i := range a.Registry.Entries {
		files = append(files, string(a.Registry.FileOf(i)))
	}
	u.files[name] = lines(files)
}

// lines returns a list as JSON with one line for each item.
func lines[T any](items []T) string {
	var all []string
	for _, item := range items {
		all = append(all, canonical(item))
	}
	return "[\n" + strings.Join(all, ",\n") + "\n]\n"
}

func schema() string {
	messages, enums := map[string]object{}, map[string]object{}
	name := func(d protoreflect.Descriptor) string {
		return strings.TrimPrefix(string(d.FullName()), "cityproof.declaration.v1.")
	}
	for queue := []protoreflect.MessageDescriptor{new(declarationv1.Body).ProtoReflect().Descriptor()}; len(queue) > 0; queue = queue[1:] {
		fields := object{}
		messages[name(queue[0])] = fields
		for i := range queue[0].Fields().Len() {
			f := queue[0].Fields().Get(i)
			field := object{"type": f.Kind().String(), "since": max(1, proto.GetExtension(f.Options(), declarationv1.E_Rules).(*declarationv1.FieldRules).GetSince())}
			if fields[string(f.Name())] = field; f.IsList() {
				field["repeated"] = true
			}
			if m := f.Message(); m != nil {
				if field["type"] = name(m); messages[name(m)] == nil {
					queue = append(queue, m)
				}
			} else if e := f.Enum(); e != nil {
				field["type"], enums[name(e)] = name(e), object{}
				for n := 1; n < e.Values().Len(); n++ {
					value := e.Values().Get(n)
					enums[name(e)][string(value.Name())] = max(1, proto.GetExtension(value.Options(), declarationv1.E_Since).(uint32))
				}
			}
		}
	}
	all := indented(object{"newest": declaration.Schema, "messages": messages, "enums": enums})
	return regexp.MustCompile(`\n {4}|\n {3}(})`).ReplaceAllString(all, " $1") // a line for each field
}

func wordings() string {
	return `{"claims":` + lines(prooffile.ClaimWordings()) + `,"limits":` + lines(prooffile.LimitWordings()) + "}\n"
}

func terms(t *testing.T) string {
	all := absence.AllTechnologies()
	var out []object
	for _, scheme := range vocabulary.Schemes() {
		for _, term := range vocabulary.Terms(scheme) {
			names := namesOf(term)
			if names == nil {
				continue
			}
			at := slices.IndexFunc(all, func(known absence.Technology) bool { return known.Term == term })
			if at < 0 {
				t.Fatalf("technologies.tsv lacks %s", term.Code)
			}
			out = append(out, termObject(all, all[at], names))
		}
	}
	return lines(out)
}

// namesOf returns nothing for a term that is no technology.
func namesOf(t vocabulary.Term) (names []string) {
	for _, name := range append([]string{t.Code}, t.Aliases()...) {
		name = regexp.MustCompile(`[^\pL\p{Nd}]`).ReplaceAllString(strings.ToLower(name), "")
		if found, err := absence.Resolve(name); err == nil && found == t && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func termObject(all absence.Technologies, t absence.Technology, names []string) object {
	codes := func(some absence.Technologies) []object {
		out := []object{}
		for _, by := range some {
			out = append(out, object{"scheme": "SCHEME_" + by.Scheme, "code": by.Code})
		}
		return out
	}
	out := object{
		"scheme": "SCHEME_" + t.Scheme, "code": t.Code, "label": t.Label("en"), "names": names, "words": t.Words,
		"carried_by": codes(all.Carrying(t.Term)), "doubted_by": codes(all.Doubting(t.Term)),
	}
	labels := object{}
	for _, lang := range vocabulary.Languages() {
		labels[lang] = t.Label(lang)
	}
	out["labels"] = labels
	if t.Pairs != nil {
		out["pairs"] = t.Pairs
	}
	if t.Type != "" {
		out["type"] = t.Type
	}
	for _, w := range vocabulary.WatchTerms() {
		if w.Term == t.Term {
			out["phrase"] = w.Name
		}
	}
	return out
}
