package course

import (
	"embed"
	"io/fs"
	"strings"
	"sync"
)

//go:embed exercises/*.md
var exerciseFiles embed.FS

// Exercise is the text of one exercise. Progress is stored under the IDs of its steps, so IDs must never change.
type Exercise struct {
	ID, Title    string
	Introduction []Block // the first block is a summary
	Steps        []*Step
	Cleanup      []Block
}

// Step is the text of one step.
type Step struct {
	ID     string // includes the exercise's, as in first-instance/launch
	Title  string
	Blocks []Block
}

// Block is a paragraph, which can contain `code` and **labels**, or a shell script.
type Block struct {
	Section string
	Code    bool
	Text    string
}

// The sections of a step. A student follows either SectionConsole or SectionCLI.
const (
	SectionGoal    = "goal"
	SectionConsole = "console"
	SectionCLI     = "cli"
	SectionGuest   = "guest" // commands to run inside an instance
	SectionHost    = "host"  // explains the host view
)

var sectionOfHeading = map[string]string{
	"Console": SectionConsole, "AWS CLI": SectionCLI, "In the instance": SectionGuest, "On the host": SectionHost,
}

// Exercises returns the exercises in order. The caller must not modify them.
var Exercises = sync.OnceValue(func() (all []*Exercise) {
	names, _ := fs.Glob(exerciseFiles, "exercises/*.md") // reading embedded files cannot fail
	for _, name := range names {
		text, _ := exerciseFiles.ReadFile(name)
		_, id, _ := strings.Cut(strings.TrimSuffix(name, ".md"), "-")
		all = append(all, parseExercise(id, string(text)))
	}
	return all
})

// parseExercise reads the subset of Markdown that DESIGN.md describes.
func parseExercise(id, text string) *Exercise {
	e := &Exercise{ID: id}
	blocks, section := &e.Introduction, SectionGoal
	for part := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		marker, heading, _ := strings.Cut(part, " ")
		script, isCode := strings.CutPrefix(part, "```sh\n")
		switch {
		case marker == "#":
			e.Title = heading
		case part == "## Clean up":
			blocks, section = &e.Cleanup, SectionGoal
		case marker == "##":
			name, title, _ := strings.Cut(heading, ": ")
			step := &Step{ID: id + "/" + name, Title: title}
			e.Steps = append(e.Steps, step)
			blocks, section = &step.Blocks, SectionGoal
		case marker == "###":
			section = sectionOfHeading[heading]
		case isCode:
			*blocks = append(*blocks, Block{Section: section, Code: true, Text: strings.TrimSuffix(script, "\n```")})
		default:
			*blocks = append(*blocks, Block{Section: section, Text: strings.ReplaceAll(part, "\n", " ")})
		}
	}
	return e
}
