package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"gossip/internal/web"
	"gossip/internal/web/lesson"
)

const workerPackage = "gossip/internal/web/worker"

var browser = platform{"js", "wasm"}

// writeSite writes the static site into dir, with an index of the lessons that are already there. It deletes no files.
func writeSite(ctx context.Context, dir string) error {
	lessons := filepath.Join(dir, web.SiteLessons)
	index, err := lesson.IndexFolder(ctx, lessons)
	if err != nil {
		return err
	}

	fmt.Println("Compiling the simulator to WebAssembly. The first time, this takes a minute or two.")
	files, err := siteFiles(ctx, index)
	if err != nil {
		return err
	}

	for _, f := range files {
		if err := f.install(dir); err != nil {
			return fmt.Errorf("write the site: %w; choose another directory with make site SITE=DIR", err)
		}
	}
	fmt.Printf("The site is in %s. To add lessons, put their files into %s, and run this again.\n", dir, lessons)
	return nil
}

// siteFiles returns the web UI, its simulator, the license notices of both, and the given index of lessons.
func siteFiles(ctx context.Context, index string) ([]file, error) {
	page, pageErr := web.SiteFiles(ctx)
	simulator, buildErr := buildSimulator(ctx)
	loader, loaderErr := readLoader(ctx)
	licenses, noticesErr := notices(ctx, browser, workerPackage)
	if err := errors.Join(pageErr, buildErr, loaderErr, noticesErr); err != nil {
		return nil, err
	}

	files := []file{
		{path: "worker/simulator.wasm.gz", content: simulator},
		{path: "worker/wasm_exec.js", content: loader},
		{path: "NOTICES.txt", content: licenses},
		{path: ".nojekyll"}, // makes GitHub Pages serve the files as they are
		{path: web.SiteLessons + "/" + lesson.IndexName, content: []byte(index)},
	}

	for path, content := range page {
		isTypeDeclaration := strings.HasSuffix(path, ".d.ts") // a browser has no use for TypeScript's declarations
		if !isTypeDeclaration {
			files = append(files, file{path: path, content: content})
		}
	}
	return files, nil
}

// buildSimulator builds the WebAssembly program of the web worker, and returns it compressed with gzip, because not
// every web server compresses files itself.
func buildSimulator(ctx context.Context) ([]byte, error) {
	dir, err := os.MkdirTemp("", "gossip-site-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	path := filepath.Join(dir, "simulator.wasm")
	_, err = output(ctx, browser.environment(), "go", "build", "-ldflags=-s -w", "-o", path, workerPackage)
	if err != nil {
		return nil, err
	}
	program, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}

	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, writeErr := w.Write(program)
	closeErr := w.Close()
	if err := errors.Join(writeErr, closeErr); err != nil {
		return nil, err
	}
	return compressed.Bytes(), nil
}

// readLoader returns wasm_exec.js, the script that a browser needs to run programs built with this version of Go.
func readLoader(ctx context.Context) ([]byte, error) {
	out, err := output(ctx, nil, "go", "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	root := strings.TrimSpace(string(out))
	return os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js"))
}
