package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const vcenterPassword = "it's #1; secret"

// vmwarePrograms stands in for virsh, virt-v2v and their helpers, and opens no connection. The description and the refusal are
// those of virt-v2v 2.2. A conversion fails while the file "down" exists.
const vmwarePrograms = `#!/bin/sh
cd "${0%/*}" || exit
while [ $# -gt 0 ]; do
	case $1 in
	--version) exit ;;
	--connect|-ic) address=$2 ;;
	-ip) password=$(cat "$2") ;;
	-os) output=$2 ;;
	esac
	shift
done

[ -z "$LIBVIRT_AUTH_FILE" ] || password=$(sed -n 's/^password=//p' "$LIBVIRT_AUTH_FILE")
if [ "$password" != "$(cat password)" ] || [ "$address" != 'vpx://admin%40vsphere.local@localhost/Hall%201/esxi1?no_verify=1' ]; then
	echo "HTTP response code 500 for call to 'Login'. Fault: ServerFaultCode - Login failure" >&2
	exit 1
fi

if [ "${0##*/}" = virsh ]; then
	printf 'my web\n\n'
elif [ -z "$output" ]; then
	printf '    source name: my web\n         memory: 805306368 (bytes)\n       nr vCPUs: 1\n       firmware: bios\n'
	printf 'disks:\n\t0 [scsi]\nNICs:\n\tNetwork "VM Network" mac: 00:0c:29:00:00:01 [vmxnet3]\n'
elif [ -e down ]; then
	echo "virt-v2v: error: the connection has ended" >&2
	exit 1
else
	cp disk "$output/machine-sda"
	echo "<domain type='kvm'><name>machine</name><memory unit='MiB'>768</memory><vcpu>1</vcpu><os><type arch='x86_64'>hvm</type></os><devices>
		<disk type='file'><driver type='qcow2'/><source file='$output/machine-sda'/><target dev='vda' bus='virtio'/></disk>
		</devices></domain>" > "$output/machine.xml"
fi
`

// TestConsoleImportsFromVMware follows the password from the form to the programs. TestImportThroughVirtV2V has a real conversion.
//
//testrun:covers controlplane/importrun cmd/mica/cli/machine
func TestConsoleImportsFromVMware(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	testkit.NeedProgram(t, "qemu-nbd")
	p := &plainMachine{t: t, dir: t.TempDir()}
	p.sh(`printf %s "$1" > virsh; chmod +x virsh; for name in virt-v2v nbdkit nbdcopy; do ln virsh $name; done
		printf %s "$2" > password; cp "$3" disk; touch down`, vmwarePrograms, vcenterPassword, guestimg.Tiny(t))
	t.Setenv("PATH", p.dir+":"+os.Getenv("PATH"))
	m := Start(t, Options{Sim: true})
	o := linkOwner(t, m)

	o.open("Import machines")
	o.Click("Choose a source…")
	o.Set("Source", "vCenter")
	o.Set("Do not verify", "on")
	o.RefusedAndKept("Login failure", "Host", "localhost", "User", "admin@vsphere.local", "Path of the ESXi host", "Hall 1/esxi1", "Password", "wrong")
	o.Inspect("dialog vcenter")
	o.Submit("Password", vcenterPassword)
	o.ClickInRow("my web", "Import…")
	o.Sees("00:0c:29:00:00:01")
	o.Submit()
	o.Sees("--password-file password.txt")
	o.Sees("the connection has ended")
	o.Inspect("page import from vmware with a failure")

	require.NoError(t, os.Remove(filepath.Join(p.dir, "down")))
	o.Click("Resume…")
	o.Submit("Password", vcenterPassword)
	o.Sees("Open the instance")
	m.importedInstance("my web")

	runs, err := m.Admin("/v1/imports")
	require.NoError(t, err)
	files := p.sh(`grep -rlF -D skip -- "$1" "$2" || :`, vcenterPassword, m.Dir)
	if files != "" || strings.Contains(string(runs), vcenterPassword) {
		t.Errorf("the password is in the files %q, or in %s", files, runs)
	}
}

func TestConsoleGivesTheCommandOfAnImport(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := linkOwner(t, Start(t, Options{Sim: true}))
	o.open("Import machines")

	o.Click("Choose a source…")
	o.Submit("Source", "ESXi over SSH", "Host", "esxi1", "Path of the .vmx", "/vmfs/volumes/ssd/my web/web.vmx")
	o.Sees("mica import ssh://root@esxi1/vmfs/volumes/ssd/my%20web/web.vmx")
	o.Sees("apt install qemu-utils virt-v2v")
	o.Inspect("dialog with the command of an import")
	o.Click("Done")

	o.Click("Choose a source…")
	o.Submit("Source", "File on my computer", "Path", "~/my web.ova", "Install virtio drivers", "on")
	o.Sees("mica import ~/'my web.ova' --v2v")
}
