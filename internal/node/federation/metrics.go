package federation

import "github.com/cityproof/cityproof/internal/node/telemetry"

// Metrics returns a member's part in the alliance in numbers. The caller adds the time of its last
// anchor.
func (l *Local) Metrics() telemetry.AllianceState {
	a := l.alliance
	s := telemetry.AllianceState{
		RegistrySize: a.Roster().Size(), Evidence: len(a.evidence.Items()), RootExpires: a.Root().Expires.Unix(),
	}
	v := a.follower.Root()
	w := v.Witness(l.cfg.City)                          // Any other member needs the same keys to copy logs.
	hasWitness := !l.cfg.Registry && l.cfg.Folder == "" // A pilot's city has none of its own.
	if hasWitness && (l.witness == nil || w != nil && (!w.Key.Key().Equal(l.witness.Key()) || l.peers.Err() != nil || l.Ready() != nil)) {
		s.WitnessDown = 1
	}
	s.SpareWitnesses = len(v.Witnesses) - v.Terms.Quorum
	if w != nil {
		s.SpareWitnesses -= s.WitnessDown
	}
	for _, url := range a.remoteURLs(v.Witnesses) {
		if silent, _ := a.silent.Load(url); silent == true {
			s.SpareWitnesses--
		}
	}
	if f := l.ledger.Final(); f != nil {
		s.FinalSize = f.Checkpoint.Size
	}
	return s
}

// MirrorMetrics is what the member mirrors, in numbers; all 0 where it mirrors nothing.
func (l *Local) MirrorMetrics() telemetry.MirrorState {
	if l.mirror == nil {
		return telemetry.MirrorState{}
	}
	s := l.mirror.State()
	return telemetry.MirrorState{
		Disk: l.copies.Size(), ScrubBytes: s.Bytes, ScrubCycles: s.Cycles, Found: s.Found, Mended: s.Mended, Damaged: s.Damaged,
		Stopped: s.Stopped, Erased: s.Erased, Challenges: s.Challenges, Withheld: s.Withheld,
	}
}

// Lags returns how long each log of the alliance has been silent.
func (a *Alliance) Lags() []telemetry.LogLag { return a.beats.lags(a.cfg.Now()) }
