package verifier

import (
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

//go:embed dist markup.html standalone.css
var embedded embed.FS

// CSS holds the rules for the markup of this package. It uses the colours of the site's stylesheet.
//
//go:embed proof.css
var CSS string

// StandalonePath is where every node serves Standalone, below its base path.
const StandalonePath = "/" + audit.VerifierFile

// must is for errors that only a fault in the embedded files can cause.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// sharedLines has the messages of the closing lines that pages say too. The others are in the area verdict.
var sharedLines = map[string][]string{
	"copies": {"gaps.absent.copies"}, "observer": {"gaps.absent.only_copies"}, "undated": {"whole.proof.undated"}, "served": {"served.record"},
	"copied": {"proof.warning.copied"}, "schema": {"proof.warning.schema"}, "left": {"proof.warning.left"}, "former": {"proof.warning.former"},
	"doubt": {"proof.warning.doubt", "verdict.run_by"}, "grown": {"verdict.grown", "verdict.run_by"}, "pilot": {"pilot.notice", "verdict.pilots_word"},
}

// wordingIn returns the text of a prooffile.Wording in a language.
func wordingIn(l *words.Language, kind string) string {
	if sharedLines[kind] == nil {
		return l.Text("verdict." + kind)
	}
	var parts []string
	for _, id := range sharedLines[kind] {
		parts = append(parts, strings.ReplaceAll(l.Text(id), "{observer}", "{city}"))
	}
	return strings.Join(parts, "\n")
}

// lineMessages returns the messages of the proof lines.
func lineMessages(lang string) map[string]string {
	l := words.In(lang)
	all := l.Patterns("proof.")
	all["pilot"] = l.Text("pilot.notice")
	for id, text := range l.Patterns("whole.proof.") {
		all["whole."+id] = text
	}
	for _, kind := range declaration.Kinds() {
		all[string(kind)] = words.Capital(l.Kind(string(kind)))
	}
	return all
}

// sharedMessages are those of the pages that the form says too.
var sharedMessages = []string{"account.title", "pages.what", "pages.fact.why", "pages.facet.identifiable", "pages.facet.kept", "pages.facet.access", "pages.assessed", "quoted.held", "quoted.who"}

// formMessages adds to them all with which the form tells a whole file.
func formMessages(lang string) map[string]string {
	l, all := words.In(lang), lineMessages(lang)
	for id, text := range l.Patterns("verdict.") {
		all["verdict."+id] = text
	}
	for kind := range sharedLines {
		all["verdict."+kind] = wordingIn(l, kind)
	}
	for _, id := range sharedMessages {
		all[id] = l.Text(id)
	}
	all["negative"] = l.Text("pages.name.negative")
	maps.Copy(all, Names(lang))
	return all
}

// Names returns what the pages call fields, values and terms in a language. In English that is names.json of the specification.
func Names(lang string) map[string]string {
	l := words.In(lang)
	all := map[string]string{"true": l.Text("format.yes"), "false": l.Text("format.no")}
	for field, name := range l.Patterns("field.") {
		if !strings.Contains(field, ".") { // A checker does not know the type of a message.
			all["field."+field] = words.Capital(name)
		}
	}
	for value, name := range l.Patterns("enum.") {
		all["value."+value] = name
	}
	for _, scheme := range vocabulary.Schemes() {
		for _, term := range vocabulary.Terms(scheme) {
			all["term.SCHEME_"+string(scheme)+"."+term.Code] = term.Label(lang)
		}
	}
	return all
}

// scripts returns the scripts and their messages by name, and a folder that is named after their hash.
var scripts = sync.OnceValues(func() (string, map[string][]byte) {
	files := map[string][]byte{}
	for _, name := range []string{"start.js", "line.js", "lone.js", "pilot.js", "wholeline.js", "form.js", "absence.js", "save.js", "ed25519.js", "mldsa.js", "invitation.js"} {
		files[name] = must(embedded.ReadFile("dist/" + name))
	}
	for _, lang := range words.Tags() {
		files[lang+".json"] = must(json.Marshal(lineMessages(lang)))
		files["form."+lang+".json"] = must(json.Marshal(formMessages(lang)))
	}
	hash := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		hash.Write(files[name])
	}
	return fmt.Sprintf("/static/%.5x/", hash.Sum(nil)), files
})

// DeskScripts has, below dist/, the scripts that the desk and its gate serve.
//
//go:embed dist/invitation.js dist/once.js dist/ticks.js
var DeskScripts embed.FS

// InvitationPath returns the path among Files of the script that carries an invitation's code to a gate.
func InvitationPath() string {
	folder, _ := scripts()
	return folder + "invitation.js"
}

// Files returns what the markup refers to, by path below the site's base. Only StandalonePath changes its content from
// one version to the next. The caller must not change the bytes.
func Files() map[string][]byte {
	files := map[string][]byte{StandalonePath: Standalone()}
	folder, byName := scripts()
	for name, b := range byName {
		files[folder+name] = b
	}
	return files
}

// Standalone returns one HTML file that checks receipts without any network. It holds no keys, so every node of one
// version has the same bytes. The caller must not change them.
func Standalone() []byte { return standalone() }

var standalone = sync.OnceValue(renderStandalone)

func renderStandalone() []byte {
	script, style := string(must(embedded.ReadFile("dist/standalone.js"))), fileStyle()
	var views []view
	for _, lang := range words.Tags() {
		views = append(views, newView(Page{Lang: lang}))
	}
	return []byte(render("standalone", map[string]any{
		"Views":    views,
		"Messages": allFormMessages(),
		"Policy":   forbidAll + "; script-src " + allow(script) + "; style-src " + allow(string(style)),
		"Script":   template.JS(script), //nolint:gosec // embedded
		"Style":    style,
	}))
}

// allFormMessages returns a JSON object with the list "ids", and for each language the list of their texts.
// The ids are half of a language's bytes, and an audit reads no more than audit.MaxVerifier.
func allFormMessages() template.JS {
	ids := slices.Sorted(maps.Keys(formMessages("en")))
	lists := map[string][]string{"ids": ids}
	for _, lang := range words.Tags() {
		texts := formMessages(lang)
		for _, id := range ids {
			lists[lang] = append(lists[lang], texts[id])
		}
	}
	return template.JS(must(json.Marshal(lists))) //nolint:gosec // encoding/json has escaped "<".
}

// forbidAll begins the Content-Security-Policy of a file that is opened from a disk.
const forbidAll = "default-src 'none'; base-uri 'none'; form-action 'none'"

// allow returns the source by which such a policy allows one script or stylesheet.
func allow(content string) string {
	sum := sha256.Sum256([]byte(content))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// fileStyle returns the stylesheet of such a file.
func fileStyle() template.CSS {
	return template.CSS(string(must(embedded.ReadFile("standalone.css"))) + CSS) //nolint:gosec // embedded
}
