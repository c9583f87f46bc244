package param

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	testOwner  = Owner{Kind: "protocol", Name: "example"}
	testParams = []Param{
		NewInteger("k", "5", 1, 9, "", ""),
		NewDuration("wait", "90s", "", "").OrOff(),
		NewBoolean("eager", "", ""),
		NewChoice("mode", []string{"push", "pull"}, "", ""),
		NewInteger("slow_far_k", "2", 1, 9, "", ""),
	}
)

func parse(t *testing.T, given map[string]string) Values {
	t.Helper()
	v, err := Parse(testOwner, testParams, given)
	require.NoError(t, err)
	return v
}

func TestValuesThatAreNotGivenHaveTheirDefaults(t *testing.T) {
	v := parse(t, map[string]string{"undeclared": "is ignored"})
	assert.Equal(t, 5, v.Int("k"))
	assert.Equal(t, 90*time.Second, v.Duration("wait"))
	assert.True(t, v.Bool("eager"))
	assert.Equal(t, "push", v.Choice("mode"))
}

func TestGivenValuesAreReadAndShownInOneForm(t *testing.T) {
	v := parse(t, map[string]string{"mode": "pull", "k": "07", "wait": "0s", "eager": "F"})
	assert.Equal(t, 7, v.Int("k"))
	assert.Zero(t, v.Duration("wait"))
	assert.False(t, v.Bool("eager"))
	assert.Equal(t, "pull", v.Choice("mode"))
	want := []Setting{{"k", "7"}, {"wait", "0"}, {"eager", "false"}, {"mode", "pull"}, {"slow_far_k", "2"}}
	assert.Equal(t, want, v.Settings())
}

func TestUnderAddsPrefixesToACopy(t *testing.T) {
	v := parse(t, nil)
	assert.Equal(t, 2, v.Under("slow_").Under("far_").Int("k"))
	assert.Equal(t, 5, v.Int("k"))
}

func TestAWrongValueIsRefusedWithItsBoundsAndTheDefault(t *testing.T) {
	for _, text := range []string{"10", ""} {
		_, err := Parse(testOwner, testParams, map[string]string{"k": text})
		var refusal *Error
		require.ErrorAs(t, err, &refusal)
		assert.EqualError(t, err, "k="+text+": k of protocol example must be 1 to 9")
		assert.Equal(t, "the default is k=5; see gossip describe-protocol example", refusal.Hint())
	}
}

func TestReadingAnUndeclaredValuePanics(t *testing.T) {
	v := parse(t, nil)
	assert.PanicsWithValue(t, `param: no integer parameter "kk" is declared`, func() { v.Int("kk") })
	assert.PanicsWithValue(t, `param: no duration parameter "k" is declared`, func() { v.Duration("k") })
	assert.PanicsWithValue(t, `param: no boolean parameter "slow_eager" is declared`,
		func() { v.Under("slow_").Bool("eager") })
}
