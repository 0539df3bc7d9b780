package gossipnet

import (
	"fmt"

	"google.golang.org/grpc/encoding"
	grpcproto "google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
)

// maxFields is more fields than any valid message has. An empty one takes 2 bytes on the wire, and 24 in memory.
const maxFields = 4096

// Codec returns gRPC's protobuf codec, except that it refuses a message of too many fields before it decodes any.
func Codec() encoding.CodecV2 { return boundedCodec{encoding.GetCodecV2(grpcproto.Name)} }

type boundedCodec struct{ encoding.CodecV2 }

// Unmarshal implements encoding.CodecV2.
func (c boundedCodec) Unmarshal(data mem.BufferSlice, v any) error {
	whole := data.MaterializeToBuffer(mem.DefaultBufferPool())
	defer whole.Free()
	for b, fields := whole.ReadOnlyData(), 0; len(b) > 0; fields++ {
		_, _, n := protowire.ConsumeField(b)
		if n < 0 {
			break // The codec says what is wrong.
		}
		if b = b[n:]; fields == maxFields {
			return fmt.Errorf("the message has more than %d fields", maxFields)
		}
	}
	return c.CodecV2.Unmarshal(mem.BufferSlice{whole}, v)
}
