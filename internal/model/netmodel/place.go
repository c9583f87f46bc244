package netmodel

import (
	"fmt"
	"slices"
	"strconv"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/topology"
)

// A Placement assigns the nodes to the rows of a matrix. The zero value means that there is no matrix.
type Placement struct {
	rowOf      []int32 // the row of each node, by node index
	hasRegions bool    // the rows stand for zones, and not for single nodes
	how        string  // describes the assignment, for a note
}

// Place sets the zones in a spec, and assigns its nodes to the rows of the matrix. The spec must have its number of
// nodes, but no defaults yet. file has the names of the nodes, if the graph is from a file.
func (in *Inputs) Place(spec *topology.Spec, file topology.FileInfo) (Placement, error) {
	if err := in.setZones(spec); err != nil {
		return Placement{}, err
	}
	m := in.Matrix
	if m == nil {
		return Placement{}, nil
	}

	zones := len(spec.ZoneSizes) // 0 if the network has no zones
	if spec.Kind == topology.Zones {
		if _, given := spec.Values["zones"]; !given {
			spec.Values["zones"] = float64(m.Size) // one zone for each row
		}
		zones = int(spec.Values["zones"])
	}

	// A Turán graph has its own groups, and so cannot be divided into regions.
	canBeRegions := m.hasNames() && m.Size < spec.N && spec.Kind != topology.Turan

	switch {
	case in.zoneSizes.names != nil:
		return in.placeInNamedZones(spec)
	case zones == m.Size: // a row for each zone
		return in.placeInZones(spec, countUp(zones))
	case zones > 0 && spec.N != m.Size: // neither a row for each zone, nor a row for each node
		return Placement{}, in.matrixError("give a row for each zone or for each node; --zone-sizes "+
			"NAME=SIZE,... chooses some of the rows", "it has %s, but the network has %s and %s",
			m.sizeText(), text.Amount(zones, "zone"), text.Amount(spec.N, "node"))
	case m.hasNames() && file.Names != nil:
		return in.placeNamed(spec.N, file)
	case canBeRegions: // each row becomes a zone, and all zones have the same size
		equalWeights := slices.Repeat([]float64{1}, m.Size)
		spec.ZoneSizes = divide(spec.N, equalWeights)
		return in.placeInZones(spec, countUp(m.Size))
	}
	return in.placeNumbered(spec.N, file)
}

// LacksTimeWithin reports whether a row has several nodes, but no latency between these nodes.
func (m *Matrix) LacksTimeWithin(p Placement) bool {
	hasNode := make([]bool, m.Size)
	for _, row := range p.rowOf {
		if hasNode[row] && !m.HasOwnTime[row] {
			return true
		}
		hasNode[row] = true
	}
	return false
}

// setZones applies --zone-sizes.
func (in *Inputs) setZones(spec *topology.Spec) (err error) {
	zones := len(in.zoneSizes.sizes)
	topologyZones, given := spec.Values["zones"]
	switch {
	case zones == 0:
		return nil
	case spec.Kind == topology.Turan:
		return problem.Usagef("--zone-sizes cannot be used with the topology turan, which has its own groups").
			WithHint("choose another topology, such as zones or random")
	case given && topologyZones != float64(zones):
		return problem.Usagef("--zone-sizes %s has %s, but the topology has %g", in.zoneSizes,
			text.Amount(zones, "zone"), topologyZones).WithHint("omit the number after zones")
	case spec.Kind == topology.Zones:
		spec.Values["zones"] = float64(zones)
	}

	spec.ZoneSizes, err = in.zoneSizes.forNodes(spec.N)
	return err
}

// countUp returns the numbers from 0 to n-1.
func countUp(n int) []int32 {
	numbers := make([]int32, n)
	for i := range numbers {
		numbers[i] = int32(i)
	}
	return numbers
}

// placeInNamedZones gives each zone the row that --zone-sizes names.
func (in *Inputs) placeInNamedZones(spec *topology.Spec) (Placement, error) {
	var rows []int32
	for _, name := range in.zoneSizes.names {
		row, found := in.Matrix.row(name)
		if !found {
			return Placement{}, in.matrixError(in.Matrix.labelHint(name), "it has no row %s, which "+
				"--zone-sizes names", quoted(name))
		}
		rows = append(rows, row)
	}
	return in.placeInZones(spec, rows)
}

