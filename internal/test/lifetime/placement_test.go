package lifetime

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/simqemu"
	"github.com/micacloud/mica/internal/test/testkit"
)

// FillSecondDisk implements FullSecondDisks.
func (c *cloud) FillSecondDisk(name string) (free func()) {
	c.leaveFree(c.SecondDisk(name), 0)
	return func() { c.must(syscall.Mount("", c.SecondDisk(name), "", syscall.MS_REMOUNT, diskSize)) }
}

// leaveFree shrinks a disk to what it has, and some bytes more.
func (c *cloud) leaveFree(dir string, bytes int64) {
	for {
		var fs syscall.Statfs_t
		c.must(syscall.Statfs(dir, &fs))
		size := max(int64(fs.Blocks-fs.Bfree), 1)*fs.Bsize + bytes
		if syscall.Mount("", dir, "", syscall.MS_REMOUNT, fmt.Sprint("size=", size)) == nil { // it fails if the agent has just written
			return
		}
	}
}

// scene is a cloud with two hosts and the running instance a, whose data volume has large blocks that the model does not know.
type scene struct {
	*Owner
	c     *cloud
	a     *instance
	large []string
}

const largeBlocks = 16

func inScene(t *testing.T, setUp string, play func(*scene)) {
	testkit.NeedRoot(t)
	t.Parallel()
	out := simulate(t, 1, 2, func(o *Owner) (err error) {
		defer o.catch(&err)
		s := &scene{Owner: o, c: o.w.(*cloud)}
		s.play(setUp + "\nlaunch a data\nwrite a")
		s.a = o.instances["a"]

		for n := range largeBlocks {
			var text strings.Builder
			for text.Len() < repository.BlockSize {
				text.WriteString(rand.Text())
			}
			s.large = append(s.large, text.String()[:repository.BlockSize])
			o.must(s.c.Write(s.a.id, s.data(), Slots+n, s.large[n]))
		}

		play(s)
		return o.Audit()
	})
	if out.err != nil {
		out.report(t, 2)
	}
}

func (s *scene) data() string { return s.a.disks[dataDevices[0]].volume }

func (s *scene) peer() string {
	if s.hostOf(s.a) == "h1" {
		return "h2"
	}
	return "h1"
}

// play plays steps that must all apply.
func (s *scene) play(text string) {
	script, err := Parse(text)
	s.must(err)
	for _, step := range script {
		before := len(s.Played)
		if err := s.Do(step); err != nil {
			panic(err)
		}
		if len(s.Played) == before {
			s.fail(Usable, "`%s` was skipped", step)
		}
	}
}

func (s *scene) tag() {
	s.must(s.ec2("CreateTags", "ResourceId.1", s.a.id, "Tag.1.Key", model.TagReplicate, "Tag.1.Value", "1m"))
	s.a.replicated = true
}

// survivesItsHost fails the instance over, and compares the large blocks.
func (s *scene) survivesItsHost() {
	s.play("fail-over @a")
	m, err := s.c.guestOn(s.a.id)
	s.must(err)
	sectors, _, err := m.Read(s.ctx, s.a.id, boot.Serial(s.data()))
	s.must(err)

	for n, want := range s.large {
		var got strings.Builder
		for at := int64(0); at < repository.BlockSize; at += simqemu.SectorSize {
			got.WriteString(sectors[slotAt(Slots+n)+at])
		}
		if got.String() != want {
			s.fail(KeepsData, "the large block %d differs", n)
		}
	}
}

