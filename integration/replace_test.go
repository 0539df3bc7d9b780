package integration_test

import (
	"syscall"
	"testing"
)

// A witness's machine hangs: it takes connections and answers nothing. The others go on without it, and with new witnesses as well.
func TestWitnessThatHangsIsReplaced(t *testing.T) { inMemory(t, testWitnessThatHangsIsReplaced) }

func testWitnessThatHangsIsReplaced(t *testing.T) {
	a := newAlliance(t, 4)
	city, hangs := a.all[1], a.all[2]
	first := city.declare(0, patience)
	if err := hangs.run.signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	a.nextRoot("--witness", a.all[0].id, "--witness", city.id, "--witness", a.all[3].id, "--witness", a.all[4].id)
	a.must(0, "alliance", "submit", a.root)
	until(t, "a declaration is final by the new witnesses", func() bool { _, code, _ := city.sign(city.file("officer.key"), patience); return code == 0 })
	a.renew(first)
}
