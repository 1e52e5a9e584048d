// Package objectstest gives tests a real object engine, which is the test program itself in a child process.
package objectstest

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/engine"
	"github.com/micacloud/mica/internal/test/require"
)

const engineArg = "object-engine"

// Main must be the first call in TestMain. It does not return in the engine's process.
func Main() {
	if len(os.Args) != 2 || os.Args[1] != engineArg {
		return
	}
	if err := engine.Main(os.Stdin, os.Stdout); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	os.Exit(0)
}

// New returns a server's connection to its stores, for kit.Env.Objects. The zero Location means a new directory.
func New(t testing.TB, at objects.Location, others ...objects.Location) *objects.Router {
	t.Helper()
	r := new(objects.Router)
	r.Local, r.Location = newEngine(t, at)
	for _, at := range others {
		p, _ := newEngine(t, at)
		r.Others = append(r.Others, p)
	}
	return r
}

func newEngine(t testing.TB, at objects.Location) (*objects.Process, objects.Location) {
	if at == (objects.Location{}) {
		at.Dir = t.TempDir()
	}
	run, err := os.MkdirTemp("", "s3") // the path of a socket must be short
	require.NoError(t, err)
	p := objects.NewProcess(at, filepath.Join(run, "s3.sock"), []string{engineArg}, slog.New(slog.NewTextHandler(t.Output(), nil)))
	t.Cleanup(func() {
		p.Close()
		os.RemoveAll(run)
	})
	return p, at
}
