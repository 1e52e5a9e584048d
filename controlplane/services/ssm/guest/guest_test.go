package guest

import (
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"
)

func FuzzAnswersAreBounded(f *testing.F) {
	for _, seed := range []string{
		"", "running\n", "exited 0\n.\nYQ==\n.\n.\n", "exited 0\n.\n" + strings.Repeat("YWFh", 4) + "\n.\n.\n", "exited 0\n.\n",
		"ok /etc/passwd\n", "a \x1b[2J c\n", strings.Repeat("\xffx", 500) + " b c\n",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if a, _ := ParseAnswer([]byte(text), 10); len(a.Stdout) > 10 || len(a.Stderr) > 10 {
			t.Errorf("the answer is %+v", a)
		}
		if terminal, _ := ReadGreeting(strings.NewReader(text)); terminal != "" && filepath.Dir(terminal) != "/dev/pts" {
			t.Errorf("the terminal is %q", terminal)
		}
		name, version, host := ParsePlatform([]byte(text))
		fields := []string{name, version, host}
		inventory, _ := ParseInventory(text)
		packages := inventory.Packages
		for _, p := range packages {
			fields = append(fields, p.Name, p.Version, p.Architecture)
		}
		for _, field := range fields {
			if len(field) > maxField || !utf8.ValidString(field) || strings.ContainsAny(field, "\x00\x1b\n") {
				t.Errorf("a field is %q", field)
			}
		}
	})
}
