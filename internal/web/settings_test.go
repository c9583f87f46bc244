package web

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
	"gossip/internal/web/form"
)

var (
	walkSteps = flag.Int("steps", 12, "number of changes in TestLongNoCombinationFails")
	walkSeed  = flag.Uint64("walk", 1, "seed of TestLongNoCombinationFails")
	walkNodes = flag.Int("nodes", 32, "most nodes with which TestLongNoCombinationFails makes a run")
)

// TestLongNoCombinationFails operates random controls one after the other, and makes the run of each step.
func TestLongNoCombinationFails(t *testing.T) {
	testenv.Long(t)
	random := rand.New(rand.NewPCG(*walkSeed, 0))
	settings, _ := url.ParseQuery("topology=random 3&num-nodes=16&protocol=dedup&seed=3")
	for range *walkSteps {
		described, err := form.Describe(settings)
		require.NoError(t, err, settings.Encode())
		if group := random.IntN(len(described.Groups) + 1); group < len(described.Groups) {
			change := randomChange(random, described.Groups[group])
			before := settings.Encode()
			settings, _, err = form.Apply(settings, change)
			require.NoError(t, err, "%s: %v", before, change)
		} else {
			faults := settings["fault"]
			settings["fault"] = append(faults[max(0, len(faults)-2):], randomFault(random, described))
		}
		for _, side := range form.Sides(settings) {
			_, err := form.Design(side)
			require.NoError(t, err, side.Encode())
			if n, _ := strconv.Atoi(side.Get("num-nodes")); n <= *walkNodes && !form.UsesProcesses(side) {
				reply := post(t, Options{}, "/run", side.Encode())
				require.Equal(t, http.StatusOK, reply.Code, "%s: %.300s", side.Encode(), reply.Body)
			}
		}
	}
}

// randomChange prefers the main controls of a group.
func randomChange(random *rand.Rand, group form.Group) form.Change {
	controls := group.Controls
	if random.IntN(4) == 0 {
		controls = slices.Concat(controls, group.More)
	}
	control := controls[random.IntN(len(controls))]
	if control.Kind == form.Field {
		return form.Change{Name: control.Name, Value: strconv.Itoa(random.IntN(100))}
	}
	return form.Change{Name: control.Name, Value: control.Options[random.IntN(len(control.Options))].Value}
}

// randomFault fills in the form of the page.
func randomFault(random *rand.Rand, described form.Form) string {
	kind := described.Faults[random.IntN(len(described.Faults))]
	length := described.Lengths[random.IntN(len(described.Lengths))].Value + "us"
	if random.IntN(2) == 0 {
		kind.Text += kind.Ending
	}
	nodes := []string{"10%", "30%", "50%", "70%"}[random.IntN(4)]
	return strings.NewReplacer("{nodes}", nodes, "{start}", "0s", "{length}", length, "{end}", length).
		Replace(kind.Text)
}

func TestAnUploadedGraphKeepsItsName(t *testing.T) {
	o := Options{Uploads: new(Uploads)}
	t.Cleanup(o.Uploads.Remove)
	var topology string
	require.NoError(t, json.Unmarshal(post(t, o, "/graph?name=my+net.txt", "1 2\n2 3\n").Body.Bytes(), &topology))
	var described form.Form
	reply := post(t, o, "/form", url.Values{"topology": {topology}, "num-nodes": {"16"}}.Encode())
	require.NoError(t, json.Unmarshal(reply.Body.Bytes(), &described))
	assert.Equal(t, []string{"gossip simulate file 'my net.txt' --runs 1"}, described.Commands)
	assert.Equal(t, "3 nodes, my net.txt", described.Groups[1].Summary)
	reply = post(t, o, "/commands", url.Values{"topology": {topology}, "num-nodes": {"16"}}.Encode())
	assert.JSONEq(t, `["gossip simulate file 'my net.txt' --runs 1"]`, reply.Body.String())

	for _, name := range []string{"", ".", "..", "../up.txt", "a/b.txt", "/b.txt", "a%0Ab"} {
		reply := post(t, o, "/graph?name="+name, "1 2\n")
		assert.Equal(t, http.StatusBadRequest, reply.Code, name)
		assert.Contains(t, reply.Body.String(), "cannot use the file name", name)
	}
	o.Uploads.Remove()
	_, err := os.Stat(strings.TrimPrefix(topology, "file "))
	assert.ErrorIs(t, err, os.ErrNotExist)
}

func TestListedFlagsHaveTheirDetailsOnOneLine(t *testing.T) {
	t.Parallel()
	flags, err := listFlags(nil)
	require.NoError(t, err)

	usages := make(map[string]string)
	for _, f := range flags {
		assert.NotContains(t, f["usage"], "\n", f["name"])
		usages[f["name"]] = f["usage"]
	}
	assert.Contains(t, usages["messages"], "(default 1); use 0 ")
}
