// Command dist packages gossip. Run it in the root of the project, as make dist, make install and make site do.
//
//	dist -program bin/gossip -out dist           # an archive for each platform and for the site, and SHA256SUMS
//	dist -program bin/gossip -prefix /usr/local  # the files of this platform's archive, below a directory
//	dist -site site                              # the static site
//
// The same commit and the same version of Go give the same archives, byte for byte.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/version"
	"gossip/internal/web/lesson"
)

func main() {
	program := flag.String("program", "bin/gossip", "gossip for this machine: it writes man pages and completions")
	out := flag.String("out", "dist", "`directory` for the archives")
	platforms := flag.String("platforms", "linux/amd64 linux/arm64 darwin/amd64 darwin/arm64",
		"`list` of OS/ARCH, with blanks between them")
	prefix := flag.String("prefix", "", "install below this `directory` instead of writing archives")
	site := flag.String("site", "", "write the static site into this `directory` instead of writing archives")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	var err error
	switch {
	case *site != "":
		err = writeSite(ctx, *site)
	case *prefix != "":
		err = install(ctx, *program, *prefix)
	default:
		err = writeArchives(ctx, *program, strings.Fields(*platforms), *out)
	}
	if err != nil {
		text.WriteError(os.Stderr, err.Error(), problem.HintOf(err), text.NoWrap)
		os.Exit(1)
	}
}

// install installs gossip below prefix: the programs that are in the same directory as program, their license notices
// and the documentation.
func install(ctx context.Context, program, prefix string) error {
	docs, err := documentation(ctx, program)
	if err != nil {
		return err
	}
	programs, err := programFiles(ctx, filepath.Dir(program), platform{runtime.GOOS, runtime.GOARCH})
	if err != nil {
		return err
	}

	for _, f := range append(programs, docs...) {
		if err := f.install(prefix); err != nil {
			return fmt.Errorf("install: %w; choose another directory with make install PREFIX=DIR", err)
		}

		// Like install(1), override the umask, so that all users can run the programs. Some file systems forbid that.
		_ = os.Chmod(filepath.Join(prefix, f.path), f.mode())
	}
	fmt.Println("Installed", filepath.Join(prefix, "bin", "gossip"))
	return nil
}

// writeArchives writes an archive for each of the named platforms, one for the static site, and their checksums into
// the directory out.
func writeArchives(ctx context.Context, program string, names []string, out string) error {
	platforms, err := parsePlatforms(names)
	if err != nil {
		return err
	}
	docs, err := documentation(ctx, program)
	if err != nil {
		return err
	}
	modified, err := commitTime(program)
	if err != nil {
		return err
	}

	var checksums strings.Builder
	write := func(name string, files []file) error {
		archive, err := pack("gossip-"+version.Number+"-"+name, files, modified)
		if err != nil {
			return err
		}
		if err := archive.install(out); err != nil {
			return err
		}
		checksums.WriteString(archive.checksumLine())
		fmt.Println(filepath.Join(out, archive.path))
		return nil
	}

	for _, p := range platforms {
		programs, err := buildPrograms(ctx, p)
		if err != nil {
			return err
		}
		if err := write(p.os+"-"+p.arch, append(programs, docs...)); err != nil {
			return err
		}
	}

	site, err := siteFiles(ctx, lesson.EmptyIndex)
	if err != nil {
		return err
	}
	if err := write("site", site); err != nil {
		return err
	}

	checksumFile := file{path: "SHA256SUMS", content: []byte(checksums.String())}
	return checksumFile.install(out)
}

type platform struct{ os, arch string }

func parsePlatforms(names []string) (platforms []platform, _ error) {
	for _, name := range names {
		system, arch, _ := strings.Cut(name, "/")
		if system == "" || arch == "" {
			return nil, fmt.Errorf("%q is not a platform: write it like linux/amd64", name)
		}
		platforms = append(platforms, platform{system, arch})
	}
	if len(platforms) == 0 {
		return nil, errors.New("the list of platforms is empty: name one, like linux/amd64")
	}
	return platforms, nil
}
