package app

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/ledger/userfile"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// The exit codes.
const (
	ExitTrue    = 0
	ExitFalse   = 1 // verification failed, or refused
	ExitUsage   = 2
	ExitUnknown = 3 // could not tell
	ExitHeld    = 4 // only for observe run --fail-on-held
)

// Usage returns err with a hint and the exit code ExitUsage.
func Usage(err error, hint string) error { return office.Misuse.Of(err, hint) }

// Refused returns err with a hint and the exit code ExitFalse.
func Refused(err error, hint string) error { return office.Refusal.Of(err, hint) }

// Unknown returns err with a hint and the exit code ExitUnknown.
func Unknown(err error, hint string) error { return office.Outage.Of(err, hint) }

// SilentError ends a command that has already printed why it failed.
type SilentError struct{ Code int }

func (e *SilentError) Error() string { return "" }

// Unwrap returns an *office.Error with the fault of the exit code, and no hint.
func (e *SilentError) Unwrap() error { return WithCode(errors.New(""), "", e.Code) }

// WithCode returns err with a hint and an exit code other than ExitTrue.
func WithCode(err error, hint string, code int) error {
	for fault, own := range faultCodes {
		if own == code {
			return fault.Of(err, hint)
		}
	}
	return Unknown(err, hint)
}

// StaleTrustHint follows a verdict that a trust.json may have caused.
const StaleTrustHint = "If the city is in an alliance, use --root: trust.json lacks the keys that it has entered there"

var faultCodes = map[office.Fault]int{office.Misuse: ExitUsage, office.Refusal: ExitFalse, office.Outage: ExitUnknown, office.Held: ExitHeld}

var obstacleHints = map[client.Obstacle]string{
	client.Certificate: "this computer does not accept the server's certificate. If your office has its own certificate authority, add it to the system's, or on Linux name its file in SSL_CERT_FILE. Otherwise check the address and this computer's clock, and tell the server's operator",
	client.Proxy:       "check the proxy's address, user and password in HTTPS_PROXY, and ask whether it lets this server through; NO_PROXY lists hosts that need no proxy",
	client.Filter:      "ask the node's operator and your own IT whether their proxies pass GET and POST below /api/v1/; then it is safe to try again",
}

// Explain returns the exit code and the hint for an error. A proxy or a certificate in the way comes
// before any other advice, unless something was found false or refused.
func Explain(err error) (code int, hint string) {
	if errors.Is(err, root.ErrUnconfirmed) {
		return ExitUnknown, root.ConfirmAdvice
	}
	code, hint = explainByType(err)
	if obstacle := client.ObstacleOf(err); obstacle != "" && code != ExitFalse {
		hint = obstacleHints[obstacle]
	}
	return code, hint
}

