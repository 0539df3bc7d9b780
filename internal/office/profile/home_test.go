package profile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSettingsAreFoundWithoutHOME(t *testing.T) {
	t.Chdir(t.TempDir())
	env := map[string]string{"USERPROFILE": "profile"}
	a := &Profile{Getenv: func(name string) string { return env[name] }}
	want := func(got, path string) {
		t.Helper()
		if filepath.ToSlash(got) != path {
			t.Errorf("with %v the file is %s, want %s", env, got, path)
		}
	}
	want(a.ConfigFile("a"), "profile/.config/cityproof/a")
	want(a.CacheFile("a"), "profile/.cache/cityproof/a")
	if err := os.MkdirAll(".config/cityproof", 0o700); err != nil {
		t.Fatal(err)
	}
	want(a.ConfigFile("a"), ".config/cityproof/a")
	env["HOME"] = "home"
	want(a.ConfigFile("a"), "home/.config/cityproof/a")
}
