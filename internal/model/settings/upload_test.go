package settings

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/link"
)

func assign(value string, n int, seed uint64) (*link.Uploads, error) {
	classes, err := ParseUpload(value)
	if err != nil {
		return nil, err
	}
	return classes.Assign(n, nil, seed)
}

func TestClassesOfUpload(t *testing.T) {
	for value, want := range map[string]map[int64]int{
		"1MB":                           {1e6: 10},
		"unlimited":                     {0: 10},
		"20%=1Gbit,80%=50Mbit":          {125e6: 2, 6.25e6: 8},
		"20%:1Gbit, 80%:50Mbit":         {125e6: 2, 6.25e6: 8},
		"33.3%=1,33.3%=2,33.3%=3":       {1: 3, 2: 4, 3: 3},
		"30%=1KB":                       {1000: 3, 0: 7},
		"1,3,5..6=7,rest=9":             {7: 4, 9: 6},
		"1=unlimited,50%=1,rest=2":      {0: 1, 1: 5, 2: 4},
		"3 nodes=1,20%=2,1 random=3":    {1: 3, 2: 2, 3: 1, 0: 4},
		"0 hubs=1,10% hubs=2,2 nodes=3": {2: 1, 3: 2, 0: 7},
		"1..8=5,100%=1":                 {5: 8, 1: 2},
	} {
		uploads, err := assign(value, 10, 1)
		require.NoError(t, err, value)
		got := map[int64]int{}
		for i := range 10 {
			got[uploads.Of(i)]++
		}
		assert.Equal(t, want, got, value)
	}
}

func TestTheSeedDrawsTheClasses(t *testing.T) {
	const value = "2=9,20%=1,rest=2"
	one, _ := assign(value, 100, 1)
	again, _ := assign(value, 100, 1)
	other, _ := assign(value, 100, 2)
	assert.Equal(t, one, again)
	assert.NotEqual(t, one, other)
	assert.EqualValues(t, 9, other.Of(1), "a listed node is not drawn")
	assert.EqualValues(t, 2, other.Of(100), "a node that is added later belongs to the rest")
	assert.EqualValues(t, 1, other.Slowest())
}

func TestBadUploads(t *testing.T) {
	for value, want := range map[string]string{
		"fast":               "it must be a rate",
		"20%":                `"20%" is not a class`,
		"20%=1MB,5MB":        `"5MB" is not a class`,
		"=1MB":               "a class has no nodes",
		"20%=":               `the rate "" of 20% is invalid`,
		"120%=1MB":           "not a percentage",
		"60%=1MB,60%=2MB":    "add up to 120%",
		"rest=1MB,rest=2MB":  "only one class",
		"1%=1KB,99%=1MB":     "no node is left for the class of 1%",
		"1..8=5,50%=1,50%=2": "no node is left for the class of 50%",
		"1..8=5,3 nodes=1":   "the class of 3 nodes is larger than the 2 nodes left for it",
		"11 hubs=1":          "the class of 11 hubs is larger than the 10 nodes left for it",
		"1% hubs=1":          "no node is left for the class of 1% hubs",
		"11=1MB":             "there is no node 11",
		"1..3=1MB,3..4=2MiB": "node 3 is in two classes",
	} {
		_, err := assign(value, 10, 1)
		assert.ErrorContains(t, err, want, value)
	}
}
