package graphfile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const directed = "ignored the direction of the edges"

func TestXML(t *testing.T) {
	graphML := func(keys, graph string) string {
		return "<graphml>" + keys + "<graph>" + graph + "</graph></graphml>"
	}
	const a, b, ab = `<node id="a"/>`, `<node id="b"/>`, `<edge source="a" target="b"/>`
	checkGraphs(t, Options{}, map[string]graphCase{
		"edges first": {graphML("", ab+b+a), "a-b", ""},
		"default": {graphML(`<key id="w" attr.name="weight"><default>3</default></key>`, a+b+ab+
			`<node id="c"/><edge source="c" target="b" directed="true"><data key="w">4</data></edge>`),
			"a-b:3 | b-c:4", directed},
		"yEd": {graphML("", `<node id="n0"><data key="d6"><y:Shape><y:NodeLabel>R&amp;D<y:Model/></y:NodeLabel>
			</y:Shape></data></node>`), "R&D", ""},
		"groups": {graphML("", `<node id="g" yfiles.foldertype="group"><data key="label">G</data><graph>
			<node id="a"><data key="label">A</data></node><node id="b"><graph><node id="c"/></graph></node></graph>
			</node>`+ab), "A-b | c", "left out 1 group without edges"},
		"no names": {graphML("", `<node id="1"><data key="label">Gossip-Node-1</data></node>
			<node id="5"><data key="name">5</data></node>`), "1 | 5", ""},
		"codes":      {graphML("", `<node id="01"/><node id="1"/><edge source="1" target="01"/>`), "1-01", ""},
		"undeclared": {graphML("", a+ab), "a-b", "added 1 node that only edges name"},
		"half a position": {graphML("", `<node id="a"><data key="lat">5</data></node>`), "a",
			"ignored the incomplete or impossible coordinates of 1 node"},
		"GEXF": {`<gexf><graph defaultedgetype="directed"><attributes class="edge"><attribute id="0" title="RTT">
			<default>7</default></attribute></attributes><nodes><node id="a"><nodes>` + b + `</nodes></node></nodes>
			<edges><edge source="a" target="b" weight="2"/></edges></graph></gexf>`, "a-b:7/2",
			`took the numbers of the edges from "RTT"; --latency edges takes "RTT" as one way ` +
				`(--rtt-matrix halves round trips); ` + directed},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"cut":        {"<graphml>\n<graph>" + a, "line 2: invalid XML: unexpected EOF", "read as GraphML"},
		"web page":   {"<!DOCTYPE html>\n<html>", `the root element is "html"`, "raw file"},
		"other XML":  {"<net>\n<link from=\"a\" to=\"b\"/></net>", `the root element is "net"`, "GraphML"},
		"two graphs": {"<graphml><graph/><graph/></graphml>", "more than one graph", ""},
		"hyperedge":  {graphML("", "<hyperedge/>"), "hyperedges are not supported", ""},
		"twice":      {graphML("", a+a), `node "a" appears twice`, ""},
		"no target":  {graphML("", `<edge source="a"/>`), "a node ID is missing", ""},
		"encoding":   {`<?xml version="1.0" encoding="GBK"?><gexf/>`, "save the file as UTF-8", ""},
		"entities":   {`<!DOCTYPE a [<!ENTITY x "y">]><graphml>&x;</graphml>`, "invalid character entity", ""},
	})
}

func TestGML(t *testing.T) {
	checkGraphs(t, Options{}, map[string]graphCase{
		"Topology Zoo": {`graph [ directed 1 # comment
			node [ id 0 label "None" ] node [ id 1 label "None" ] node [ id 2 label "K&#246;ln &amp;` + "\n" + `Bonn" ]
			edge [ source 0 target 1 id "e0" ] edge [ source 0 target 1 LinkLabel "< 10 [Gbps]" ] ]`,
			"None-None | Köln & Bonn", directed + "; merged 1 reverse or parallel edge"},
		"groups of yEd": {`graph [ node [ id 1 isGroup 1 ] node [ id 2 gid 1 ] node [ id 3 ]
			edge [ source 2 target 3 ] ]`,
			"2-3", "left out 1 group without edges"},
		"labels as IDs": {`graph [ node [ id 0 label "1" ] node [ id 1 label "2" ] ]`, "1 | 2", ""},
		"text as value": {`graph [ edge [ source 1 target 2 value "n" ] ]`, "1-2",
			`ignored "value", which is not always a number (edge 1 has "n")`},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"cut": {"graph [\n node [ id 1 ]\n",
			"line 3: expected a key or a closing bracket, but the file ends", ""},
		"open quote": {"graph [\n label \"a\n]\n", "line 2: a string has no end", ""},
		"no value":   {"graph [ node [ id ] ]", `expected a value for "id", but found "]"`, ""},
		"no node": {"graph [ node [ id 1 ] edge [ source 1 target 2 ] ]",
			`the node "2", which does not exist`, ""},
	})
}

