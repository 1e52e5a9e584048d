package lifetime

import "testing"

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
		s.c.hosts[s.peer()].machine().StallLoading()
		s.play("replicate a\nwrite a\nmigrate a\nwrite a")
		if s.loadingDisk(s.a) == nil {
			s.fail(Usable, "no volume is loading")
		}

		s.play("fail-over @a\nwrite a\nfail-back a\nwrite a")
	})
}
