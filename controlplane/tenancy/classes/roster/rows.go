package roster

import (
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// row is a record that has at least one value.
type row struct {
	line  int
	cells []string
	// unclosed is set if a quotation mark seems to have swallowed the following rows.
	unclosed bool
}

func (r row) cell(column int) string {
	if column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

// values returns the cells that are not empty.
func (r row) values() []string {
	return slices.DeleteFunc(slices.Clone(r.cells), func(cell string) bool { return cell == "" })
}

var (
	separatorNames = map[rune]string{'\t': "tab", ';': "semicolon", ',': "comma", '|': "vertical bar", '，': "full-width comma"}
	// separatorLine is the first line with which a file tells Excel its separator.
	separatorLine = regexp.MustCompile(`^"?(?i:sep)=([\t;,|]).*`)
	// spaceAfterQuote matches the padding after a quoted cell, which encoding/csv would take as part of the cell.
	spaceAfterQuote = regexp.MustCompile(`(?m)([^"\t;,|\n ]") +([\t;,|]|$)`)
)

// split divides text into rows. It ignores the first skip lines.
func (r *Roster) split(text string, skip int) ([]row, error) {
	candidates := "\t;,|，" // a tie goes to the first, because names can contain commas
	if m := separatorLine.FindStringSubmatch(text); m != nil {
		candidates, text = m[1], text[len(m[0]):]
	}
	skip = min(max(skip, 0), strings.Count(text, "\n")+1)
	for range skip {
		_, text, _ = strings.Cut(text, "\n")
	}
	text = strings.Repeat("\n", skip) + spaceAfterQuote.ReplaceAllString(text, "$1$2")
	separator, best := rune(0), -1
	for _, c := range candidates {
		if score := separatorScore(readRows(text, c, 2*maxTitleRows)); score > best {
			separator, best = c, score
		}
	}
	rows := readRows(text, separator, maxRows+1)
	if len(rows) == 0 {
		return nil, errNoStudents
	}
	if len(rows) > maxRows {
		return nil, errTooMany
	}
	r.Separator = "none"
	for _, row := range rows {
		switch {
		case row.unclosed:
			return nil, fmt.Errorf("line %d has a quotation mark that is not closed", row.line)
		case len(row.cells) > maxColumns:
			return nil, fmt.Errorf("line %d has more than %d columns", row.line, maxColumns)
		case len(row.cells) > 1:
			r.Separator = separatorNames[separator]
		}
	}
	return rows, nil
}

// separatorScore counts the rows that a separator splits, and the headers that it reveals.
func separatorScore(rows []row) (score int) {
	at, known := findHeader(rows)
	if known > 0 && len(rows[at].cells) == 1 && !slices.ContainsFunc(rows, hasEmail) {
		return 0 // the commas in a single column of names are not separators
	}
	for _, r := range rows {
		if len(r.cells) > 1 {
			score++
		}
	}
	return score + known*len(rows)
}

func readRows(text string, separator rune, limit int) (rows []row) {
	in := csv.NewReader(strings.NewReader(text))
	in.Comma, in.FieldsPerRecord, in.LazyQuotes, in.TrimLeadingSpace = separator, -1, true, separator != '\t'
	for len(rows) < limit {
		start := in.InputOffset()
		cells, err := in.Read()
		if err != nil { // with these settings, only at the end of the text
			break
		}
		r := row{cells: cells[:min(len(cells), maxColumns+1)]}
		r.line, _ = in.FieldPos(0)
		if slices.ContainsFunc(cells, func(cell string) bool { return strings.Contains(cell, "\n") }) {
			strict := csv.NewReader(strings.NewReader(text[start:in.InputOffset()]))
			strict.Comma, strict.TrimLeadingSpace = in.Comma, in.TrimLeadingSpace
			_, err := strict.Read()
			r.unclosed = err != nil
		}
		for i, cell := range r.cells {
			r.cells[i] = clean(cell)
		}
		if len(r.values()) > 0 {
			rows = append(rows, r)
		}
	}
	return rows
}

// missingValues are what people and programs write into an empty cell. "Na" and "Null" are names.
var missingValues = []string{"-", "--", "–", "—", "?", "n/a", "N/A", "#N/A", "#NV", "NULL", "NaN"}

// clean normalizes a cell's spaces and accents, and removes invisible characters.
func clean(cell string) string {
	cell = strings.Map(func(c rune) rune {
		switch {
		case unicode.IsSpace(c):
			return ' '
		case c == '\u200c' || c == '\u200d': // Persian and Indic names are spelled with joiners
			return c
		case unicode.In(c, unicode.Cc, unicode.Cf):
			return -1
		}
		return c
	}, cell)
	cell = norm.NFC.String(strings.Join(strings.Fields(cell), " "))
	if inner, ok := strings.CutPrefix(cell, `="`); ok { // ="0012" keeps its zeros in Excel
		cell = strings.TrimSuffix(inner, `"`)
	}
	if slices.Contains(missingValues, cell) {
		return ""
	}
	return cell
}
