package labtest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lastReleaseWithoutPlacedReplicas kept all replicas in the peer's snapshot repository.
const lastReleaseWithoutPlacedReplicas = "a8b884d"

// TestCopiesContinueAcrossAnUpgrade uses the replicas and peer copies of an earlier release, and checks that none is copied again.
func TestCopiesContinueAcrossAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	need(t)
	old, err := harness.Released(t.Context(), lastReleaseWithoutPlacedReplicas)
	require.NoError(t, err)
	link := filepath.Join(t.TempDir(), "mica")
	require.NoError(t, os.Symlink(old, link))
	w := &upgradableLab{labWorld: newLabWorld(t, func(s *lab.Spec) { s.Servers, s.Binary = 1, link })}

	w.play(w, func(o *lifetime.Owner) error {
		play := func(text string) {
			script, err := lifetime.Parse(text)
			require.NoError(t, err)
			for _, step := range script {
				played := len(o.Played)
				require.NoError(t, o.Do(step))
				if len(o.Played) == played {
					t.Fatalf("`%s` was skipped", step)
				}
			}
		}

		play("launch a\n write a\n snapshot a s\n put-object\n copy-to-peers\n replicate a")
		before := w.storedBlocks()
		play("upgrade\n write a\n replicate a\n copy-to-peers")

		added := 0
		for block := range w.storedBlocks() {
			if !before[block] {
				added++
			}
		}
		wholeDisk := len(before) / 3 // the snapshot, its peer copy and the replica
		t.Logf("%d blocks were added to %d", added, len(before))
		if added == 0 || added > wholeDisk/2 {
			t.Errorf("one write has added %d blocks, and the whole disk has about %d", added, wholeDisk)
		}

		// The instance needs its replica now, and the audit needs the snapshot's peer copy.
		play("lose @a\n write a")
		return o.Audit()
	})
}

var blockOfASnapshot = regexp.MustCompile(`/snap-[^/]+/b/[^/]+/[^/]+$`)

// storedBlocks returns the paths of the blocks in all repositories of all hosts.
func (w *labWorld) storedBlocks() map[string]bool {
	blocks := map[string]bool{}
	for _, h := range w.hosts() {
		w.must(filepath.WalkDir(w.Path(h, w.data(h)), func(path string, _ fs.DirEntry, _ error) error { // a collection may delete folders
			if name := blockOfASnapshot.FindString(path); name != "" {
				blocks[h+name] = true
			}
			return nil
		}))
	}
	return blocks
}
