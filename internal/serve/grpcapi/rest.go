package grpcapi

import (
	"net/http"
	"net/url"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/serve/manners"
)

// restCall is the REST address of a call, as its proto file gives it.
type restCall struct {
	method     string
	path       string // up to its variable, which is always the last segment
	variable   bool
	parameters []string // in both spellings that the gateway reads
}

var restCalls = sync.OnceValue(func() (calls []restCall) {
	methods := (&ledgerv1.GetLogRequest{}).ProtoReflect().Descriptor().ParentFile().Services().ByName("LedgerService").Methods()
	for i := range methods.Len() {
		rule := proto.GetExtension(methods.Get(i).Options(), annotations.E_Http).(*annotations.HttpRule)
		c := restCall{method: http.MethodPost, path: rule.GetPost()}
		if rule.GetGet() != "" {
			c.method = http.MethodGet
			c.path, _, c.variable = strings.Cut(rule.GetGet(), "{")
			fields := methods.Get(i).Input().Fields()
			for j := range fields.Len() {
				c.parameters = append(c.parameters, fields.Get(j).TextName(), fields.Get(j).JSONName())
			}
		}
		calls = append(calls, c)
	}
	return calls
})

func findCall(method, path string) (restCall, bool) {
	for _, c := range restCalls() {
		rest, ok := strings.CutPrefix(path, c.path)
		if ok && c.method == method && c.variable == (rest != "") && !strings.Contains(rest, "/") {
			return c, true
		}
	}
	return restCall{}, false
}

// Takes reports whether the handler of Gateway has a call with this HTTP method at a path.
func Takes(method, path string) bool {
	_, ok := findCall(method, path)
	return ok
}

// checked refuses an address that is malformed, and names the parameters that its call ignores.
func checked(mux *runtime.ServeMux) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c, ok := findCall(r.Method, r.URL.Path); ok {
			query, err := c.readQuery(r.URL)
			manners.Report(w, manners.Unknown(query, c.parameters...))
			if err != nil {
				_, marshaler := runtime.MarshalerForRequest(mux, r)
				runtime.HTTPError(runtime.NewServerMetadataContext(r.Context(), runtime.ServerMetadata{}), mux, marshaler, w, r, err)
				return
			}
		}
		mux.ServeHTTP(w, r)
	})
}

// readQuery finds what the gateway would take for a fault of the node, or for a record that is not
// there. It can't encode a message whose text is not UTF-8.
func (c restCall) readQuery(u *url.URL) (url.Values, error) {
	query, err := url.ParseQuery(u.RawQuery)
	if err != nil {
		return query, invalid("the parameters can't be read: %v", err)
	}
	if !utf8.ValidString(u.Path) {
		return query, invalid("the path is not UTF-8")
	}
	for _, name := range c.parameters {
		if !utf8.ValidString(strings.Join(query[name], " ")) {
			return query, invalid("%s is not UTF-8", name)
		}
		if name == "subject" && !maybeSubject(query.Get(name)) {
			return query, invalid("subject must be like dep/17, or a record's nickname")
		}
	}
	return query, nil
}

// maybeSubject reports whether a name is a subject, or may be a nickname.
func maybeSubject(name string) bool {
	at := address.Read(name)
	return !at.Subject.IsZero() && at.Key() == name || name != "" && !strings.Contains(name, "/")
}
