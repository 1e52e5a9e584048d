package e2e

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func startForImport(t *testing.T, flags ...string) *Mica {
	testkit.NeedRoot(t)
	return Start(t, Options{Flags: append(flags, "--accel", guestimg.Accel(t))})
}

// The tiny guest counts its boots on its disk, which also shows that the import does not boot it.
func TestImportFromLibvirtOverSSH(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, p := startForImport(t), newPlainMachine(t, guestimg.Tiny(t))
	boots := func(n int) string { return fmt.Sprintf(`(?s)disk boots=%d .*mac %s`, n, sourceMAC) }
	p.boot("plain.xml", boots(1))
	address, flags := p.serveSSH()
	args := append(flags, "qemu+ssh://root@"+address+"/system", p.name)
	const state = `cksum *.qcow2 data vars.fd; stat -L -c %y *.qcow2 data vars.fd; virsh dumpxml "$0"`
	before := p.sh(state)

	m.imports(true, "custom.1cpu-768mib.*UEFI with its variables.*vda.*vdb.*Snapshots stay.*dry run", append(args, "--dry-run")...)
	t.Setenv("AWS_CA_BUNDLE", "")
	m.CLI("aws-config") // with a profile, the blocks go through the API
	m.imports(true, `100%, \d\d MiB of data.*is imported`, append(args, "--profile", "mica")...)
	m.imports(false, "already been imported", args...)
	m.imports(false, "--new-macs", p.dir+"/plain.xml", "--name", "twin")
	if after := p.sh(state); after != before {
		t.Errorf("the source has changed from\n%s\nto\n%s", before, after)
	}

	p.wantDisks(m, p.name, "root.qcow2", "data")
	p.remove()
	m.startImported(p.name, boots(2))
	p.boot(p.export(m, p.name), boots(3))
}

// With a fixed list of data sources, cloud-init runs even without its drive, and would replace the host keys.
const reportIdentity = `#cloud-config
write_files:
- path: /etc/cloud/cloud.cfg.d/99-fixed.cfg
  content: "datasource_list: [ NoCloud, None ]"
- path: /var/lib/cloud/scripts/per-boot/report
  permissions: "0755"
  content: |
    #!/bin/sh
    variable=/sys/firmware/efi/efivars/Kept-12345678-1234-1234-1234-123456789abc
    [ -e /root/token ] || { cat /proc/sys/kernel/random/uuid > /root/token; printf '\7\0\0\0kept' > $variable; }
    sync
    echo IDENTITY $(cat /sys/class/net/e*/address /sys/class/dmi/id/product_uuid) $(tail -c 4 $variable) \
      $(head -c 3M /dev/vdb | md5sum) $(cat /root/token /etc/ssh/ssh_host_ed25519_key.pub) END > /dev/ttyS0
`

func TestImportKeepsTheIdentityOfDebian(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, p := startForImport(t), newPlainMachine(t, guestimg.Debian(t))
	p.sh(`mkdir seed; printf %s "$1" > seed/user-data; echo 'instance-id: first' > seed/meta-data
		echo '{version: 1, config: [{type: physical, name: eth0, mac_address: "'$2'", subnets: [{type: static, address: 10.9.9.9/24}]}]}' > seed/network-config
		xorriso -as mkisofs -quiet -V cidata -J -r -o seed.iso seed`, reportIdentity, sourceMAC)
	p.define(`<controller type='scsi' model='virtio-scsi'/>
		<disk type='file' device='cdrom'><source file='` + p.dir + `/seed.iso'/><target dev='sda' bus='scsi'/></disk>`)
	const identity = `IDENTITY .* END`
	want := p.boot("plain.xml", identity)
	known := strings.Join([]string{sourceMAC, p.uuid, "kept", p.sh("echo $(head -c 3M data | md5sum)")}, " ")
	t.Log(want)
	if !strings.Contains(want, known) || !strings.Contains(want, "ssh-ed25519") {
		t.Fatalf("the source's identity lacks %q or a host key", known)
	}

	m.imports(true, "cloud-init drive sda becomes the last disk", "qemu:///system", p.name)
	p.remove()
	if got := m.startImported(p.name, identity); got != want {
		t.Errorf("after the import: %s", got)
	}
	if got := p.boot(p.export(m, p.name), identity); got != want {
		t.Errorf("after the export: %s", got)
	}
}

