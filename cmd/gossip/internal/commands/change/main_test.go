package change_test

import (
	"testing"

	"gossip/cmd/gossip/cli"
	"gossip/cmd/gossip/internal/clitest"
)

func TestMain(m *testing.M) { clitest.Main(m, func() { cli.Main() }) }

func TestScripts(t *testing.T) { clitest.RunScripts(t) }

func TestLongScripts(t *testing.T) { clitest.RunLongScripts(t) }
