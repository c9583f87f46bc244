// Package outfile writes the files that users ask for, such as plots, traces and exported graphs.
//
// A file is replaced at once or not at all, and data that the program did not write is kept under another name.
// [Check] tells before a long run whether [Save] will succeed.
package outfile
