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
	errNoProof       = errors.New("this node has no copy of that log")
	errNoWitness     = errors.New("this node was not a witness")
)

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