// placeInZones gives the nodes of each zone its row.
func (in *Inputs) placeInZones(spec *topology.Spec, rowOfZone []int32) (Placement, error) {
	if spec.N < len(rowOfZone) {
		return Placement{}, in.matrixError("use more nodes, or choose rows with --zone-sizes NAME=SIZE,...",
			"it has %s, but the network has only %s", in.Matrix.sizeText(), text.Amount(spec.N, "node"))
	}

	sizes := spec.GroupSizes()
	p := Placement{hasRegions: true}
	for zone, size := range sizes {
		row := rowOfZone[zone]
		p.rowOf = append(p.rowOf, slices.Repeat([]int32{row}, size)...)
	}

	describeZone := func(zone int) string {
		label := in.Matrix.label(int(rowOfZone[zone]))
		return fmt.Sprintf("%d in %s", sizes[zone], label)
	}
	p.how = "the nodes are in " + text.Amount(len(sizes), "region") + ": " + listSome(len(sizes), describeZone)
	return p, nil
}

// placeNamed matches the rows to the names of the nodes, or else to their textual IDs.
func (in *Inputs) placeNamed(n int, file topology.FileInfo) (Placement, error) {
	byName, nameErr := in.placeByLabel(n, file, file.Name, "name")
	if nameErr == nil || file.TextIDs == nil {
		return byName, nameErr
	}

	idOf := func(id int) string { return file.TextIDs[id-1] }
	byID, idErr := in.placeByLabel(n, file, idOf, "ID")
	if idErr != nil {
		return byName, nameErr
	}
	return byID, nil
}

// placeByLabel gives each node the row that has the node's label. labelOf returns the name or the ID of a node, and
// noun says which of the two it returns.
func (in *Inputs) placeByLabel(n int, file topology.FileInfo, labelOf func(id int) string, noun string) (
	Placement, error) {
	p := Placement{rowOf: make([]int32, n), how: "the rows are matched to the nodes by " + noun}
	var missing []int
	for i := range p.rowOf {
		row, found := in.Matrix.row(labelOf(i + 1))
		p.rowOf[i] = row
		if !found {
			missing = append(missing, i)
		}
	}

	if missing == nil {
		// A misspelled place in a list leaves its node with other times, so the user must hear of it.
		if unused := in.Matrix.unusedLabels(p); unused != nil {
			p.how += "; there is no node for " + someLabels(unused)
		}
		return p, nil
	}

	hint := in.Matrix.labelHint(labelOf(missing[0] + 1))
	if len(missing) == n {
		hint += "\nif the rows are regions, assign the nodes to them with --zone-sizes"
	}
	return p, in.matrixError(hint, "it has no row for %s of the graph: %s", text.Amount(len(missing), "node"),
		someNodes(file, missing))
}

// unusedLabels returns the labels of the rows that have no node.
func (m *Matrix) unusedLabels(p Placement) (labels []string) {
	hasNode := make([]bool, m.Size)
	for _, row := range p.rowOf {
		hasNode[row] = true
	}

	for row, label := range m.Labels {
		if !hasNode[row] {
			labels = append(labels, label)
		}
	}
	return labels
}

// placeNumbered assigns nodes without regard to their names: by ID if the labels allow it, and otherwise in order.
func (in *Inputs) placeNumbered(n int, file topology.FileInfo) (Placement, error) {
	m := in.Matrix

	// Our node IDs begin at 1, while the IDs in a graph file may begin at 0. So the label 0 can be an ID only if the
	// nodes have IDs from a file. Numeric labels are sorted, so a 0 would be the first label.
	hasNumericLabels := m.Labels != nil && !m.hasNames()
	labelsMayBeIDs := hasNumericLabels && (file.IDs != nil || m.Labels[0] != "0")
	if labelsMayBeIDs {
		idOf := strconv.Itoa
		if file.IDs != nil {
			idOf = func(id int) string { return strconv.Itoa(file.IDs[id-1]) }
		}

		// If some IDs have no row, but there is one row for each node, fall back on the order of the rows.
		p, err := in.placeByLabel(n, file, idOf, "ID")
		canPlaceInOrder := m.Size == n
		if err == nil || !canPlaceInOrder {
			return p, err
		}
	}

	if m.Size != n {
		hint := fmt.Sprintf("use %s, or treat the rows as regions: --zone-sizes gives the number of nodes in each",
			text.Amount(m.Size, "node"))
		if m.Size > n && m.Labels == nil {
			hint += "\nto use only some rows, as for the largest component of a graph, label them with the node IDs"
		}
		return Placement{}, in.matrixError(hint, "it has %s, but the network has %s", m.sizeText(),
			text.Amount(n, "node"))
	}
	return Placement{rowOf: countUp(n), how: "the rows are the nodes 1 to " + strconv.Itoa(n) + ", in order"}, nil
}

// labelHint returns the hint for a label that the matrix lacks. It suggests labels that the matrix has.
func (m *Matrix) labelHint(label string) string {
	if m.Labels == nil {
		return "its rows have no labels; add a first line with the names of the columns"
	}
	near := text.Closest(label, m.Labels)
	if m.hasNames() && len(near) > 0 {
		return quoted(label) + " resembles " + someLabels(near)
	}
	return "its labels are " + someLabels(m.Labels)
}
