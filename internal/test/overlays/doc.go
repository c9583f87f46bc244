// Package overlays has two memberships that are written as a user would write them. It imports only the public API, so
// that a test can copy it into a module of its own.
package overlays
