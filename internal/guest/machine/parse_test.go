package machine

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// summary fits a machine, and prints it with its error.
func summary(m *Machine, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}
	if err := m.Fit(); err != nil {
		return "error: " + err.Error()
	}
	return fmt.Sprintf("%s on %s %+v variables=%+v", m.Size().Name(), m.RootBus(), *m, m.Variables)
}

func wantMatch(t *testing.T, reason, got, pattern string) {
	t.Helper()
	if !regexp.MustCompile(pattern).MatchString(got) {
		t.Errorf("%s: want %s in\n%s", reason, pattern, got)
	}
}

func TestParseProxmox(t *testing.T) {
	for _, c := range []struct{ reason, config, want string }{
		{"defaults", "", `custom.1cpu-512mib on sata .Name:vm-7 .*Bus:lsi Path:vm-7-disk-0 Pool:tank Format:raw Bytes:8589934592`},
		{"sockets", "sockets: 2\ncores: 3\nmemory: current=6048\nballoon: 1024", `custom.6cpu-6048mib`},
		{"unplugged CPUs", "cores: 8\nvcpus: 2", `custom.2cpu`},
		{"snapshots", "#memory: 1\nmemory: 1024\nparent: a\n\n[a]\nmemory: 2048\nvmstate: x:y", `1cpu-1gib.*Snapshots stay`},
		{"virtio-scsi", "scsihw: virtio-scsi-single", `on virtio-scsi`},
		{"boot order", "boot: order=ide2;scsi3;net0  \nide2: none,media=cdrom\nscsi10: a:b\nscsi2: a:c\nscsi3: a:d", `Disks:..Name:scsi3.*scsi0.*scsi2.*scsi10.*CDs:\[\]`},
		{"old boot order", "boot: cdn\nbootdisk: virtio0\nvirtio0: local:7/a.qcow2", `on virtio .*Disks:..Name:virtio0 [^}]*qcow2 Bytes.*scsi0 moves from lsi`},
		{"linked clone", "scsi0: local:5/base-5-disk-0.raw/7/vm-7-disk-0.qcow2", `Format:qcow2`},
		{"physical disk", "scsi1: /dev/disk/by-id/usb-A-0:0,backup=no", `usb-A-0:0 Pool: .*--skip-disk scsi1`},
		{"cloud-init", "ide2: tank:vm-7-cloudinit", `CDs:..Name:ide2`},
		{"Windows 11", "ostype: win11\nbios: ovmf\nefidisk0: a:b.qcow2,pre-enrolled-keys=1\ntpmstate0: a:c", `Windows:true.*SecureBoot:true TPM:true.*UTC.*BitLocker.*efidisk0.*Format:qcow2`},
		{"UEFI without variables", "bios: ovmf", `UEFI:true.*variables=<nil>`},
		{"leftovers of UEFI", "efidisk0: a:b\ntpmstate0: a:c", `UEFI:false SecureBoot:false TPM:false.*variables=<nil>`},
		{"VLAN", "net0: e1000=BC:24:11:00:00:01,bridge=vmbr0,tag=20,firewall=1", `MAC:bc:24:11:00:00:01 Model:e1000 Bridge:vmbr0.20.*firewall`},
		{"reserved MAC", "net0: virtio=FE:24:11:00:00:01", `MAC: Model.*reserved prefix`},
		{"UUID", "smbios1: uuid=0A000000-0000-4000-8000-000000000001,serial=eA==,base64=1", `UUID:0a000000-.*serial number`},
		{"watchdog", "watchdog: model=i6300esb", `Watchdog:true`},
		{"macOS", `args: -device isa-applesmc,osk="x"`, `macOS`},
		{"boots from NVMe", "hostpci0: 0000:01:00.0,pcie=1\nboot: order=hostpci0", `hostpci0 .0000:01:00.0.*boots from a host device`},
		{"unknown setting", "hookscript: a:b", `hookscript is dropped`},
		{"no disk", "scsi0: none,media=cdrom", `error: .*no disk`},
		{"container", "rootfs: a:b", `error: .*container`},
		{"hibernated", "lock: suspended\nvmstate: a:b", `error: .*hibernated`},
		{"space before the colon", "memory : 4096", `error: line 2 is not a setting`},
		{"mistyped disk", "scsi1=tank:vm-7-disk-1", `error: line 2 is not a setting`},
		{"no-break space", "bios:\u00a0ovmf", `UEFI:true`},
		{"unknown firmware", "bios: uefi", `error: line 2: bios is "uefi"`},
		{"memory without a size", "memory: size=4096", `error: line 2: memory is`},
		{"a word for a boolean", "bios: ovmf\nefidisk0: a:b,pre-enrolled-keys=yes", `SecureBoot:true`},
		{"no boolean", "net0: virtio,firewall=2", `error: line 2: firewall is "2"`},
		{"repeated disk", "scsi0: tank:other", `Path:other .*scsi0 is repeated`},
		{"comment after the name", "name: web # old", `error: line 2: a comment`},
		{"bad number", "cores: four", `error: cores is "four"`},
	} {
		text := "scsi0: tank:vm-7-disk-0,size=8G\n" + c.config
		wantMatch(t, c.reason, summary(ParseProxmox("7", []byte(text))), c.want)
		wantMatch(t, c.reason+" with CRLF", summary(ParseProxmox("7", []byte("\ufeff"+strings.ReplaceAll(text, "\n", "\r\n")))), c.want)
	}
}

