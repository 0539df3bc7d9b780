package card

import (
	"bytes"
	"compress/flate"
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// firstLine begins the signed bytes. Nothing else that an officer signs begins so, and a card is
	// no DSSE envelope, so that a host can't put its signature into a log.
	firstLine = "cityproof-card 1\n"
	// keptWrites is how many of the latest writes a card names.
	keptWrites = 128
	// maxVersion is the largest integer that every reader of JSON takes.
	maxVersion = 1<<53 - 1
)

// WriteID tells one write of a card from any other of the same version. It is random.
type WriteID [8]byte

// Head is the signed part of a sealed card.
type Head struct {
	City, Table string
	Version     uint64
	// ContentSize is the number of bytes of the content, unpacked.
	ContentSize int
	// Key has signed the card. It need not be an officer's.
	Key ed25519.PublicKey

	writes    []WriteID // the oldest first, and this version's last
	packedSum [sha256.Size]byte
}

// Sealed is a card as it is stored and sent. Its signature and its hash hold.
type Sealed struct {
	Head
	raw    []byte
	packed []byte // the end of raw
}

// ErrTooLarge means that a card exceeds MaxContent or MaxSealed.
var ErrTooLarge = fmt.Errorf("a card has at most %d MiB, and %d MiB when it is compressed", MaxContent>>20, MaxSealed>>20)

// DamagedError says that some bytes are not a whole card of the table that was asked for.
type DamagedError struct {
	// Version is that of the card that they were, or 0 if no signature tells it.
	Version uint64
	reason  string
}

func (e *DamagedError) Error() string { return "the card is damaged: " + e.reason }

// Seal signs the card that follows replaced, which is nil for a table's first.
func Seal(city, table string, content []byte, replaced *Head, write WriteID, officer crypto.Signer) (*Sealed, error) {
	if err := errors.Join(declaration.CheckMemberID(city), CheckName(table)); err != nil {
		return nil, err
	}
	if len(content) > MaxContent {
		return nil, ErrTooLarge
	}
	key, ok := officer.Public().(ed25519.PublicKey)
	if !ok {
		return nil, errors.New("signing a card: the key is not Ed25519")
	}

	packed := pack(content)
	head := Head{City: city, Table: table, Version: 1, ContentSize: len(content), Key: key, packedSum: sha256.Sum256(packed)}
	if replaced != nil {
		head.Version = replaced.Version + 1
		head.writes = slices.Clone(replaced.writes[max(0, len(replaced.writes)+1-keptWrites):])
	}
	head.writes = append(head.writes, write)

	signature, err := officer.Sign(nil, head.format(), crypto.Hash(0))
	if err != nil {
		return nil, fmt.Errorf("signing a card: %w", err)
	}
	raw := append(head.formatSigned(signature), packed...)
	if len(raw) > MaxSealed {
		return nil, ErrTooLarge
	}

	// Parsing verifies the signature before anybody sees it: a faulty one can reveal the key.
	return Parse(city, head.ID(), raw)
}

func pack(content []byte) []byte {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.DefaultCompression) // The level is valid.
	_, _ = w.Write(content)                                    // A buffer takes all.
	_ = w.Close()
	return packed.Bytes()
}

// format returns the bytes that are signed.
func (h *Head) format() []byte {
	b := fmt.Appendf(nil, "%scity %s\ntable %s\nversion %d\nwrites ", firstLine, h.City, h.Table, h.Version)
	for _, write := range h.writes {
		b = hex.AppendEncode(b, write[:])
	}
	return fmt.Appendf(b, "\nsize %d\nsha256 %x\nkey %s\n", h.ContentSize, h.packedSum, base64.StdEncoding.EncodeToString(h.Key))
}

func (h *Head) formatSigned(signature []byte) []byte {
	return fmt.Appendf(h.format(), "signature %s\n", base64.StdEncoding.EncodeToString(signature))
}

