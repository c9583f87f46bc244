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
	// sameBuildWindow is how much older than gossip gossip-node can be if both were built together.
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

// nodeCommand returns the program that runs a node, and its arguments before the flags: gossip-node
// beside gossip if it is of the same build and has all protocols, else `gossip node`.
func nodeCommand(ctx context.Context, executable string) ([]string, error) {
	program, err := Program(executable)
	if err != nil {
		return nil, err
	}
	if resolved, err := filepath.EvalSymlinks(program); err == nil && !catalog.HasAdded() {
		lean := filepath.Join(filepath.Dir(resolved), handover.NodeProgram)
		if isSameBuild(ctx, resolved, lean, executable == "") {
			return []string{lean}, nil
		}
	}
	return []string{program, "node"}, nil
}

// isSameBuild reports whether lean was built from the same source as the gossip program. In a directory
// such as /tmp anybody can leave a file of that name, so lean must also have the owner of gossip.
func isSameBuild(ctx context.Context, program, lean string, isThisProgram bool) bool {
	leanFile, err := os.Lstat(lean)
	if err != nil || !leanFile.Mode().IsRegular() {
		return false
	}
	programFile, err := os.Stat(program)
	if err != nil || leanFile.Sys().(*syscall.Stat_t).Uid != programFile.Sys().(*syscall.Stat_t).Uid {
		return false
	}
	build := version.Current().String()
	if !isThisProgram {
		build = askVersion(ctx, program)
	}
	if build == "" || askVersion(ctx, lean) != build {
		return false
	}
	return version.IdentifiesSource(build) || programFile.ModTime().Sub(leanFile.ModTime()) < sameBuildWindow
}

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
