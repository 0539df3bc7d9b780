package client_test

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(testenv.CollectLess(m)) }
