package gossipnet

import (
	"errors"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/cityproof/cityproof/internal/peers/gossip"
)

var (
	errStrangerCalls = status.Error(codes.PermissionDenied, "only members of the alliance may call this, with their TLS key from the registry")
	errTooOften      = status.Error(codes.ResourceExhausted, "this member asks too often")
	errNoHead        = status.Error(codes.NotFound, "this node knows no head of that log")
	errNoProof       = errors.New("this node has no copy of that log")
	errNoWitness     = errors.New("this node was no witness")
)

// isNoHead reports whether a peer says that it never saw a head of a log.
func isNoHead(err error) bool { return status.Code(err) == codes.NotFound }

// notNamed is the status where a node does not say which head its witness signed last.
func notNamed(err error) error { return status.Error(codes.FailedPrecondition, err.Error()) }

// refusal is the status of an error of the state machine.
func refusal(err error) error {
	var bad *gossip.MisbehavedError
	if errors.As(err, &bad) {
		return status.Error(codes.InvalidArgument, err.Error())
	}
	return err
}