func TestDOT(t *testing.T) {
	var group strings.Builder
	for i := range 4000 {
		group.WriteString(string(rune(0x4e00+i)) + " ")
	}
	checkGraphs(t, Options{}, map[string]graphCase{
		"chain":  {"strict digraph G { rankdir=LR; a->b->c:n:s [weight=2]; d }", "a-b:2 | b-c:2 | d", directed},
		"groups": {"graph { {a b} -- subgraph s {c}; -1,2.0--x }", "-1-x | 2-x | a-c | b-c", ""},
		"defaults": {"graph { edge [weight=2] a--b {edge [weight=3] b--c} a -- {d -- e} [weight=4] }",
			"a-b:2 | a-d:4 | a-e:4 | b-c:3 | d-e:2", ""},
		"IDs are strings": {`graph { "1.0" -- 1 -- 01 -- "1"; "a\nb" -- "a b" }`, "1-01 | 1-1.0 | a b-a b",
			"merged 1 reverse or parallel edge"},
		"reopened": {"graph { subgraph s { a; {b} } c -- subgraph s {}; { subgraph s { d } } subgraph s { e } -- f }",
			"a-c | a-f | b-c | b-f | e-f | d", ""},
		"reopened defaults": {"graph { subgraph s { edge [weight=2] } edge [weight=3] subgraph s { a--b } b--c }",
			"a-b:2 | b-c:3", ""},
		"strict": {"strict graph { a--b [weight=1] b--a [weight=5] edge [weight=7] a--b }", "a-b:5", ""},
		"default labels": {`graph { a; node [label="host \N"]; a -- b; c [label="\N"]; { node [label=x] d } e }`,
			"a-host b | c | x | host e", ""},
		"labels": {"graph { node [label=\"\\N\"]\n# 1 \"x.c\"\n1 [label=\"a\\n\" + \"\\\"b\\\"\"] " +
			"2 [label=<<b>c</b> &amp; d>][color=red] 3 [label=\"\\N\"] \"node\" }",
			`a "b" | c & d | 3 | node`, ""},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"cut": {"graph {\n a -- b\n", "line 3: expected a node or a closing brace, but the file ends",
			"DOT"},
		"no target":  {"graph { a -- ; }", `expected a node or a closing brace, but found ";"`, ""},
		"two graphs": {"graph { a } graph { b }", "more than one graph", ""},
		"product": {"graph { {" + group.String() + "} -- {" + group.String() + "} }",
			"edges between groups", ""},
	})
}

func TestDOTGivesNewNodesTheDefaults(t *testing.T) {
	const text = "graph { a; node [lat=50, lon=8]; b; { node [lat=1] c; b } d [lon=9]; a -- b }"
	g, err := Read(strings.NewReader(text), "", Options{})
	require.NoError(t, err)
	assert.Equal(t, "[[NaN NaN] [50 8] [1 8] [50 9]]", fmt.Sprint(g.Positions))
}

func TestPajek(t *testing.T) {
	checkGraphs(t, Options{}, map[string]graphCase{
		"lists": {"*Network x\n*vertices 4\n2 \"a b\"\n*Arcslist\n1 2 3\n*Edgeslist\n2 3\n",
			"1-a b | 1-3 | a b-3 | 4",
			directed},
		"matrix":   {"*Vertices 3\n*Arcs\n*Matrix\n0 2 0\n0 0\n-1\n0 0 0\n", "1-2:2 | 2-3:-1", ""},
		"from DOS": {"*Description x\r\n*Vertices 2\r\n/* y */\r\n*Edges\r\n1 2\r\n\x1a", "1-2", ""},
		"two-mode": {"*Vertices 3 1\n*Matrix\n1 5\n", "1-2:1 | 1-3:5", ""},
		"project":  {"*Vertices 2\n*Edges :1 \"r\"\n1 2\n*Partition p\n*Vertices 2\n7\n7\n", "1-2", ""},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"huge count":   {"*Vertices 2000000000\n", "must be from 1 to 10000000", "read as Pajek"},
		"no node":      {"*Vertices 2\n*Edges\n1 3\n", `line 3: "3" is not a node from 1 to 2`, ""},
		"short matrix": {"*Vertices 2\n*Matrix\n0 1 1\n", "the matrix has 3 numbers instead of 4", ""},
		"two networks": {"*Vertices 2\n*Network b\n*Vertices 2\n", "more than one graph", ""},
	})
}

