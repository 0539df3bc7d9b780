package index_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnotherOfficesNamesakeHidesNoPredecessor(t *testing.T) {
	of := func(office, duration string) string {
		parties := fmt.Sprintf(`"parties":[{"role":"PARTY_ROLE_ACCOUNTABLE","name":%q}],"retention"`, office)
		return strings.Replace(video("Square", duration), `"retention"`, parties, 1)
	}
	w := newWorld(t)
	w.publish("use/1", of("Harbour office", "P7D"))
	w.withdraw("use/1", of("Harbour office", "P7D"))
	w.publish("use/2", of("Parks office", "P1Y"))
	w.withdraw("use/2", of("Parks office", "P1Y"))
	w.publish("use/3", of("Harbour office", "P1Y"))
	w.update()

	w.wantWeakenings(0, []string{"use/3 data_use.retention P7D > P1Y"})
	w.wantRebuilt()
}
