package lifetime

import (
	"testing"
	"time"
)

func TestAMigrationToThePeerSendsOnlyTheChanges(t *testing.T) {
	inScene(t, "", func(s *scene) {
		source := s.c.hosts[s.hostOf(s.a)].machine()
		s.play("replicate a\nwrite a\nmigrate a\nwrite a")

		if n := source.DisksSentAsChanges(); n != 2 {
			s.fail(Usable, "%d of 2 disks were sent as changes", n)
		}
		s.play("stop a\nstart a")
	})
}

func TestAMigrationWithoutItsBitmapSendsWholeDisks(t *testing.T) {
	inScene(t, "", func(s *scene) {
		source := s.c.hosts[s.hostOf(s.a)].machine()
		s.play("replicate a daily\nwrite a\nstop a\nstart a\nwrite a\nmigrate a")

		if n := source.DisksSentAsChanges(); n != 0 {
			s.fail(Usable, "%d disks were sent as changes", n)
		}
	})
}

// The kept disks are incomplete, and must find the rest of their data under their new names.
func TestAHostFailsWhileMigratedVolumesLoad(t *testing.T) {
	inScene(t, "", func(s *scene) {
		s.c.hosts[s.peer()].machine().StallLoading(time.Hour)
		s.play("replicate a\nwrite a\nmigrate a\nwrite a")
		if s.loadingDisk(s.a) == nil {
			s.fail(Usable, "no volume is loading")
		}

		s.play("fail-over @a\nwrite a\nfail-back a\nwrite a")
	})
}

// The restored state knows neither the migration nor the replica from which the volumes load.
func TestTheServerIsLostWhileMigratedVolumesLoad(t *testing.T) {
	for name, before := range map[string]string{
		"first replica": "launch b\nbackup",
		"later replica": "launch b\nreplicate b\nbackup",
		"encrypted":     "launch b data encrypted\nbackup",
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, "", func(s *scene) {
				s.play(before)
				for _, h := range s.c.hosts {
					h.machine().StallLoading(5 * time.Minute)
				}

				s.play("write b\nreplicate b\nwrite b\nmigrate b\nwrite b\nlose-server\nwrite b\nstop b\nstart b")
				s.awaitLoaded(s.instances["b"])
				s.play("replicate b\nmigrate b")
			})
		})
	}
}
