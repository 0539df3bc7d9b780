package alliance

import (
	"context"
	"fmt"
	"os"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// peek returns nil for a file that can't be read: the caller's next reader says why.
func peek(file string) []byte {
	if info, _ := os.Stat(file); info == nil || !info.Mode().IsRegular() { // A pipe can be read only once.
		return nil
	}
	text, _ := app.ReadSigned(file, membership.MaxBatch, textfile.Trim)
	return text
}

// readReplacement returns nil for any other file.
func readReplacement(file string) (*membership.Replacement, error) {
	text := peek(file)
	if !membership.IsReplacement(text) {
		return nil, nil
	}
	r, err := membership.ParseReplacement(text)
	if err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", file, err), "do not sign it; ask for the file that cityproof alliance replace has written")
	}
	return r, nil
}

// IsReplacement reports whether a file is one of cityproof alliance replace.
func IsReplacement(file string) bool { return membership.IsReplacement(peek(file)) }

// readBatch returns nil for any other file.
func readBatch(file string) (*membership.Batch, error) {
	text := peek(file)
	if !membership.IsBatch(text) {
		return nil, nil
	}
	b, err := membership.ParseBatch(text)
	if err != nil {
		return nil, app.Refused(fmt.Errorf("%s: %w", file, err), "do not sign it; ask for the file that cityproof-node recover-host has written")
	}
	return b, nil
}

// VersionIn returns the number of the root.json in a file that is to be signed, or 0 for a request.
func VersionIn(file string) int64 {
	if b, _ := readBatch(file); b != nil {
		return b.Root.Version
	}
	if r, _ := readReplacement(file); r != nil {
		return r.Root.Version
	}
	if v, err := profile.ReadRoot(file); err == nil {
		return v.Version
	}
	return 0
}

func signBatch(ctx context.Context, a *app.App, s *signing, file string, b *membership.Batch) error {
	prev, err := showVersion(ctx, a, s, file, b.Root)
	if err != nil {
		return err
	}
	a.Say("Reason: %s", term.Line(b.Reason()))
	a.Say("%s", a.Fit(fmt.Sprintf("It also gives new node keys to %s of the host %s. No officer's key and no address changes, and every final entry stays. "+
		"Ask the host by telephone for this number of the whole file:", term.Count(len(b.Changes), "log", "logs"), b.Root.Terms.Registry.Operator)))
	a.Say("  %s", b.Fingerprint())
	signers, err := confirmSigners(a, s)
	if err != nil {
		return err
	}
	for _, holder := range signers {
		if err := b.Sign(prev, holder); err != nil {
			return app.Refused(err, "is this your root key of this alliance?")
		}
	}
	text, err := b.Format()
	if err != nil {
		return err
	}
	saySigned(a, file, b.Root, prev)
	return app.WriteFile(file, text)
}

// submitBatch skips what the registry has, so it can be run again.
func submitBatch(ctx context.Context, a *app.App, name string, b *membership.Batch) error {
	if err := b.Root.Verify(); err != nil {
		return app.Refused(err, "hand the file to the next holder of a root key")
	}
	if head, _ := a.Nodes.NewestFinal(ctx, b.Root, b.Root.Terms.Registry.Origin); head == nil {
		version, _ := b.Root.Format() // It has been parsed.
		if err := submitVersion(ctx, a, name, b.Root, version); err != nil {
			return err
		}
	}
	in, err := awaitVersion(ctx, a, b.Root)
	if err != nil {
		return app.Unknown(err, "the host and all other witnesses must run; then run this again")
	}
	report, end := a.Progress("entering the new keys")
	defer end()
	var failed []error
	size := in.Size()
	for i, c := range b.Changes {
		report(uint64(i), uint64(len(b.Changes)))
		next := c.Paper.Signed.Member
		if m := in.Member(next.ID()); m != nil && m.HadLogKey(next.Entry.GetLogVkeys()[0]) {
			continue
		}
		done, err := membership.Submit(ctx, a.Profile(), b.Root, c.Paper.Signed.Format())
		if err != nil {
			failed = append(failed, fmt.Errorf("%s: %w", next.ID(), err))
			continue
		}
		size = max(size, done.Index+1)
	}
	end()
	if len(failed) > 0 {
		return app.Unknown(fmt.Errorf("%d of %d acts were not entered; the first is that of %w", len(failed), len(b.Changes), failed[0]),
			"run this again. A town whose entry has changed meanwhile enters the log keys in its folder with cityproof member change --new")
	}
	if _, err := a.Profile().AwaitRegistry(ctx, b.Root, size); err != nil {
		return app.Unknown(err, "the host and all other witnesses must run; then run this again")
	}
	a.Say("The registry has the new keys of %s. The host now fetches them from the\nmirrors, and each town can publish once its log is back.", term.Count(len(b.Changes), "log", "logs"))
	awaitBeginning(ctx, a, b.Root)
	return nil
}
