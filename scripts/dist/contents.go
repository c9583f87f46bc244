package main

import (
	"context"
	"debug/buildinfo"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

const docDir = "share/doc/gossip/"

// output runs a command with additional environment variables, and returns its standard output.
func output(ctx context.Context, env []string, words ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Env = append(os.Environ(), env...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", strings.Join(words, " "), err)
	}
	return out, nil
}

// environment returns the environment variables for building for the platform. Besides choosing the platform, they
// override settings in the user's environment that would change the programs. The flags are those of make build, so
// that both use the same compiled packages.
func (p platform) environment() []string {
	return []string{"GOOS=" + p.os, "GOARCH=" + p.arch, "CGO_ENABLED=0", "GOFLAGS=-trimpath -gcflags=all=-dwarf=false",
		"GOAMD64=v1", "GOARM64=v8.0", "GOEXPERIMENT=", "GOWORK=off"}
}

// buildPrograms builds the programs for a platform, without debugging information, and returns their programFiles.
func buildPrograms(ctx context.Context, p platform) ([]file, error) {
	dir, err := os.MkdirTemp("", "gossip-dist-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	_, err = output(ctx, p.environment(), "go", "build", "-ldflags=-s -w", "-o", dir+"/", "./cmd/...")
	if err != nil {
		return nil, fmt.Errorf("build for %s/%s: %w", p.os, p.arch, err)
	}
	return programFiles(ctx, dir, p)
}

// programFiles returns the programs in dir, and the license notices of the third-party code in them.
func programFiles(ctx context.Context, dir string, p platform) ([]file, error) {
	text, err := notices(ctx, p, "./cmd/...")
	if err != nil {
		return nil, err
	}

	files := []file{{path: docDir + "NOTICES.txt", content: text}}
	for _, name := range []string{"gossip", "gossip-node"} {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return nil, err
		}
		files = append(files, file{path: "bin/" + name, content: content, isProgram: true})
	}
	return files, nil
}

// documentation returns the files that all platforms share: completions, man pages, and the manual with its example
// nodes. program is a gossip executable that runs on this machine. It generates the completions and the man pages.
func documentation(ctx context.Context, program string) (files []file, _ error) {
	env := []string{"GOSSIP_NETWORK="} // the help would show the value of this variable as a default
	completionPaths := map[string]string{
		"bash": "share/bash-completion/completions/gossip",
		"zsh":  "share/zsh/site-functions/_gossip",
		"fish": "share/fish/vendor_completions.d/gossip.fish",
	}
	for shell, path := range completionPaths {
		script, err := output(ctx, env, program, "completion", shell)
		if err != nil {
			return nil, err
		}
		files = append(files, file{path: path, content: script})
	}

	manDir, err := os.MkdirTemp("", "gossip-man-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(manDir)
	if _, err := output(ctx, env, program, "gen-man", manDir); err != nil {
		return nil, err
	}

	pages, _ := filepath.Glob(filepath.Join(manDir, "*.1")) // the pattern is valid
	for _, path := range pages {
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files = append(files, file{path: "share/man/man1/" + filepath.Base(path), content: content})
	}

	manual, err := manualFiles()
	return append(files, manual...), err
}

// manualFiles returns the manual and its examples. They keep their paths, so that the links work.
func manualFiles() (files []file, _ error) {
	patterns := []string{
		"README.md", "CHANGELOG.md", "doc/README.md", "doc/*/*.*",
		"scripts/examples/*.py", "scripts/examples/*/*.go", "scripts/examples/logs/*",
	}
	for _, pattern := range patterns {
		paths, _ := filepath.Glob(pattern) // the pattern is valid
		for _, path := range paths {
			content, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			files = append(files, file{path: docDir + path, content: content})
		}
	}
	return files, nil
}

// commitTime returns the time of the commit from which a program was built, or a fixed time if the program does not
// record its commit.
func commitTime(program string) (time.Time, error) {
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		return time.Time{}, err
	}
	for _, setting := range info.Settings {
		if setting.Key == "vcs.time" {
			return time.Parse(time.RFC3339, setting.Value)
		}
	}
	return time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC), nil
}
