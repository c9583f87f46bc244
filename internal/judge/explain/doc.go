// Package explain follows values through the opaque packets of a judged program.
package explain
