// Package datafile reads the table of --data as spreadsheets, pandas, R and data archives save it.
//
// It detects the separator, whether there is a header, and which columns identify the rows or have categories.
// It leaves out the rows that lack a number or their class. Anything that it cannot read without guessing is an error
// that names the line and the column. File.Description says how the table was understood.
package datafile
