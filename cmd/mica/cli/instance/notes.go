package instance

import (
	"fmt"
	"strings"
)

// The console stores an instance's notes in up to eight tags, because a tag holds 256 characters. See its data/notes.ts.
const (
	tagNotes      = "mica:notes"
	maxNoteTags   = 8
	lineSeparator = "\u2028" // a tag cannot contain a line feed
)

// noteKeys returns the keys that can hold the notes, in order. A user's own tag "Notes" can be their beginning.
func noteKeys(tags map[string]string) []string {
	keys := []string{tagNotes}
	for _, key := range []string{tagNotes, "Notes", "notes", "Note", "note"} {
		if _, ok := tags[key]; ok {
			keys[0] = key
			break
		}
	}

	for n := 2; n <= maxNoteTags; n++ {
		keys = append(keys, fmt.Sprintf("%s-%d", tagNotes, n))
	}
	return keys
}

// notesOf returns the lines of the notes, or nil.
func notesOf(tags map[string]string) []string {
	var text strings.Builder
	for _, key := range noteKeys(tags) {
		text.WriteString(tags[key])
	}
	if text.Len() == 0 {
		return nil
	}
	return strings.Split(text.String(), lineSeparator)
}
