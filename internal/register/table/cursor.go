package table

import (
	"encoding/binary"
	"math"
	"strconv"
)

// A cursor reads binary data. Beyond the end it gives zeros and stays broken, so that a reader
// checks once for each record.
type cursor struct {
	rest              []byte
	bigEndian, broken bool
}

func (c *cursor) take(n int) []byte {
	if c.broken = c.broken || n < 0 || n > len(c.rest); c.broken {
		c.rest = nil
		return nil
	}
	taken := c.rest[:n:n]
	c.rest = c.rest[n:]
	return taken
}

func (c *cursor) skip(n int) *cursor {
	c.take(n)
	return c
}

// bits reads an unsigned number of up to 8 bytes.
func (c *cursor) bits(size int) uint64 {
	var b [8]byte
	if c.bigEndian {
		copy(b[8-size:], c.take(size))
		return binary.BigEndian.Uint64(b[:])
	}
	copy(b[:], c.take(size))
	return binary.LittleEndian.Uint64(b[:])
}

// number reads an unsigned number of up to 4 bytes.
func (c *cursor) number(size int) int { return int(c.bits(size)) } //nolint:gosec // at most 32 bits

func (c *cursor) float() float64 { return math.Float64frombits(c.bits(8)) }

// decimal writes a number with the fewest digits that give it back.
func decimal(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }
