package roster

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/width"

	"github.com/micacloud/mica/controlplane/state/model"
)

var (
	errTooMany = fmt.Errorf("a class can have at most %d students; divide the file into several classes", MaxStudents)
	// mailbox matches an address, also in the form "Name <address>".
	mailbox = regexp.MustCompile(`^(?:([^<>@]*)<)?(?:mailto:)?([^\s@<>,;|"]+@[^\s@<>,;|"]+)>?[,;]?$`)
	// rounded matches what a spreadsheet leaves of a long number.
	rounded = regexp.MustCompile(`^\d[.,]\d+[eE]\+\d+$`)
	// formatted matches an integer with separators or decimal places.
	formatted = regexp.MustCompile(`^(\d{1,3}(?:[,.'’ ]\d{3})+|\d+)(?:[.,]00?)?$`)
)

func isEmail(cell string) bool { return strings.Contains(cell, "@") && mailbox.MatchString(cell) }

func hasEmail(r row) bool { return slices.ContainsFunc(r.cells, isEmail) }

// Key returns a student in the form in which two rosters are compared. It ignores case, the order of a name's parts,
// Brightspace's mark, and the leading zeros that spreadsheets remove.
func Key(s model.Student) model.Student {
	fold := cases.Fold().String
	parts := strings.Fields(strings.ReplaceAll(fold(s.Name), ",", " "))
	slices.Sort(parts)
	return model.Student{
		Name: strings.Join(parts, " "), Email: fold(s.Email),
		Username: fold(WithoutMark(s.Username)), Number: strings.TrimLeft(fold(WithoutMark(s.Number)), "0"),
	}
}

// WithoutMark removes the # that Brightspace's exports put before an ID or a username, so that spreadsheets treat it as text.
// Older releases stored the mark.
func WithoutMark(value string) string { return strings.TrimPrefix(value, "#") }

// Merge returns s with its empty fields taken from other.
func Merge(s, other model.Student) model.Student {
	return model.Student{
		Name: cmp.Or(s.Name, other.Name), Email: cmp.Or(s.Email, other.Email),
		Username: cmp.Or(s.Username, other.Username), Number: cmp.Or(s.Number, other.Number),
	}
}

func (r *Roster) readStudents(t *table) error {
	seen := map[string]int{}
	canvas := t.has(rowID) && slices.Contains(t.header.cells, "SIS Login ID")
	canvasRoster := slices.Contains(t.header.cells, "Student SIS ID")
	available := slices.IndexFunc(t.header.cells, func(header string) bool { return availability[headerKey(header)] })
	isSuspended := t.suspension()
	for _, row := range t.rows {
		reason := t.skipReason(row)
		if canvasRoster && Key(model.Student{Name: t.name(row)}).Name == "student test" {
			reason = "it is Canvas's test student"
		}
		if available >= 0 && unavailable[headerKey(row.cell(available))] {
			reason = "the course is not available to this student"
		}
		if isSuspended(row) && reason == "" {
			reason = "the file marks this student as suspended"
		}
		if canvas && (t.get(row, rowID) == "" || Key(model.Student{Name: t.name(row)}).Name == "student test") {
			reason = "Canvas adds this row to every gradebook"
		}
		if reason != "" {
			r.note(row.line, "skipped %.60q: %s", cmp.Or(t.name(row), row.values()[0]), reason)
			continue
		}
		s, err := t.student(row)
		if err != nil {
			return fmt.Errorf("line %d: %w", row.line, err)
		}
		if strings.Contains(s.Name, "?") {
			r.note(row.line, "the name %q may have lost letters; save the file as CSV UTF-8", s.Name)
		}
		if s.Email == "" && t.has(Email) {
			r.note(row.line, "%q has no email address", cmp.Or(s.Name, s.Username, s.Number))
		}
		if err := r.add(Entry{s, row.line, t.doubt(s)}, seen); err != nil {
			return err
		}
	}
	return nil
}

// suspension returns a test for the rows that have a mark in the column Suspended, or the status Suspended.
func (t *table) suspension() func(row) bool {
	mark := slices.IndexFunc(t.header.cells, func(header string) bool { return suspended[headerKey(header)] })
	status := slices.IndexFunc(t.header.cells, func(header string) bool { return statusHeaders[headerKey(header)] })

	return func(r row) bool {
		if status >= 0 && suspended[headerKey(r.cell(status))] {
			return true
		}
		if mark < 0 {
			return false
		}
		value := headerKey(r.cell(mark))
		return value != "" && !unavailable[value] && !notSet[value]
	}
}

