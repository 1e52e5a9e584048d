package importrun

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestNoValueBecomesAnOption(t *testing.T) {
	in := Request{
		Source:   Source{Address: "qemu+ssh://root@[::1]:2222/system"},
		Machines: []string{"my web"},
		Name:     "--ssh-option=x",
		Networks: map[string]string{"VM Network": "home"},
	}
	args, err := in.arguments()
	require.NoError(t, err)
	if want := []string{"--name=--ssh-option=x", "--network=VM Network=home", "--", in.Address, "my web"}; !slices.Equal(args, want) {
		t.Errorf("got %q, want %q", args, want)
	}

	local := Source{Address: localLibvirt}
	refused := []Request{
		{Source: local, Machines: []string{"--all"}},
		{Source: local, Name: "a\nb"},
		{Source: local, Networks: map[string]string{"a": "b,c=d"}},
		{Source: local, SkipDisks: []string{"a,b"}},
		{Source: Source{Address: localLibvirt, Password: "secret"}},
		{Source: Source{Address: "esx://root@localhost"}},
		{Source: Source{Address: "esx://root@localhost", Password: "two\nlines"}},
	}
	for _, address := range []string{
		"esx://localhost", "esx://root:secret@localhost", "esx://root@localhost?transport=http", "esx://root@localhost?no_verify=1&authfile=other",
		"vpx://root@localhost/Datacenter", "ssh://root@localhost/web.vmx",
	} {
		refused = append(refused, Request{Source: Source{Address: address, Password: "secret"}})
	}
	for _, address := range []string{
		"", "--all", "relative.ova", "/a://b", "vpx://localhost", "proxmox://", "proxmox://-oBatchMode", "proxmox://-l@localhost",
		"proxmox://root:secret@localhost", "proxmox://localhost?keyfile=other", "qemu+ssh://localhost/embed", "qemu:///system?socket=other",
	} {
		refused = append(refused, Request{Source: Source{Address: address}})
	}
	for _, in := range refused {
		if args, err := in.arguments(); err == nil {
			t.Errorf("%+v is accepted as %q", in, args)
		}
	}
}

// standIn behaves like mica: a first import starts a job and never ends, and a second one continues it.
const standIn = `cd "$0"
if [ "$1" = job ]; then echo "$*" > canceled; exit; fi
case $2 in --password-file=*) cat "${2#*=}" > password; echo "$*" > arguments; esac
if [ -e started ]; then echo "Continuing job-0a at 50%" >&2; exit; fi
touch started; yes | head -c 100000; echo "Started job-0a" >&2; exec sleep 1000`

func newService(ctx context.Context, dir string) *Service {
	return New(ctx, Config{
		Dir:    dir,
		RunDir: dir,
		Log:    slog.New(slog.DiscardHandler),
		Command: func(args []string) *exec.Cmd {
			return exec.Command("sh", append([]string{"-c", standIn, dir}, args...)...)
		},
		JobState: func(string) model.JobState { return model.JobRunning },
	})
}

var web = Request{Source: Source{Address: localLibvirt}, Machines: []string{"web"}}

func startWeb(t *testing.T, s *Service) string {
	ids, err := s.Start(web)
	require.NoError(t, err)
	testkit.Wait(t, time.Minute, "the job's ID", func() bool { return s.Runs()[0].Job == "job-0a" })
	return ids[0]
}

func TestARunSurvivesARestart(t *testing.T) {
	dir := t.TempDir()
	ctx, stop := context.WithCancel(t.Context())
	first := newService(ctx, dir)
	id := startWeb(t, first)
	if _, err := first.Start(web); err == nil {
		t.Error("the same machine is imported twice at once")
	}
	if size := len(first.Runs()[0].Output); size > keptOutput {
		t.Errorf("%d bytes of output are kept", size)
	}

	// The second service reads the file as a crash would leave it.
	second := newService(t.Context(), dir)
	stop()
	<-first.runs[id].ended
	if got := second.Runs()[0]; got.State != Interrupted || got.Job != "job-0a" {
		t.Fatalf("after a restart, the run is %s with the job %q", got.State, got.Job)
	}

	require.NoError(t, second.Resume(id, ""))
	<-second.runs[id].ended
	if got := second.Runs()[0]; got.State != Succeeded || !strings.Contains(got.Output, "Continuing") {
		t.Errorf("the resumed run is %+v", got)
	}
}

func TestDeletingARunCancelsItsJob(t *testing.T) {
	dir := t.TempDir()
	s := newService(t.Context(), dir)

	require.NoError(t, s.Delete(t.Context(), startWeb(t, s)))

	canceled, _ := os.ReadFile(filepath.Join(dir, "canceled"))
	if !strings.HasSuffix(string(canceled), "-- job-0a\n") || len(newService(t.Context(), dir).Runs()) != 0 {
		t.Errorf("the command was %q, and the runs are %+v", canceled, s.Runs())
	}
}

func TestARemoteSourceNeedsAConfirmedKey(t *testing.T) {
	s := newService(t.Context(), t.TempDir())

	_, err := s.Start(Request{Source: Source{Address: "proxmox://localhost"}, Machines: []string{"100"}})

	if err == nil || !strings.Contains(err.Error(), "host key") {
		t.Errorf("got %v", err)
	}
}

func TestAMachineIsImportedOnlyOnce(t *testing.T) {
	if all, err := (Request{Machines: []string{"web", "db", "web"}}).split(); err == nil {
		t.Errorf("the runs are %+v", all)
	}
}

func TestOnlyTheCommandGetsThePassword(t *testing.T) {
	dir := t.TempDir()
	ctx, stop := context.WithCancel(t.Context())
	first := newService(ctx, dir)
	read := func(path string) string {
		text, _ := os.ReadFile(path)
		return string(text)
	}

	source := Source{Address: "vpx://admin%40vsphere.local@localhost/Data%20center/esxi1?no_verify=1", Password: "first secret"}
	ids, err := first.Start(Request{Source: source, Machines: []string{"web"}})
	require.NoError(t, err)
	testkit.Wait(t, time.Minute, "the job's ID", func() bool { return first.Runs()[0].Job != "" })
	if got := read(dir + "/password"); got != source.Password {
		t.Errorf("the command has read %q", got)
	}

	named, _ := filepath.Glob(dir + "/import-*")
	shown := fmt.Sprint(first.Runs(), read(first.file(ids[0])), read(dir+"/arguments"))
	if strings.Contains(shown, "secret") || len(named) > 0 {
		t.Errorf("the password is in %q, or in: %.2000s", named, shown)
	}

	stop()
	<-first.runs[ids[0]].ended
	second := newService(t.Context(), dir)
	if err := second.Resume(ids[0], ""); err == nil {
		t.Fatal("the run is resumed without a password")
	}
	require.NoError(t, second.Resume(ids[0], "second secret"))
	<-second.runs[ids[0]].ended
	if got := read(dir + "/password"); got != "second secret" {
		t.Errorf("the resumed command has read %q", got)
	}
}
