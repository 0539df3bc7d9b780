package https

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"log/slog"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

const (
	testAuthority = "https://authority.test"
	problemTypes  = "urn:ietf:params:acme:error:"
)

// refuser is an authority in memory that gives no certificate. If it takes an order, the challenge fails.
type refuser struct {
	status     int // of a new order, or 0 to take it
	retryAfter string
	problem    string

	mu     sync.Mutex // guards the following
	orders []time.Time
	failed []time.Time // challenges, one for each order
}

func (f *refuser) RoundTrip(r *http.Request) (*http.Response, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	w := httptest.NewRecorder()
	w.Header().Set("Replay-Nonce", "AAAA")
	w.Header().Set("Location", testAuthority+r.URL.Path+"/1")
	answer := func(status int, body string) {
		w.WriteHeader(status)
		fmt.Fprint(w, strings.ReplaceAll(body, "URL", testAuthority))
	}
	const challenges = `{"type": "tls-alpn-01", "url": "URL/challenge", "token": "a"}, {"type": "http-01", "url": "URL/challenge", "token": "b"}`
	switch path := r.URL.Path; {
	case path == "/account":
		answer(http.StatusCreated, `{"status": "valid"}`)
	case path == "/order" && f.status != 0:
		f.orders = append(f.orders, time.Now())
		w.Header().Set("Retry-After", f.retryAfter)
		answer(f.status, f.problem)
	case path == "/order":
		f.orders = append(f.orders, time.Now())
		answer(http.StatusCreated, fmt.Sprintf(`{"status": "pending", "authorizations": ["URL/authorization/%d"]}`, len(f.failed)))
	case path == "/challenge":
		f.failed = append(f.failed, time.Now())
		answer(http.StatusOK, `{"status": "processing"}`)
	case path == fmt.Sprint("/authorization/", len(f.failed)):
		answer(http.StatusOK, `{"status": "pending", "challenges": [`+challenges+`]}`)
	case strings.HasPrefix(path, "/authorization/"):
		answer(http.StatusOK, `{"status": "invalid", "challenges": [{"status": "invalid", "error": `+f.problem+`}]}`)
	default:
		answer(http.StatusOK, `{"newNonce": "URL/nonce", "newAccount": "URL/account", "newOrder": "URL/order"}`)
	}
	return w.Result(), nil
}

func (f *refuser) counts() (orders, failed int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.orders), len(f.failed)
}

// keptBy runs Keep for log.example, until the test ends. That has a certificate for so many days, or none.
func keptBy(t *testing.T, f *refuser, days int) *Certificates {
	cfg := config.Autocert{Hosts: []string{"log.example"}, Cache: t.TempDir(), Directory: testAuthority + "/directory", Redirect: ":80"}
	if days > 0 {
		writeCertificate(t, filepath.Join(cfg.Cache, "log.example"), time.Now().AddDate(0, 0, days))
	}
	c, err := Open(config.TLS{Autocert: cfg}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	c.hosts[0].authority.next = f
	go c.Keep(t.Context())
	time.Sleep(time.Minute)
	return c
}

func writeCertificate(t *testing.T, file string, end time.Time) {
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	leaf := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{"log.example"}, NotBefore: end.AddDate(0, 0, -90), NotAfter: end}
	public, err := x509.CreateCertificate(rand.Reader, leaf, leaf, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	private, _ := x509.MarshalECPrivateKey(key)
	text := append(pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: private}), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: public})...)
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
}

func said(c *Certificates) (text string) {
	found, _ := conditiontest.Look(c.Report)
	for _, f := range found {
		text += f.Text
	}
	return text
}

func visit(c *Certificates, suite uint16) error {
	_, err := c.Config.GetCertificate(&tls.ClientHelloInfo{ServerName: "log.example", CipherSuites: []uint16{suite}})
	return err
}