func TestMatrixMarket(t *testing.T) {
	const coordinate, array = "%%MatrixMarket matrix coordinate ", "%%MatrixMarket matrix array real "
	checkGraphs(t, Options{}, map[string]graphCase{
		"one percent sign": {coordinate[1:] + "pattern symmetric\n% x\n4 4 2\n2 1\n3 2\n", "1-2 | 2-3 | 4", ""},
		"size in a comment": {coordinate + "real symmetric\n% 4 4 2\n2 1 5\n3 2 6\n", "1-2:5 | 2-3:6 | 4",
			"took the size of the matrix from a comment"},
		"size twice": {coordinate + "pattern symmetric\n% 9 9 9\n2 2 1\n2 1\n", "1-2", ""},
		"diagonal": {coordinate + "real general\n2 2 2\n1 1 4\n1 2 -1e0\n", "1-2:-1",
			"dropped 1 self-loop"},
		"rectangular": {coordinate + "pattern general\n1 2 2\n1 1\n1 2\n", "1-2 | 1-3",
			"the matrix is not square, so its rows are the nodes 1 to 1, and its columns the others"},
		"array":     {array + "general\n3 3\n0\n5\n0\n0\n0\n7\n0\n0\n0\n", "1-2:5 | 2-3:7", ""},
		"symmetric": {array + "symmetric\n3 3\n0\n5\n0\n0\n7\n0\n", "1-2:5 | 2-3:7", ""},
		"skew":      {array + "skew-symmetric\n3 3\n5\n0\n7\n", "1-2:5 | 2-3:7", ""},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"cut": {coordinate + "pattern general\n3 3 2\n2 1\n", "ends after 1 of the 2 entries", ""},
		"too long": {coordinate + "pattern general\n3 3 1\n2 1\n3 1\n", "line 4: the file has more than",
			""},
		"from 0":       {coordinate + "pattern general\n3 3 1\n0 1\n", `"0" is not a node from 1 to 3`, "edgelist"},
		"many nodes":   {coordinate + "pattern general\n9000000 8000000 1\n", "must be from 1 to 10000000", ""},
		"many entries": {coordinate + "pattern general\n3 3 99999999999\n", "must be from 0 to 268435456", ""},
	})
}

func TestNodeLink(t *testing.T) {
	const positions = `read "source" and "target" as positions in "nodes", from 0, because they are not all IDs`
	checkGraphs(t, Options{}, map[string]graphCase{
		"d3 indexes": {`{"nodes": [{"name": "b"}, {"name": "a"}], "links": [{"source": 0, "target": 1, "value": 2}]}`,
			"b-a:2/-", `took the numbers of the edges from "value"`},
		"d3 names": {`{"nodes": [{"name": "b"}, {"name": "a"}], "links": [{"source": "a", "target": "b"}]}`,
			"b-a", ""},
		"indexes beside IDs": {`{"nodes": [{"id": 9}, {"id": 1}, {"id": 5}], "links": [{"source": 0, "target": 1}]}`,
			"1-9 | 5", positions},
		"after a simulation": {`{"links": [{"source": {"id": "a", "x": 1}, "target": {"id": "b"}}]}`, "a-b", ""},
		"multigraph": {`{"directed": true, "multigraph": true, "nodes": [{"ID": 1, "label": "x", "name": "y"},
			{"id": "2"}], "edges": [{"source": 1, "target": 2, "key": 0}, {"source": 1, "target": 2, "key": 1}]}`,
			"x-2", directed + "; merged 1 reverse or parallel edge"},
		"graphology": {`{"nodes": [{"key": "a", "attributes": {"label": "A", "id": 7}}, {"key": "b"}],
			"edges": [{"source": "a", "target": "b", "attributes": {"weight": 3}}]}`, "A-b:3", ""},
		"two lists": {`{"nodes": [1, 2, 3], "links": [[1, 2] ] , "edges": [ [3, 2]]}`, "1-2 | 2-3",
			`took the edges of both "links" and "edges", which have none in common`},
		"Cytoscape": {`{"data": {"name": "x"}, "elements": {"nodes": [{"data": {"id": "7", "name": "ant"}},
			{"data": {"id": "8", "name": "bee"}, "selected": false}, {"data": {"id": "9"}}],
			"edges": [{"data": {"id": "10", "source": "7", "target": "8", "weight": 2}}]}}`, "ant-bee:2 | 9", ""},
		"lnd": {`{"nodes": [{"alias": "x", "pub_key": "c"}, {"pub_key": "b"}, {"pub_key": "a"}],
			"edges": [{"node1_pub": "a", "node2_pub": "b", "node1_policy": null, "node2_policy": {}}]}`, "a-b | c", ""},
		"another list": {`{"channels": [{"source": "a", "destination": "b"}], "tags": ["x"]}`, "a-b", ""},
		"numbers under another key": {`{"nodes": [{"group": 1, "node_id": 5}, {"node_id": 1}, {"node_id": 2}],
			"links": [{"src": 1, "dst": 2}]}`, "1-2 | 5", ""},
		"numbers beyond the list": {`{"nodes": [{"asn": 9}, {"asn": 701}], "links": [[701, 9]]}`, "9-701", ""},
		"arrays":                  {`[[1, 2, 0.5], {"from": 2, "to": 3, "weight": -Infinity}]`, "1-2:0.5 | 2-3", oneMissing},
	})
	checkRefusals(t, Options{}, map[string]refusalCase{
		"other JSON":    {`{"a": ["b"]}`, `neither "links" nor "edges"`, "node_link_data"},
		"empty lists":   {`{"nodes": [], "links": []}`, "the file has no nodes", ""},
		"adjacency":     {`{"nodes": [{"id": 1}], "adjacency": [[]]}`, `neither "links" nor "edges"`, ""},
		"cut":           {"{\n\"nodes\": [{\"id\"", "line 2: invalid JSON: unexpected end", "node-link JSON"},
		"more":          {`{"nodes": [{"id": 1}]} {}`, "after top-level value", ""},
		"nodes no list": {`{"nodes": {}}`, `"nodes" is not an array`, ""},
		"no ID": {`{"nodes": [{"id": 1}, {"id": null}]}`,
			`element 2 of "nodes": a node ID is missing`, ""},
		"node twice":  {`{"nodes": [{"id": 1}, {"id": 1}]}`, `node "1" appears twice`, ""},
		"no target":   {`{"links": [{"source": 1}]}`, `element 1 of "links": a node ID is missing`, ""},
		"other keys":  {`{"links": [{"u": 1, "v": 2}]}`, `the edge has the keys "u", "v"`, "--node-columns"},
		"unknown end": {`{"nodes": [{"id": 1}], "links": [[1, 2]]}`, `the node "2", which does not exist`, ""},
		"directed?":   {`{"directed": "no"}`, `unexpected string at "directed"`, ""},
		"bad weight":  {`{"links": [[1, 2, "heavy"]]}`, `"heavy" is not a number`, "--edge-column none"},
	})
}

func TestSIF(t *testing.T) {
	checkGraphs(t, Options{Format: SIF}, map[string]graphCase{
		"spaces": {"a pp b c\nb pd c\nd\n", "a-b | a-c | b-c | d", ""},
		"tabs":   {"gene d\ngene a\tbinds to\tgene b\n", "gene a-gene b | gene d", ""},
	})
	checkRefusals(t, Options{Format: SIF}, map[string]refusalCase{
		"no kind": {"a b\n", "line 1: a line of SIF needs", "--graph-format edgelist"},
	})
}