//testrun:covers controlplane/services/jobs
func TestImportContinues(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, p := startForImport(t), newPlainMachine(t, guestimg.Tiny(t))
	as := func(name string) []string { return []string{"qemu:///system", p.name, "--new-macs", "--name", name} }

	t.Log("the command and the server are killed")
	m.killImport("import.checkpoint", as("killed")...)
	m.Kill()
	m.Up()
	m.imports(false, "under the same name", p.dir+"/plain.xml", "--name", "killed")
	m.killImport("import.complete", as("killed")...)
	m.imports(true, "Continuing job-", as("killed")...)
	p.wantDisks(m, "killed", "root.qcow2", "data")

	t.Log("the machine is started, and then a backing file changes")
	m.killImport("import.checkpoint", as("changed")...)
	p.sh(`virsh start --paused "$0"`)
	m.imports(false, "shut it down first", as("changed")...)
	m.imports(false, "shut it down first", p.dir+"/plain.xml")
	p.sh(`virsh destroy "$0"; qemu-io -c 'write -P 7 20M 4k' middle.qcow2`)
	m.imports(true, "the copy starts again", as("changed")...)
	p.wantDisks(m, "changed", "root.qcow2", "data")

	t.Log("a write leaves a file's size and time as they were")
	m.killImport("import.checkpoint", as("touched")...)
	p.sh(`touch -r middle.qcow2 time; qemu-io -c 'write -P 8 20M 4k' middle.qcow2; touch -r time middle.qcow2`)
	m.imports(true, "Comparing.*the copy starts again", as("touched")...)
	p.wantDisks(m, "touched", "root.qcow2", "data")

	t.Log("a block device has no time of its last write")
	device := testkit.LoopDisk(t, 1)
	p.sh(`qemu-io -f raw -c 'write -P 1 1M 1M' -c 'write -P 2 900M 4k' $1; echo "virtio0: $1" > 100.conf`, device)
	for name, change := range map[string]string{"Continuing": "read 0 512", "again": "write -z 1M 512k"} {
		m.killImport("import.checkpoint", p.dir+"/100.conf", "--name", name)
		p.sh(`qemu-io -f raw -c "$2" $1`, device, change)
		m.imports(true, "Comparing virtio0.*"+name+".*Copying", p.dir+"/100.conf", "--name", name)
		p.wantDisks(m, name, device)
	}

	t.Log("a job that is canceled during the copy leaves no blocks")
	p.sh(`head -c 64M /dev/urandom > part; for n in $(seq 16); do cat part; done > large; echo "virtio0: $PWD/large" > 101.conf`)
	snapshots := func() []string { found, _ := filepath.Glob(m.Dir + "/data/snapshots/snap-*"); return found }
	kept := snapshots()
	canceled := testkit.Interact(t, m.command(t.Context(), "import", p.dir+"/101.conf"))
	canceled.Expect("Copying the disks")
	m.CLI("job", "cancel", *harness.Must(t, m.API(), &jobs.ListJobsRequest{}).Jobs[0].JobId)
	canceled.Expect("it was canceled")
	if list := m.CLI("job", "list"); !strings.Contains(list, "\tcanceled\t") {
		t.Errorf("the job's state is not canceled:\n%s", list)
	}
	testkit.Wait(t, patience, "the blocks to be removed", func() bool {
		return len(kept) > 0 && !slices.ContainsFunc(snapshots(), func(name string) bool { return !slices.Contains(kept, name) })
	})

	t.Log("two machines at once")
	other := testkit.Interact(t, m.command(t.Context(), "import", as("one")...))
	m.imports(true, "is imported", as("two")...)
	other.Expect("is imported")
	m.importedInstance("one")
}

func TestImportIntoAFullRepository(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	testkit.NeedRoot(t)
	p := newPlainMachine(t, guestimg.Tiny(t))
	p.sh("mkdir repository; mount -t tmpfs -o size=1032M tmpfs repository")
	t.Cleanup(func() { p.sh("umount -l repository") })
	m := startForImport(t, "--snapshots", p.dir+"/repository")

	m.imports(false, "space.*run the same command again", p.dir+"/plain.xml")
	p.sh("mount -o remount,size=4G repository")
	m.imports(true, "Continuing", p.dir+"/plain.xml")
	p.wantDisks(m, p.name, "root.qcow2", "data")
}

