package mirror_test

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestLaterSchemaIsMirroredAndErased(t *testing.T) {
	w := newWorld(t)
	b64 := func(sum [sha256.Size]byte) string { return base64.StdEncoding.EncodeToString(sum[:]) }
	file := sha256.Sum256([]byte(canary))
	w.log.Files[file] = []byte(canary)
	body := w.log.SayRaw(fmt.Appendf(nil, `{"attachments":[{"sha256":%q}],"deployment":{"zone":1}}`, b64(file)), 99, "officer-1", func(*declaration.Statement) {})
	order := func(schema uint32) {
		const notice = `{"notice":{"erasure":{"body_sha256":%q,"emergency":true,"ground":"ERASURE_GROUND_COURT_ORDER","leaf":%q},"type":"NOTICE_TYPE_ERASURE"},"zone":%d}`
		w.log.SayRaw(fmt.Appendf(nil, notice, b64(body), b64(proof.LeafHash(w.log.Entries[0])), schema), int64(schema), "officer-1", func(st *declaration.Statement) {
			st.Subject = declaration.Subject{Kind: declaration.Notice, Number: schema}
		})
		w.mustFollow()
		w.erase()
	}
	order(declaration.Schema) // malformed: this schema has no zone
	for _, path := range []string{fmt.Sprintf("bodies/%x", body), fmt.Sprintf("attachments/%x", file)} {
		if got := w.get(path); got.Code != http.StatusOK {
			t.Errorf("%s: %d, want 200", path, got.Code)
		}
	}
	order(99)
	w.checkGone(fmt.Sprintf("bodies/%x", body), 0, 2)
	if w.onDisk(canary) {
		t.Error("the erased attachment is still on the disk")
	}
}