func TestParseLibvirt(t *testing.T) {
	disk := func(name, bus, more string) string {
		return fmt.Sprintf(`<disk><source file="/a b/%s"/><target dev=%[1]q bus=%q/>%s</disk>`, name, bus, more)
	}
	for _, c := range []struct{ reason, settings, devices, want string }{
		{"defaults", ``, ``, `custom.1cpu-1gib on virtio .*Path:/a b/vdz Pool: Format:raw`},
		{"units", `<memory unit="GB">2</memory><vcpu current="2">8</vcpu>`, ``, `custom.2cpu-1908mib`},
		{"arm64", `<os><type arch="aarch64"/></os>`, ``, `customg.*UEFI:true`},
		{"variables", `<os firmware="efi"><nvram format="qcow2">/v</nvram></os>`, ``, `UEFI:true.*Path:/v Pool: Format:qcow2`},
		{"Windows without metadata", `<features><hyperv><relaxed/></hyperv></features>`, ``, `Windows:true`},
		{"Linux with enlightenments", `<metadata><l:libosinfo><l:os id="debian"/></l:libosinfo></metadata><features><hyperv><relaxed/></hyperv></features>`, ``, `Windows:false`},
		{"the bus counts, not the name", ``, disk("hdc", "virtio", ""), `Disks:..Name:hdc Bus:virtio`},
		{"order by name", ``, disk("vdaa", "virtio", "") + disk("vdb", "virtio", ""), `Name:vdb.*Name:vdz.*Name:vdaa`},
		{"boot order", ``, disk("sda", "sata", "") + disk("sdb", "sata", `<boot order="3"/>`) + disk("sdc", "sata", `<boot order="2"/>`), `on sata .*Name:sdc.*Name:sda.*Name:sdb.*only the first`},
		{"CD first", ``, `<disk device="cdrom"><source file="/i"/><target dev="hda"/><boot order="1"/></disk>`, `Disks:..Name:vdz.*CDs:..Name:hda`},
		{"virtio-scsi", ``, disk("sda", "scsi", "") + `<controller type="scsi" index="0" model="virtio-scsi"/>`, `on virtio-scsi`},
		{"LSI", ``, disk("sda", "scsi", ""), `on sata`},
		{"pool", ``, `<disk><source pool="p" volume="v"/></disk>`, `Path:v Pool:p`},
		{"VLAN", ``, `<interface><source bridge="br0"/><vlan><tag id="5"/></vlan></interface>`, `Bridge:br0.5`},
		{"implicit watchdog", ``, `<watchdog model="itco" action="reset"/>`, `Watchdog:false`},
		{"watchdog", ``, `<watchdog model="i6300esb"/>`, `Watchdog:true`},
		{"devices", ``, `<shmem/><hostdev type="pci"><source><address bus="0x01" slot="0x00"/></source><boot order="1"/></hostdev>`, `<shmem>.*pci 01:00.*boots from`},
		{"macOS", `<q:commandline><q:arg value="isa-applesmc"/></q:commandline>`, ``, `macOS`},
		{"Ceph", ``, `<disk type="network"><source protocol="rbd"/><target dev="vdb"/></disk>`, `error: .*rbd.*--skip-disk vdb`},
		{"encrypted", ``, disk("vda", "virtio", "<encryption/>"), `error: .*encrypted`},
		{"4Kn", ``, disk("vda", "virtio", `<blockio logical_block_size="4096"/>`), `error: .*4096`},
		{"direct kernel", `<os><kernel>/k</kernel></os>`, ``, `error: .*boot loader`},
		{"container", `<os><type>exe</type></os>`, ``, `error: .*container`},
		{"architecture", `<os><type arch="s390x"/></os>`, ``, `error: .*s390x`},
		{"truncated", `<os>`, ``, `error: .*not valid XML`},
	} {
		text := "\ufeff<!-- a -->\r\n<domain>" + c.settings + "<memory>1048576</memory><devices>" + c.devices + disk("vdz", "virtio", "") + "</devices></domain>"
		wantMatch(t, c.reason, summary(ParseLibvirt([]byte(text))), c.want)
	}

	office := "<domain><name>B\xfcro</name><memory>1048576</memory><devices>" + disk("vda", "virtio", "") + "</devices></domain>\n"
	wantMatch(t, "ISO-8859-1", summary(ParseLibvirt([]byte(`<?xml version="1.0" encoding="ISO-8859-1"?>`+office))), `Name:Büro`)
	wantMatch(t, "no declaration", summary(ParseLibvirt([]byte(office))), `error: .*UTF-8`)
	wantMatch(t, "two machines", summary(ParseLibvirt([]byte(office+office))), `error: .*line 2: a second XML document`)
	wantMatch(t, "a network", summary(ParseLibvirt([]byte("<network/>"))), `error: .*<network>`)
}
