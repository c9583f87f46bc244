//go:build !unix

package outfile

// Other systems have no extended attributes, so no file is known to be an export.

func setMark(string, []byte) {}

func readMark(string) []byte { return nil }
