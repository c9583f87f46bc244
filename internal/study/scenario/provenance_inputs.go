package scenario

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
)

// An Input identifies a file that a sweep has read.
type Input struct {
	Key    string `json:"key"`              // the key of the scenario that names the file
	Path   string `json:"path"`             // the path as the scenario wrote it
	SHA256 string `json:"sha256,omitempty"` // the hash of the content; "" for a pipe, which can be read only once
}

// HashInputs records the path and the hash of each input file in Inputs.
func (w *Sweep) HashInputs() {
	s := w.Scenario
	files := s.InputFiles()
	if len(s.Topology) == 2 && takesPath(s.Topology[0]) {
		files = slices.Insert(files, 0, InputFile{topologyKey, s.Topology[1]})
	}

	for _, file := range files {
		w.Inputs = append(w.Inputs, Input{Key: file.Flag, Path: s.asWritten(file.Path), SHA256: hashFile(file.Path)})
	}
}

// hashFile returns the SHA-256 of a file, or "" if it is not a regular file that can be read.
func hashFile(path string) string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer file.Close()

	hash := sha256.New()
	if _, err := io.Copy(hash, file); err != nil {
		return ""
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

// findRecordedInput finds an input file of earlier results. It returns the path of a file that has the recorded hash.
func (f *scenarioFile) findRecordedInput(in Input) (string, error) {
	var override string // tells the user how to name another file
	switch {
	case in.Key != topologyKey:
		override = "add --" + in.Key + " FILE"
	case f.scenario.Command == settings.Run: // the only argument of gossip run is the scenario
		override = `write its path into "topology" in the JSON, and remove its entry from "inputs"`
	default:
		override = "add the arguments file FILE"
	}
	if in.SHA256 == "" {
		return "", f.keyError(in.Key, override, "%s: the results have no hash of %q, which was a pipe", in.Key, in.Path)
	}

	places := f.placesOf(in.Path)
	isSameFile := func(path string) bool { return hashFile(path) == in.SHA256 }
	if i := slices.IndexFunc(places, isSameFile); i >= 0 {
		f.scenario.writtenPaths[places[i]] = in.Path
		return places[i], nil
	}

	isReadable := func(path string) bool { return hashFile(path) != "" }
	if i := slices.IndexFunc(places, isReadable); i >= 0 {
		return "", f.keyError(in.Key, "restore the file; to use another one, or this one as it is, "+override,
			"%s: %q is not the file from which the results were made; its SHA-256 was %s", in.Key, places[i], in.SHA256)
	}
	return "", f.keyError(in.Key, "copy it beside "+text.ShellWord(f.path)+", or "+override,
		"%s: there is no file %q", in.Key, in.Path)
}

// placesOf returns the paths at which an input file of earlier results may be. It tries these, in order:
//   - The recorded path, relative to this scenario file.
//   - The recorded path as it is.
//   - Its base name, beside this scenario file. The recorded path may be from another machine.
//   - The recorded path in each subdirectory of the working directory. The original scenario file may have been there.
func (f *scenarioFile) placesOf(path string) []string {
	places := []string{f.directory() + path, path, f.directory() + filepath.Base(path)}
	entries, _ := os.ReadDir(".") // an error only means fewer places
	for _, entry := range entries {
		if entry.IsDir() {
			places = append(places, filepath.Join(entry.Name(), path))
		}
	}
	return places
}
