package connect

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Heads returns the heads that the user has seen, or nil if the user has no state folder.
func (s *Session) Heads() *memory.Heads {
	dir := s.UserFile("XDG_STATE_HOME", ".local/state", "heads")
	if dir == "" {
		return nil
	}
	return &memory.Heads{Dir: dir, Note: func(line string) {
		if text, ok := strings.CutPrefix(line, "warning: "); ok {
			s.Warn(profile.Warning{Code: "unsaved", Text: text + " Set XDG_STATE_HOME to a folder that you can write, on a disk with room."})
			return
		}
		s.Note(line)
	}}
}

// Recalled passes on the notes of comparisons with the memory, and returns an error for those that failed.
func (s *Session) Recalled(all ...audit.Continuation) error {
	for _, c := range all {
		if c.Verdict == audit.True && (c.Outcome == audit.Behind || c.Outcome == audit.Dropped) {
			s.Note("note: " + c.Log + ": " + c.Says + ".")
		}
	}
	return s.objection(all)
}

// objection returns an error for the comparisons that failed, with the fault of the gravest.
func (s *Session) objection(all []audit.Continuation) error {
	out := &office.Error{Fault: office.Outage}
	for _, c := range all {
		if c.Verdict != audit.True {
			out.Err = errors.Join(out.Err, errors.New(c.Log+": "+c.Says))
			out.Hint = strings.TrimSpace(out.Hint + "\n" + c.Hint())
		}
		if c.Proof != "" {
			out.Hint += "\nTo check the proof, run: " + s.ProofCommand(c.Proof)
		}
		if c.Verdict == audit.False {
			out.Fault = office.Refusal
		}
	}
	if out.Err == nil {
		return nil
	}
	return out
}

// Both joins the error of Recalled with a command's own. Either may be nil.
func Both(recalled, own error) error {
	if recalled == nil || own == nil {
		return cmp.Or(recalled, own)
	}
	fault, hint := Explain(recalled)
	if ownFault, ownHint := Explain(own); ownFault == office.Refusal {
		fault, hint = ownFault, hint+"\n"+ownHint
	}
	return fault.Of(errors.Join(recalled, own), hint)
}

const mirrorsHint = "cityproof search and cityproof dossier CITY/SUBJECT read the mirrors too, if you leave out --node"

// KnownLog is one log as a command knows it: by a trust file, or as a member's.
type KnownLog struct {
	Trust  *receipt.Trust
	Root   *root.Root     // the newest version; nil for a lone log
	Member *roster.Member // nil for a lone log
	Final  []byte         // its newest final head, if one is known
}

// Recaller remembers a log's final head, and returns a function that compares the heads which some
// copies show with the memory.
func (s *Session) Recaller(ctx context.Context, log KnownLog, copies ...*client.LogReader) (func(note []byte) audit.Continuation, error) {
	heads := s.Heads()
	recall := func(note []byte) audit.Continuation { return audit.RecallLone(ctx, heads, log.Trust, note, copies...) }
	if log.Member != nil && heads != nil {
		roots, err := s.KeptRoots(log.Root)
		if err != nil {
			if roots, err = s.AllRoots(ctx, log.Root); err != nil {
				return nil, err
			}
		}
		recall = func(note []byte) audit.Continuation {
			c := audit.RecallMember(ctx, heads, roots, log.Member, note, copies...)
			if final, err := checkpoint.Unverified(log.Final); err == nil && c.Outcome == audit.Behind && !c.OfCopy && final.Size >= c.Size {
				c.Says = fmt.Sprintf("this node lacks the final head of size %d, which the witnesses show: it is behind, or it went back", final.Size)
				c.WayOut = "tell the city. Until its node has caught up, " + mirrorsHint
			}
			return c
		}
	}
	if bytes.HasPrefix(log.Final, []byte(log.Trust.Origin+"\n")) { // After a move it may still be of the former log.
		// The answers rest on the copies' own heads, and a fork that is found here shows again there.
		if c := recall(log.Final); c.Outcome == audit.Dropped {
			return recall, s.Recalled(c)
		}
	}
	return recall, nil
}

// DialToRead is Dial for a command that only reads. The node's head, and the head of each record
// that the client returns, must continue what the user has seen of the log.
func (s *Session) DialToRead(ctx context.Context, conn Options, ws shorthand.Workspace) (*client.Client, error) {
	c, log, err := s.dial(ctx, conn, ws)
	if err != nil || log.Trust == nil || s.Heads() == nil {
		return c, err
	}
	files, err := c.Files()
	if err != nil {
		s.Note("note: without --node, the log is not compared with what you saw of it before.")
		return c, nil
	}
	if final, ok := remote.LoneFinal(ctx, log.Trust, files); ok {
		log.Final = final
	}
	recall, err := s.Recaller(ctx, log, files)
	if err == nil {
		err = c.CheckHeads(ctx, func(note []byte) error {
			return s.Recalled(recall(note))
		})
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}
