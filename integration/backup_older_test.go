package integration_test

import (
	"net/http"
	"os"
	"testing"
)

// stoppedAfterBackup returns a lone node whose backup has one pledge, and the address of that pledge's file.
func stoppedAfterBackup(t *testing.T, name, target string) (m *member, file string) {
	m = lone(t)
	m.setBackup()
	file = "/log" + m.pledge(name, target)
	m.awaitGoodBackup()
	m.stop()
	return m, file
}

func TestI2OldMachineSignsNothingOnceItsSuccessorHasRun(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m, _ := stoppedAfterBackup(t, "first", "open_data")
		noError(t, os.Rename(m.file("node"), m.file("old")))

		m.restore(0)
		m.start()
		m.awaitGoodBackup()
		m.stop()

		noError(t, os.Rename(m.file("node"), m.file("new")))
		noError(t, os.Rename(m.file("old"), m.file("node")))
		contains(t, m.must(1, cityproofNode, "run", "--config", m.config()), "must not sign again")
	})
}

func TestCheckNamesTheEntriesThatAStoppedNodeHasNotSaved(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m, _ := stoppedAfterBackup(t, "first", "open_data")
		copyAll(t, m.a.file("saved"), m.a.file("older"))

		m.start()
		m.pledge("second", "dig_once")
		m.stop()
		noError(t, os.RemoveAll(m.a.file("saved")))
		noError(t, os.Rename(m.a.file("older"), m.a.file("saved")))
		contains(t, unwrap(m.must(1, cityproofNode, "check-backups", "--dir", m.file("node"))), "the backup lacks")
	})
}

func TestCopyFromBeforeAnEarlierRestoreObeysALaterErasure(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m, erased := stoppedAfterBackup(t, "secret", "dig_once")
		copyAll(t, m.a.file("saved"), m.a.file("older"))

		m.loses("")
		m.restore(0)
		m.start()
		noError(t, os.Mkdir(m.a.file("orders"), 0o700))
		m.loneCommand("erase", "com/1", "--ground", "personal_data", "--authority", "The city", "--reason", "It had to go.",
			"--dir", m.a.file("orders"), "--workspace", m.a.file("cityproof.yaml"))
		m.stop()

		m.loses("")
		noError(t, os.RemoveAll(m.a.file("saved")))
		noError(t, os.Rename(m.a.file("older"), m.a.file("saved")))
		contains(t, m.restore(0, "--erasures-from", m.a.file("orders")), "Erased texts kept out: 1")
		m.start()
		if _, code, _ := m.get(m, erased); code == http.StatusOK {
			t.Error("the erased attachment is served")
		}
	})
}