// proxmoxCommands stands in for qm, pct and pvesm. Machine 102 runs, and machine 103 starts after its status was first read.
const proxmoxCommands = `#!/bin/sh
cd "${0%/*}"
case "${0##*/} $*" in
"qm list") echo '      VMID NAME    STATUS     MEM(MB)    BOOTDISK(GB) PID'; printf '       %s stopped 512 1.00 0\n' '100 web' '102 busy' '103 late' ;;
"pct list") printf 'VMID       Status     Lock         Name\n101        running                 dns\n' ;;
"pct config 101") echo 'rootfs: local:subvol-101-disk-0,size=8G' ;;
"qm config 100") printf '%s\n' 'name: web' 'bios: ovmf' 'boot: order=scsi1;net0' 'efidisk0: local:100/vars.fd,efitype=4m' \
	'scsihw: virtio-scsi-single' 'scsi0: local:100/data' 'scsi1: local:100/root.qcow2' \
	'net0: virtio=BC:24:11:00:00:01,bridge=vmbr0' 'net1: virtio=BC:24:11:00:00:02,bridge=vmbr1' ;;
"qm config 10"[23]) echo 'virtio0: local:100/data' ;;
"qm status 100") echo 'status: stopped' ;;
"qm status 102") echo 'status: running' ;;
"qm status 103") mkdir started 2>/dev/null && echo 'status: stopped' || echo 'status: running' ;;
"pvesm path local:100/"*) echo "$PWD/${2##*/}" ;;
*) echo "unexpected: $0 $*" >&2; exit 2 ;;
esac`

func TestImportFromAProxmoxStandIn(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, p := startForImport(t), newPlainMachine(t, guestimg.Tiny(t))
	p.sh(`printf %s "$1" > qm; chmod +x qm; ln qm pct; ln qm pvesm`, proxmoxCommands)
	address, flags := p.serveSSH()
	args := append(flags, "proxmox://"+address)

	m.imports(false, "it is a container", append(args, "101")...)
	m.imports(true, "scsi1: 1 GiB on virtio-scsi", append(args, "web", "--dry-run")...)
	m.imports(false, "left out: 101.*web .* is imported.*2 of 3.*102: the machine is running.*103: the source changed", append(args, "--all")...)
	m.imports(false, "100 is left out", append(args, "--all")...)
	p.wantDisks(m, "web", "root.qcow2", "data")
	m.startImported("web", "mac bc:24:11:00:00:01")
}

func TestImportAnOVA(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, p := startForImport(t), newPlainMachine(t, guestimg.TinyGeneric(t))
	ova := windowsOVA(t, p.dir+"/base.qcow2")
	m.killImport("import.checkpoint", ova)
	m.imports(true, "Windows.*from lsilogicsas to sata.*Continuing", ova)

	// Another account, over plain HTTP.
	other := m.NewAccount("other")
	other.userOutput(t, "import", filepath.Dir(ova))
	other.importedInstance("server")

	p.wantDisks(m, "server", "base.qcow2", filepath.Dir(ova)+"/data.raw")
	m.startImported("server", "nic=e1000e")
}

const debianVMX = `config.version = "8"
virtualHW.version = "14"
displayName = "from vmware"
memSize = "768"
numvcpus = "1"
scsi0.present = "TRUE"
scsi0.virtualDev = "pvscsi"
scsi0:0.present = "TRUE"
scsi0:0.deviceType = "scsi-hardDisk"
scsi0:0.fileName = "debian.vmdk"
ethernet0.present = "TRUE"
ethernet0.virtualDev = "vmxnet3"
ethernet0.networkName = "VM Network"
ethernet0.addressType = "generated"
ethernet0.generatedAddress = "00:0c:29:00:00:01"
`

//testrun:takes 15m
func TestImportThroughVirtV2V(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	testkit.NeedProgram(t, "virt-v2v")
	for name, value := range guestimg.ApplianceEnv(t) {
		t.Setenv(name, value)
	}
	m, p := startForImport(t), newPlainMachine(t, guestimg.Debian(t))

	// The conversion needs no network, so it gets none.
	p.sh(`qemu-img convert -O vmdk base.qcow2 debian.vmdk; printf %s "$1" > debian.vmx
		printf '#!/bin/sh\nexec unshare --net %s "$@"' "$(command -v virt-v2v)" > virt-v2v; chmod +x virt-v2v`, debianVMX)
	t.Setenv("PATH", p.dir+":"+os.Getenv("PATH"))
	m.imports(true, "custom.1cpu-768mib.*00:0c:29:00:00:01, from VM Network.*is imported", p.dir+"/debian.vmx")
	if mac := *m.importedInstance("from vmware").NetworkInterfaces[0].MacAddress; mac != "00:0c:29:00:00:01" {
		t.Errorf("the MAC address is %s", mac)
	}
	m.startImported("from vmware", "login:")
}

// smallMachine writes a Proxmox configuration with one disk.
func smallMachine(t *testing.T, settings string) string {
	testkit.NeedProgram(t, "qemu-nbd")
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(dir+"/disk", bytes.Repeat([]byte("data"), 1024), 0o600))
	require.NoError(t, os.WriteFile(dir+"/100.conf", []byte("virtio0: "+dir+"/disk\n"+settings), 0o600))
	return dir + "/100.conf"
}

