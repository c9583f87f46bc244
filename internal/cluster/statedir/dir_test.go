package statedir

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

func TestDefaultRoot(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		env  map[string]string
		want string
	}{
		"given": {map[string]string{"GOSSIP_STATE_DIR": "/s", "XDG_STATE_HOME": "/x", "HOME": "/h"},
			"/s"},
		"XDG": {map[string]string{"XDG_STATE_HOME": "/x", "HOME": "/h"}, "/x/gossip"},
		"relative XDG": {map[string]string{"XDG_STATE_HOME": "x", "HOME": "/h"},
			"/h/.local/state/gossip"},
		"home":                {map[string]string{"HOME": "/h"}, "/h/.local/state/gossip"},
		"given but relative":  {map[string]string{"GOSSIP_STATE_DIR": "s"}, "cwd/s"},
		"nothing":             {nil, ""},
		"nothing but a slash": {map[string]string{"HOME": "/"}, "/.local/state/gossip"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			dir, err := DefaultRoot(func(key string) string { return test.env[key] })
			if test.want == "" {
				assert.ErrorIs(t, err, problem.Invalid)
				return
			}
			require.NoError(t, err)
			if rest, ok := strings.CutPrefix(test.want, "cwd/"); ok {
				test.want, err = filepath.Abs(rest)
				require.NoError(t, err)
			}
			assert.Equal(t, test.want, dir)
		})
	}
}
