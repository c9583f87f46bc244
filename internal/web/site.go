package web

import (
	"context"
	"io/fs"
	"net/http"

	"gossip/internal/web/recording"
)

// SiteLessons is the folder of the static site that has a teacher's lessons.
const SiteLessons = "my-lessons"

// workerMemory is what a run may need in the static site, in bytes. WebAssembly can address 4 GiB.
const workerMemory = 1 << 30

// SiteFiles returns the files of the page as the static site has them, by path. The site also needs the program of
// package worker.
func SiteFiles(ctx context.Context) (map[string][]byte, error) {
	files, page := make(map[string][]byte), pageFiles()
	err := fs.WalkDir(page, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path], err = fs.ReadFile(page, path)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	for name, generate := range generatedFiles(true) {
		if files[name], err = generate(ctx); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// NewWorkerHandler returns the back end of the static site. Only its own page can reach it, so it needs no token. It
// reads files through page/worker/files.js, which has the same two folders.
func NewWorkerHandler() http.Handler {
	return Options{
		Uploads: &Uploads{dir: "/dropped"}, LessonFolder: "/" + SiteLessons,
		Recorder: recording.Recorder{Memory: func() int64 { return workerMemory }},
	}.routes()
}
