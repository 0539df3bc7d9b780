package notify

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"time"
)

// Timeout is how long a caller should allow for one message.
const Timeout = 30 * time.Second

// Message is what a person reads. Subject and Text may hold a stranger's words.
type Message struct {
	ID      string `json:"id"`
	Subject string `json:"subject"`
	Text    string `json:"text"`
	URL     string `json:"url,omitempty"` // of a page that tells more
	Urgent  bool   `json:"urgent,omitempty"`
	// Secret says that whoever reads it can log in or join. It is not mailed over a network in clear text.
	Secret bool `json:"secret,omitempty"`
}

// IsUrgent implements Item.
func (m Message) IsUrgent() bool { return m.Urgent }

// String returns the text, and then the address.
func (m Message) String() string {
	return strings.TrimSpace(strings.TrimSpace(m.Text)+"\n\n"+m.URL) + "\n"
}

// Run starts the user's own program, with its arguments, and writes input to it.
func Run(ctx context.Context, command []string, input []byte) error {
	cmd := exec.CommandContext(ctx, command[0], command[1:]...) //nolint:gosec // the user's own
	cmd.Stdin = bytes.NewReader(input)
	cmd.WaitDelay = time.Second // A child of the program may keep its output open.
	out, err := cmd.CombinedOutput()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return fmt.Errorf("%w: %.200s", cmp.Or(ctx.Err(), err), out)
	}
	return nil
}
