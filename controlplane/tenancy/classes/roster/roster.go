// Package roster reads the list of a class's students from a CSV file, as spreadsheets and learning platforms save it.
// It detects the encoding, the separator and the columns, and reports what it detected and which lines it skipped.
package roster

import (
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// The limits of a roster.
const (
	MaxBytes    = 2 << 20
	MaxStudents = 1000
	maxRows     = 20 * MaxStudents // that are not empty; a student can have a row for each group
	maxColumns  = 2000             // a gradebook has a column for each assignment
	maxValue    = 254              // characters, the length of the longest email address
)

// ErrTooLarge is the error for a file of more than MaxBytes.
var ErrTooLarge = fmt.Errorf("the file is larger than %d MiB; remove the columns that a roster does not need", MaxBytes>>20)

// Options override the detection.
type Options struct {
	// Encoding is a name such as windows-1251 or shift_jis.
	Encoding string `json:"encoding,omitempty"`
	// Columns has a Field, or "-", for each column from the left.
	Columns []string `json:"columns,omitempty"`
	// Skip is the number of lines to ignore at the top.
	Skip int `json:"skip,omitempty"`
}

// Format describes how a file was read.
type Format struct {
	Encoding string `json:"encoding"`
	// Guessed is set if the encoding is a legacy code page that was chosen by the text's letters.
	Guessed   bool     `json:"guessed"`
	Separator string   `json:"separator"` // such as "comma"
	Columns   []Column `json:"columns"`
	Notes     []Note   `json:"notes"`
}

// Column is a column that was used.
type Column struct {
	Number int    `json:"number"` // the leftmost is 1
	Header string `json:"header,omitempty"`
	Field  Field  `json:"field"`
}

// Note says why a line was skipped or needs attention.
type Note struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

// Entry is a student, with the line that first lists them.
type Entry struct {
	model.Student
	Line int
	// Doubt says why the line may not be a student.
	Doubt string
}

// Roster is a parsed file. No two of its students share an email address, a username or a student ID.
type Roster struct {
	Format
	Students []Entry
}

// Parse reads a roster. Its errors are written for the user.
func Parse(data []byte, o Options) (*Roster, error) {
	if len(data) > MaxBytes {
		return nil, ErrTooLarge
	}
	r := &Roster{Format: Format{Notes: []Note{}}}
	text, err := r.decode(data, o.Encoding)
	if err != nil {
		return nil, err
	}
	rows, err := r.split(text, o.Skip)
	if err != nil {
		return nil, err
	}
	t, err := r.findColumns(rows, o.Columns)
	if err != nil {
		return nil, err
	}
	if err := r.readStudents(t); err != nil {
		return nil, err
	}
	if len(r.Students) == 0 {
		return nil, errNoStudents
	}
	slices.SortStableFunc(r.Notes, func(a, b Note) int { return a.Line - b.Line })
	return r, nil
}

var errNoStudents = errors.New("the file lists no students")

func (r *Roster) note(line int, format string, args ...any) {
	r.Notes = append(r.Notes, Note{line, fmt.Sprintf(format, args...)})
}
