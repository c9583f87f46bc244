package journal

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"
)

// These benchmarks are the reason why nodes do not use bbolt.

var sample = []byte(strings.Repeat("x", 127) + "\n")

// store is a way to keep records on a disk.
type store struct {
	name string
	// write adds groups of records, and waits for the disk after each.
	write func(b *testing.B, path string, groups, size int)
	read  func(b *testing.B, path string) (sound int, noticed bool)
}

var stores = []store{{"journal", writeJournal, readJournal}, {"bbolt", writeBolt, readBolt}}

func writeJournal(b *testing.B, path string, groups, size int) {
	j, _, _ := open(b, path)
	defer j.Close()
	for range groups {
		for range size {
			j.Append(sample)
		}
		require.NoError(b, j.Sync())
	}
}

func readJournal(b *testing.B, path string) (int, bool) {
	j, records, damage := open(b, path)
	defer j.Close()
	sound := slices.DeleteFunc(records, func(r []byte) bool { return !bytes.Equal(r, sample) })
	return len(sound), damage != ""
}

func writeBolt(b *testing.B, path string, groups, size int) {
	db, err := bbolt.Open(path, 0o600, nil)
	require.NoError(b, err)
	defer db.Close()
	for group := range groups {
		require.NoError(b, db.Update(func(tx *bbolt.Tx) error {
			bucket, err := tx.CreateBucketIfNotExists([]byte("records"))
			for i := 0; i < size && err == nil; i++ {
				bucket.FillPercent = 1 // its setting for keys that ascend
				err = bucket.Put(binary.BigEndian.AppendUint64(nil, uint64(group*size+i)), sample)
			}
			return err
		}))
	}
}

// readBolt counts a crash as noticing: bbolt maps its file into memory, and reads beyond a cut.
func readBolt(_ *testing.B, path string) (sound int, noticed bool) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() { noticed = recover() != nil || noticed }()
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
	if err != nil {
		return 0, true
	}
	defer db.Close()
	err = db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("records")).ForEach(func(_, record []byte) error {
			if bytes.Equal(record, sample) {
				sound++
			}
			return nil
		})
	})
	return sound, err != nil
}

func BenchmarkGroup(b *testing.B) {
	for _, size := range []int{1, 64} {
		for _, s := range stores {
			b.Run(fmt.Sprint(size, "/", s.name), func(b *testing.B) {
				s.write(b, Path(b.TempDir(), 1), b.N, size)
			})
		}
	}
}

// BenchmarkDamage reports, for the damage that costs records, how often it is noticed and what is left.
func BenchmarkDamage(b *testing.B) {
	const groups, size = 32, 64
	for _, kind := range []string{"cut", "bit"} {
		for _, s := range stores {
			b.Run(kind+"/"+s.name, func(b *testing.B) {
				path, random := Path(b.TempDir(), 1), rand.New(rand.NewPCG(1, 1))
				s.write(b, path, groups, size)
				whole, err := os.ReadFile(path)
				require.NoError(b, err)
				var losses, noticed, left float64
				for b.Loop() {
					at, content := random.IntN(len(whole)), bytes.Clone(whole)
					if content[at] ^= 1; kind == "cut" {
						content = content[:at]
					}
					require.NoError(b, os.WriteFile(path, content, 0o600))
					if sound, told := s.read(b, path); sound < groups*size {
						losses, left = losses+1, left+float64(sound)/(groups*size)
						if told {
							noticed++
						}
					}
				}
				b.ReportMetric(100*noticed/losses, "%noticed")
				b.ReportMetric(100*left/losses, "%left")
			})
		}
	}
}
