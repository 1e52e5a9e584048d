package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/guest/machine"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const sourceMAC = "52:54:00:aa:bb:01"

// plainMachine is a UEFI machine with two disks in this host's libvirtd. Its root disk has two backing files and an internal
// snapshot, and its data disk ends within a block.
type plainMachine struct {
	t               *testing.T
	name, uuid, dir string
}

// The boot disk is listed second. The guest's network leads nowhere.
const plainDefinition = `<domain type='$TYPE'>
  <name>$NAME</name><uuid>$UUID</uuid><memory unit='MiB'>768</memory><vcpu>1</vcpu>
  <os>
    <type arch='x86_64' machine='q35'>hvm</type>
    <loader readonly='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.fd</loader><nvram>$DIR/vars.fd</nvram>
  </os>
  <features><acpi/></features>
  <devices>
    <disk type='file'><driver type='raw'/><source file="$DIR/it's a, b ü.raw"/><target dev='vdb'/></disk>
    <disk type='file'><driver type='qcow2'/><source file='$DIR/root.qcow2'/><target dev='vda'/><boot order='1'/></disk>
    <interface type='ethernet'><mac address='` + sourceMAC + `'/><model type='virtio'/></interface>
    <serial type='pty'/>$MORE
  </devices>
</domain>`

func newPlainMachine(t *testing.T, base string) *plainMachine {
	p := &plainMachine{t: t, uuid: uuid.NewString()}
	p.name = "plain " + p.uuid[:8]
	p.dir = testkit.DomainDir(t, "mica-plain", p.name)
	t.Cleanup(p.remove)
	p.sh(`cp "$1" base.qcow2; cp /usr/share/OVMF/OVMF_VARS_4M.fd vars.fd
		qemu-img create -f qcow2 -b base.qcow2 -F qcow2 middle.qcow2
		qemu-img create -f qcow2 -b middle.qcow2 -F qcow2 root.qcow2; qemu-img snapshot -c old root.qcow2
		head -c 3M /dev/urandom > data; truncate -s 300M data; head -c 700K /dev/urandom >> data
		mv data "it's a, b ü.raw"; ln -s it*.raw data`, base)
	p.define("")
	return p
}

// sh runs a script in the machine's directory. $0 is the machine's name.
func (p *plainMachine) sh(script string, args ...string) string {
	p.t.Helper()
	c := exec.Command("sh", append([]string{"-ec", script, p.name}, args...)...)
	c.Dir = p.dir
	out, err := c.CombinedOutput()
	if err != nil {
		p.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out))
}

func (p *plainMachine) domainType() string {
	return strings.Replace(guestimg.Accel(p.t), "tcg", "qemu", 1)
}

func (p *plainMachine) define(moreDevices string) {
	values := map[string]string{"TYPE": p.domainType(), "NAME": p.name, "UUID": p.uuid, "DIR": p.dir, "MORE": moreDevices}
	p.sh(`printf %s "$1" > plain.xml; virsh define plain.xml`, os.Expand(plainDefinition, func(name string) string { return values[name] }))
}

func (p *plainMachine) remove() {
	p.sh(`virsh destroy "$0" || :; virsh undefine --keep-nvram "$0" || :`)
}

// boot runs a definition until its console matches a pattern. It changes only the acceleration, the console and the network.
func (p *plainMachine) boot(file, pattern string) string {
	p.t.Helper()
	text, log := p.sh(`rm -f console.log; cat "$1"`, file), filepath.Join(p.dir, "console.log")
	for _, change := range [][2]string{
		{`<domain type=.\w+.`, `<domain type="` + p.domainType() + `"`},
		{`(?s)<(serial|console) type=.pty.(/>|>.*?</(serial|console)>)|<source network=[^>]*>(</source>)?`, ""},
		{`<interface type=.network.`, `<interface type="ethernet"`},
		{`</devices>`, `<serial type="file"><source path="` + log + `"/></serial></devices>`},
	} {
		text = regexp.MustCompile(change[0]).ReplaceAllString(text, change[1])
	}
	p.sh(`printf %s "$1" > boot.xml; virsh create boot.xml`, text)

	found := ""
	defer func() {
		p.sh(`virsh destroy $1`, p.uuid)
		if found == "" {
			p.t.Log(harness.Tail(log, 4000))
		}
	}()
	testkit.Wait(p.t, 15*time.Minute, "the console in plain libvirt to show "+pattern, func() bool {
		found = regexp.MustCompile(pattern).FindString(harness.Tail(log, 1<<20))
		return found != ""
	})
	return found
}

