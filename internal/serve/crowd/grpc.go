package crowd

import (
	"context"
	"fmt"

	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/peer"
	"google.golang.org/protobuf/proto"
)

// BeginCall counts a gRPC call as open until ctx ends. It does nothing unless the call came through a Listener.
func BeginCall(ctx context.Context) {
	if p, ok := peer.FromContext(ctx); ok {
		if a, ok := p.Addr.(addr); ok {
			context.AfterFunc(ctx, a.conn.beginRequest())
		}
	}
}

// CountAnswers returns options that make a gRPC server on a Listener count its unread answers. gRPC itself keeps any number of them.
func CountAnswers(codec encoding.CodecV2) []grpc.ServerOption {
	return []grpc.ServerOption{
		grpc.ChainUnaryInterceptor(func(ctx context.Context, req any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
			resp, err := next(ctx, req)
			if err != nil {
				return nil, err
			}
			p, _ := peer.FromContext(ctx)
			return &answer{resp.(proto.Message), p.Addr.(addr).conn}, nil
		}),
		grpc.ForceServerCodecV2(countingCodec{codec}),
	}
}

// answer carries the connection to the codec, which otherwise knows nothing about the call.
type answer struct {
	proto.Message
	to *conn
}

type countingCodec struct{ encoding.CodecV2 }

// Marshal implements encoding.CodecV2.
func (c countingCodec) Marshal(v any) (mem.BufferSlice, error) {
	a, ok := v.(*answer)
	if !ok {
		return c.CodecV2.Marshal(v)
	}
	b, err := proto.Marshal(a.Message)
	if err != nil {
		return nil, fmt.Errorf("encoding an answer: %w", err)
	}
	if !mem.IsBelowBufferPoolingThreshold(cap(b)) { // gRPC doesn't say when it is done with a smaller one
		a.to.addUnread(cap(b))
	}
	return mem.BufferSlice{mem.NewBuffer(&b, waiting{to: a.to})}, nil
}

// waiting is the pool to which gRPC returns an answer that was sent, or that nobody wants any more.
type waiting struct {
	mem.NopBufferPool
	to *conn
}

// Put implements mem.BufferPool.
func (w waiting) Put(b *[]byte) { w.to.addUnread(-cap(*b)) }
