package desk_test

import "testing"

func TestDeskReadsOneLineFormsWithANote(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	write(t, o.dir, "old.yaml", []byte("pledge: adopt_policy open_data\ntext: We publish our data.\ndue: 2099-01-01\nconsequence: none\n"))
	o.visit("drafts/old/check").shows("were read as keys").sign()
	o.ask("show", "com/1", "--json").exit(t, 0, "open_data")
}
