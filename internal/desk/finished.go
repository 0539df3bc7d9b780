package desk

import (
	"fmt"
	"os"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
)

// recountDrafts keeps frame.FinishedFile true across a request. Call done afterwards. Until then
// there is no count, so a desk that is ended meanwhile leaves no wrong one.
func recountDrafts(v *visit) (done func()) {
	folder := v.desk.folder()
	if v.Served == nil || !v.Posted() && v.R.URL.Path != "/" {
		return func() {}
	}
	if v.Posted() {
		_ = folder.Remove(frame.FinishedFile) // The form's own writes then fail too.
	}
	return func() {
		if v.NeedsSetup() {
			return
		}
		n, err := countFinished(v)
		if err != nil {
			return
		}
		if was, _ := folder.ReadFile(frame.FinishedFile); string(was) != strconv.Itoa(n) {
			_ = folder.Write(frame.FinishedFile, []byte(strconv.Itoa(n))) // The gate then shows it as unknown.
		}
	}
}

// countFinished counts the drafts that leave no question open. It reads only those that have changed.
func countFinished(v *visit) (n int, _ error) {
	folder, seen := v.desk.folder(), map[string]bool{}
	names, err := folder.Unpublished()
	if err != nil {
		return 0, err
	}
	for _, name := range slices.DeleteFunc(names, folder.IsFilingsOnly) {
		info, err := os.Stat(folder.Path(folder.File(name))) //nolint:gosec // The folder has listed this name.
		if err != nil {
			return 0, err
		}
		state := fmt.Sprint(name, " ", info.Size(), info.ModTime().UnixNano())
		finished, known := v.desk.finished[state]
		if !known {
			f, err := v.openRow(name, "", whileWriting, false)
			if err != nil && v.Offline() != nil { // A change is read with its record.
				return 0, err
			}
			finished = err == nil && f.isFinished()
		}
		if seen[state] = finished; finished {
			n++
		}
	}
	v.desk.finished = seen
	return n, nil
}

func (f *file) isFinished() bool {
	if f.rows == nil {
		return openQuestions(f.Batch) == 0
	}
	return !slices.ContainsFunc(f.rows, func(row *interview.Batch) bool { return openQuestions(row) > 0 })
}

func openQuestions(b *interview.Batch) (open int) {
	for _, p := range b.Pages() {
		open += len(b.Open(p))
	}
	return open
}
