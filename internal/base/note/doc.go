// Package note has the remarks that accompany a result, such as how a file was read, or why a value is missing.
//
// Whoever knows a fact adds a Note to a List. An output shows the whole list, except for the kinds that it names, so a
// new note reaches every output. Only this package writes the labels of notes and warnings.
//
//	var notes note.List
//	notes.AddTexts(note.Unused, "--relays has no effect")
//	for _, n := range notes.Without(note.Graph) {
//		fmt.Fprintln(stderr, n.Line())
//	}
package note
