package child

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
)

func TestTheChildsRecordsKeepTheirLevelsAndFields(t *testing.T) {
	var said, logged bytes.Buffer
	NewLogger(&said).Info("login", slog.String("person", "a\nb@dorp.example"))
	said.WriteString("error: no room\n")
	cause := New(Orders{}, nil, slog.New(slog.NewTextHandler(&logged, &slog.HandlerOptions{Level: slog.LevelWarn}))).relay(&said)
	const want = ` level=INFO msg=login person="a\nb@dorp.example"` + "\n"
	if cause != "no room" || !strings.Contains(logged.String(), want) || strings.Count(logged.String(), "\n") != 2 {
		t.Errorf("the cause is %q, and the log\n%s", cause, &logged)
	}
}
