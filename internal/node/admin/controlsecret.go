package admin

import (
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// secretForm is that of rand.Text.
var secretForm = lazy.Regexp(`^[A-Z2-7]{26,}$`)

func controlSecretFile(m config.Member) string { return filepath.Join(m.State, "control.secret") }

func readControlSecret(m config.Member) ([]byte, error) {
	return userfile.Read(controlSecretFile(m), 1<<10)
}

// ensureControlSecret keeps a good secret, so that a start needs no room for it. It syncs nothing: a
// file that a crash has cut is replaced at the next start.
func ensureControlSecret(m config.Member) (string, error) {
	if kept, err := readControlSecret(m); err == nil && secretForm.Match(kept) {
		return string(kept), nil
	}
	if err := os.RemoveAll(controlSecretFile(m)); err != nil {
		return "", err
	}
	secret := rand.Text()
	return secret, os.WriteFile(controlSecretFile(m), []byte(secret), 0o600)
}

func requireSecret(secret string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+secret)) != 1 {
			http.Error(w, "the call lacks the secret in state/control.secret: restart the node if that file was changed", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// showSecret adds the secret to a call.
func showSecret(req *http.Request, m config.Member) error {
	secret, err := readControlSecret(m)
	if err != nil {
		return fmt.Errorf("reading the secret of the control socket: %w", err)
	}
	if secretForm.Match(secret) {
		req.Header.Set("Authorization", "Bearer "+string(secret))
	}
	return nil
}
