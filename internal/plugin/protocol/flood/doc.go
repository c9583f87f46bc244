// Package flood is the default protocol. Unlike dedup, it also forwards duplicates, up to the relay limit of a message.
package flood
