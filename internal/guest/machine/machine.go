// Package machine describes a virtual machine outside Mica as one plain value, and converts between that value and the
// configurations of other hypervisors. It reads no files and runs no programs.
package machine

// Machine is a virtual machine with the settings that an instance can keep.
type Machine struct {
	Name      string
	Arch      string // x86_64 or arm64
	CPUs      int
	MemoryMiB int
	UUID      string `json:",omitempty"` // as the guest sees it in SMBIOS
	Windows   bool
	Watchdog  bool // resets a guest that hangs

	UEFI       bool
	SecureBoot bool
	TPM        bool
	// Variables is the flash with the UEFI variables, or nil.
	Variables *Disk `json:",omitempty"`

	Disks      []Disk // the boot disk is first
	Interfaces []Interface
	// CDs are not kept, unless they hold the configuration of cloud-init.
	CDs []Disk `json:"-"`

	// Lost has a sentence for each setting or device that is not kept.
	Lost []string
}

// Disk is a hard disk.
type Disk struct {
	Name string // in the configuration, such as vda or scsi0
	Bus  string // BusVirtio, BusSCSI, or the name of an emulated controller
	// Path is a file or a block device. With Pool, it is the name of a volume in that libvirt pool or Proxmox storage.
	// It is empty for a disk that has no data yet.
	Path   string
	Pool   string `json:",omitempty"`
	Format string // QEMU's name, such as raw or qcow2
	Bytes  int64  // the capacity; 0 if it is not known yet
	// Backing is set if the configuration names the backing file, which then replaces the name in the image.
	Backing *Disk `json:",omitempty"`
	// Problem says why the disk cannot be read.
	Problem string `json:",omitempty"`
}

// The buses of an instance's disks.
const (
	BusVirtio = "virtio"
	BusSCSI   = "virtio-scsi"
	BusSATA   = "sata"
)

// Interface is a network interface.
type Interface struct {
	MAC    string // empty if the hypervisor chooses it
	Model  string // such as virtio or e1000e
	Bridge string // the bridge or network, followed by a dot and the VLAN if it has one
}
