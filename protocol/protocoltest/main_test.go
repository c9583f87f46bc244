package protocoltest_test

import (
	"flag"
	"testing"

	"gossip/internal/test/testenv"
)

// The suite runs all its seeds for a user's protocol, unless -short is given. Here it does so only for selected tests.
func TestMain(m *testing.M) {
	flag.Parse()
	if !testenv.IsSelected() {
		if err := flag.Set("test.short", "true"); err != nil {
			panic(err)
		}
	}
	m.Run()
}
