package client

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"
	"unicode"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	statuspb "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// NotFoundError reports that a server has no such file. The caller decides whether that is a fault.
type NotFoundError struct{ From, Path string }

func (e *NotFoundError) Error() string { return fmt.Sprintf("%s has no %s", e.From, e.Path) }

// GoneError reports that a server claims to have erased a body. CheckGone checks whether Answer proves an erasure
// notice.
type GoneError struct {
	From, Path string
	Answer     []byte
}

func (e *GoneError) Error() string {
	return fmt.Sprintf("%s says that %s is erased", e.From, e.Path)
}

// DamagedError reports that a server sent invalid bytes.
type DamagedError struct {
	From, Path string
	Err        error
}

func (e *DamagedError) Error() string {
	return fmt.Sprintf("%s from %s is damaged: %v", e.Path, e.From, e.Err)
}

// Unwrap returns the cause.
func (e *DamagedError) Unwrap() error { return e.Err }

// UnverifiedError says that a node's answer does not prove what it says. It is
// never a reason to try again with the same node.
type UnverifiedError struct {
	What string // what was asked for
	Err  error
}

func (e *UnverifiedError) Error() string {
	return fmt.Sprintf("the node's answer about %s does not verify: %v", e.What, e.Err)
}

// Unwrap returns the cause.
func (e *UnverifiedError) Unwrap() error { return e.Err }

// RuleResult is the node's result of one publication rule for one submission.
type RuleResult struct {
	Submission int    // index of the submission, from 0
	Rule       string // for example "V-11"
	Reject     bool   // false: a warning
	Field      string // for example "deployment.tech"
	Value      string
	Message    string
	Hint       string // what to do
}

// RuleError says which publication rules kept a batch from being published.
type RuleError struct {
	Results []RuleResult
	Omitted int // number of further results that the node left out
}

func (e *RuleError) Error() string {
	for _, r := range e.Results {
		if r.Reject {
			return fmt.Sprintf("submission %d breaks %s at %s: %s", r.Submission+1, r.Rule, r.Field, r.Message)
		}
	}
	return "a publication rule is broken"
}

// StaleError reports that a submission does not follow its subject's newest revision, because another was published
// first. Use its fields to sign again.
type StaleError struct {
	Submission int // index of the submission, from 0
	Subject    declaration.Subject
	NextNumber uint32     // next free number of the kind, when the number is taken
	Revision   uint32     // newest revision; 0 if there is none
	Leaf       proof.Hash // its leaf hash
}

func (e *StaleError) Error() string {
	if e.Revision == 0 {
		return fmt.Sprintf("submission %d: %s does not exist yet; the next free number is %d", e.Submission+1, e.Subject, e.NextNumber)
	}
	return fmt.Sprintf("submission %d: %s is at revision %d already; the next free number of its kind is %d",
		e.Submission+1, e.Subject, e.Revision, e.NextNumber)
}

// ErrWaiting reports that the node has put a batch into its tray, where a second officer must sign it.
var ErrWaiting = errors.New("it is signed, and waits for a second officer's signature")

// ErrStopListChanged reports that the node has refused a batch, because it was checked against another stop list.
var ErrStopListChanged = errors.New("the stop list has changed since the batch was checked against it")

// Refusal is why a node did not do what it was asked.
type Refusal int

// The refusals.
const (
	Malformed   Refusal = iota + 1 // the request is malformed
	Forbidden                      // another city, another log, or a key that may not publish
	Missing                        // there is no such thing
	Busy                           // too much at once, or a quota is used up: RetryAfter
	Unavailable                    // not reachable, read-only or halted
	Failed                         // anything else, the node's own fault
)

// NodeError is a node's refusal.
type NodeError struct {
	Refusal Refusal
	// Message is the node's message, sanitized for printing.
	Message string
	// RetryAfter is how long the node asks to wait; 0 if it doesn't say.
	RetryAfter time.Duration
	cause      error
}

func (e *NodeError) Error() string { return e.Message }

// Unwrap returns why the web port was not reached, or nil.
func (e *NodeError) Unwrap() error { return e.cause }

func unreached(err error) error {
	return &NodeError{Refusal: Unavailable, Message: printable(err.Error()), cause: err}
}

