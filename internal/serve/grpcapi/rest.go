package grpcapi

import (
	"cmp"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/register/address"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/serve/priority"
)

// restCall is the REST address of a call, as its proto file gives it.
type restCall struct {
	name       string // as gRPC has it
	isStream   bool
	method     string
	path       string                        // up to its variable, which is always the last segment
	variable   string                        // its name, or empty
	fields     protoreflect.FieldDescriptors // of a GET
	parameters []string                      // in both spellings that the gateway reads
}

var restCalls = sync.OnceValue(func() (calls []restCall) {
	methods := (&ledgerv1.GetLogRequest{}).ProtoReflect().Descriptor().ParentFile().Services().ByName("LedgerService").Methods()
	for i := range methods.Len() {
		rule := proto.GetExtension(methods.Get(i).Options(), annotations.E_Http).(*annotations.HttpRule)
		c := restCall{method: http.MethodPost, path: rule.GetPost(), isStream: methods.Get(i).IsStreamingClient()}
		c.name = "/" + ledgerv1.LedgerService_ServiceDesc.ServiceName + "/" + string(methods.Get(i).Name())
		if rule.GetGet() != "" {
			c.method = http.MethodGet
			c.path, c.variable, _ = strings.Cut(strings.TrimSuffix(rule.GetGet(), "}"), "{")
			c.fields = methods.Get(i).Input().Fields()
			for j := range c.fields.Len() {
				c.parameters = append(c.parameters, c.fields.Get(j).TextName(), c.fields.Get(j).JSONName())
			}
		}
		calls = append(calls, c)
	}
	return calls
})

func findCall(method, path string) (restCall, bool) {
	for _, c := range restCalls() {
		rest, ok := strings.CutPrefix(path, c.path)
		if ok && c.method == method && (c.variable != "") == (rest != "") && !strings.Contains(rest, "/") {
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

// Limits of request bodies, in bytes: base64 and JSON around what gRPC bounds itself.
const (
	maxRESTCall   = 1 << 20
	maxRESTUpload = 96 << 20
)

// Limited gives a REST call the time and the lane at the gate that it has over gRPC, and bounds its
// size. timeout is that of ServerOptions.
func Limited(next http.Handler, gate *priority.Gate, timeout time.Duration) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store") // Officers sign on top of what they read here.
		c, _ := findCall(r.Method, r.URL.Path)
		r = r.WithContext(r.Context())
		r.Pattern = c.name
		switch {
		case c.isStream:
			control, end := http.NewResponseController(w), time.Now().Add(streamFactor*timeout)
			_, _ = control.SetReadDeadline(end), control.SetWriteDeadline(end.Add(timeout))
			r.Body = http.MaxBytesReader(w, r.Body, maxRESTUpload)
			next.ServeHTTP(w, r)
			// A proxy loses an early answer if the connection is closed while it still sends.
			_, _ = io.Copy(io.Discard, r.Body)
		case skipsGate(c.name):
			http.MaxBytesHandler(next, maxRESTCall).ServeHTTP(w, r)
		default:
			gate.Handler(http.MaxBytesHandler(next, maxRESTCall)).ServeHTTP(w, r)
		}
	})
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
		if err := c.checkValues(name, query[name]...); err != nil {
			return query, err
		}
	}
	if c.variable == "" {
		return query, nil
	}
	return query, c.checkValues(c.variable, strings.TrimPrefix(u.Path, c.path))
}

// checkValues says what a parameter must be. The gateway's own refusals name functions of Go.
func (c restCall) checkValues(name string, values ...string) error {
	field := cmp.Or(c.fields.ByTextName(name), c.fields.ByJSONName(name))
	for _, value := range values {
		var err error
		var want string
		switch field.Kind() {
		case protoreflect.BoolKind:
			_, err = strconv.ParseBool(value)
			want = "true or false"
		case protoreflect.Uint32Kind:
			_, err = strconv.ParseUint(value, 10, 32)
			want = "a whole number from 0 to 4294967295"
		case protoreflect.Uint64Kind:
			_, err = strconv.ParseUint(value, 10, 64)
			want = "a whole number from 0 to 18446744073709551615"
		default: // All others are texts.
		}
		if err != nil {
			return invalid("%s must be %s, and is %s", name, want, canonical.Quote(value))
		}
	}
	return nil
}

// maybeSubject reports whether a name is a subject, or may be a nickname.
func maybeSubject(name string) bool {
	at := address.Read(name)
	return !at.Subject.IsZero() && at.Key() == name || name != "" && !strings.Contains(name, "/")
}
