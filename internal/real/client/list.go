package client

import (
	"io"
	"iter"
)

// List is a list in a Reply. A long one is not held in memory, but read again for each use.
type List[T any] struct {
	short []T
	long  *io.SectionReader // nil if the list is short
	reply *Reply
}

// shortList is the size of the longest List that is held in memory, in bytes of JSON.
const shortList = 64 << 10

// readList reads a list, and shows each element to see.
func readList[T any](r *Reply, d *decoder, see func(T)) (List[T], error) {
	l, start := List[T]{reply: r}, d.offset
	isShort := func() bool { return d.offset-start <= shortList }
	err := d.list(func() error {
		var element T
		err := d.decode(&element)
		if see(element); isShort() {
			l.short = append(l.short, element)
		}
		return err
	})
	if !isShort() {
		l.short, l.long = nil, io.NewSectionReader(&r.text, start, d.offset-start)
	}
	return l, err
}

// All yields the elements. If they cannot be read, the method of Reply that passed the list on fails.
func (l List[T]) All() iter.Seq[T] {
	return func(yield func(T) bool) {
		for _, element := range l.short {
			if !yield(element) {
				return
			}
		}
		if l.long == nil {
			return
		}
		d := newDecoder(io.NewSectionReader(l.long, 0, l.long.Size()))
		err := d.list(func() error {
			var element T
			err := d.decode(&element)
			if err == nil && !yield(element) {
				return io.EOF
			}
			return err
		})
		if err != nil && err != io.EOF {
			l.reply.listErr = err
		}
	}
}
