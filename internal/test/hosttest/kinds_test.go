package hosttest

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// domainKind is a guest that must start under AppArmor. A start is slow under emulation, so each kind has several features.
// startKind adds what all guests have, and creates the files, taps and sockets that the kind names.
type domainKind struct {
	name string
	spec hypervisor.Spec
}

// The directories are those of the package, because AppArmor's rules depend on the paths.
const (
	volumesDir = "/var/lib/mica/volumes/"
	imagesDir  = "/var/lib/mica/images/"
)

// Placeholders for the values that only the host knows.
const (
	anySocket = "the block server's socket"
	anyCode   = "the host's firmware"
)

var anyUSB = hypervisor.USBAddress{Bus: 1, Device: 1, Connection: 1}

func volume(name string) hypervisor.Disk {
	return hypervisor.Disk{Path: volumesDir + name + ".qcow2", Format: "qcow2", Serial: name}
}

func tap(name string, queues int) []hypervisor.NIC {
	return []hypervisor.NIC{{Tap: "tap" + name, MAC: "02:11:22:33:44:55", Queues: queues}}
}

func uefi(name string, secure bool) *hypervisor.UEFI {
	return &hypervisor.UEFI{Code: anyCode, Variables: volumesDir + name + ".vars", SMM: secure, TPM: volumesDir + name + ".tpm"}
}

func domainKinds() []domainKind {
	overlay := volume("overlay")
	overlay.Backing = &hypervisor.Disk{Path: imagesDir + "base.qcow2", Format: "qcow2"}
	overlay.Shape = hypervisor.Shape{SizeGiB: 1, IOPS: 3000, ThroughputMiB: 125}

	encrypted := volume("encrypted")
	encrypted.Passphrase = "hosttest"

	loading := volume("loading")
	loading.Backing = &hypervisor.Disk{Socket: anySocket, Format: "raw", Serial: "loading"}

	plugged := volume("plugged")
	plugged.Hotplugged, plugged.Name = true, "vdf"

	cd := hypervisor.Disk{Path: imagesDir + "installer.iso", Format: "raw", Serial: hypervisor.CDSerials[0]}

	return []domainKind{
		{"usual", hypervisor.Spec{
			Accel: hypervisor.KVM, Machine: "pc-q35-7.2", VCPUs: 2, Threads: 2, IOThreads: 1, Burstable: true,
			Disks: []hypervisor.Disk{overlay}, MaxDisks: 3,
			NICs: tap("usual", 2), MaxNICs: 2,
			VNC: true, GuestAgent: true,
			Host: hypervisor.Host{Emulator: "/usr/bin/qemu-system-x86_64", CPU: "AuthenticAMD", Nested: true},
		}},
		{"dedicated", hypervisor.Spec{
			Accel: hypervisor.KVM, IOThreads: 1,
			Pinning: &hypervisor.Pinning{PageKiB: 2048},
			Disks:   []hypervisor.Disk{volume("dedicated")},
			NICs:    tap("dedicated", 1),
		}},
		{"windows", hypervisor.Spec{
			Accel: hypervisor.KVM, HyperV: true, VNC: true,
			Nesting:  hypervisor.NestingOff,
			CPUModel: hypervisor.CPUModel{Name: "kvm64", Features: []string{"popcnt"}},
			Disks:    []hypervisor.Disk{volume("windows"), plugged, cd},
			NICs:     tap("windows", 1),
			Peripherals: hypervisor.Peripherals{
				Tablet: true, Compatible: true, CDDrives: true, BootCD: true,
				NoEC2Identity: true, UUID: "5f1c0c52-0000-4000-8000-000000000001",
			},
		}},
		{"scsi_template", hypervisor.Spec{
			Accel: hypervisor.TCG, Template: true,
			Disks:       []hypervisor.Disk{encrypted, loading},
			Peripherals: hypervisor.Peripherals{SCSI: true, Watchdog: true, AmazonFirmware: true},
			Host:        hypervisor.Host{MemorySharing: true, GuestCPUs: "0"},
		}},
		{"host_devices", hypervisor.Spec{
			Accel: hypervisor.KVM,
			Disks: []hypervisor.Disk{volume("devices")},
			HostDevices: []hypervisor.HostDevice{
				{ID: card, PCI: []string{card, "0000:81:00.1"}, MMIOMiB: 1, AddressBits: 39, NUMANode: 1},
				{ID: stick, USB: anyUSB},
				{ID: wholeDisk, Disk: wholeDisk, Serial: "SPAREDISK", LogicalBlock: 512, PhysicalBlock: 512},
			},
		}},

		// UEFI under emulated KVM can crash the host's own QEMU.
		{"secure_boot", hypervisor.Spec{
			Accel: hypervisor.TCG, UEFI: uefi("secure", true),
			Disks: []hypervisor.Disk{volume("secure")},
		}},
		{"arm64", hypervisor.Spec{
			Accel: hypervisor.TCG, UEFI: uefi("arm64", false), Threads: 1, VNC: true,
			Disks: []hypervisor.Disk{volume("arm64")},
			NICs:  tap("arm64", 1),
			Host:  hypervisor.Host{Arch: cpuarch.ARM64},
		}},
	}
}