func explainByType(err error) (code int, hint string) {
	var (
		unsent    *office.Error
		unproved  *prooffile.Error
		falsified *receipt.FalseError
		unsigned  *checkpoint.MissingSignatureError
		unproven  *client.UnverifiedError
		history   *client.HistoryError
		rules     *client.RuleError
		stale     *client.StaleError
		node      *client.NodeError
		registry  *client.RefusedError
		problems  draft.Problems
		network   net.Error
		path      *fs.PathError
		link      *os.LinkError
	)
	askCode, askHint := explainAsking(err)
	isFile := errors.As(err, &path) || errors.As(err, &link)
	switch {
	case errors.As(err, &unsent):
		return faultCodes[unsent.Fault], unsent.Hint
	case errors.As(err, &unproved):
		return map[bool]int{true: ExitFalse, false: ExitUnknown}[unproved.False], unproved.Hint
	case errors.Is(err, prooffile.ErrNoProof):
		return ExitUsage, "a receipt is the file NAME.receipt that cityproof publish writes"
	case askHint != "":
		return askCode, askHint
	case errors.As(err, &falsified) && errors.As(err, &unsigned):
		return ExitFalse, "keep the file: it is forged, or the log had other keys then than those that you trust. In an alliance, cityproof receipt renew --root root.json tells which"
	case errors.As(err, &falsified):
		return ExitFalse, "keep the file, which is damaged or forged, and ask the city for a fresh receipt"
	case errors.As(err, &history):
		return ExitFalse, "keep both checkpoints: together they may prove that the log was rewritten; show them to other cities"
	case errors.As(err, &unproven):
		return ExitFalse, "do not rely on this node's answer; compare with another copy of the log, where anything that you sent may have arrived. " + StaleTrustHint
	case errors.As(err, &rules):
		return ExitFalse, "nothing was published; fix the declaration and publish again"
	case errors.As(err, &stale):
		return ExitFalse, "somebody else published meanwhile; look at it with cityproof show, then publish again"
	case errors.As(err, &problems):
		return ExitUsage, "nothing was published; fix the file and try again"
	case errors.As(err, &node):
		return explainNode(node)
	case errors.As(err, &registry):
		return ExitFalse, "nothing changed. If more must sign: cityproof alliance sign FILE; if the registry has changed since, create the file again with the same command"
	case errors.Is(err, client.ErrWaiting):
		return ExitUnknown, "ask a colleague to run cityproof approve within 7 days. Then run this command again for the receipts"
	case errors.As(err, new(*userfile.TooLargeError)):
		return ExitUsage, TooLargeHint
	case errors.Is(err, signingkey.ErrPassphrase):
		return ExitUsage, "try again; without its passphrase a key is lost and must be retired"
	case isFile && errors.Is(err, fs.ErrPermission):
		return ExitUsage, "check the file's owner and permissions"
	case errors.Is(err, fs.ErrNotExist):
		return ExitUsage, "check the file's name and folder"
	case isFile: // before net.Error, which every system call's error implements
		return ExitUnknown, "check the file's name and folder, and that the disk has room"
	case errors.Is(err, context.Canceled):
		return ExitUnknown, "interrupted; it is safe to run the same command again, even if it was publishing"
	case errors.As(err, &network):
		return ExitUnknown, "check the address, your network, and that the node is running. An office's network may need HTTPS_PROXY"
	}
	return ExitUnknown, ""
}

// explainAsking explains the errors of package remote, and returns no hint for others. They may
// wrap one node's false answer, which says nothing about the thing that was asked for.
func explainAsking(err error) (code int, hint string) {
	silence, silent := errors.AsType[*remote.NoAnswerError](err)
	switch {
	case silent && silence.TooFew():
		return ExitUnknown, "cityproof alliance status names those that are silent; call their operators"
	case silent:
		return ExitUnknown, "check this machine's network, and that enough witnesses are up: cityproof alliance status. If all of them are gone for good, name a current member's node: cityproof use HOST"
	case errors.Is(err, remote.ErrUnsigned):
		return ExitUnknown, "check /readyz on the registry's node and on the witnesses' nodes, then try again"
	case errors.Is(err, remote.ErrUnread):
		return ExitUnknown, "no copy of the registry could be read to its end; try again later"
	case errors.Is(err, remote.ErrNoHead):
		return ExitUnknown, "start the witnesses' nodes, and try again"
	case errors.Is(err, remote.ErrRoot):
		return ExitFalse, "get root.json again through a channel that you trust"
	}
	return ExitUnknown, ""
}

func explainNode(e *client.NodeError) (int, string) {
	switch e.Refusal {
	case client.Malformed:
		return ExitFalse, "the node cannot read the request; check that this program is as new as the node"
	case client.Forbidden:
		return ExitFalse, "check that you gave the right --key and node. In an alliance cityproof key doctor says what is wrong; otherwise the operator adds a new key with cityproof-node publisher add"
	case client.Missing:
		return ExitUnknown, "check the name: it is a number such as dep/1 or a nickname, not the title; the node's page /records lists them"
	case client.Busy:
		return ExitUnknown, "the node is busy; run the same command again later"
	}
	return ExitUnknown, "check the address, and ask the operator whether the node is running and ready; then it is safe to run the same command again, even if it was publishing"
}
