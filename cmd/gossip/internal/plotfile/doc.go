// Package plotfile has the flags and the files of plots: [ChartOptions] for a chart with curves, and [Graph] for the
// drawing or the export of a network. A command checks the file before it does its work, and saves it afterwards.
package plotfile
