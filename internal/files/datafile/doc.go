// Package datafile reads the table of --data as spreadsheets, pandas, R and data archives save it.
//
// It finds the separator, whether there is a header, and which columns identify the rows or have categories. What it
// cannot read without a guess is an error that names the line and the column. File.Description says how the
// table was understood.
package datafile
