package client

import (
	"io"
	"iter"
)

// List is a list in a Reply. A long list is not held in memory, but is read from the reply again for each use.
type List[T any] struct {
	short []T               // the elements, if the list is short
	long  *io.SectionReader // the JSON text of a long list; nil if the list is short
	reply *Reply
}

// maxShortList is the size of the longest List that is held in memory, in bytes of JSON.
const maxShortList = 64 << 10

// readList reads a list, and calls visit for each element.
func readList[T any](r *Reply, d *decoder, visit func(T)) (List[T], error) {
	l := List[T]{reply: r}
	start := d.offset
	isShort := func() bool { return d.offset-start <= maxShortList }

	err := d.list(func() error {
		var element T
		err := d.decode(&element)
		visit(element)
		if isShort() {
			l.short = append(l.short, element)
		}
		return err
	})

	if !isShort() {
		l.short = nil
		l.long = io.NewSectionReader(&r.text, start, d.offset-start)
	}
	return l, err
}

// All yields the elements. If they cannot be read, the enclosing call of Reply.EachMessage or Reply.EachValue fails.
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
				return io.EOF // stops d.list; not reported as a failure below
			}
			return err
		})
		if err != nil && err != io.EOF {
			l.reply.listErr = err
		}
	}
}
