package web

import (
	"context"
	"io/fs"
	"net/http"

	"gossip/internal/web/recording"
)

// SiteLessons is the folder of the static site that has a teacher's lessons.
const SiteLessons = "my-lessons"

// workerMemory is the most memory that a run may use in the static site, in bytes. WebAssembly can address 4 GiB.
const workerMemory = 1 << 30

// SiteFiles returns the files of the page for the static site, by path. The site also needs the program that is
// built from package worker.
func SiteFiles(ctx context.Context) (map[string][]byte, error) {
	files := make(map[string][]byte)
	page := pageFiles()
	err := fs.WalkDir(page, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		files[path], err = fs.ReadFile(page, path)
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

// NewWorkerHandler returns the back end of the static site. Only the site's own page can reach this back end, so it
// needs no token. The folders of the uploads and of the lessons are virtual: page/worker/files.js provides them.
func NewWorkerHandler() http.Handler {
	options := Options{
		Uploads:      &Uploads{dir: "/dropped"},
		LessonFolder: "/" + SiteLessons,
		Recorder:     recording.Recorder{Memory: func() int64 { return workerMemory }},
	}
	return options.routes()
}
