package term

import "testing"

func TestFlagsAndIDsStayWhole(t *testing.T) {
	if got, want := Hang("", "alliance next-root --witness and kr-busan", 21), "alliance next-root\n--witness and\nkr-busan"; got != want {
		t.Errorf("Hang() = %q, want %q", got, want)
	}
}
