package geofile

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/userdoc"
)

// row is a line of a list, without comments.
type row struct {
	line   int
	fields []string
	// tabs says that tabs separated the fields. An empty field may then be only a second tab for alignment.
	tabs bool
	// hasGap says that the line has an empty field, perhaps at its end.
	hasGap bool
}

// eachRow calls visit for each line of a list that has content. It reads what spreadsheets and editors save: any of their
// encodings and line endings, and fields that commas, semicolons, tabs or spaces separate.
func eachRow(content []byte, visit func(row) error) error {
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(userdoc.Text(content))
	if strings.Contains(text, "\x00") {
		return errors.New("it is neither a list in text form nor a complete database in the MaxMind DB format")
	}

	in := csv.NewReader(strings.NewReader(text))
	in.Comma = separator(text)
	in.Comment = '#'
	in.FieldsPerRecord = -1
	in.LazyQuotes = true

	for {
		fields, err := in.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}

		r := row{tabs: in.Comma == '\t', hasGap: slices.Contains(fields, "")}
		r.line, _ = in.FieldPos(0)
		if slices.ContainsFunc(fields, swallowedRow.MatchString) {
			return fmt.Errorf("line %d: a quotation mark is not closed", r.line)
		}

		if r.fields = clean(fields); len(r.fields) == 0 {
			continue
		}
		if err := visit(r); err != nil {
			return fmt.Errorf("line %d: %w", r.line, err)
		}
	}
}

// subjectStart is the beginning of an IPv4 address, an IPv6 address or a region.
const subjectStart = `(\d+\.\d+\.\d+\.|[0-9a-fA-F]*:[0-9a-fA-F]*:|` + regionPrefix + `)`

var (
	// subject matches a field that begins with a network or a region.
	subject = regexp.MustCompile(`^` + subjectStart)
	// swallowedRow matches a field that contains the next line of the list.
	swallowedRow = regexp.MustCompile(`\n"?` + subjectStart)
	// comment matches the beginning of a comment in a field, but not a name such as "Rack #2".
	comment = regexp.MustCompile(`(^|\s)(//|#\D|#$)`)
	// rangeDash matches the dash between two addresses, with the spaces around it.
	rangeDash = regexp.MustCompile(`^([0-9a-fA-F.:]+)\s*[-–]\s*([0-9a-fA-F]*[.:])`)
)

// separator returns the first character in the list that can separate fields. Excel's line "sep=;" also works that way.
func separator(text string) rune {
	for line := range strings.Lines(text) {
		line, _ = cutComment(strings.TrimSpace(line))
		if i := strings.IndexAny(line, ",;\t"); i >= 0 {
			return rune(line[i])
		}
	}
	return ','
}

func cutComment(text string) (before string, found bool) {
	if at := comment.FindStringIndex(text); at != nil {
		return text[:at[0]], true
	}
	return text, false
}

// clean removes comments, spaces, and the empty fields at the end. It also splits a line whose fields only spaces
// separate.
func clean(raw []string) (fields []string) {
	for _, field := range raw {
		field, commented := cutComment(field)
		fields = append(fields, strings.Trim(strings.TrimSpace(field), `";`))
		if commented {
			break
		}
	}
	for len(fields) > 0 && fields[len(fields)-1] == "" {
		fields = fields[:len(fields)-1]
	}
	if len(fields) == 0 || strings.HasPrefix(fields[0], "sep=") {
		return nil
	}

	// Spaces separate no fields within a range, and none in a first column that has a header's name or a note.
	fields[0] = rangeDash.ReplaceAllString(fields[0], "$1-$2")
	if len(fields) == 1 || subject.MatchString(fields[0]) {
		return append(strings.Fields(fields[0]), fields[1:]...)
	}
	return fields
}

// withoutGaps returns the fields that are not empty.
func withoutGaps(fields []string) []string {
	return slices.DeleteFunc(slices.Clone(fields), func(field string) bool { return field == "" })
}