// skipReason says why a row is not a student, or returns "".
func (t *table) skipReason(r row) string {
	values := r.values()
	label, _, _ := strings.Cut(values[0], ":")
	switch {
	case slices.Equal(r.cells, t.header.cells):
		return "it repeats the header"
	case otherRoles[headerKey(t.get(r, Role))]:
		return "the role is " + t.get(r, Role)
	case strings.HasPrefix(values[0], "# "):
		return "it is a comment"
	case strings.HasSuffix(strings.ToLower(t.get(r, Username)), "_previewuser"):
		return "it is a teacher's preview user"
	case hasEmail(r) && t.get(r, Email) != "":
		return ""
	case gradebookLabels[headerKey(t.name(r))] && t.get(r, Username)+t.get(r, Number) == "" && len(t.columns) > 1:
		return "it describes the assignments"
	case totals[headerKey(label)]:
		return "it is a total"
	case len(values) == 1 && len(t.columns) > 1 && strings.Contains(values[0], " ") &&
		(strings.ContainsAny(values[0], ":*0123456789") || t.get(r, FullName) == ""):
		return "it is a remark"
	case headerKey(t.name(r)+t.get(r, Email)+t.get(r, Username)+t.get(r, Number)) == "":
		return "it has no name, email address, username or student ID"
	}
	return ""
}

// placeholder matches the names that platforms and teachers give to users who are not people.
var placeholder = regexp.MustCompile(`(?i)(^|[\s,_.-])(test|demo|preview|sample|dummy|guest)([\s,_.-]|user|student|$)`)

// doubt says why a row that is not skipped may still be no student, or returns "".
func (t *table) doubt(s model.Student) string {
	switch {
	case s.Email+s.Username+s.Number == "" && (t.has(Email) || t.has(Username) || t.has(Number)):
		return "the line has only a name, unlike the others"
	case placeholder.MatchString(s.Name):
		return "the name looks like a test user's"
	}
	return ""
}

// name joins the parts of a name.
func (t *table) name(r row) string {
	full, first, last := t.get(r, FullName), t.get(r, FirstName), t.get(r, LastName)
	switch part := first + last; {
	case part == "":
		return full
	case t.has(FirstName) && t.has(LastName):
	case full != part && strings.Contains(" "+strings.ReplaceAll(full, ",", " ")+" ", " "+part+" "):
		return full
	default:
		first, last = cmp.Or(first, full), cmp.Or(last, full)
	}
	orderKnown := t.header.cells != nil || t.has(FirstName)
	if orderKnown && !strings.ContainsFunc(first+last, func(c rune) bool { return !isCJK(c) }) {
		first, last = last, first
	}
	return strings.TrimSpace(first + " " + last)
}

func (t *table) student(r row) (model.Student, error) {
	code := func(f Field) string { return strings.TrimPrefix(width.Fold.String(t.get(r, f)), "'") }
	s := model.Student{Name: t.name(r), Email: code(Email), Username: WithoutMark(code(Username)), Number: WithoutMark(code(Number))}
	for _, value := range []string{s.Name, s.Email, s.Username, s.Number} {
		if utf8.RuneCountInString(value) > maxValue {
			return s, fmt.Errorf("the value that begins with %.30q is longer than %d characters", value, maxValue)
		}
	}
	if s.Email != "" {
		m := mailbox.FindStringSubmatch(s.Email)
		if m == nil {
			return s, fmt.Errorf("%q in column %d is not an email address; correct it or leave it empty", s.Email, t.columns[Email]+1)
		}
		s.Name, s.Email = cmp.Or(s.Name, strings.Trim(m[1], `" `)), m[2]
	}
	if strings.Contains(s.Name, "@") && strings.ContainsAny(s.Name, " ,;") && s.Email == "" {
		return s, fmt.Errorf("%q has several values in one column; use the same comma, semicolon or tab between all columns", s.Name)
	}
	if rounded.MatchString(s.Number) {
		return s, fmt.Errorf("a spreadsheet has rounded the student ID to %s; format that column as text and save the file again", s.Number)
	}
	if m := formatted.FindStringSubmatch(s.Number); m != nil {
		s.Number = strings.Join(strings.FieldsFunc(m[1], func(c rune) bool { return !unicode.IsDigit(c) }), "")
	}
	return s, nil
}

// identifiers returns the values that no other student may have, each with its description.
func identifiers(s model.Student) (out []string) {
	k := Key(s)
	for _, id := range [][2]string{{"email address", k.Email}, {"username", k.Username}, {"student ID", k.Number}} {
		if id[1] != "" {
			out = append(out, fmt.Sprintf("%s %q", id[0], id[1]))
		}
	}
	if out == nil {
		return []string{fmt.Sprintf("name %q", strings.ToLower(s.Name))}
	}
	return out
}

// add appends a student, or merges a duplicate. seen maps identifiers to positions in r.Students.
func (r *Roster) add(e Entry, seen map[string]int) error {
	at, ids := len(r.Students), identifiers(e.Student)
	for _, id := range ids {
		i, found := seen[id]
		if !found || i == at {
			continue
		}
		earlier := &r.Students[i]
		if at < len(r.Students) || Key(Merge(earlier.Student, e.Student)) != Key(Merge(e.Student, earlier.Student)) {
			return fmt.Errorf("lines %d and %d have the same %s but differ otherwise; correct or remove one of them", earlier.Line, e.Line, id)
		}
		at, earlier.Student = i, Merge(earlier.Student, e.Student)
		r.note(e.Line, "skipped a duplicate: line %d has the same %s", earlier.Line, id)
	}
	for _, id := range ids {
		seen[id] = at
	}
	if at == MaxStudents {
		return errTooMany
	}
	if at == len(r.Students) {
		r.Students = append(r.Students, e)
	}
	return nil
}
