package roster

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// maxTitleRows is how far down the header is searched.
const maxTitleRows = 30

// table is the part of a file below its titles.
type table struct {
	header  row // without cells if the file has no header
	rows    []row
	columns map[Field]int
}

func (t *table) has(f Field) bool {
	_, ok := t.columns[f]
	return ok
}

func (t *table) get(r row, f Field) string {
	if !t.has(f) {
		return ""
	}
	return r.cell(t.columns[f])
}

// findHeader returns the row that names the most fields, and how many it names.
func findHeader(rows []row) (at, known int) {
	for i, r := range rows[:min(len(rows), maxTitleRows)] {
		named := map[Field]int{}
		for column, cell := range r.cells {
			named[fieldOf(cell)] = column
		}
		delete(named, "")
		if len(named) == 0 || hasEmail(r) || (len(named) == 1 && !couldBeHeader(rows, i, slices.Collect(maps.Values(named))[0])) {
			continue
		}
		if len(named) > known {
			at, known = i, len(named)
		}
	}
	return at, known
}

// couldBeHeader decides about a row with only one known word, which could also be a role or a name such as "Ho".
func couldBeHeader(rows []row, at, column int) bool {
	r := rows[at]
	if at+1 < len(rows) && rows[at+1].cell(column) == r.cell(column) {
		return false
	}
	if at == 0 || len(rows[at-1].values()) < len(r.values()) {
		return true
	}
	return at <= 3 && len(rows[at-1].values()) == 1 && fieldOf(r.cell(column)) != LastName && fieldOf(r.cell(column)) != FirstName
}

// findColumns finds the columns by their headers, and otherwise by their values. chosen overrides both.
func (r *Roster) findColumns(rows []row, chosen []string) (*table, error) {
	t := &table{rows: rows, columns: map[Field]int{}}
	if at, known := findHeader(rows); known > 0 {
		t.header, t.rows = rows[at], rows[at+1:]
	}
	if len(t.rows) == 0 {
		return nil, errNoStudents
	}
	if len(chosen) == 0 {
		t.columnsByHeader()
		t.columnsByValues()
	} else if err := t.choose(chosen); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(fields, func(f Field) bool { return f != Role && t.has(f) }) {
		return nil, errors.New(`no column has names, email addresses, usernames or student IDs; add a header such as "Name,Email"`)
	}
	for t.header.cells == nil && len(t.rows) > 1 && len(rows)-len(t.rows) < maxTitleRows && t.beginsWithTitle() {
		t.rows = t.rows[1:]
	}
	for _, title := range rows[:len(rows)-len(t.rows)] {
		if title.line != t.header.line {
			r.note(title.line, "skipped the title %.60q", strings.Join(title.values(), " "))
		}
	}
	for _, f := range fields {
		if t.has(f) {
			r.Columns = append(r.Columns, Column{t.columns[f] + 1, t.get(t.header, f), f})
		}
	}
	slices.SortFunc(r.Columns, func(a, b Column) int { return a.Number - b.Number })
	return t, nil
}

func (t *table) choose(names []string) error {
	for column, name := range names {
		switch f := Field(strings.ToLower(strings.TrimSpace(name))); {
		case f == "" || f == "-":
		case !slices.Contains(fields, f):
			return fmt.Errorf("unknown column %q; use name, first, last, email, username, id, role, or - to ignore a column", name)
		case t.has(f):
			return fmt.Errorf("the column %q is specified twice", name)
		case len(t.values(column)) == 0:
			return fmt.Errorf("column %d, which should have the field %q, is empty", column+1, name)
		default:
			t.columns[f] = column
		}
	}
	return nil
}

func (t *table) columnsByHeader() {
	for column, header := range t.header.cells {
		better := sisIDs[headerKey(header)] && !sisIDs[headerKey(t.get(t.header, Number))]
		if f := fieldOf(header); f != "" && (!t.has(f) || better) && len(t.values(column)) > 0 {
			t.columns[f] = column
		}
	}
	if t.has(rowID) && !t.has(Number) && !t.has(Username) && identifies(t.values(t.columns[rowID])) {
		t.columns[Number] = t.columns[rowID]
	}
}

var (
	likeNumber   = regexp.MustCompile(`^\p{Lu}{0,4}-?\d{4,}\pL?$`).MatchString
	likeUsername = regexp.MustCompile(`^[a-z][a-z0-9._-]+$`).MatchString
	likeName     = regexp.MustCompile(`^\pL[^@:/]+$|^\p{Lo}$`).MatchString
)

// columnsByValues finds the fields that no header named. Below a header it guesses no IDs, which could be phone numbers.
func (t *table) columnsByValues() {
	width, headless := 0, t.header.cells == nil
	for _, r := range t.rows {
		width = max(width, len(r.cells))
	}
	named := t.has(FullName) || t.has(FirstName) || t.has(LastName)
	for column := range width {
		if fieldOf(t.header.cell(column)) != "" {
			continue
		}
		switch values := t.values(column); {
		case 2*len(values) < len(t.rows):
		case !t.has(Email) && mostly(values, isEmail):
			t.columns[Email] = column
		case headless && !t.has(Number) && mostly(values, likeNumber) && identifies(values):
			t.columns[Number] = column
		case headless && !t.has(Username) && mostly(values, likeUsername) && identifies(values):
			t.columns[Username] = column
		case named || !mostly(values, likeName):
		case !t.has(FullName):
			t.columns[FullName] = column
		case t.columns[FullName] == column-1 && mostly(t.values(column-1), func(v string) bool { return !strings.Contains(v, " ") }):
			t.columns[LastName] = column
		}
	}
}

// values returns the cells of a column that are not empty.
func (t *table) values(column int) (out []string) {
	for _, r := range t.rows {
		if cell := r.cell(column); cell != "" {
			out = append(out, cell)
		}
	}
	return out
}

// mostly reports whether at least half of the values match.
func mostly(values []string, match func(string) bool) bool {
	others := slices.DeleteFunc(slices.Clone(values), match)
	return len(values) > 0 && 2*len(others) <= len(values)
}

// identifies reports whether values can tell students apart. Row numbers cannot, because they change with the list.
func identifies(values []string) bool {
	distinct := slices.Compact(slices.Sorted(slices.Values(values)))
	return 4*len(distinct) >= 3*len(values) && !mostly(values, func(v string) bool {
		n, err := strconv.Atoi(v)
		return err == nil && n <= MaxStudents && v[0] != '0'
	})
}

// beginsWithTitle reports whether the first row is a title, or a header in an unknown language.
func (t *table) beginsWithTitle() bool {
	first := t.rows[0]
	switch email, number := t.get(first, Email), t.get(first, Number); {
	case strings.Contains(email, "@") || likeNumber(number):
		return false
	case email != "" || (number != "" && !strings.ContainsAny(number, "0123456789")):
		return true
	}
	return len(t.columns) > 1 && len(first.values()) == 1
}
