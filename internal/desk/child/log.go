package child

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"slices"
	"time"
)

// maxAttrs bounds one of the child's records.
const maxAttrs = 16

// NewLogger returns the child's logger. The node logs each record again, with its level and fields.
func NewLogger(stderr io.Writer) *slog.Logger { return slog.New(slog.NewJSONHandler(stderr, nil)) }

// relayRecord logs a line that NewLogger has written, and reports whether it is one. The time is the
// node's. Its log.level is not asked, because a pilot's is warn, which would drop the logins.
func (g *Gate) relayRecord(line []byte) bool {
	var head struct {
		Level slog.Level
		Msg   string
	}
	var fields map[string]any
	if json.Unmarshal(line, &head) != nil || json.Unmarshal(line, &fields) != nil || head.Msg == "" || len(fields) > maxAttrs {
		return false
	}
	record := slog.NewRecord(time.Now(), head.Level, fmt.Sprintf("%.200s", head.Msg), 0)
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if key != slog.TimeKey && key != slog.LevelKey && key != slog.MessageKey {
			record.AddAttrs(slog.String(fmt.Sprintf("%.40s", key), fmt.Sprintf("%.1000s", fmt.Sprint(fields[key]))))
		}
	}
	_ = g.logger.Handler().Handle(context.Background(), record) // Nobody could be told.
	return true
}
