package gateway

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// disk is an ext4 file system in a file. It is mounted so that it writes nothing early on a program's behalf.
type disk struct {
	t          *testing.T
	image, dir string
}

func newDisk(t *testing.T, size string) disk {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "mkfs.ext4")
	d := disk{t, filepath.Join(t.TempDir(), "disk"), t.TempDir()}
	d.run("mkfs.ext4", "-q", "-b", "4096", "-i", "8192", d.image, size)
	d.mount()
	t.Cleanup(func() { d.run("umount", "-l", d.dir) })
	return d
}

func (d disk) run(args ...string) {
	d.t.Helper()
	if out, err := exec.Command(args[0], args[1:]...).CombinedOutput(); err != nil {
		d.t.Fatalf("%v: %v\n%s", args, err, out)
	}
}

func (d disk) mount() { d.run("mount", "-o", "loop,noauto_da_alloc,commit=600", d.image, d.dir) }

// cutPower stops the file system without writing its journal or its dirty pages.
func (d disk) cutPower() {
	const shutdown, noLogFlush = 0x8004587d, 2
	f, err := os.Open(d.dir)
	require.NoError(d.t, err)
	defer f.Close()
	require.NoError(d.t, unix.IoctlSetPointerInt(int(f.Fd()), shutdown, noLogFlush))
}

// restart mounts a copy of the disk. Another test's mount namespace may keep the old file system alive.
func (d disk) restart() {
	d.run("cp", "--sparse=always", d.image, d.image+".next")
	d.run("umount", "-l", d.dir)
	require.NoError(d.t, os.Rename(d.image+".next", d.image))
	d.mount()
}

// keyWriter changes one key, and knows the contents of its versions, the newest first. "" is a delete marker.
type keyWriter struct {
	key                     string
	acknowledged, attempted []string
	ids                     []string
}

// step makes one change, and reports whether it was acknowledged.
func (w *keyWriter) step(c client, r *rand.Rand) bool {
	path, content := "/data/"+w.key, strings.Repeat(fmt.Sprint(r.Int()), 1+r.IntN(5000))
	line, body, n := "PUT "+path, content, r.IntN(5)
	switch {
	case (n == 0 && len(w.ids) > 0) || len(w.ids) > 5:
		w.attempted = w.acknowledged[1:]
		if c.do("DELETE "+path+"?versionId="+w.ids[0], "").status/100 != 2 {
			return false
		}
		w.acknowledged, w.ids = w.attempted, w.ids[1:]
		return true
	case n == 1 && len(w.ids) > 0:
		line, body, content = "DELETE "+path, "", ""
	case n == 2:
		line, body = c.upload(path, content)
	}
	w.attempted = append([]string{content}, w.acknowledged...)
	resp := c.do(line, body)
	if resp.status/100 != 2 || resp.version() == "" {
		return false
	}
	w.acknowledged, w.ids = w.attempted, append([]string{resp.version()}, w.ids...)
	return true
}

// check requires the key's history to be the acknowledged one, or that with the whole interrupted change.
func (w *keyWriter) check(c client) {
	var contents, ids []string
	for history, err := range c.bucket().Histories(c.t.Context(), w.key) {
		require.NoError(c.t, err)
		for _, v := range history {
			content := ""
			if !v.DeleteMarker {
				content = c.ok("GET /data/"+w.key+"?versionId="+v.ID, "").body
			}
			contents, ids = append(contents, content), append(ids, v.ID)
		}
	}
	if !slices.Equal(contents, w.acknowledged) && !slices.Equal(contents, w.attempted) {
		c.t.Fatalf("%s has %.8q, but %.8q was acknowledged and %.8q attempted", w.key, contents, w.acknowledged, w.attempted)
	}
	w.acknowledged, w.attempted, w.ids = contents, contents, ids
}

//testrun:covers controlplane/objects
func TestPowerCutsDuringUploads(t *testing.T) {
	d, seed, rounds := newDisk(t, "128M"), testkit.Seed(t), 4
	if testkit.InGroup(testkit.GroupStorage) {
		rounds = 50
	}
	c := newCloudAt(t, objects.Location{Dir: filepath.Join(d.dir, "buckets")})
	c.setVersioning("Enabled")
	writers := []*keyWriter{{key: "a"}, {key: "d/b"}, {key: "d/e/c"}, {key: "d/e/d"}}
	for round := range rounds {
		var all sync.WaitGroup
		var steps atomic.Int32
		for i, w := range writers {
			all.Go(func() {
				for r := rand.New(rand.NewPCG(seed, uint64(round*10+i))); w.step(c, r); {
					steps.Add(1)
				}
			})
		}
		testkit.Wait(t, time.Minute, "some writes", func() bool { return steps.Load() > 20 })
		d.cutPower()
		all.Wait()
		c.store.Local.Kill()
		d.restart()
		for _, w := range writers {
			w.check(c)
		}
	}
}

// With one client, no other request's fsync can hide a missing one.
func TestPowerCutAfterEachKindOfWrite(t *testing.T) {
	d := newDisk(t, "32M")
	c := newCloudAt(t, objects.Location{Dir: filepath.Join(d.dir, "buckets")})
	cut := func() {
		d.cutPower()
		c.store.Local.Kill()
		d.restart()
	}
	cut()
	c.ok("PUT /data/a/b/c", "put")
	cut()
	c.ok("PUT /data/copy", "", "x-amz-copy-source: data/a/b/c")
	cut()
	c.ok("PUT /data/copy?tagging", tagging)
	cut()
	c.ok("DELETE /data/a/b/c", "")
	cut()
	c.ok("PUT /data/folder/", "")
	cut()
	complete, parts := c.upload("/data/parts", "part")
	cut()
	c.ok(complete, parts)
	cut()
	c.equal(c.ok("GET /data", "").all("Key"), "copy folder/ parts")
	c.equal(c.ok("GET /data/copy?tagging", "").all("Key"), "team")
	c.has("/data/copy", "put")
	c.has("/data/parts", "part")
}

func TestFullDisk(t *testing.T) {
	c := newCloudAt(t, objects.Location{Dir: newDisk(t, "32M").dir})
	large := strings.Repeat("x", 14<<20)
	c.ok("PUT /data/first", large)
	c.ok("PUT /data/second", "old")
	c.fails("InsufficientStorage", "PUT /data/second", large)
	c.has("/data/second", "old")
	c.ok("DELETE /data/first", "")
	c.ok("PUT /data/second", large)
}