// serveSSH runs sshd on the loopback address, with the machine's directory first in its PATH. It returns its address, and the
// flags with which mica import logs in.
func (p *plainMachine) serveSSH() (address string, flags []string) {
	testkit.NeedProgram(p.t, "/usr/sbin/sshd")
	address = testkit.FreeAddress(p.t)
	p.sh(`mkdir -p /run/sshd; for key in host user; do ssh-keygen -q -t ed25519 -N '' -f $key; done
		printf '%s\n' "ListenAddress $1" "HostKey $PWD/host" "AuthorizedKeysFile $PWD/user.pub" "SetEnv PATH=$PWD:/usr/bin" \
			'StrictModes no' 'PidFile none' 'AuthenticationMethods publickey' > sshd.conf
		echo "* $(cat host.pub)" > known_hosts`, address)
	log := filepath.Join(p.dir, "sshd.log")
	sshd, err := harness.Start(exec.Command("/usr/sbin/sshd", "-De", "-f", filepath.Join(p.dir, "sshd.conf")), log)
	require.NoError(p.t, err)
	p.t.Cleanup(func() { _ = sshd.End(syscall.SIGTERM, patience) })
	testkit.Wait(p.t, patience, "sshd to listen", func() bool { return strings.Contains(harness.Tail(log, 1000), "listening") })
	return address, []string{"--ssh-option", "IdentityFile=" + p.dir + "/user", "--ssh-option", "UserKnownHostsFile=" + p.dir + "/known_hosts"}
}

// export exports an instance into the machine's directory, and returns its definition's file.
func (p *plainMachine) export(m *Mica, instance string, flags ...string) string {
	p.t.Helper()
	p.sh("rm -rf out")
	m.CLI(append([]string{"export", instance, filepath.Join(p.dir, "out")}, flags...)...)
	return p.sh(`chmod 711 out; ls "$PWD"/out/*.xml`)
}

// wantDisks compares an instance's volumes with disks in the machine's directory.
func (p *plainMachine) wantDisks(m *Mica, instance string, disks ...string) {
	p.t.Helper()
	exported, err := machine.ParseLibvirt([]byte(p.sh(`cat "$1"`, p.export(m, instance, "--accel", "tcg"))))
	require.NoError(p.t, err)
	if len(exported.Disks) != len(disks) {
		p.t.Fatalf("%s has the disks %v, want %v", instance, exported.Disks, disks)
	}
	for n, disk := range disks {
		p.sh(`qemu-img compare "$1" "$2"`, disk, exported.Disks[n].Path)
	}
}

// imports runs mica import, and requires a result and a pattern in its output.
func (m *Mica) imports(succeeds bool, pattern string, args ...string) {
	m.t.Helper()
	out, err := m.command(m.t.Context(), "import", args...).CombinedOutput()
	if (err == nil) != succeeds || !regexp.MustCompile("(?s)"+pattern).Match(out) {
		m.t.Fatalf("mica import %q: %v, want success %t and %q in:\n%s", args, err, succeeds, pattern, out)
	}
}

// killImport runs mica import until a failpoint kills it.
func (m *Mica) killImport(point string, args ...string) {
	m.t.Helper()
	c := m.command(m.t.Context(), "import", args...)
	c.Env = append(c.Env, "MICA_FAILPOINT="+point+"@/dev/null")
	if out, err := c.CombinedOutput(); !strings.Contains(fmt.Sprint(err), "killed") {
		m.t.Fatalf("mica import was not killed at %s: %v\n%s", point, err, out)
	}
}

// importedInstance returns a stopped instance, after whose import no image or snapshot is left.
func (m *Mica) importedInstance(name string) *gen.Instance {
	m.t.Helper()
	found, err := m.API().Instances(m.t.Context(), client.Live(), client.Filter("tag:Name", name))
	if err != nil || len(found) != 1 || client.State(found[0]) != "stopped" {
		m.t.Fatalf("want one stopped instance %s: %v\n%s", name, err, m.CLI("ls"))
	}
	images := harness.Must(m.t, m.API(), &gen.DescribeImagesRequest{Owners: []string{"self"}}).Images
	snapshots := harness.Must(m.t, m.API(), &gen.DescribeSnapshotsRequest{OwnerIds: []string{"self"}}).Snapshots
	if len(images)+len(snapshots) > 0 {
		m.t.Fatalf("%d images and %d snapshots are left", len(images), len(snapshots))
	}
	return found[0]
}

// startImported starts an imported instance, and returns the match of a pattern on its console.
func (m *Mica) startImported(name, pattern string) string {
	m.t.Helper()
	id := *m.importedInstance(name).InstanceId
	m.CLI("start", id)
	found := m.WaitConsole(id, pattern, 15*time.Minute)[0]
	harness.Must(m.t, m.API(), &gen.StopInstancesRequest{InstanceIds: []string{id}, Force: new(true)})
	m.WaitState(id, "stopped")
	return found
}
