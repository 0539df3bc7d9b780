package grpcapi

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"runtime/debug"
	"strings"
	"time"

	"github.com/grpc-ecosystem/go-grpc-middleware/v2/interceptors/recovery"
	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/tap"
	"google.golang.org/protobuf/encoding/protojson"

	ledgerv1 "github.com/cityproof/cityproof/api/cityproof/ledger/v1"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/serve/priority"
)

// maxMessage bounds one message: a submission with room, or a chunk of a file.
const maxMessage = declaration.MaxBody + declaration.MaxEntry + 64<<10

// maxHeaders bounds the headers of a call, in bytes, as on the HTTP port. gRPC's own bound is 16 MiB, on each stream.
const maxHeaders = 16 << 10

// ServerOptions are the limits under which the API is served (invariant I8):
// message size, idle and total time. Each port bounds its open calls itself: a bound on the REST
// API's one connection would let a stranger's idle uploads stop all others. observe is told of each call.
func ServerOptions(timeout time.Duration, observe func(method string, err error), logger *slog.Logger) []grpc.ServerOption {
	recovered := recovery.WithRecoveryHandler(func(p any) error {
		return toStatus(fmt.Errorf("panic: %v\n%s", p, debug.Stack()), logger)
	})
	return []grpc.ServerOption{
		grpc.MaxRecvMsgSize(maxMessage),
		grpc.MaxHeaderListSize(maxHeaders),
		grpc.ConnectionTimeout(10 * time.Second),
		grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionIdle: 5 * time.Minute, Time: time.Minute, Timeout: 20 * time.Second}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 10 * time.Second, PermitWithoutStream: true}),
		grpc.InTapHandle(beginCall(timeout)),
		grpc.ChainUnaryInterceptor(
			func(ctx context.Context, req any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
				resp, err := next(ctx, req)
				observe(info.FullMethod, err)
				return resp, err
			},
			recovery.UnaryServerInterceptor(recovered),
		),
		grpc.ChainStreamInterceptor(
			func(srv any, ss grpc.ServerStream, info *grpc.StreamServerInfo, next grpc.StreamHandler) error {
				err := next(srv, ss)
				observe(info.FullMethod, err)
				return err
			},
			recovery.StreamServerInterceptor(recovered),
		),
	}
}

// skipsGate reports whether a publisher needs a call, so that it must not wait among the readers.
func skipsGate(method string) bool {
	return method == ledgerv1.LedgerService_Publish_FullMethodName || method == ledgerv1.LedgerService_NextSubject_FullMethodName ||
		method == ledgerv1.LedgerService_GetLog_FullMethodName
}

// Gated makes readers pass a gate.
func Gated(gate *priority.Gate) grpc.ServerOption {
	return grpc.ChainUnaryInterceptor(func(ctx context.Context, req any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
		if skipsGate(info.FullMethod) {
			return next(ctx, req)
		}
		if !strings.HasPrefix(info.FullMethod, "/"+ledgerv1.LedgerService_ServiceDesc.ServiceName+"/") {
			return next(ctx, req) // Gossip may wait for other nodes, so it must hold no place here. It limits each member itself.
		}
		p, _ := peer.FromContext(ctx)
		release, err := gate.Read(ctx, priority.Lane{From: crowd.Network(p.Addr.String()), Route: info.FullMethod})
		if err != nil {
			return nil, busy(err)
		}
		defer release() // before the answer is encoded and sent
		return next(ctx, req)
	})
}

// streamFactor is how much longer a stream may take than a single call.
const streamFactor = 10

// beginCall starts a call's deadline when its headers arrive. An interceptor would be too late: it runs only after the
// whole request has come.
func beginCall(timeout time.Duration) tap.ServerInHandle {
	return func(ctx context.Context, info *tap.Info) (context.Context, error) {
		if err := gossipnet.RefuseStrangers(ctx, info.FullMethodName); err != nil {
			return ctx, err
		}
		limit := timeout
		switch info.FullMethodName {
		case ledgerv1.LedgerService_PublishBatch_FullMethodName, ledgerv1.LedgerService_UploadAttachment_FullMethodName:
			limit *= streamFactor // 64 MiB may come over a slow line.
		}
		limited, cancel := context.WithTimeout(ctx, limit)
		context.AfterFunc(ctx, cancel)
		crowd.BeginCall(limited)
		return limited, nil
	}
}

// Gateway returns the REST twin of a member's API, answered through conn.
func Gateway(ctx context.Context, conn *grpc.ClientConn, city string) (http.Handler, error) {
	mux := runtime.NewServeMux(
		runtime.WithMarshalerOption(runtime.MIMEWildcard, &json{runtime.JSONPb{
			MarshalOptions:   protojson.MarshalOptions{UseProtoNames: true, EmitUnpopulated: false},
			UnmarshalOptions: protojson.UnmarshalOptions{},
		}}),
		runtime.WithMetadata(func(context.Context, *http.Request) metadata.MD {
			return metadata.Pairs(CityKey, city)
		}),
		runtime.WithIncomingHeaderMatcher(func(header string) (string, bool) { // The API uses no other.
			return ticket.StopListKey, strings.EqualFold(header, ticket.StopListKey)
		}),
		runtime.WithOutgoingHeaderMatcher(func(string) (string, bool) { return "", false }),
		runtime.WithErrorHandler(restError),
		runtime.WithDisablePathLengthFallback(), // which honours X-HTTP-Method-Override
	)
	if err := ledgerv1.RegisterLedgerServiceHandler(ctx, mux, conn); err != nil {
		return nil, fmt.Errorf("making the REST API: %w", err)
	}
	return checked(mux), nil
}
