package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// pagePaths returns the pages that have blocks, relative to the root of the checkout.
func pagePaths() []string { return []string{"doc/reference/measurements.md", "README.md"} }

// markedBlock matches a block with its markers. Its groups are the opening marker, the section name in that marker,
// and the closing marker.
var markedBlock = regexp.MustCompile(`(?s)(<!-- make bench: (\w+) -->\n).*?(<!-- end -->)`)

// checkPages checks that the pages below root have one block for each section, and no other.
func checkPages(root string) error {
	var marked []string
	for _, path := range pagePaths() {
		page, err := os.ReadFile(filepath.Join(root, path))
		if err != nil {
			return fmt.Errorf("%w; run the benchmark in the root of the checkout", err)
		}
		for _, match := range markedBlock.FindAllStringSubmatch(string(page), -1) {
			name := match[2]
			marked = append(marked, name)
		}
	}

	wanted := namesOf(sections())
	slices.Sort(marked)
	slices.Sort(wanted)
	if !slices.Equal(marked, wanted) {
		return fmt.Errorf("%s have the blocks %v, but the sections are %v; "+
			"give each section one pair of the lines <!-- make bench: NAME --> and <!-- end -->",
			strings.Join(pagePaths(), " and "), marked, wanted)
	}
	return nil
}

// writePages reads the pages below root, replaces their blocks, and writes the pages below target. It first writes all
// pages to temporary files, and then renames these.
func writePages(root, target string, blocks map[string]string) error {
	const tempSuffix = ".new"
	if err := checkPages(root); err != nil { // the pages may have been edited during the run
		return err
	}

	for _, path := range pagePaths() {
		page, err := os.ReadFile(filepath.Join(root, path))
		if err != nil {
			return err
		}
		filled := fill(string(page), blocks)

		targetPath := filepath.Join(target, path)
		if err := os.MkdirAll(filepath.Dir(targetPath), 0o777); err != nil {
			return err
		}
		defer os.Remove(targetPath + tempSuffix) // cleans up after a failure; on success, the file has been renamed
		if err := os.WriteFile(targetPath+tempSuffix, []byte(filled), 0o666); err != nil {
			return err
		}
	}

	var failures []error
	for _, path := range pagePaths() {
		targetPath := filepath.Join(target, path)
		err := os.Rename(targetPath+tempSuffix, targetPath)
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

// fill replaces the text between each pair of markers by the block of that name.
func fill(page string, blocks map[string]string) string {
	return markedBlock.ReplaceAllStringFunc(page, func(marked string) string {
		match := markedBlock.FindStringSubmatch(marked)
		opening, name, closing := match[1], match[2], match[3]
		return opening + blocks[name] + closing
	})
}