//testrun:covers controlplane/services/jobs
func TestImportChecksBeforeUploading(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m := Start(t, Options{Sim: true})
	file := smallMachine(t, "cores: 2\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0")
	m.imports(false, "qmrestore", "vzdump-qemu-100.vma.zst")
	m.imports(false, "container", "vzdump-lxc-101.tar.zst")
	m.imports(false, "InsufficientInstanceCapacity", file, "--type", "custom.192cpu-1536gib")
	m.imports(false, "floppy", file, "--volume-type", "floppy")
	subnet := *harness.Must(t, m.API(), new(gen.DescribeSubnetsRequest)).Subnets[0].SubnetId
	m.imports(false, `no --network names "vmbr0"`, file, "--network", "vmbr9="+subnet)
	m.imports(false, "has no LAN", file, "--network", "vmbr0=home")
	m.imports(true, "dry run", file, "--dry-run")

	refused := func(user *Mica, want string) {
		t.Helper()
		c := exec.Command(m.Bin, "import", file)
		c.Env = user.Env()
		if out, _ := c.CombinedOutput(); !regexp.MustCompile("PlanImport: .*" + want).Match(out) {
			t.Errorf("want %s in:\n%s", want, out)
		}
	}
	other := m.NewAccount("other")
	m.CLI("quota", "set", "other", "vcpus-standard=1")
	refused(other, "VcpuLimitExceeded")

	// The permissions that the manual lists are needed, and are enough.
	user, name := *m, new("mover")
	harness.Must(t, m.API(), &iam.CreateUserRequest{UserName: name})
	key := harness.Must(t, m.API(), &iam.CreateAccessKeyRequest{UserName: name}).AccessKey
	user.Keys.Access, user.Keys.Secret = *key.AccessKeyId, *key.SecretAccessKey
	allow := func(actions []string) {
		policy := `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Resource":"*","Action":["ec2:Describe*","` + strings.Join(actions, `","`) + `"]}}`
		harness.Must(t, m.API(), &iam.PutUserPolicyRequest{UserName: name, PolicyName: name, PolicyDocument: &policy})
	}
	needed := strings.Fields("ebs:StartSnapshot ebs:PutSnapshotBlock ebs:CompleteSnapshot ec2:RegisterImage ec2:RunInstances ec2:CreateTags")
	for n, action := range needed {
		allow(slices.Concat(needed[:n], needed[n+1:]))
		refused(&user, action)
	}
	if begun := harness.Must(t, m.API(), &jobs.ListJobsRequest{}).Jobs; len(begun) > 0 {
		t.Fatalf("%d jobs have begun", len(begun))
	}
	allow(needed)
	user.userOutput(t, "import", file)
	m.importedInstance("vm-100")

	id := harness.Must(t, m.API(), &jobs.ListJobsRequest{}).Jobs[0].JobId
	if err := client.Call(t.Context(), other.API(), &jobs.GetImportRequest{JobId: id}); harness.Code(err) != "ResourceNotFoundException" {
		t.Errorf("another account reads the import: %v", err)
	}
}

func TestConsoleShowsImports(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m, file := Start(t, Options{Sim: true}), smallMachine(t, "name: web")
	m.killImport("import.checkpoint", file)
	o := newOwner(t, m)
	o.open("Instances")
	o.Sees("Importing web. Copying the disks: 100%")

	m.CLI("job", "cancel", *harness.Must(t, m.API(), &jobs.ListJobsRequest{}).Jobs[0].JobId)
	o.Sees("The import of web was canceled")
	m.imports(true, "is imported", file)
	o.Click("Open web")
	o.Sees("web was imported.")
}

func TestImportOntoALAN(t *testing.T) {
	testkit.Long(t, testkit.GroupImport)
	m, _, _ := lanCloud(t)
	file := smallMachine(t, "net0: virtio=BC:24:11:00:00:00,bridge=vmbr0\nnet1: virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=5")
	args := []string{file, "--network", "vmbr0=home", "--network", "vmbr0.5=home"}
	m.imports(true, "from vmbr0.5 to home", append(args, "--dry-run")...)
	m.imports(true, "Created the subnet.*Created the subnet.*is imported", args...)
	m.CLI("start", "vm-100")

	all := harness.Must(t, m.API(), &gen.DescribeNetworkInterfacesRequest{}).NetworkInterfaces
	wrong := func(n *gen.NetworkInterface) bool {
		return n.OutpostArn == nil || !*n.Attachment.DeleteOnTermination || *n.MacAddress != fmt.Sprint("bc:24:11:00:00:0", *n.Attachment.DeviceIndex)
	}
	if len(all) != 2 || slices.ContainsFunc(all, wrong) {
		t.Error(m.MustAWS(nil, "ec2", "describe-network-interfaces"))
	}
}
