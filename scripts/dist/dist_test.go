package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnArchiveDependsOnlyOnItsFiles(t *testing.T) {
	program, page := file{"bin/gossip", []byte("program"), true}, file{"share/gossip.1", []byte("page"), false}
	modified := time.Unix(1_800_000_000, 0)
	archive, err := pack("gossip-1", []file{page, program}, modified)
	require.NoError(t, err)
	again, err := pack("gossip-1", []file{program, page}, modified.In(time.FixedZone("", 3600)))
	require.NoError(t, err)
	assert.Equal(t, archive, again)
	assert.Regexp(t, `^[0-9a-f]{64}  gossip-1\.tar\.gz\n$`, archive.checksumLine())

	unzipped, err := gzip.NewReader(bytes.NewReader(archive.content))
	require.NoError(t, err)
	assert.Zero(t, unzipped.ModTime)
	r := tar.NewReader(unzipped)
	for _, want := range []file{program, page} {
		header, err := r.Next()
		require.NoError(t, err)
		content, err := io.ReadAll(r)
		require.NoError(t, err)
		assert.Equal(t, "gossip-1/"+want.path, header.Name)
		assert.Equal(t, want.content, content)
		assert.Equal(t, want.isProgram, header.Mode&0o111 != 0)
		assert.True(t, modified.Equal(header.ModTime))
	}
}

func TestWhichFilesAreLicences(t *testing.T) {
	source := fstest.MapFS{}
	want := []string{"LICENSE", "LICENSE-SIL", "NOTICE", "THIRD_PARTY_LICENSES/Sun", "licenses/ftl.txt",
		"linked/COPYING"}
	for _, path := range append(want, "license.go", "licensed.txt", "README", "testdata/COPYING") {
		source[path] = &fstest.MapFile{}
	}
	found, err := licenseFiles(source, map[string]bool{".": true, "linked": true})
	require.NoError(t, err)
	assert.Equal(t, want, found)
}

func TestBadPlatforms(t *testing.T) {
	for _, names := range [][]string{nil, {"linux"}, {"linux/amd64", "/arm64"}} {
		_, err := parsePlatforms(names)
		assert.ErrorContains(t, err, "like linux/amd64", names)
	}
}
