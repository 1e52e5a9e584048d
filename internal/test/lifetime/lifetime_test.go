package lifetime

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// outcome is the result of a run in a fresh simulated cloud.
type outcome struct {
	played Script
	err    error
	log    []byte
}

func simulate(t *testing.T, seed uint64, hosts int, play func(*Owner) error) (out outcome) {
	objects := objectstest.NewOutside(t)
	defer objects.Close()
	synctest.Test(t, func(t *testing.T) {
		c := newCloud(t, objects, newLogBook(), seed, hosts)
		o := NewOwner(t.Context(), c, hosts, c.log.note)
		if out.err = play(o); out.err != nil {
			c.logState()
		}
		c.close()
		out.played, out.log = o.Played, c.log.lines.Bytes()
	})
	return out
}

// report fails the test with a violation, and keeps the log of its run.
func (out outcome) report(t *testing.T, hosts int) {
	t.Helper()
	name := filepath.Join(os.TempDir(), "mica-lifetime-"+strings.ReplaceAll(t.Name(), "/", "-")+".log")
	t.Errorf("%v\nThe log is in %s. The script, for %d hosts:\n%s", errors.Join(out.err, os.WriteFile(name, out.log, 0o600)), name, hosts, out.played)
}

// TestScripts plays the scripts in testdata. Each is a fault that Mica once had.
func TestScripts(t *testing.T) {
	testkit.NeedRoot(t)
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d scripts: %v", len(files), err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		script, err := Parse(string(text))
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if script.NeedsACluster() { // only package labtest can play it
			continue
		}

		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			t.Parallel()
			hosts := 2
			if strings.Contains(string(text), "\n# hosts: 3\n") {
				hosts = 3
			}
			if out := simulate(t, 1, hosts, func(o *Owner) error { return o.PlayWhole(script) }); out.err != nil {
				out.report(t, hosts)
			}
		})
	}
}

const stepsOfASeed = 60

// TestSeeds plays random scripts. MICA_SEEDS says how many, and MICA_SEED is the first. Without it, the seeds are the same for
// every commit.
//
//testrun:takes 2m
func TestSeeds(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	testkit.NeedRoot(t)
	count, first := 4, uint64(1)
	if os.Getenv("MICA_SEED") != "" {
		first = testkit.Seed(t)
	}
	if n, err := strconv.Atoi(os.Getenv("MICA_SEEDS")); err == nil {
		count = n
	}
	for n := range uint64(count) {
		t.Run(fmt.Sprint(first+n), func(t *testing.T) {
			t.Parallel()
			playSeed(t, first+n)
		})
	}
}

func playSeed(t *testing.T, seed uint64) {
	hosts := 2 + int(seed%2)
	failed := simulate(t, seed, hosts, func(o *Owner) error { return o.PlaySeed(seed, stepsOfASeed) })
	first, ok := errors.AsType[*Violation](failed.err)
	if !ok {
		return
	}

	if os.Getenv("MICA_NO_SHRINK") == "" {
		Shrink(failed.played, func(shorter Script) bool {
			out := simulate(t, seed, hosts, func(o *Owner) error { return o.Play(shorter) })
			v, ok := errors.AsType[*Violation](out.err)
			if ok = ok && v.Rule == first.Rule; ok {
				failed = out
			}
			return ok
		})
	}
	failed.report(t, hosts)
}
