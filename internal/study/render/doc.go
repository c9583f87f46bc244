// Package render draws networks and curves as SVG, PNG or PDF.
//
// A drawing is made in steps. Each step is a pure function of the previous result, so all formats show the same
// picture, and the same input gives the same bytes:
//
//	graph  -> points   a layout places the nodes, in its own unit
//	points -> scene    sizes, colors, labels, bent edges, all in units of the canvas
//	scene  -> figure   paths, circles and lines of text
//	chart  -> figure   the same for curves: scales first, then grid, bands, lines, markers and a legend
//	figure -> bytes    one writer for each format: svg.go, png.go, pdf.go
//
// A forest is drawn without crossings, whatever its kind (layouts.go). The degrees alone decide which nodes are drawn
// larger (hubs.go).
//
// The SVG of a network is written from the scene itself, because it also says which nodes an edge joins.
//
// PNG and PDF contain their own font, Liberation Sans. A character that the font lacks shows as an empty box, with a
// warning (font.go). An SVG asks the viewer for Helvetica or a similar font. Titles, labels and captions are
// wrapped (wrap.go), and the figure grows with them. In a chart with a Size, the plot shrinks instead (chart_fit.go).
//
// # How to add a layout
//
// Write a function
//
//	func placeSpiral(in input) []point
//
// that returns a point for every node, by index, in any unit; x grows to the right and y downward. No two
// points may be equal. If the function needs a connected graph, wrap it in byComponent, which calls it for one
// component at a time. Add a row to the table in layouts.go. layouts_test.go tests every row.
//
// # Startup cost
//
// Real nodes are processes of the same binary and draw nothing, so fonts are parsed only when a picture needs them.
// gonum.org/v1/plot/vg is not used because it brings in a LaTeX engine and puts the current time into every
// PDF.
package render
