package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

var (
	// waitingCall matches the calls that pause, poll or run another program. cli.Poll and cli.Watch cannot be called without a text.
	waitingCall = regexp.MustCompile(`^(backoff\..*(Poll|Follow|Sleep)|time\.(Sleep|After|Tick|NewTicker|NewTimer)|exec\.Command(Context)?)$`)
	// describingCall matches the calls that give the activity line a text, or that leave the terminal to other output.
	describingCall = regexp.MustCompile(`\b(SetActivity|BeginActivity|BeginWait|LendTerminal|PauseActivity)$`)
	// servesTerminalOwner matches the files of commands that own the terminal.
	servesTerminalOwner = regexp.MustCompile(`^cli/(instance/exec|install/|firstrun/)`)
)

// undescribedWaits has the functions that wait without a text for the activity line, with the reasons.
var undescribedWaits = map[string]string{
	"cli.ShowActivity":             "draws the line",
	"explain.eventsCommand":        "owns the terminal",
	"instance.awaitSSH":            "owns the terminal, and prints what it waits for",
	"instance.replaceProcess":      "owns the terminal",
	"instance.hasLink":             "returns at once",
	"instancesnapshot.patiently":   "its callers have a text",
	"machine.close":                "returns at once",
	"machine.createQcow2":          "returns at once",
	"machine.shell":                "its callers have a text",
	"machine.uploadWhileUnchanged": "checks the source while upload has a text",
	"profile.openBrowser":          "does not wait for the browser",
}

func TestEveryWaitSaysWhatItWaitsFor(t *testing.T) {
	found := map[string]bool{}
	visit := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || servesTerminalOwner.MatchString(path) {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}

		for _, declaration := range file.Decls {
			f, ok := declaration.(*ast.FuncDecl)
			if !ok || !calls(f, waitingCall) || calls(f, describingCall) {
				continue
			}

			name := file.Name.Name + "." + f.Name.Name
			found[name] = true
			if undescribedWaits[name] == "" {
				t.Errorf("%s in %s waits without saying for what; call cli.BeginActivity, or the client's BeginWait", name, path)
			}
		}
		return nil
	}
	require.NoError(t, filepath.WalkDir("cli", visit))
	require.NoError(t, filepath.WalkDir("../../controlplane/client", visit))

	for name := range undescribedWaits {
		if !found[name] {
			t.Errorf("%s no longer waits without a text; remove it from undescribedWaits", name)
		}
	}
}

func calls(f *ast.FuncDecl, callee *regexp.Regexp) bool {
	for node := range ast.Preorder(f) {
		if call, ok := node.(*ast.CallExpr); ok && callee.MatchString(types.ExprString(call.Fun)) {
			return true
		}
	}
	return false
}
