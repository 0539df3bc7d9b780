package index_test

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func (w *world) download(day, encoding string) []byte {
	w.t.Helper()
	r, rec := httptest.NewRequestWithContext(w.t.Context(), http.MethodGet, "/register.sqlite?as_of="+day, nil), httptest.NewRecorder()
	r.Header.Set("Accept-Encoding", encoding)
	if w.x.Download().ServeHTTP(rec, r); rec.Code != http.StatusOK || rec.Header().Get("Content-Encoding") != encoding {
		w.t.Fatalf("the download answers %d %v", rec.Code, rec.Header())
	}
	if encoding == "" {
		return rec.Body.Bytes()
	}
	z, err := gzip.NewReader(rec.Body)
	must(w.t, err)
	b, err := io.ReadAll(z)
	must(w.t, err)
	return b
}

func TestOneCopyServesAllDays(t *testing.T) {
	testenv.Variant(t)
	w := plaza(t)
	var first fs.FileInfo
	for day, want := range map[string]int{day1: 7, day2: 28, "": 90} {
		b, file := w.download(day, "gzip"), filepath.Join(t.TempDir(), "register.sqlite")
		must(t, os.WriteFile(file, b, 0o600))
		db, err := sql.Open("sqlite", file)
		must(t, err)
		var days int
		must(t, errors.Join(db.QueryRowContext(t.Context(), "SELECT days FROM data_use JOIN retention USING (id)").Scan(&days), db.Close()))
		if days != want || !bytes.Equal(b, w.download(day, "")) {
			t.Errorf("as of %q the file says %d days, want %d with and without gzip", day, days, want)
		}
		info, err := os.Stat(filepath.Join(w.dir, "download.deflate"))
		if first = cmp.Or(first, info); err != nil || !first.ModTime().Equal(info.ModTime()) {
			t.Errorf("another copy was made for %q (%v)", day, err)
		}
	}
}

func TestSQLite3ReadsTheDownload(t *testing.T) {
	testenv.Variant(t)
	program, err := exec.LookPath("sqlite3")
	testenv.Require(t, "sqlite3", err == nil, "the program sqlite3")
	w := plaza(t)
	w.erase(5)
	w.update()
	file := filepath.Join(t.TempDir(), "register.sqlite")
	must(t, os.WriteFile(file, w.download("", ""), 0o600))
	out, _ := exec.CommandContext(t.Context(), program, file, "PRAGMA integrity_check; SELECT status, summary FROM deployment JOIN search('plaza') s ON s.rowid = id;"+
		"SELECT count(DISTINCT city) FROM watch; SELECT new FROM change WHERE topic = 'retention'; UPDATE as_of SET day = '"+day1+"'; SELECT DISTINCT value FROM facet WHERE facet = 'kept'").CombinedOutput()
	w.want("the output", strings.Fields(string(out)), "[ok IN_USE|Twelve 4 P28D WEEK]")
}

func TestT36ErasedBodyLeavesNoTrace(t *testing.T) {
	const secret = "zqxjansen"
	w := newWorld(t)
	w.publish("use/1", video(secret, "P7D"))
	w.publish("dep/1", camera(secret, "use/1", `"parties":[{"name":"`+secret+`"}],"sites":[{"label":"`+secret+`"}]`)+`,"reason":`+text(secret))
	w.amend("dep/1", camera("Gate", "use/1"))
	w.endDay()
	w.publish("use/2", video("video", "P28D"))
	w.amend("dep/1", camera("Gate", "use/2"))
	w.log.Declare(100, "officer-1")
	w.update()
	holders := func() (out []string) {
		files, err := filepath.Glob(w.dir + "/*")
		must(t, err)
		for _, file := range files {
			if b, _ := os.ReadFile(file); bytes.Contains(b, []byte(secret[1:])) || strings.HasSuffix(file, ".deflate") {
				out = append(out, filepath.Base(file))
			}
		}
		if bytes.Contains(w.download(day1, "gzip"), []byte(secret[1:])) {
			out = append(out, "the download")
		}
		return out
	}
	w.logs[minato].Erase(sha256.Sum256(w.log.FileOf(0)), proof.LeafHash(w.log.Entries[0])) // Another city can't erase it.
	w.update()
	w.wantRecords(day1, index.Query{Text: secret}, "[use/1@1]")
	w.want("before the erasure, the text is in", holders(), "[index.sqlite-wal the download]")
	w.erase(0)
	w.erase(1)
	w.erase(len(w.log.Entries) - 1) // A notice can't be erased.
	w.update()
	w.want("after the erasure, the text is in", holders(), "[]")
	w.wantRecords(day1, index.Query{Text: secret}, "[]")
	w.wantRecords(day1, where("kept", "WEEK"), "[]")
	w.wantSQL("", "SELECT subject FROM record WHERE body_state = 'ERASED' ORDER BY id", "[[use/1] [dep/1]]")
	w.wantRebuilt()
}

// A page of the text search is found by the beginning of its first word, which a deletion leaves in place.
func TestT36ErasedWordsLeaveTheKeysOfTheSearch(t *testing.T) {
	const bodies, wordsInEach = 12, 250
	w := newWorld(t)
	first := len(w.log.Entries)
	for i := range 2 * bodies {
		var words strings.Builder
		for n := range wordsInEach {
			fmt.Fprintf(&words, "w%04d%s ", i%bodies*wordsInEach+n, []string{"zqx", "zqa"}[i/bodies])
		}
		w.publish(fmt.Sprint("use/", i+1), video(words.String(), "P7D"))
	}
	w.update()
	const hasErasedKey = "SELECT count(*) > 0 FROM search_idx WHERE instr(CAST(term AS TEXT), 'zqx')"
	w.wantSQL("", hasErasedKey, "[[1]]")

	for i := range bodies {
		w.erase(first + i)
	}
	w.update()
	w.wantSQL("", hasErasedKey, "[[0]]")
	w.wantSQL("", "SELECT count(*) FROM search('w0001zqa OR w0001zqx')", "[[1]]")
}

func TestI8ErasingEqualRevisionsCostsLittle(t *testing.T) {
	const n = 300
	w := newWorld(t)
	body, first := w.body(video("video", "P7D")), len(w.log.Entries)
	w.log.State("use/1", declaration.Publish, body, "officer-1")
	for range n - 1 {
		w.log.State("use/1", declaration.Amend, body, "officer-1")
	}
	for i := range n {
		w.publish(fmt.Sprint("dep/", i+1), camera("Gate", "use/1"))
	}
	w.update()
	before := index.RowsWritten(t, w.x)
	w.erase(first)
	w.update()
	w.wantSQL("", "SELECT count(*) FROM record_revision WHERE body_state = 'ERASED'", fmt.Sprint("[[", n, "]]"))
	if rows := index.RowsWritten(t, w.x) - before; rows > n*n/2 {
		t.Errorf("the erasure wrote %d rows for %d revisions and as many users", rows, n)
	}
}
