package cli_test

import (
	"strings"
	"testing"
)

func unwrapped(out string) string { return strings.Join(strings.Fields(out), " ") }

// tells wants a true verdict with some words, wherever its lines break.
func tells(t *testing.T, r ran, wanted ...string) {
	t.Helper()
	r.exit(t, 0)
	for _, text := range wanted {
		if !strings.Contains(unwrapped(r.out), text) {
			t.Errorf("there is no %q in:\n%s", text, r.out)
		}
	}
}

// lacks wants an output without some words.
func lacks(t *testing.T, out string, unwanted ...string) {
	t.Helper()
	for _, text := range unwanted {
		if strings.Contains(unwrapped(out), text) {
			t.Errorf("there is %q in:\n%.3000s", text, out)
		}
	}
}

func TestI10VerdictTellsOfAChangedDataUse(t *testing.T) {
	t.Parallel()
	w, _ := askWorld(t)
	file := w.in("camera.html")
	says := []string{"This file also proves a change to", "7 days, now 28 days (use/1 v2).", "before “7 days”, after “28 days”"}
	tells(t, w.do("dossier", owner+"/dep/1", "--last-word", "-o", file), says...)
	w.do("verify", "--json", file).exit(t, 0, `"before": "7 days"`, `"after": "28 days"`)
	tells(t, w.do("verify", file), says...)
}

func TestI10VerdictWarnsOfAWordInsideAnother(t *testing.T) {
	t.Parallel()
	w, _ := askWorld(t)
	const warning = "Warnings: - The word does stand inside a longer word"
	const named = "it is absent: “Plaza cameras"
	inside, absent := w.in("inside.html"), w.in("absent.html")
	tells(t, w.do("dossier", owner, "--absent-word", "amera", "-o", inside), warning, named)
	tells(t, w.do("verify", inside), warning, named)
	if before, after, _ := strings.Cut(w.do("verify", inside).out, "Warnings:"); strings.Contains(before, "Whose word it is") || !strings.Contains(after, "Whose word it is") {
		t.Errorf("the warning does not come first after the headline:\n%s", before)
	}
	w.do("dossier", owner, "--absent-word", "Acme", "-o", absent).exit(t, 0)
	lacks(t, w.do("verify", absent).out, "Warnings:", "longer word")
}

func TestI10OldDossierGetsTheReadersNews(t *testing.T) {
	t.Parallel()
	for change, says := range map[string]string{"signed two histories": "signed two different histories", "has left": "has left the alliance"} {
		t.Run(change, func(t *testing.T) {
			w, _ := askWorld(t)
			w.cache = t.TempDir()
			file := w.in("old.html")
			w.do("dossier", owner+"/dep/1", "-o", file).exit(t, 0)
			unaware := w.do("verify", file)
			tells(t, unaware, "Renewing it shows later events")
			lacks(t, unaware.out, says)
			w.mu.Lock()
			standingChanges[change](w)
			w.mu.Unlock()
			w.do("search", "plaza")
			checked := w.do("verify", file)
			tells(t, checked, says)
		})
	}
}