func TestEachRefusalIsQuotedWithItsOwnAdvice(t *testing.T) {
	document := func(kind string) string { return `{"type": "` + problemTypes + kind + `", "detail": "Quillfeather\n"}` }
	const quoted = `"Quillfeather\n"`
	for name, c := range map[string]struct {
		status                  int
		problem, reason, advice string
	}{
		"a challenge that is not answered": {0, document("connection"), quoted, "firewall"},
		"a challenge against CAA records":  {0, document("caa"), quoted, "CAA records"},
		"an order against CAA records":     {403, document("caa"), quoted, "CAA records"},
		"an account that is closed":        {403, document("unauthorized"), quoted, "Mend what it names"},
		"a limit without a time":           {429, document("rateLimited"), quoted, "another try later"},
		"a proxy's page":                   {502, "<html>", "502 Bad Gateway", "another try later"},
		"new terms":                        {403, `{"type": "` + problemTypes + `userActionRequired", "instance": "https://terms.test"}`, "https://terms.test", "Mend what it names"},
		"a subproblem":                     {400, `{"detail": "One name", "subproblems": [` + document("caa") + `]}`, "One name; Quillfeather", "CAA records"},
	} {
		for days, state := range map[int]string{0: "has no certificate", 5: "was not renewed"} {
			t.Run(name+", and it "+state, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					text := said(keptBy(t, &refuser{status: c.status, problem: c.problem}, days))
					for _, want := range []string{state, c.reason, c.advice} {
						if strings.Count(text, want) != 1 {
							t.Errorf("want %q once in: %s", want, text)
						}
					}
					if c.advice != "firewall" && strings.Contains(text, "firewall") {
						t.Errorf("it blames the firewall: %s", text)
					}
				})
			})
		}
	}
}

func TestNothingIsAskedBeforeRetryAfter(t *testing.T) {
	for _, header := range []string{"10800", "Sat, 01 Jan 2000 03:00:00 GMT"} { // A test's clock begins at that day's midnight.
		for _, days := range []int{0, 5} {
			synctest.Test(t, func(t *testing.T) {
				f := &refuser{status: http.StatusTooManyRequests, retryAfter: header, problem: `{"type": "` + problemTypes + `rateLimited", "detail": "Too many"}`}
				c := keptBy(t, f, days)
				time.Sleep(3*time.Hour - 2*time.Minute)
				orders, _ := f.counts()
				if text := said(c); orders != 1 || !strings.Contains(text, "Too many") || !strings.Contains(text, "before 2000-01-01 03:00 UTC") {
					t.Errorf("Retry-After %s, a certificate for %d days: %d orders, and it says: %s", header, days, orders, text)
				}
				time.Sleep(time.Hour + 2*time.Minute)
				if orders, _ = f.counts(); orders < 2 {
					t.Errorf("Retry-After %s, a certificate for %d days: it has not asked again", header, days)
				}
			})
		}
	}
}

func TestShortRetryAfterIsWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := &refuser{status: http.StatusServiceUnavailable, retryAfter: "4"}
		keptBy(t, f, 0)
		if orders, _ := f.counts(); orders != 6 || f.orders[1].Sub(f.orders[0]) != 4*time.Second {
			t.Errorf("the orders came at %v", f.orders)
		}
	})
}

func TestRetryAfterIsBounded(t *testing.T) {
	for header, want := range map[string]time.Duration{"": 0, "soon": 0, "-5": 0, "60": time.Minute, "9223372036854775807": longestWait, "Fri, 31 Dec 9999 23:59:59 GMT": longestWait} {
		if got := retryAfter(header); got != want {
			t.Errorf("retryAfter(%q) = %v, want %v", header, got, want)
		}
	}
}

// Let's Encrypt allows a name five failed challenges in an hour.
func TestVisitorsUseUpNoChallenges(t *testing.T) {
	for _, days := range []int{0, 5} {
		synctest.Test(t, func(t *testing.T) {
			f := &refuser{problem: `{"type": "` + problemTypes + `connection", "detail": "Timeout"}`}
			c := keptBy(t, f, days)
			for range 5 * 60 {
				if err := visit(c, tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256); (err == nil) != (days > 0) {
					t.Fatalf("with a certificate for %d days, a visitor gets %v", days, err)
				}
				_ = visit(c, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256) // It would need a second certificate.
				time.Sleep(time.Minute)
			}
			_, failed := f.counts()
			if failed < 10 {
				t.Errorf("with a certificate for %d days, the node has given up after %d challenges", days, failed)
			}
			f.mu.Lock()
			defer f.mu.Unlock()
			for i := 5; i < failed; i++ {
				if f.failed[i].Sub(f.failed[i-5]) < time.Hour {
					t.Fatalf("with a certificate for %d days, challenges have failed at %v", days, f.failed[i-5:i+1])
				}
			}
		})
	}
}

func TestFoundingEndsAtALimitAndSaysWhenToTryAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHost("log.example", config.Autocert{Cache: t.TempDir(), Directory: testAuthority + "/directory"})
		f := &refuser{status: http.StatusTooManyRequests, retryAfter: "3570", problem: `{"detail": "Too many"}`}
		h.authority.next = f
		err := h.authority.trialError("getting a certificate", h.fetch(t.Context()))
		if orders, _ := f.counts(); orders != 1 || !strings.Contains(err.Error(), "Too many") || !strings.HasSuffix(err.Advice, "before 2000-01-01 01:00 UTC.") {
			t.Errorf("after %d orders it says %v. %s", orders, err, err.Advice)
		}
	})
}
