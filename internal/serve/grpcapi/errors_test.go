package grpcapi

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

func TestEveryErrorHasItsCode(t *testing.T) {
	cause := errors.New("cause")
	subject := declaration.Subject{Kind: declaration.Notice, Number: 7}
	rule := publication.Result{Rule: "V-01", Level: publication.Reject, Field: "name", Message: "m", Hint: "h"}
	for name, tc := range map[string]struct {
		err    error
		want   codes.Code
		detail func(any) bool
	}{
		"malformed":    {&ledger.MalformedError{Submission: 1, Err: cause}, codes.InvalidArgument, nil},
		"forbidden":    {&ledger.ForbiddenError{Submission: 1, Err: cause}, codes.PermissionDenied, nil},
		"read-only":    {&ledger.ReadOnlyError{Reason: "why"}, codes.Unavailable, nil},
		"not found":    {&ledger.NotFoundError{What: "it"}, codes.NotFound, nil},
		"out of range": {fmt.Errorf("reading: %w", logstore.ErrOutOfRange), codes.NotFound, nil},
		"deadline":     {fmt.Errorf("waiting: %w", context.DeadlineExceeded), codes.DeadlineExceeded, nil},
		"canceled":     {context.Canceled, codes.Canceled, nil},
		"a status":     {status.Error(codes.Aborted, "x"), codes.Aborted, nil},
		"refused": {&ledger.RefusedError{Results: [][]publication.Result{nil, {rule}}}, codes.InvalidArgument, func(d any) bool {
			f, ok := d.(*ledgerv1.RuleFailure)
			return ok && len(f.GetResults()) == 1 && f.GetResults()[0].GetSubmission() == 1 && f.GetResults()[0].GetRule() == "V-01" &&
				f.GetResults()[0].GetLevel() == ledgerv1.RuleLevel_RULE_LEVEL_REJECT
		}},
		"stale": {&ledger.StaleError{Submission: 2, Chain: &declaration.ChainError{Subject: subject}, Next: 9}, codes.FailedPrecondition, func(d any) bool {
			s, ok := d.(*ledgerv1.StaleSubject)
			return ok && s.GetSubject() == "not/7" && s.GetNextNumber() == 9 && s.GetSubmission() == 2
		}},
		"quota":    {&ledger.QuotaError{RetryAfter: time.Minute}, codes.ResourceExhausted, retries(time.Minute)},
		"overload": {&logstore.OverloadError{RetryAfter: time.Second}, codes.ResourceExhausted, retries(time.Second)},
	} {
		t.Run(name, func(t *testing.T) {
			st, _ := status.FromError(toStatus(tc.err, slog.New(slog.DiscardHandler)))
			if st.Code() != tc.want {
				t.Fatalf("%v, want %v", st.Code(), tc.want)
			}
			if tc.detail != nil && (len(st.Details()) != 1 || !tc.detail(st.Details()[0])) {
				t.Errorf("details %v", st.Details())
			}
		})
	}
}

func retries(after time.Duration) func(any) bool {
	return func(d any) bool {
		r, ok := d.(*errdetails.RetryInfo)
		return ok && r.GetRetryDelay().AsDuration() == after
	}
}

func TestUnknownErrorsStayInside(t *testing.T) {
	var log strings.Builder
	st, _ := status.FromError(toStatus(errors.New("open /secret/place"), slog.New(slog.NewTextHandler(&log, nil))))
	if st.Code() != codes.Internal || strings.Contains(st.Message(), "secret") || !strings.Contains(log.String(), "/secret/place") {
		t.Errorf("caller gets %v, the log %q", st, log.String())
	}
}

func TestT27CallThatSendsNothingEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logger := slog.New(slog.DiscardHandler)
		server := grpc.NewServer(ServerOptions(time.Second, func(string, error) {}, logger)...)
		ledgerv1.RegisterLedgerServiceServer(server, New(func() []Member { return []Member{{}} }, Options{Logger: logger}))
		l := bufconn.Listen(1 << 16)
		go func() { _ = server.Serve(l) }()
		defer server.Stop()
		conn, err := grpc.NewClient("passthrough:///test", grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return l.DialContext(ctx) }))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		ctx, cancel := context.WithCancel(t.Context()) // A deadline would be sent to the server.
		defer time.AfterFunc(time.Minute, cancel).Stop()
		for _, method := range []string{"Publish", "PublishBatch", "UploadAttachment"} {
			stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true}, "/cityproof.ledger.v1.LedgerService/"+method)
			if err == nil {
				err = stream.RecvMsg(&ledgerv1.PublishResponse{})
			}
			if status.Code(err) != codes.DeadlineExceeded {
				t.Errorf("%s: %v, want DeadlineExceeded", method, err)
			}
		}
		upload, err := ledgerv1.NewLedgerServiceClient(conn).UploadAttachment(ctx)
		if err == nil {
			_, err = upload.CloseAndRecv()
		}
		if status.Code(err) != codes.InvalidArgument { // An internal error would be logged, for any stranger.
			t.Errorf("an empty upload: %v, want InvalidArgument", err)
		}
	})
}

func TestT27StreamsHeldInMemoryAreBounded(t *testing.T) {
	s := New(nil, Options{Logger: slog.New(slog.DiscardHandler)})
	var last func()
	for range maxStreams {
		release, err := s.takeStream()
		if err != nil {
			t.Fatal(err)
		}
		last = release
	}
	if _, err := s.takeStream(); status.Code(err) != codes.ResourceExhausted {
		t.Errorf("one stream too many: %v, want ResourceExhausted", err)
	}
	last()
	if _, err := s.takeStream(); err != nil {
		t.Errorf("after one has ended: %v", err)
	}
}
