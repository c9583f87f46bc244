// Package levenshtein measures how much two words differ, for suggestions after a typo.
package levenshtein
