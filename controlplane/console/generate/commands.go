package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// handMadeCommand matches a command or a flag that interpolates a value without the template tag sh.
var handMadeCommand = regexp.MustCompile("[\\s({\\[]`((aws|mica|ssh|sudo|export) | ?--\\w)[^`]*\\$\\{|\"(aws|mica|ssh|sudo) [^\"]*\" *\\+")

// checkCommands returns an error for each command that the pages build without quoting its values. It skips the paths
// that begin with "words", which contain only prose.
func checkCommands(sources fs.FS) error {
	var found []error
	err := fs.WalkDir(sources, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(name, ".test.ts") || strings.HasPrefix(name, "words") {
			return err
		}
		text, err := fs.ReadFile(sources, name)
		for _, at := range handMadeCommand.FindAllIndex(text, -1) {
			found = append(found, fmt.Errorf("%s:%d builds a command by hand: use the tag sh for advice, and the package "+
				"equivalent for the command of a request", name, 1+bytes.Count(text[:at[0]+1], []byte("\n"))))
		}
		return err
	})
	return errors.Join(append(found, err)...)
}
