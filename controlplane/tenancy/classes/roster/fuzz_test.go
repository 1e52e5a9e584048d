package roster

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzRoster(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		if r, err := Parse([]byte(text), Options{}); err == nil && (len(r.Students) == 0 || len(r.Students) > MaxStudents) {
			t.Errorf("%d students", len(r.Students))
		}
	}, "Name,Email\n\"Doe, Ann\",ann@example.org\n", "sep=;\nVorname;Nachname;Gruppe\r\nJ\xfcrgen;M\xfcller;1\r\n", "\xff\xfea\x00@\x00b\x00.\x00c\x00\t\x00")
}
