package ledger

import (
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Quota bounds what one publisher key may add. It is counted per key, never per
// address: a city's officers share one. A restart fills it up again.
type Quota struct {
	// Statements in one hour, all at once if need be. Default 20,000: a whole
	// service catalogue or register in one afternoon. Lower it where the disk is
	// small.
	StatementsPerHour int
	// Bytes of envelopes, bodies and attachments in one day. Default 1 GiB. A
	// publisher whose key was stolen can't fill the disk faster.
	BytesPerDay int64
}

func (q *Quota) setDefaults() {
	if q.StatementsPerHour == 0 {
		q.StatementsPerHour = 20_000
	}
	if q.BytesPerDay == 0 {
		q.BytesPerDay = 1 << 30
	}
}

type quotas struct {
	limits Quota
	now    func() time.Time

	mu  sync.Mutex // guards keys
	key map[declaration.KeyID]*keyQuota
}

type keyQuota struct {
	statements, bytes *rate.Limiter
}

func newQuotas(limits Quota, now func() time.Time) *quotas {
	limits.setDefaults()
	return &quotas{limits: limits, now: now, key: map[declaration.KeyID]*keyQuota{}}
}

// charge is what one publisher adds.
type charge struct{ statements, bytes int }

// take charges a publisher whose signature has been verified.
func (q *quotas) take(id declaration.KeyID, statements, bytes int) error {
	_, err := q.takeAll(map[declaration.KeyID]charge{id: {statements, bytes}})
	return err
}

// takeAll charges all publishers or none. refund gives it back.
func (q *quotas) takeAll(charges map[declaration.KeyID]charge) (refund func(), err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.now()
	for id, c := range charges {
		k := q.of(id)
		if wait := delay(k.statements, c.statements, now); wait > 0 {
			return nil, &QuotaError{wait, "declarations of this key"}
		}
		if wait := delay(k.bytes, c.bytes, now); wait > 0 {
			return nil, &QuotaError{wait, "bytes of this key"}
		}
	}
	add := func(sign int) {
		for id, c := range charges {
			q.key[id].statements.ReserveN(now, sign*c.statements)
			q.key[id].bytes.ReserveN(now, sign*c.bytes)
		}
	}
	add(1)
	return func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		now = q.now()
		add(-1)
	}, nil
}

// of returns a key's quota. The map grows only with keys that may publish. The caller holds mu.
func (q *quotas) of(id declaration.KeyID) *keyQuota {
	k := q.key[id]
	if k == nil {
		k = &keyQuota{
			rate.NewLimiter(rate.Limit(float64(q.limits.StatementsPerHour)/3600), q.limits.StatementsPerHour),
			rate.NewLimiter(rate.Limit(float64(q.limits.BytesPerDay)/86400), int(q.limits.BytesPerDay)),
		}
		q.key[id] = k
	}
	return k
}

// delay is how long to wait for n tokens; a day where there can never be so many.
func delay(l *rate.Limiter, n int, now time.Time) time.Duration {
	if n > l.Burst() {
		return 24 * time.Hour
	}
	return time.Duration((float64(n) - l.TokensAt(now)) / float64(l.Limit()) * float64(time.Second))
}
