// Package dataset holds the examples from which nodes learn a classifier with two classes.
//
//   - New divides a Table into training and test rows, and standardizes the features.
//   - Synthetic is the Set that is used if the user gives no file. Package datafile reads files.
//   - Set.Deal gives each node a Share of the training rows.
//   - Set.Encode and Decode pass a Set to node processes.
//
// All machines compute the same bits. To that end, a product is written as float64(a * b) before it is added: the
// conversion rounds it, and so keeps the compiler from fusing the two operations on some processors.
package dataset
