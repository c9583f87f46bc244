//go:build !darwin

package cluster

// isPrivateDisk reports false: any directory may be exported to other machines.
func isPrivateDisk(string) bool { return false }
