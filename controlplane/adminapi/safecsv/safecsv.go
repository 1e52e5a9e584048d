// Package safecsv writes CSV files in which a spreadsheet finds no formulas, whatever users put into the cells.
package safecsv

import (
	"bufio"
	"io"
	"regexp"
	"strings"
)

var (
	// formula matches the start of a formula, also after characters that an import may trim. A spreadsheet that expects
	// another separator ignores our quotes, so a cell can also begin after a semicolon, a tab or a line break.
	formula = regexp.MustCompile(`(^|[;\t\r\n])(["\v\f\x00\pZ\p{Cf}]*[=+\-@＝＋－＠])`)
	number  = regexp.MustCompile(`^-\d+(\.\d+)?$`)
)

// Cell returns text with an apostrophe before anything that a spreadsheet could evaluate. Negative numbers are unchanged.
func Cell(text string) string {
	if number.MatchString(text) {
		return text
	}
	text = formula.ReplaceAllString(text, "$1'$2")
	if strings.IndexAny(text, "\t\r\n") == 0 {
		return "'" + text
	}
	return text
}

// Write writes rows as RFC 4180 describes, passing each cell through Cell. If a cell is not ASCII, the file begins with
// a byte order mark, without which Excel does not read UTF-8.
func Write(w io.Writer, rows [][]string) error {
	out := bufio.NewWriter(w) // it keeps the first error for Flush
	if !ascii(rows) {
		_, _ = out.WriteString("\ufeff")
	}
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, text := range row {
			// encoding/csv would not quote the other separators that spreadsheets split at.
			cells[i] = Cell(text)
			if strings.ContainsAny(text, ",;\"\t\r\n ") {
				cells[i] = `"` + strings.ReplaceAll(cells[i], `"`, `""`) + `"`
			}
		}
		_, _ = out.WriteString(strings.Join(cells, ",") + "\r\n")
	}
	return out.Flush()
}

func ascii(rows [][]string) bool {
	for _, row := range rows {
		for _, text := range row {
			if strings.ContainsFunc(text, func(r rune) bool { return r > 127 }) {
				return false
			}
		}
	}
	return true
}
