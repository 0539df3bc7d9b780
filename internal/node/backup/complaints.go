package backup

import (
	"errors"
	"io"
	"path"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ledger/tray"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// Complaints must be gone after 90 days. So they are a part of their own, of which only the newest copy stays: an
// earlier copy of the keys may stand in for a damaged file for any time.

// complaintFiles lists the complaints of all cities that a node serves, and notes those that can't be listed.
func complaintFiles(cfg *config.Config, damage intact.DamageError) files {
	all := files{}
	for name, m := range servedTrays(cfg) {
		held, err := tray.Files(m.Tray)
		if err != nil {
			damage[name] = err
		}
		for _, file := range held {
			all[path.Join(name, file)] = filepath.Join(m.Tray, file)
		}
	}
	return all
}

// soundComplaints is complaintFiles without those that can't be read.
func soundComplaints(cfg *config.Config) (files, intact.DamageError) {
	damage := intact.DamageError{}
	all := complaintFiles(cfg, damage)
	all.dropUnsound(damage)
	return all, damage
}

// stampComplaints returns a text that changes with the complaints.
func (s *saver) stampComplaints() (string, error) {
	cover := func(w *watch) {
		if hostsTowns(s.cfg) {
			w.add(s.cfg.Cities)
		}
		for _, m := range servedTrays(s.cfg) {
			w.addTree(m.Tray)
		}
	}
	return s.keptComplaints.get(s.now(), cover, func() (string, error) {
		unlisted := intact.DamageError{}
		return complaintFiles(s.cfg, unlisted).stamp() + unlisted.Error(), nil
	})
}

// saveComplaints replaces the copy if they have changed. Without any, it keeps no copy.
func (s *saver) saveComplaints() error {
	stamp, err := s.stampComplaints()
	if err != nil {
		return err
	}
	last := s.store.list.newest(partComplaints)
	savedHash := ""
	if s.isUsable(last) {
		savedHash = last.Of
	}
	if stamp == s.complaintsStamp && savedHash == s.complaintsHash {
		return nil
	}

	all, damage := soundComplaints(s.cfg)
	c := &saved{Part: partComplaints}
	fill := func(w io.Writer) (err error) {
		c.Of, err = all.pack(w)
		return err
	}
	switch {
	case len(all) > 0:
		if err = fill(io.Discard); err == nil && c.Of != savedHash {
			err = s.add(c, fill, func(saved) bool { return true })
		}
	case last != nil:
		next := s.store.list
		next.Copies = slices.DeleteFunc(slices.Clone(next.Copies), func(old saved) bool { return old.Part == partComplaints })
		err = s.store.commit(next, s.signer)
	}
	if err != nil {
		return err
	}
	if len(damage) > 0 {
		return &ownFault{errors.New("the copy has all else, but " + damage.Error()), "Let the node's user read that."}
	}

	s.complaintsStamp = stamp
	s.complaintsHash = c.Of
	return nil
}