// restError turns a refusal at the web port into the error that gRPC gives. Only the node's own
// status says anything about a record or a key: a proxy's 404 or 403 does not.
func restError(resp *http.Response, data []byte) (answered bool, err error) {
	st := &statuspb.Status{}
	if readJSON(data, st) == nil && st.GetCode() > 0 && st.GetCode() <= int32(codes.Unauthenticated) {
		// The REST API calls two things malformed that gRPC does not: a slow upload, and a name like dep/x.
		switch malformed := st.GetCode() == int32(codes.InvalidArgument); {
		case malformed && strings.HasSuffix(st.GetMessage(), os.ErrDeadlineExceeded.Error()):
			return false, unreached(errors.New("the time for this call is over"))
		case malformed && strings.HasPrefix(st.GetMessage(), "subject must be like"):
			st.Code = int32(codes.NotFound)
		}
		return true, status.ErrorProto(st)
	}
	said := fmt.Sprintf("the server answers %d to %s %s", resp.StatusCode, resp.Request.Method, resp.Request.URL.Path)
	if strings.HasPrefix(resp.Header.Get("Content-Type"), "text/plain") {
		said += ": " + strings.TrimSpace(string(data))
	}
	switch resp.StatusCode {
	case http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return true, &NodeError{Refusal: Unavailable, Message: printable(said), RetryAfter: retryAfter(resp)}
	case http.StatusRequestEntityTooLarge:
		return false, tooLarge(resp, said)
	}
	return false, fmt.Errorf("%w: %s", errNotPassed, printable(said))
}

// tooLarge is the error for the status 413. It names the size, which the operator needs.
func tooLarge(resp *http.Response, said string) error {
	return fmt.Errorf("%w: it has %d bytes, and %s", errOversize, resp.Request.ContentLength, printable(said))
}

// nodeError reads a gRPC error: details first, then the code. first is the number
// of the first submission that the call was about.
func nodeError(err error, first int) error {
	if err == nil {
		return nil
	}
	st, ok := status.FromError(err)
	if !ok {
		return err
	}
	e := &NodeError{Refusal: Failed, Message: printable(st.Message())}
	for _, detail := range st.Details() {
		switch d := detail.(type) {
		case *ledgerv1.RuleFailure:
			return &RuleError{ruleResults(d.GetResults(), first), int(d.GetOmitted())}
		case *ledgerv1.StaleSubject:
			if stale, err := staleError(d, first); err == nil {
				return stale
			}
		case *errdetails.ErrorInfo:
			switch d.GetReason() {
			case ticket.ReasonWaiting:
				return ErrWaiting
			case ticket.ReasonStopList:
				return ErrStopListChanged
			}
		case *errdetails.RetryInfo:
			e.RetryAfter = max(0, d.GetRetryDelay().AsDuration())
		}
	}
	switch st.Code() {
	case codes.InvalidArgument, codes.OutOfRange, codes.FailedPrecondition:
		e.Refusal = Malformed
	case codes.PermissionDenied, codes.Unauthenticated:
		e.Refusal = Forbidden
	case codes.NotFound, codes.Unimplemented:
		e.Refusal = Missing
	case codes.ResourceExhausted:
		e.Refusal = Busy
	case codes.Unavailable, codes.DeadlineExceeded, codes.Canceled:
		e.Refusal = Unavailable
	}
	return e
}

func staleError(d *ledgerv1.StaleSubject, first int) (*StaleError, error) {
	subject, err := declaration.ParseSubject(d.GetSubject())
	if err != nil {
		return nil, err
	}
	e := &StaleError{Submission: first + int(d.GetSubmission()), Subject: subject, NextNumber: d.GetNextNumber(), Revision: d.GetRevision()}
	if e.Revision > 0 && len(d.GetLeafHash()) != len(e.Leaf) {
		return nil, errors.New("no leaf hash")
	}
	copy(e.Leaf[:], d.GetLeafHash())
	return e, nil
}

func ruleResults(in []*ledgerv1.RuleResult, first int) []RuleResult {
	out := make([]RuleResult, 0, len(in))
	for _, r := range in {
		out = append(out, RuleResult{
			Submission: first + int(r.GetSubmission()),
			Rule:       printable(r.GetRule()),
			Reject:     r.GetLevel() != ledgerv1.RuleLevel_RULE_LEVEL_WARN,
			Field:      printable(r.GetField()),
			Value:      printable(r.GetValue()),
			Message:    printable(r.GetMessage()),
			Hint:       printable(r.GetHint()),
		})
	}
	return out
}

// maxText limits the bytes quoted from a node's message.
const maxText = 1000

// printable makes a node's words fit for a terminal: nothing in them can move its
// cursor, or turn the line around (threat T-43).
func printable(s string) string {
	s = canonical.Clip(strings.ToValidUTF8(s, "\uFFFD"), maxText)
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n':
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r), r == '\u2028', r == '\u2029':
			return '\uFFFD'
		}
		return r
	}, s)
}

// worthRetry reports whether an error is temporary, so that the same request may be sent again.
func worthRetry(err error) (after time.Duration, again bool) {
	var e *NodeError
	if !errors.As(err, &e) || e.Refusal != Busy && e.Refusal != Unavailable {
		return 0, false
	}
	return e.RetryAfter, true
}

// IsMissing reports whether a node answered that it has no such record or entry.
func IsMissing(err error) bool {
	var node *NodeError
	return errors.As(err, &node) && node.Refusal == Missing
}
