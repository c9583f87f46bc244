package gossiptest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
)

// checkParams checks the declarations of parameters, and how gossip.NewProtocol treats wrong and extreme values for
// them. The parameters of a membership must have their full names, such as swim_rings.
func checkParams(t testing.TB, s gossip.Selection, params []param.Param) {
	for i, p := range params {
		assert.Regexp(t, namePattern, p.Name, "set the Name of each parameter to one word in lower case")
		require.Equal(t, i, param.Index(params, p.Name), "the parameter %s is declared twice", p.Name)
		require.Contains(t,
			[]param.Type{param.Integer, param.Duration, param.Fraction, param.Number, param.Boolean, param.Choice},
			p.Type, "set the Type of %s", p.Name)
		// NotAbove and NotBelow name other parameters.
		for _, bound := range []string{p.NotAbove, p.NotBelow} {
			require.True(t, bound == "" || param.Has(params[:i], bound), "declare %s before %s", bound, p.Name)
		}

		_, isAllowed := p.Parse(p.Default)
		require.True(t, isAllowed, "the Default %q of %s must be %s", p.Default, p.Name, p.Bounds())
		assert.NotEmpty(t, p.Bounds(), "set the Choices of %s", p.Name)
		assert.NotEmpty(t, p.Doc, "set the Doc of %s", p.Name)
		assert.NotEmpty(t, p.Source, "set the Source of %s: where its default comes from", p.Name)
	}

	_, err := gossip.NewProtocol(s)
	require.NoError(t, err, "Prepare must accept the defaults")

	for _, p := range params {
		checkPercentSign(t, p)
		checkWrongValues(t, s, p)
	}

	if s.Protocol.IsAdded || s.Membership.IsAdded {
		params = withImpliedBounds(params)
	}
	for _, p := range params {
		for _, value := range extremeValues(p) {
			checkExtremeValue(t, s, params, param.Setting{Name: p.Name, Value: value})
		}
	}
}

// withImpliedBounds narrows each parameter to the bounds of the parameters that limit it. So a user who sets AtMost
// need not repeat the Max of the other parameter.
func withImpliedBounds(params []param.Param) []param.Param {
	params = slices.Clone(params)
	for i := range params {
		p := &params[i]
		if p.NotAbove != "" {
			p.Max = min(p.Max, params[param.Index(params, p.NotAbove)].Max)
		}
		if p.NotBelow != "" {
			p.Min = max(p.Min, params[param.Index(params, p.NotBelow)].Min)
		}
	}
	return params
}

// checkPercentSign checks that a value may end in "%" only if the unit is percent, and that the sign does not change
// the value.
func checkPercentSign(t testing.TB, p param.Param) {
	if p.Type == param.Fraction {
		return // a Fraction always takes the sign, and there it changes the value: 25% is 0.25
	}

	withSign, isAllowed := p.Parse(strings.TrimSuffix(p.Default, "%") + "%")
	assert.Equal(t, p.Unit == "percent", isAllowed, "%s must take %% if, and only if, it is an Integer with "+
		"the Unit percent", p.Name)
	if isAllowed {
		plain, _ := p.Parse(p.Default)
		assert.Equal(t, plain, withSign)
	}
}

func checkWrongValues(t testing.TB, s gossip.Selection, p param.Param) {
	for _, value := range wrongValues(p) {
		if v, isAllowed := p.Parse(value); isAllowed && v == 0 && p.ZeroIsOff {
			continue // wrongValues includes Min-1, but with ZeroIsOff the value 0 is allowed
		}

		s.Params = map[string]string{p.Name: value}
		_, err := gossip.NewProtocol(s)
		refusal := RequireParamError(t, err)
		assert.Contains(t, refusal.Text, p.Bounds())
		assert.Contains(t, refusal.Hint(), p.Name+"="+p.Default)
	}
}

