package folder

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
)

// BackupMark is how the command that backs a pilot up tells the running node of its last run.
type BackupMark struct {
	Good    time.Time `json:"good,omitzero"`     // when a run last succeeded
	Failure string    `json:"failure,omitempty"` // why the last one failed
}

func backupMarkFile(cfg *config.Config) string {
	return filepath.Join(cfg.Members[0].State, "backup.json")
}

// ReadBackupMark returns the zero value if no run has left a readable one.
func ReadBackupMark(cfg *config.Config) (mark BackupMark) {
	text, _ := userfile.Read(backupMarkFile(cfg), 64<<10)
	_ = json.Unmarshal(text, &mark)
	return mark
}

// MarkBackup notes a run, which failed with an error or succeeded with nil.
func MarkBackup(cfg *config.Config, now time.Time, failure error) error {
	mark := BackupMark{Good: now}
	if failure != nil {
		mark = BackupMark{ReadBackupMark(cfg).Good, fmt.Sprintf("%.2000s", failure)}
	}
	text, _ := json.Marshal(mark)                              // It has only a text and a time.
	return durable.WriteFile(backupMarkFile(cfg), text, 0o644) // The node must read it after a run by root too.
}
