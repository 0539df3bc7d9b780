package provider

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"sync"
	"time"
)

type object = map[string]any

type provider struct {
	key   *rsa.PrivateKey
	codes sync.Map // from a code to its claims
}

// New returns a provider whose issuer is the http address at which it is served.
func New() (http.Handler, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	p, mux := &provider{key: key}, http.NewServeMux()
	mux.HandleFunc("/.well-known/openid-configuration", func(w http.ResponseWriter, r *http.Request) {
		at := "http://" + r.Host
		answer(w, object{"issuer": at, "authorization_endpoint": at + "/login", "token_endpoint": at + "/token", "jwks_uri": at + "/keys", "end_session_endpoint": at + "/logout"})
	})
	mux.HandleFunc("/keys", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, object{"keys": []object{{"kty": "RSA", "alg": "RS256", "e": "AQAB", "n": encode(key.N.Bytes())}}})
	})
	mux.HandleFunc("/login", p.login)
	mux.HandleFunc("POST /check", p.login)
	mux.HandleFunc("/token", p.token)
	mux.HandleFunc("/logout", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Set-Cookie", "provider=; Max-Age=0")
		fmt.Fprint(w, "<!doctype html><h1>Signed out</h1>")
	})
	return mux, nil
}

func encode(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func answer(w http.ResponseWriter, value object) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value) // The client is gone.
}

func (p *provider) login(w http.ResponseWriter, r *http.Request) {
	address := r.PostFormValue("address")
	if c, err := r.Cookie("provider"); err == nil {
		address = c.Value
	}
	if address == "" {
		// A real form has an action too, so the browser drops what followed the #.
		fmt.Fprintf(w, `<!doctype html><h1>Your organisation</h1><form method="post" action="/check?%s">`+
			`<label>Account <input name="address"></label><button>Sign in</button></form>`, html.EscapeString(r.URL.RawQuery))
		return
	}
	w.Header().Set("Set-Cookie", "provider="+address)
	code, asked := rand.Text(), r.URL.Query()
	p.codes.Store(code, object{
		"iss": "http://" + r.Host, "aud": asked.Get("client_id"), "nonce": asked.Get("nonce"), "exp": time.Now().Add(time.Hour).Unix(),
		"sub": address, "email": address, "email_verified": true,
	})
	w.Header().Set("Location", asked.Get("redirect_uri")+"?"+url.Values{"code": {code}, "state": asked["state"]}.Encode())
	w.WriteHeader(http.StatusSeeOther)
}

func (p *provider) token(w http.ResponseWriter, r *http.Request) {
	claims, _ := p.codes.LoadAndDelete(r.PostFormValue("code")) // An unknown code gives a token that nobody accepts.
	payload, _ := json.Marshal(claims)
	signed := encode([]byte(`{"alg":"RS256"}`)) + "." + encode(payload)
	sum := sha256.Sum256([]byte(signed))
	signature, err := rsa.SignPKCS1v15(nil, p.key, crypto.SHA256, sum[:])
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	answer(w, object{"access_token": rand.Text(), "token_type": "Bearer", "expires_in": 3600, "id_token": signed + "." + encode(signature)})
}
