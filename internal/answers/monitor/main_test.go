package monitor

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestMain(m *testing.M) { testenv.CollectLess(m).Run() }
