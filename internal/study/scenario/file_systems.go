package scenario

import (
	"regexp"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
)

// otherSystems lists the real systems whose configuration a user may mistake for a scenario file.
var otherSystems = []struct {
	name string
	keys func() *regexp.Regexp // matches keys of the system's configuration that no scenario has
	hint string
}{{
	name: "Loki or Mimir",
	keys: lazyre.New(`(?m)^\s*(memberlist|memberlistConfig|extraMemberlistConfig|join_members|ingester):(\s|$)`),
	hint: "give each setting of its memberlist block as a parameter, like\n" +
		"--preset loki --param retransmit_factor=8 --param rejoin_interval=1m",
}, {
	name: "Consul", // in HCL or JSON
	keys: lazyre.New(`(?m)^(\s*|\s*\{.*)"?(gossip_[lw]an|datacenter|data_dir|retry_join)"?\s*[={:]`),
	hint: "give each setting of its gossip_lan block as a parameter, like\n" +
		"--preset consul-lan --param probe_interval=2s --param suspicion_mult=6\n" +
		"for gossip_wan, use --preset consul-wan",
}}

// refuseOtherSystems returns an error if the file is a configuration of one of the otherSystems, and nil otherwise.
func (f *scenarioFile) refuseOtherSystems() error {
	outsideParams, _, _ := strings.Cut(f.text, "["+paramsKey+"]") // a user's parameter may have any name
	for _, system := range otherSystems {
		if system.keys().MatchString(outsideParams) {
			return problem.Usagef("%s is a configuration of %s, not a scenario", f.path, system.name).
				WithHint(system.hint)
		}
	}
	return nil
}