// unsetFields are the fields of hypervisor.Spec that no kind sets, with the reasons.
var unsetFields = map[string]string{
	"Instance":      "startKind sets it",
	"Epoch":         "startKind sets it",
	"MemoryMiB":     "startKind sets it",
	"ConsoleSocket": "startKind sets it",
	"ConsoleLog":    "startKind sets it",
	"Pinning.Node":  "startKind chooses the core",
	"Pinning.VCPUs": "startKind chooses the core",
	"Pinning.Idle":  "startKind chooses the core",
	"Tuning":        "the driver sets it",
	"IdleIOThreads": "the driver sets it",
	"Host.Owner":    "it is only in libvirt's metadata, which QEMU does not see",

	"Disks.Ceph":       "it needs a cluster, so TestCephUnderSystemd starts that guest, also under AppArmor",
	"HostDevices.MDev": "Debian's kernel has no driver that creates a mediated device without real hardware",
}

// TestEveryFeatureIsInAKind fails for a new field of hypervisor.Spec until a guest with it starts under AppArmor.
func TestEveryFeatureIsInAKind(t *testing.T) {
	set := map[string]bool{}
	for _, kind := range domainKinds() {
		noteFields(set, "", reflect.ValueOf(kind.spec))
	}

	for field, isSet := range set {
		if _, excused := unsetFields[field]; !isSet && !excused {
			t.Errorf("no kind of domain sets Spec.%s: add it to domainKinds", field)
		}
	}
	for field := range unsetFields {
		if isSet, exists := set[field]; isSet || !exists {
			t.Errorf("remove %s from unsetFields", field)
		}
	}
}

// noteFields records for each field below a value whether it is set. A disk's backing files count as disks.
func noteFields(set map[string]bool, path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		noteFields(set, path, v.Elem())
	case reflect.Slice:
		for _, element := range v.Seq2() {
			noteFields(set, path, element)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			field := strings.TrimPrefix(path+"."+v.Type().Field(i).Name, ".")
			set[field] = set[field] || !v.Field(i).IsZero()

			if !v.Field(i).IsZero() {
				noteFields(set, strings.TrimSuffix(field, ".Backing"), v.Field(i))
			}
		}
	}
}

// kindVariable makes the test program start one kind of domain, instead of running tests. It is set only inside the host.
const kindVariable = "MICA_HOSTTEST_KIND"

func TestMain(m *testing.M) {
	if name := os.Getenv(kindVariable); name != "" {
		os.Exit(runKind(name))
	}
	os.Exit(m.Run())
}
