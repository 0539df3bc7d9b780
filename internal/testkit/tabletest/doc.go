// Package tabletest writes one table in all the forms that package table reads. A test calls
// [Forms], and checks that each form gives the same result:
//
//	for name, data := range tabletest.Forms(heads, rows) {
//		t.Run(name, func(t *testing.T) { ... })
//	}
//
// The writers share no code with the reader. They panic on failure, as they write only to memory.
package tabletest
