package cli

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
)

const (
	// readableWidth is the narrowest column of wrapped text that is better than hiding another column.
	readableWidth = 22
	// longWord is the width at which a word that is not an ID may be broken.
	longWord = 32
)

// anyID matches the ID of a resource or of an account.
var anyID = regexp.MustCompile(`\b([a-z]+-[0-9a-f]{8,}|EX[PT]\w{8,}|\d{12})\b`)

// Columns by their headers. The minor columns are hidden first, in this order, and then the others from the right.
var (
	minorColumns = []string{
		"digest", "outpost arn", "region", "zone", "rack", "runs by", "arch", "version", "disk", "ipv6", "created", "type", "private ip",
	}
	majorColumns = []string{"name", "id", "state", "status", "action", "detail", "reason", "problem"}
)

// A column has the layout of one column of a table.
type column struct {
	name      string
	width     int
	narrowest int // the width of the longest word that must not be broken
	hidden    bool
}

func measure(header Row, rows []Row) []*column {
	var columns []*column
	for n, name := range header {
		c := &column{name: strings.ToLower(fmt.Sprint(name))}
		c.include(c.name)
		for _, row := range rows {
			c.include(strings.ReplaceAll(fmt.Sprint(row[n]), "\t", "    "))
		}
		columns = append(columns, c)
	}
	return columns
}

func (c *column) include(cell string) {
	c.width = max(c.width, text.LongestLineLen(cell))
	for word := range strings.FieldsSeq(cell) {
		width := text.LongestLineLen(word)
		if width > longWord && !anyID.MatchString(word) {
			width = longWord
		}
		c.narrowest = max(c.narrowest, width)
	}
}

// readable returns the width to which a column is wrapped before any column is hidden.
func (c *column) readable() int { return max(c.narrowest, min(c.width, readableWidth)) }

// tableWidth returns the width of a table with its lines, if each column has the width that widthOf returns.
func tableWidth(columns []*column, widthOf func(*column) int) int {
	total := 1
	for _, c := range columns {
		if !c.hidden {
			total += widthOf(c) + 3
		}
	}
	return total
}

// fit hides and narrows columns until a table has at most a width. If the IDs need more, the table stays too wide.
func fit(columns []*column, width int) {
	tooWide := func() bool { return tableWidth(columns, (*column).readable) > width }
	expendable := expendableColumns(columns)
	for _, c := range expendable {
		c.hidden = tooWide()
	}

	// Hiding a wide column can make room for a narrow one that was hidden before it.
	for _, c := range slices.Backward(expendable) {
		c.hidden = false
		c.hidden = tooWide()
	}

	narrow(columns, width, (*column).readable)
	narrow(columns, width, func(c *column) int { return c.narrowest })
}

// expendableColumns returns the columns that may be hidden, the least important first. The first column names the row.
func expendableColumns(columns []*column) []*column {
	rank := func(c *column) int {
		n := slices.Index(minorColumns, c.name)
		return Either(n < 0, len(minorColumns), n)
	}

	expendable := slices.DeleteFunc(slices.Clone(columns[1:]), func(c *column) bool { return slices.Contains(majorColumns, c.name) })
	slices.Reverse(expendable)
	slices.SortStableFunc(expendable, func(a, b *column) int { return cmp.Compare(rank(a), rank(b)) })
	return expendable
}

// narrow takes space from the widest columns until the table fits, or each column has reached its limit.
func narrow(columns []*column, width int, limit func(*column) int) {
	for tableWidth(columns, func(c *column) int { return c.width }) > width {
		var widest *column
		for _, c := range columns {
			if !c.hidden && c.width > limit(c) && (widest == nil || c.width > widest.width) {
				widest = c
			}
		}
		if widest == nil {
			return
		}
		widest.width--
	}
}

// wrap breaks the lines of a cell at spaces. It breaks only those words that are longer than the width.
func wrap(cell string, width int) string {
	lines := strings.Split(cell, "\n")
	for n, line := range lines {
		if text.LongestLineLen(line) > width {
			lines[n] = text.WrapSoft(line, width)
		}
	}
	return strings.Join(lines, "\n")
}
