// Package resources has a file for each EC2 resource that is only stored, with all that the tests of several packages must
// know about it.
package resources

import (
	"embed"
	"io/fs"
	"strings"

	"golang.org/x/tools/txtar"
)

//go:embed *.txt
var files embed.FS

// Section returns the lines of one section of all files:
//
//	create   requests that create it, as "ACTION JSON -> MEMBER=PATH". PATH is its ID in the response, and MEMBER is the
//	         ID's name in requests. They fill the accounts in the tests of isolation, permissions and account deletion.
//	foreign  "ACTION CODE FORM" for each line of conformance.Foreign, or only "ACTION" if it names no resource
//	filters  lines for ec2/testdata/filters.txt
//	quotas   "NAME LIMIT" for the account that runs the section cli
//	cli      commands for ec2/testdata/cli.txt
func Section(section string) (lines []string) {
	names, _ := fs.Glob(files, "*.txt") // the files are embedded
	for _, name := range names {
		text, _ := files.ReadFile(name)
		for _, f := range txtar.Parse(text).Files {
			if f.Name == section {
				lines = append(lines, strings.FieldsFunc(string(f.Data), func(r rune) bool { return r == '\n' })...)
			}
		}
	}
	return lines
}
