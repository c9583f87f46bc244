// Package lesson has the built-in lessons of the web UI, and reads the lessons that users write. It simulates the runs
// of a user's lesson, and refuses the lesson if an answer or a fact is wrong. doc/guides/lessons.md describes the
// format.
//
//	file, err := lesson.Open(ctx, "ring.toml", recording.Recorder{})
//	all, err := lesson.List(ctx, file)
//
// The static site has the lessons of a folder instead; see ReadFolder.
package lesson
