package integration_test

import (
	"net/http"
	"os"
	"testing"
)

func TestI2OldMachineSignsNothingOnceItsSuccessorHasRun(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m := lone(t)
		m.setBackup()
		m.pledge("first", "open_data")
		m.awaitGoodBackup()
		m.stop()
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
		m := lone(t)
		m.setBackup()
		m.pledge("first", "open_data")
		m.awaitGoodBackup()
		m.stop()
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
		m := lone(t)
		m.setBackup()
		erased := "/log" + m.pledge("secret", "dig_once")
		m.awaitGoodBackup()
		m.stop()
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
