package web

import (
	"errors"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/web/form"
	"gossip/topology"
)

// maxUpload is the size limit of an uploaded file, in bytes. The largest graph that the page can show needs far less.
const maxUpload = 64 << 20

// Uploads stores the graph files that the user drops on the page. It copies them to a temporary directory, because a
// browser does not reveal their paths. The zero value is ready for use.
type Uploads struct {
	mu    sync.Mutex
	dir   string // the temporary directory; "" until the first file is stored
	count int    // the number of files so far
}

// Remove deletes the files.
func (u *Uploads) Remove() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.dir != "" {
		_ = os.RemoveAll(u.dir) // the system cleans up what remains
	}
}

// newPath returns the path at which to store a file. Each file gets its own directory, so that it can keep its name.
func (u *Uploads) newPath(name string) (path string, err error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.dir == "" {
		if u.dir, err = os.MkdirTemp("", "gossip-ui-"); err != nil {
			return "", err
		}
	}

	u.count++
	dir := filepath.Join(u.dir, strconv.Itoa(u.count))
	err = os.Mkdir(dir, 0o700)
	return filepath.Join(dir, name), err
}

// hideDirectory shortens the paths of uploaded files in a text to the names that the user knows.
func (u *Uploads) hideDirectory(s string) string {
	if u == nil {
		return s
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	if u.dir == "" {
		return s
	}
	uploadDir := regexp.MustCompile(regexp.QuoteMeta(u.dir) + `/\d+/`) // the numbered directories of newPath
	return uploadDir.ReplaceAllString(s, "")
}

// withFileNames returns a copy of the settings in which each uploaded file has its name in place of its path.
func (u *Uploads) withFileNames(settings url.Values) url.Values {
	named := maps.Clone(settings)
	for _, name := range []string{"topology", form.RightPrefix + "topology"} {
		if named.Has(name) {
			named.Set(name, u.hideDirectory(named.Get(name)))
		}
	}
	return named
}

// storeGraph stores the body of the request as a file, and returns the value of the setting topology for it.
func (o Options) storeGraph(r *http.Request) (string, error) {
	name := strings.TrimSpace(r.URL.Query().Get("name"))
	if o.Uploads == nil {
		return "", problem.Usagef("this server accepts no files")
	}
	if !isPlainFileName(name) {
		return "", problem.Usagef("cannot use the file name %q", name).WithHint("rename the file")
	}

	content, err := io.ReadAll(http.MaxBytesReader(nil, r.Body, maxUpload))
	if _, isLarge := errors.AsType[*http.MaxBytesError](err); isLarge {
		return "", problem.Usagef("%s is larger than %s", name, text.RoundSize(maxUpload)).
			WithHint("compress it with gzip, or run gossip simulate file PATH")
	}
	if err != nil {
		return "", err
	}

	path, err := o.Uploads.newPath(name)
	if err != nil {
		return "", problem.Wrap(err, "store %s", name)
	}
	if err := os.WriteFile(path, content, 0o600); err != nil {
		return "", problem.Wrap(err, "store %s", name)
	}
	return topology.File + " " + path, nil
}

// isPlainFileName reports whether a name is printable, and names a file without a directory.
func isPlainFileName(name string) bool {
	hasNoDirectory := filepath.IsLocal(name) && name == filepath.Base(name) && name != "."
	return hasNoDirectory && text.Printable(name) == name
}
