package connect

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
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// StaleTrustHint follows a verdict that a trust.json may have caused.
const StaleTrustHint = "If the city is in an alliance, use --root: trust.json lacks the keys that it has entered there"

// TooLargeHint follows a *userfile.TooLargeError.
const TooLargeHint = "check that this is the right file; cityproof help generated/limits says what to do beyond each limit"

var obstacleHints = map[client.Obstacle]string{
	client.Certificate: "this computer does not accept the server's certificate. If your office has its own certificate authority, add it to the system's, or on Linux name its file in SSL_CERT_FILE. Otherwise check the address and this computer's clock, and tell the server's operator",
	client.Proxy:       "check the proxy's address, user and password in HTTPS_PROXY, and ask whether it lets this server through; NO_PROXY lists hosts that need no proxy",
	client.Filter:      "ask the node's operator and your own IT whether their proxies pass GET and POST below /api/v1/; then it is safe to try again",
	client.Size:        "ask the node's operator to let their proxy take requests of 96 MiB, in nginx with client_max_body_size 96m, or send a smaller file or fewer records; then it is safe to try again",
}

// Explain returns the fault and the hint for an error. A proxy or a certificate in the way comes
// before any other advice, unless something was found false or refused.
func Explain(err error) (fault office.Fault, hint string) {
	if errors.Is(err, root.ErrUnconfirmed) {
		return office.Outage, root.ConfirmAdvice
	}
	if swapped, ok := errors.AsType[*prooffile.SwappedError](err); ok {
		return office.Misuse, swapped.Hint
	}
	fault, hint = explainByType(err)
	if obstacle := client.ObstacleOf(err); obstacle != "" && fault != office.Refusal {
		hint = obstacleHints[obstacle]
	}
	return fault, hint
}

func explainByType(err error) (fault office.Fault, hint string) {
	var (
		unsent    *office.Error
		unproved  *prooffile.Error
		falsified *receipt.FalseError
		unsigned  *checkpoint.MissingSignatureError
		unproven  *client.UnverifiedError
		rules     *client.RuleError
		stale     *client.StaleError
		node      *client.NodeError
		registry  *client.RefusedError
		problems  draft.Problems
		network   net.Error
		path      *fs.PathError
		link      *os.LinkError
	)
	askFault, askHint := explainAsking(err)
	isFile := errors.As(err, &path) || errors.As(err, &link)
	switch {
	case errors.As(err, &unsent):
		return unsent.Fault, unsent.Hint
	case errors.As(err, &unproved):
		return map[bool]office.Fault{true: office.Refusal, false: office.Outage}[unproved.False], unproved.Hint
	case errors.Is(err, prooffile.ErrNoProof):
		return office.Misuse, "a receipt is the file NAME.receipt that cityproof publish writes"
	case askHint != "":
		return askFault, askHint
	case errors.As(err, &falsified) && errors.As(err, &unsigned):
		return office.Refusal, "keep the file: it is forged, or the log had other keys then than those that you trust. In an alliance, cityproof receipt renew --root root.json tells which"
	case errors.As(err, &falsified):
		return office.Refusal, "keep the file, which is damaged or forged, and ask the city for a fresh receipt"
	case errors.As(err, &unproven):
		return office.Refusal, "do not rely on this node's answer; compare with another copy of the log, where anything that you sent may have arrived. " + StaleTrustHint
	case errors.As(err, &rules):
		return office.Refusal, "nothing was published; fix the declaration and publish again"
	case errors.As(err, &stale):
		return office.Refusal, "somebody else published meanwhile; look at it with cityproof show, then publish again"
	case errors.As(err, &problems):
		return office.Misuse, "nothing was published; fix the file and try again"
	case errors.As(err, &node):
		return explainNode(node)
	case errors.As(err, &registry):
		return office.Refusal, "nothing changed. If more must sign: cityproof alliance sign FILE; if the registry has changed since, create the file again with the same command"
	case errors.Is(err, client.ErrWaiting):
		return office.Outage, "ask a colleague to run cityproof approve within 7 days. Then run this command again for the receipts"
	case errors.As(err, new(*userfile.TooLargeError)):
		return office.Misuse, TooLargeHint
	case errors.Is(err, signingkey.ErrPassphrase):
		return office.Misuse, "try again. Without its passphrase a key must be retired, unless a desk on another computer has printed a sheet for it: cityproof key from-sheet takes that"
	case errors.Is(err, signingkey.ErrNotKey):
		return office.Outage, "give the file with your private key, whose name usually ends in .key. If that file is damaged, see cityproof help keys"
	case isFile && errors.Is(err, fs.ErrPermission):
		return office.Misuse, "check the file's owner and permissions"
	case errors.Is(err, fs.ErrNotExist):
		return office.Misuse, "check the file's name and folder"
	case isFile: // before net.Error, which every system call's error implements
		return office.Outage, "check the file's name and folder, and that the disk has room"
	case errors.Is(err, context.Canceled):
		return office.Outage, "interrupted; it is safe to run the same command again, even if it was publishing"
	case errors.As(err, &network):
		return office.Outage, "check the address, your network, and that the node is running. An office's network may need HTTPS_PROXY"
	}
	return office.Outage, ""
}

// explainAsking explains the errors of package remote, and returns no hint for others. They may
// wrap one node's false answer, which says nothing about the thing that was asked for.
func explainAsking(err error) (fault office.Fault, hint string) {
	silence, silent := errors.AsType[*remote.NoAnswerError](err)
	switch {
	case silent && silence.TooFew():
		return office.Outage, "cityproof alliance status names those that are silent; call their operators"
	case silent:
		return office.Outage, "check this machine's network, and that enough witnesses are up: cityproof alliance status. If all of them are gone for good, name a current member's node: cityproof use HOST"
	case errors.Is(err, remote.ErrUnsigned):
		return office.Outage, "check /readyz on the registry's node and on the witnesses' nodes, then try again"
	case errors.Is(err, remote.ErrUnread):
		return office.Outage, "no copy of the registry could be read to its end; try again later"
	case errors.Is(err, remote.ErrNoHead):
		return office.Outage, "start the witnesses' nodes, and try again"
	case errors.Is(err, remote.ErrRoot):
		return office.Refusal, "get root.json again through a channel that you trust"
	}
	return office.Outage, ""
}

func explainNode(e *client.NodeError) (office.Fault, string) {
	switch e.Refusal {
	case client.Malformed:
		return office.Refusal, "the node cannot read the request; check that this program is as new as the node"
	case client.Forbidden:
		return office.Refusal, "check that you gave the right --key and node. In an alliance cityproof key doctor says what is wrong; otherwise the operator adds a new key with cityproof-node publisher add"
	case client.Missing:
		return office.Outage, "check the name: it is a number such as dep/1 or a nickname, not the title; the node's page /records lists them"
	case client.Busy:
		return office.Outage, "the node is busy; run the same command again later"
	}
	return office.Outage, "check the address, and ask the operator whether the node is running and ready; then it is safe to run the same command again, even if it was publishing"
}