// Parse reads the sealed card of a city's table, and checks its signature and its hash. It keeps raw.
// Its error is a *DamagedError, which quotes nothing of the card.
func Parse(city string, id ID, raw []byte) (*Sealed, error) {
	if len(raw) > MaxSealed {
		return nil, &DamagedError{reason: "it is too large"}
	}

	head, signature, ok := parseHead(raw)
	if !ok {
		return nil, &DamagedError{reason: "it does not begin as a card does"}
	}
	if checkpoint.CheckEd25519Key(head.Key) != nil || !checkpoint.VerifyEd25519(head.Key, head.format(), signature) {
		return nil, &DamagedError{reason: "its signature is wrong"}
	}
	if head.City != city || head.ID() != id {
		return nil, &DamagedError{reason: "it belongs to another table or city"}
	}

	packed := raw[len(head.formatSigned(signature)):]
	if sha256.Sum256(packed) != head.packedSum {
		return nil, &DamagedError{Version: head.Version, reason: "its content is not what was signed"}
	}
	return &Sealed{Head: head, raw: raw, packed: packed}, nil
}

// parseHead takes the values of the first lines as they come. Writing them again then shows whether
// each had its name and its one spelling.
func parseHead(raw []byte) (h Head, signature []byte, ok bool) {
	rest := bytes.TrimPrefix(raw, []byte(firstLine))
	next := func() string {
		const longestLine = 4 << 10
		var line []byte
		line, rest, _ = bytes.Cut(rest, []byte("\n"))
		_, value, _ := bytes.Cut(line[:min(len(line), longestLine)], []byte(" "))
		return string(value)
	}

	h.City = next()
	h.Table = next()
	h.Version, _ = strconv.ParseUint(next(), 10, 64)
	writes, _ := hex.DecodeString(next())
	for ; len(writes) >= len(WriteID{}); writes = writes[len(WriteID{}):] {
		h.writes = append(h.writes, WriteID(writes))
	}
	h.ContentSize, _ = strconv.Atoi(next())
	sum, _ := hex.DecodeString(next())
	copy(h.packedSum[:], sum)
	h.Key, _ = base64.StdEncoding.DecodeString(next())
	signature, _ = base64.StdEncoding.DecodeString(next())

	ok = bytes.HasPrefix(raw, h.formatSigned(signature)) &&
		CheckName(h.Table) == nil &&
		h.Version >= 1 && h.Version <= maxVersion && uint64(len(h.writes)) == min(h.Version, keptWrites) &&
		h.ContentSize >= 0 && h.ContentSize <= MaxContent &&
		len(h.Key) == ed25519.PublicKeySize && len(signature) == ed25519.SignatureSize
	return h, signature, ok
}

// ID returns that of the card's table.
func (h *Head) ID() ID { return IDOf(h.City, h.Table) }

// Digest is the same for two cards only if they are.
func (h *Head) Digest() string { return fmt.Sprintf("%x", sha256.Sum256(h.format())) }

// Follows reports whether h is a later version that was written on top of earlier. It is false if
// the two have parted, as when one was lost in a restore. Beyond the writes that a card names, the
// versions alone decide.
func (h *Head) Follows(earlier *Head) bool {
	if h.Version <= earlier.Version {
		return false
	}

	distance := h.Version - earlier.Version
	if distance >= uint64(len(h.writes)) {
		return true
	}
	return h.writes[uint64(len(h.writes))-1-distance] == earlier.writes[len(earlier.writes)-1]
}

// Bytes returns what Parse reads. The caller must not change it.
func (s *Sealed) Bytes() []byte { return s.raw }

// Unpack returns the card, which is not vouched. Its error is a *DamagedError.
func (s *Sealed) Unpack() (*Card, error) {
	// The buffer grows with what is there, because anybody can sign a size.
	content, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(s.packed)), int64(s.ContentSize)+1))
	if err != nil || len(content) != s.ContentSize {
		return nil, &DamagedError{Version: s.Version, reason: "its content can't be unpacked"}
	}
	return &Card{Table: s.Table, Version: s.Version, Content: content}, nil
}
