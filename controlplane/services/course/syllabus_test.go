package course

import (
	"strings"
	"testing"
)

func TestEveryStepIsComplete(t *testing.T) {
	count := 0
	for _, e := range Exercises() {
		if e.Title == "" || len(e.Introduction) == 0 || len(e.Cleanup) == 0 {
			t.Errorf("%s needs a title, an introduction and a cleanup", e.ID)
		}
		for _, s := range e.Steps {
			count++
			has := map[string]bool{}
			for _, b := range s.Blocks {
				has[b.Section] = true
				if b.Section == "" || strings.Contains(b.Text, "```") {
					t.Errorf("%s has an unknown heading, or an empty line in a script: %s", s.ID, b.Text)
				}
			}
			if !has[SectionGoal] || !has[SectionHost] || has[SectionCLI] != has[SectionConsole] || (!has[SectionCLI] && !has[SectionGuest]) {
				t.Errorf("%s has only the sections %v", s.ID, has)
			}
			if b := steps[s.ID]; b.check == nil || len(b.panels) == 0 {
				t.Errorf("%s needs a check and a panel in steps.go", s.ID)
			}
		}
	}
	if count != len(steps) {
		t.Errorf("the exercises have %d steps, but steps.go has %d", count, len(steps))
	}
}
