// Package lesson has the built-in lessons of the web UI, and reads those of users. It makes the runs of a user's
// lesson, and refuses it if an answer or a fact is wrong. doc/guides/lessons.md describes the format.
//
//	file, err := lesson.Open(ctx, "ring.toml", recording.Recorder{})
//	all, err := lesson.List(ctx, file)
//
// The static site has the lessons of a folder instead; see ReadFolder.
package lesson
