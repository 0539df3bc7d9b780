package client

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"strings"

	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
)

// restConn carries the calls of the generated client over the node's web port, at the addresses
// that ledger.proto gives them.
type restConn struct {
	web *Web
	// fallback is the node's gRPC port, or nil. It gets only calls that did not get through the web
	// port, which an operator's proxy may keep for readers.
	fallback *grpc.ClientConn
}

// Invoke implements grpc.ClientConnInterface.
func (c restConn) Invoke(ctx context.Context, method string, in, out any, _ ...grpc.CallOption) error {
	return c.call(ctx, method, []proto.Message{in.(proto.Message)}, out.(proto.Message))
}

// NewStream implements grpc.ClientConnInterface for a stream with one answer.
func (c restConn) NewStream(ctx context.Context, _ *grpc.StreamDesc, method string, _ ...grpc.CallOption) (grpc.ClientStream, error) {
	return &restStream{call: func(in []proto.Message, out proto.Message) error { return c.call(ctx, method, in, out) }}, nil
}

// restStream collects messages, and sends them as one request when the answer is asked for.
type restStream struct {
	grpc.ClientStream // nil: Send and CloseAndRecv need only the methods below
	in                []proto.Message
	call              func(in []proto.Message, out proto.Message) error
}

func (s *restStream) SendMsg(m any) error { s.in = append(s.in, m.(proto.Message)); return nil }
func (s *restStream) CloseSend() error    { return nil }
func (s *restStream) RecvMsg(m any) error { return s.call(s.in, m.(proto.Message)) }

// call decides which port a call takes. Sending it twice is safe, as it is for a retry.
func (c restConn) call(ctx context.Context, method string, in []proto.Message, out proto.Message) error {
	answered, webErr := c.overWeb(ctx, method, in, out)
	if answered || c.fallback == nil {
		return webErr
	}
	stream, err := c.fallback.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true}, method)
	if err != nil {
		return webErr
	}
	for _, m := range in {
		if stream.SendMsg(m) != nil {
			break // RecvMsg says why.
		}
	}
	if err = cmp.Or(stream.CloseSend(), stream.RecvMsg(out)); err != nil && len(stream.Trailer()) == 0 {
		return webErr // The node's own refusal has trailers, so a proxy keeps this way shut too.
	}
	return err
}

// overWeb makes one request. answered is false if something on the way has lost or refused it.
func (c restConn) overWeb(ctx context.Context, method string, in []proto.Message, out proto.Message) (answered bool, err error) {
	req, err := c.request(ctx, method, in)
	if err != nil {
		return false, err
	}
	req.Header = http.Header{"User-Agent": {c.web.opts.UserAgent}, "Content-Type": {"application/json"}, "Cache-Control": {"no-cache"}}
	sent, _ := metadata.FromOutgoingContext(ctx)
	for _, digest := range sent.Get(ticket.StopListKey) {
		req.Header.Set(ticket.StopListKey, digest)
	}
	resp, err := c.web.client.Do(req)
	if err != nil {
		return false, unreached(err)
	}
	defer resp.Body.Close()
	data, err := readBody(resp, 2*maxAnswer) // as text
	switch {
	case err != nil:
		return false, unreached(err)
	case resp.Request.Method != req.Method:
		return false, fmt.Errorf("%w: it redirects %s %s", errNotPassed, req.Method, req.URL.Path)
	case resp.StatusCode == http.StatusOK && readJSON(data, out) == nil:
		return true, nil
	}
	return restError(resp, data)
}

// request writes a call as its google.api.http option says. A stream is one JSON value after another.
func (c restConn) request(ctx context.Context, method string, in []proto.Message) (_ *http.Request, err error) {
	methods := ledgerv1.File_cityproof_ledger_v1_ledger_proto.Services().ByName("LedgerService").Methods()
	rule := proto.GetExtension(methods.ByName(protoreflect.Name(path.Base(method))).Options(), annotations.E_Http).(*annotations.HttpRule)
	first := in[0].ProtoReflect()
	fields := first.Descriptor().Fields()
	if at := rule.GetGet(); at != "" {
		query := url.Values{}
		for field, value := range first.Range {
			query.Set(field.TextName(), value.String())
		}
		if before, name, ok := strings.Cut(strings.TrimSuffix(at, "}"), "{"); ok {
			at = before + url.PathEscape(first.Get(fields.ByTextName(name)).String())
			query.Del(name)
		}
		return http.NewRequestWithContext(ctx, http.MethodGet, c.web.base+strings.TrimSuffix(at+"?"+query.Encode(), "?"), nil)
	}
	if field := fields.ByTextName(rule.GetBody()); field != nil {
		in = []proto.Message{first.Get(field).Message().Interface()}
	}
	values := make([][]byte, len(in))
	for i, m := range in {
		if values[i], err = protojson.Marshal(m); err != nil {
			return nil, err
		}
	}
	return http.NewRequestWithContext(ctx, http.MethodPost, c.web.base+rule.GetPost(), bytes.NewReader(bytes.Join(values, nil)))
}

// readJSON reads an answer, which may come from a newer node.
func readJSON(data []byte, out proto.Message) error {
	return protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(data, out)
}
