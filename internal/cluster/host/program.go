package host

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/version"
	"gossip/internal/cluster/handover"
	"gossip/internal/plugin/catalog"
)

const (
	// versionTimeout bounds the wait for a program to print its version, which takes milliseconds.
	versionTimeout = 5 * time.Second
	// sameBuildWindow is how much older the file gossip-node may be than the file gossip, if both are to count as one
	// build.
	sameBuildWindow = time.Minute
)

// Program returns the path of the gossip program: executable, or if that is empty, the program of this
// process.
func Program(executable string) (string, error) {
	if executable != "" {
		return executable, nil
	}
	program, err := os.Executable()
	if err != nil {
		return "", problem.Wrap(err, "find the gossip program")
	}
	return program, nil
}

// nodeCommand returns the program that runs a node, and its arguments before the flags. It prefers the program
// gossip-node in the directory of gossip. It falls back to `gossip node` if there is no gossip-node of the same build,
// or if a user has added a protocol or a membership to gossip, because gossip-node lacks these.
func nodeCommand(ctx context.Context, executable string) ([]string, error) {
	program, err := Program(executable)
	if err != nil {
		return nil, err
	}

	if resolved, err := filepath.EvalSymlinks(program); err == nil && !catalog.HasAdded() {
		nodeProgram := filepath.Join(filepath.Dir(resolved), handover.NodeProgram)
		isThisProgram := executable == ""
		if isSameBuild(ctx, resolved, nodeProgram, isThisProgram) {
			return []string{nodeProgram}, nil
		}
	}
	return []string{program, "node"}, nil
}

// isSameBuild reports whether nodeProgram was built from the same source as the gossip program. Both files must also
// have the same owner, because anybody can leave a file named gossip-node in a directory such as /tmp. isThisProgram
// says that this process runs program.
func isSameBuild(ctx context.Context, program, nodeProgram string, isThisProgram bool) bool {
	nodeFile, err := os.Lstat(nodeProgram)
	if err != nil || !nodeFile.Mode().IsRegular() {
		return false
	}
	programFile, err := os.Stat(program)
	if err != nil || ownerOf(nodeFile) != ownerOf(programFile) {
		return false
	}

	build := version.Current().String()
	if !isThisProgram {
		build = askVersion(ctx, program)
	}
	if build == "" || askVersion(ctx, nodeProgram) != build {
		return false
	}

	if version.IdentifiesSource(build) {
		return true
	}

	// The version does not name an unmodified commit, so builds of different sources may share this version. Compare
	// the ages of the files instead.
	nodeIsOlderBy := programFile.ModTime().Sub(nodeFile.ModTime())
	return nodeIsOlderBy < sameBuildWindow
}

func ownerOf(file os.FileInfo) uint32 { return file.Sys().(*syscall.Stat_t).Uid }

// askVersion returns what a program prints for --version after its name, or "" if it fails.
func askVersion(ctx context.Context, program string) string {
	ctx, cancel := context.WithTimeout(ctx, versionTimeout)
	defer cancel()

	cmd := exec.CommandContext(ctx, program, "--version")
	cmd.WaitDelay = versionTimeout
	out, err := cmd.Output()
	if err != nil {
		return ""
	}

	_, build, _ := strings.Cut(strings.TrimSpace(string(out)), " ")
	return build
}
