package takeover

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestImpatientAskerLearnsThatAWitnessIsDead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var qs Questions
		dead, asked := errors.New("no answer"), 0
		ask := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			_, err := qs.Ask(ctx, [32]byte{}, func() ([]byte, error) {
				if asked++; asked > 1 {
					return nil, nil
				}
				<-time.After(5 * time.Second)
				return nil, dead
			})
			return err
		}
		for i, want := range []error{context.DeadlineExceeded, dead, nil, nil} {
			if err := ask(); !errors.Is(err, want) {
				t.Errorf("try %d: %v, want %v", i, err, want)
			}
			<-time.After(20 * time.Second)
		}
		if asked != 2 {
			t.Errorf("the witness was asked %d times, want 2", asked)
		}
	})
}
