//go:build !darwin

package statedir

// isPrivateDisk reports false: any directory may be exported to other machines.
func isPrivateDisk(string) bool { return false }
