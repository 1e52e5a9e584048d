package document

import (
	"bytes"
	"embed"
	"strings"
)

// DefaultSession is the document of a session that names none. An account can create its own document with this name.
const DefaultSession = "SSM-SessionManagerRunShell"

//go:embed builtin/*.yaml
var builtin embed.FS

// Builtin returns the type and the YAML of a document that every account has. The names and parameters are AWS's.
func Builtin(name string) (kind, content string, ok bool) {
	text, err := builtin.ReadFile("builtin/" + name + ".yaml")
	if bytes.Contains(text, []byte("\nsessionType:")) {
		return TypeSession, string(text), true
	}
	if bytes.Contains(text, []byte("\nassumeRole:")) {
		return TypeAutomation, string(text), true
	}
	return TypeCommand, string(text), err == nil
}

// Builtins returns the names of the documents that every account has.
func Builtins() (names []string) {
	files, _ := builtin.ReadDir("builtin") // it is embedded
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), ".yaml"))
	}
	return names
}