// TestAnInterruptedFirstReplicaContinues gives each attempt a third of the time that the whole copy needs.
func TestAnInterruptedFirstReplicaContinues(t *testing.T) {
	const (
		bandwidthKiB = 128
		wholeCopy    = largeBlocks * repository.BlockSize / (bandwidthKiB << 10) * time.Second
		attempts     = 8
	)
	outage := func(s *scene, f Fault, machine string, d time.Duration) {
		defer s.w.Begin(f, machine)()
		time.Sleep(d)
	}

	for name, interrupt := range map[string]func(*scene){
		"snapshot": func(s *scene) { s.must(s.ec2("CreateSnapshot", "VolumeId", s.a.disks[rootDevice].volume)) },
		"stop and start": func(s *scene) {
			if s.a.state == running {
				s.stop([]string{"a"})()
			} else {
				s.start([]string{"a"})()
			}
		},
		"restart of its agent": func(s *scene) { outage(s, Kill, s.hostOf(s.a), shortOutage) },
		"restart of the peer":  func(s *scene) { outage(s, Power, s.peer(), shortOutage) },
		"partition":            func(s *scene) { outage(s, Cut, s.peer(), 2*longOutage) },
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, "", func(s *scene) {
				limit := func(kib int) {
					s.must(s.w.Admin(s.ctx, "PATCH "+adminapi.PathReplication, adminapi.ReplicationChange{BandwidthKiB: &kib}, nil))
				}
				limit(bandwidthKiB)
				s.tag()

				interruptions := 0
				for ; ; interruptions++ {
					s.awaitReplica(s.a, func(r replication.Status) bool { return r.Copying || !r.At.IsZero() })
					time.Sleep(wholeCopy / 3)
					if !s.replicaOf(s.a).At.IsZero() {
						break
					}
					if interruptions == attempts {
						s.fail(Settles, "the first replica does not get further: %+v", s.replicaOf(s.a))
					}
					interrupt(s)
					time.Sleep(2 * time.Second)
				}
				if interruptions < 2 {
					s.fail(Usable, "the copy has exceeded its bandwidth")
				}

				limit(0)
				if s.a.state != running {
					s.play("start a")
				}
				s.survivesItsHost()
			})
		})
	}
}

// blocksIn counts the blocks of the replicas in a pool's directory.
func (s *scene) blocksIn(dir string) int {
	found, err := filepath.Glob(filepath.Join(dir, "replicas", "*", "b", "*", "*"))
	s.must(err)
	return len(found)
}

func TestAReplicaThatDoesNotFitWritesNothing(t *testing.T) {
	inScene(t, "add-pool h1 all\nadd-pool h2 all", func(s *scene) {
		peer := s.c.hosts[s.peer()]
		pool := s.poolOf(peer.name).Path
		s.c.leaveFree(s.c.SecondDisk(peer.name), 4<<20)
		freeDefault := peer.fill()
		time.Sleep(reportTime)

		s.tag()
		s.awaitReplica(s.a, func(r replication.Status) bool {
			if n := s.blocksIn(pool) + s.blocksIn(peer.dir()); n > 0 {
				s.fail(Usable, "%d blocks were written", n)
			}
			return r.Late && strings.Contains(r.Problem, s.data()+" needs 9 MiB")
		})

		freeDefault()
		s.awaitReplica(s.a, func(r replication.Status) bool { return !r.At.IsZero() })
		if s.blocksIn(peer.dir()) < largeBlocks {
			s.fail(Usable, "the replica is not in the pool with room: %+v", s.replicaOf(s.a))
		}
		s.c.FillSecondDisk(peer.name)()
		time.Sleep(reportTime)
		s.survivesItsHost()
	})
}

func TestAReplicaStaysInItsPoolAndNoticesLostBlocks(t *testing.T) {
	inScene(t, "add-pool h1 all\nadd-pool h2 all", func(s *scene) {
		s.play("replicate a\nbackup\nreplicate-now a")
		pool := s.poolOf(s.peer()).Path
		if s.blocksIn(pool) < largeBlocks || s.blocksIn(s.c.hosts[s.peer()].dir()) > 0 {
			s.fail(Usable, "the replica is not in the pool for its type: %+v", s.replicaOf(s.a))
		}

		time.Sleep(2 * time.Minute) // the first replica has been read back
		s.awaitReplica(s.a, func(r replication.Status) bool { return !r.Copying })
		folders, err := filepath.Glob(filepath.Join(pool, "replicas", "*", "b"))
		s.must(err)
		for _, folder := range folders {
			s.must(os.RemoveAll(folder))
		}

		s.awaitReplica(s.a, func(replication.Status) bool { return s.blocksIn(pool) >= largeBlocks })
		s.play("replicate a")
		s.survivesItsHost()
	})
}

func TestAGuestThatArrivesRunsBeforeItIsReplicated(t *testing.T) {
	inScene(t, "", func(s *scene) {
		s.play("replicate a")
		destination := s.c.hosts[s.peer()].machine()
		destination.SlowResume(20 * time.Second)

		s.play("migrate a\nreplicate a")
		if n := destination.BackupsOfPausedGuests(); n > 0 {
			s.fail(Usable, "%d backup jobs began before the guest was resumed", n)
		}
	})
}
