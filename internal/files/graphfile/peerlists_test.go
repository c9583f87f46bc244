package graphfile

import "testing"

func TestAListOfPeersIsNoName(t *testing.T) {
	const rows = "A,\"B,C\"\nB,\"A,C,D\"\nC,\"A,B\"\nD,B\n"
	const isList, hint = " is a list of nodes", `"a: b, c, d"`
	for _, opts := range []Options{{}, {Header: HeaderYes}, {NodeColumns: "1,2"}} {
		checkRefusals(t, opts, map[string]refusalCase{
			"commas":       {"node,peers\n" + rows, `line 2: "B,C"` + isList, hint},
			"no header":    {rows, `line 1: "B,C"` + isList, hint},
			"known titles": {"source,target\n" + rows, isList, hint},
			"semicolons":   {"node,peers\nA,B;C\nB,A\nC,A\n", isList, hint},
			"spaces":       {"node,peers\nA,B C\nB,A\nC,A\n", isList, hint},
			"Python":       {"node,peers\nA,\"['B', 'C']\"\nB,['A']\nC,['A']\n", isList, hint},
			"IDs":          {"node,peers\n1,\"2,3\"\n2,1\n3,1\n", isList, hint},
			"leaves":       {"node,peers\nA,\"B,C\"\nB,\"D,E\"\n", isList, hint},
		})
	}

	checkRefusals(t, Options{NodeColumns: "node,peers"}, map[string]refusalCase{
		"third column": {"node,zone,peers\nA,x,B|C\nB,y,A\nC,y,A\n", isList, hint},
	})
	checkGraphs(t, Options{}, map[string]graphCase{
		"as the hint says": {"A: B, C\nB: C, D\n", "A-B | A-C | B-C | B-D", ""},
	})
}

func TestANameMayHaveSeveralParts(t *testing.T) {
	const header = "line 1 was read as a header"
	checkGraphs(t, Options{Header: HeaderYes}, map[string]graphCase{
		"people": {"node,peers\nAl,\"Doe, Jane\"\nBo,\"Doe, Jane\"\n", "Al-Doe, Jane | Bo-Doe, Jane", header},
		"a coincidence": {"from,to\nDoe,Al\nJane,Al\nAl,\"Doe, Jane\"\n",
			"Al-Doe | Al-Doe, Jane | Al-Jane", header},
		"in both columns": {"node,peers\nAl,\"Doe, Jane\"\n\"Doe, Jane\",Jane\n",
			"Al-Doe, Jane | Doe, Jane-Jane", header},
		"a node within a name": {"land,neighbors\nSudan,Kenya\nKenya,South Sudan\n",
			"Kenya-South Sudan | Kenya-Sudan", header},
		"a hierarchy": {"from,to\nOhio,\"Lima, Ohio\"\nLima,\"Lima, Ohio\"\n",
			"Lima-Lima, Ohio | Lima, Ohio-Ohio", header},
	})
}
