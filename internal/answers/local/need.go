package local

import (
	"slices"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
)

// Need says which logs an answer about one city rests on. The index keeps the others as they were.
type Need int

// The needs.
const (
	AllLogs Need = iota // for ranks, and whatever else compares cities
	Records             // the city's own log
	Marks               // that and the secretariat's
)

// needed returns l.All, where the logs that need no reading have no Source.
func (l *Logs) needed(need Need) []index.Log {
	own := slices.IndexFunc(l.All, func(log index.Log) bool { return log.City == l.only })
	if need == AllLogs || l.only == "" || l.Heads == nil {
		return l.All
	}
	// The secretariat must answer everybody's disputes, and an alliance's own rules may read any log.
	if need == Marks && own >= 0 && (isSecretariat(l.All[own]) || l.All[own].HasOwnBook()) {
		return l.All
	}
	logs := slices.Clone(l.All)
	for i, log := range logs {
		if i != own && !(need == Marks && isSecretariat(log)) {
			logs[i].Source = nil
		}
	}
	return logs
}

func isSecretariat(log index.Log) bool {
	return log.Roster.Member(log.City).Entry.GetKind() == registryv1.MemberKind_MEMBER_KIND_SECRETARIAT
}