// wrongValues returns values that a parameter must refuse.
func wrongValues(p param.Param) []string {
	switch p.Type {
	case param.Boolean:
		return []string{"", "maybe", "2"}
	case param.Choice:
		values := []string{"", "nonsense", "0", p.Choices[0] + "?"}
		return slices.DeleteFunc(values, func(v string) bool { return slices.Contains(p.Choices, v) })
	case param.Fraction:
		return []string{"", "half", "-0.1", "1.5", "101%", "NaN"}
	case param.Number:
		return []string{"", "high", "NaN", "Inf", "1e30", p.Format(p.Min - 1), p.Format(p.Max + 1)}
	case param.Duration:
		return []string{"", "5", "fast", "-1ms", time.Duration(p.Min - 1).String(),
			time.Duration(p.Max + 1).String()}
	}
	return []string{"", "many", "1.5", fmt.Sprint(p.Min - 1), fmt.Sprint(p.Max + 1), "99999999999999999999"}
}

// RequireParamError checks that an error is a *param.Error with a hint, and returns it.
func RequireParamError(t testing.TB, err error) *param.Error {
	t.Helper()
	var refusal *param.Error
	require.ErrorAs(t, err, &refusal)
	assert.NotEmpty(t, refusal.Hint())
	assert.Equal(t, refusal.Text, err.Error())
	return refusal
}

// extremeValues returns the bounds of a parameter, or all its values if it has few.
func extremeValues(p param.Param) (values []string) {
	switch p.Type {
	case param.Boolean:
		return []string{"true", "false", "1", "0"}
	case param.Choice:
		return p.Choices
	}
	if p.ZeroIsOff {
		values = []string{"0"}
	}
	return append(values, p.Format(p.Min), p.Format(p.Max))
}

// checkExtremeValue checks that a protocol accepts a value of a parameter, and that a node runs with it.
func checkExtremeValue(t testing.TB, s gossip.Selection, params []param.Param, setting param.Setting) {
	protocol, err := protocolWith(s, params, setting)
	require.NoError(t, err, "Prepare refuses %s=%s with all bounds of the other parameters: narrow the bounds "+
		"of %[1]s", setting.Name, setting.Value)

	p := params[param.Index(params, setting.Name)]
	v, isAllowed := p.Parse(setting.Value)
	require.True(t, isAllowed, "the Min of %s must not exceed its Max", p.Name)

	// The protocol must use the value, unless it reports that it has adapted the value.
	applied := p.Format(v)
	for _, a := range protocol.Adaptations() {
		if a.Name == p.Name {
			assert.Equal(t, applied, a.From)
			applied = a.To
		}
	}
	assert.Contains(t, protocol.Settings(), param.Setting{Name: p.Name, Value: applied},
		"%s must keep its value, or Adapt must give a reason", p.Name)

	node := startSingleNode(t, protocol, 2)
	if !protocol.HasMembership() {
		node.Do(gossip.Event{Kind: gossip.LinkUp, Peer: 2})
	}
	node.Publish("x")
}

// protocolWith returns the protocol with a setting. The setting may contradict the defaults, as an interval above
// max_interval does. protocolWith then tries each extreme value of each other parameter. Finally it tries all integers
// and durations at their Min, and all at their Max.
func protocolWith(s gossip.Selection, params []param.Param, setting param.Setting) (*gossip.Protocol, error) {
	attempts := []map[string]string{{}} // the first attempt leaves all other parameters at their defaults
	lowest, highest := map[string]string{}, map[string]string{}
	for _, other := range params {
		for _, value := range extremeValues(other) {
			attempts = append(attempts, map[string]string{other.Name: value})
		}
		if other.Type == param.Integer || other.Type == param.Duration {
			lowest[other.Name] = other.Format(other.Min)
			highest[other.Name] = other.Format(other.Max)
		}
	}
	attempts = append(attempts, lowest, highest)

	var firstErr error
	for _, attempt := range attempts {
		attempt[setting.Name] = setting.Value
		s.Params = attempt
		protocol, err := gossip.NewProtocol(s)
		if err == nil {
			return protocol, nil
		}
		firstErr = cmp.Or(firstErr, err)
	}
	return nil, firstErr
}
