package labtest

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// stepsWithRealGuests is the length of a seed. MICA_STEPS changes it.
const stepsWithRealGuests = 25

// firstSteps begin every seed. It is so short that most of its steps would otherwise meet an empty cloud.
var firstSteps = lifetime.Script{
	{Op: "launch", Args: []string{"a", "data"}},
	{Op: "write", Args: []string{"a"}},
	{Op: "replicate", Args: []string{"a"}},
}

// TestLifetime plays the lifetime test with real guests. MICA_SCRIPTS is a pattern that chooses among its scripts. With
// MICA_SEEDS, it plays that many seeds instead, and every third one has three servers.
//
//testrun:takes 7m
func TestLifetime(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	testkit.NeedProgram(t, "swtpm", "swtpm_setup")
	if count, err := strconv.ParseUint(os.Getenv("MICA_SEEDS"), 10, 64); err == nil {
		steps, _ := strconv.Atoi(os.Getenv("MICA_STEPS"))
		first := testkit.Seed(t)
		for seed := first; seed < first+count; seed++ {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				playInLab(t, seed%3 == 0, func(o *lifetime.Owner) error {
					for _, step := range firstSteps {
						if err := o.Do(step); err != nil {
							return err
						}
					}
					return o.PlaySeed(seed, cmp.Or(steps, stepsWithRealGuests))
				})
			})
		}
		return
	}

	files, err := filepath.Glob("../lifetime/testdata/" + cmp.Or(os.Getenv("MICA_SCRIPTS"), "server-lost-and-power-cut") + ".txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d scripts: %v", len(files), err)
	}
	for _, file := range files {
		script := readScript(t, file)
		if script.NeedsSimulation() { // only package lifetime can play it
			continue
		}

		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			playInLab(t, script.NeedsACluster(), func(o *lifetime.Owner) error { return o.PlayWhole(script) })
		})
	}
}

// TestLifetimeAcrossAnUpgrade begins with the last release that did not record where copies are.
func TestLifetimeAcrossAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	need(t)
	old, err := harness.Released(t.Context(), "9240f03")
	require.NoError(t, err)
	for _, name := range []string{"upgrade", "upgrade-with-backups"} {
		t.Run(name, func(t *testing.T) {
			link := filepath.Join(t.TempDir(), "mica")
			require.NoError(t, os.Symlink(old, link))
			w := &upgradableLab{labWorld: newLabWorld(t, func(s *lab.Spec) { s.Servers, s.Binary = 1, link })}
			w.play(w, func(o *lifetime.Owner) error { return o.PlayWhole(readScript(t, "testdata/"+name+".txt")) })
		})
	}
}

// TestLifetimeWithAWitness has hosts that are also servers, so a failed host can take the leader and the API address with it.
//
//testrun:takes 8m
func TestLifetimeWithAWitness(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	w := newLabWorld(t, func(s *lab.Spec) { s.Servers, s.Witness = 1, true })
	w.mica("cluster", "address", "set", w.Spec.Underlay().Addr().Next().Next().String())
	w.endpoint, w.tls = readProfile(t, w.mica("aws-config", "--export"))
	w.play(w, func(o *lifetime.Owner) error { return o.PlayWhole(readScript(t, "testdata/witness.txt")) })
}

func readScript(t *testing.T, file string) lifetime.Script {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	script, err := lifetime.Parse(string(text))
	require.NoError(t, err)
	return script
}

func oneServer(s *lab.Spec) { s.Servers = 1 }

func playInLab(t *testing.T, threeServers bool, play func(*lifetime.Owner) error) {
	if threeServers {
		w := newLabWorld(t, func(*lab.Spec) {})
		w.play(labCluster{w}, play)
	} else {
		w := newLabWorld(t, oneServer)
		w.play(w, play)
	}
}

// play gives the world, which is w or contains it, to an owner.
func (w *labWorld) play(world lifetime.World, play func(*lifetime.Owner) error) {
	t := w.t
	began := time.Now()
	o := lifetime.NewOwner(t.Context(), world, w.Spec.Hosts, func(format string, args ...any) {
		t.Logf("%v %s", time.Since(began).Round(time.Second), fmt.Sprintf(format, args...))
	})
	o.Patience = deadline
	if err := play(o); err != nil {
		t.Errorf("%v\nThe script:\n%s", err, o.Played)
	}
}