func TestEachDirectionKeepsItsValue(t *testing.T) {
	const own, shared = "1-2:9<1/1 | 2-3:4", "1-2:1 | 2-3:4"
	const gml = " edge [source 2 target 1 weight 1] edge [source 1 target 2 weight 9] " +
		"edge [source 3 target 2 weight 4] "
	const xml = `<edge source="2" target="1" weight="1"/><edge source="1" target="2" weight="9"/>
		<edge source="3" target="2" weight="4"/>`
	const list, links = "2 1 1\n1 2 9\n3 2 4\n", `"links": [[2, 1, 1], [1, 2, 9], [3, 2, 4]]}`
	for text, want := range map[string]string{
		list:                                      own,
		list + "1 2 12\n2 2 0\n2 3\n":             own,
		"% asym posweighted\n" + list:             own,
		"% sym posweighted\n" + list:              shared,
		"*Vertices 3\n*Arcs\n" + list:             own,
		"*Vertices 3\n*Edges\n" + list:            shared,
		"graph [" + gml + "directed 1 ]":          own,
		"graph [" + gml + "]":                     shared,
		"{" + links:                               own,
		`{"directed": true, ` + links:             own,
		`{"directed": false, ` + links:            shared,
		"<gexf><graph>" + xml + "</graph></gexf>": shared,

		`<gexf><graph defaultedgetype="directed">` + xml + "</graph></gexf>":     own,
		`<graphml><graph edgedefault="directed">` + xml + "</graph></graphml>":   own,
		`<graphml><graph edgedefault="undirected">` + xml + "</graph></graphml>": shared,
		"digraph { 2 -> 1 [weight=1] 1 -> 2 [weight=9] 3 -> 2 [weight=4] }":      own,
		"graph { 2 -- 1 [weight=1] 1 -- 2 [weight=9] 3 -- 2 [weight=4] }":        shared,
		"%%MatrixMarket matrix coordinate real general\n3 3 3\n" + list:          own,
		"*Vertices 3\n*Matrix\n0 9 0\n1 0 0\n0 4 0\n":                            own,
		"*Vertices 3\n*Edges\n2 1 9\n2 3 4\n*Arcs\n2 1 1\n":                      own,
	} {
		g, err := Read(strings.NewReader(text), "", Options{})
		require.NoError(t, err, text)
		assert.Equal(t, want, graphText(g), text)
		assert.Equal(t, want == own, strings.Contains(g.Summary(), "each direction of an edge keeps"), text)
	}
}

func TestLengthsAreNotLatencies(t *testing.T) {
	const header, isLength = "line 1 was read as a header", " is a length and not a latency"
	checkGraphs(t, Options{}, map[string]graphCase{
		"GML":        {"graph [ edge [ source 1 target 2 distance 4000.0 ] ]", "1-2", `"distance"` + isLength},
		"DOT":        {"graph { 1 -- 2 [Length=7] }", "1-2", `"Length"` + isLength},
		"JSON":       {`{"links": [{"source": 1, "target": 2, "dist": 7}]}`, "1-2", `"dist"` + isLength},
		"dictionary": {"1 2 {'link_km': 7}\n", "1-2", `"link_km"` + isLength},
		"CSV": {"from,to,distance\n1,2,7\n", "1-2",
			header + ` (ignored columns: "distance"); "distance"` + isLength},
		"beside a time": {"1 2 {'distance': 900, 'delay': 5}\n", "1-2:5/-",
			`took the numbers of the edges from "delay"`},
		"with a unit of time": {"1 2 {'distance_ms': 5}\n", "1-2:5/-",
			`took the numbers of the edges from "distance_ms"`},
	})
	checkGraphs(t, Options{EdgeColumn: "km"}, map[string]graphCase{
		"chosen": {"1 2 {'km': 7}\n", "1-2:7", ""},
	})
}

func TestAccentsHaveOneSpelling(t *testing.T) {
	const composed, combining = "Z\u00fcrich", "Zu\u0308rich"
	const graph = "Bern-" + composed + " | Genf-" + composed
	checkGraphs(t, Options{}, map[string]graphCase{
		"edge list":      {"Bern " + combining + "\n" + composed + " Genf\n", graph, ""},
		"adjacency list": {combining + ": Bern\nGenf: " + composed + "\n", graph, ""},
		"DOT":            {"graph { Bern -- " + composed + "; " + combining + " -- Genf }", graph, ""},
		"label":          {`graph { 1 [label="` + combining + `"] }`, composed, ""},
		"names in JSON": {`{"nodes": [{"name": "Bern"}, {"name": "Genf"}, {"name": "Zu\u0308rich"}],
			"links": [["Bern", "Z\u00fcrich"], ["Genf", "Zu\u0308rich"]]}`, graph, ""},
	})
}
