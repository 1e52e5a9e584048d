package model

import (
	"cmp"
	"time"
)

// PlatformWindows is the Platform of Windows images, snapshots and instances, as EC2 spells it. All others have none.
const PlatformWindows = "windows"

// TagPlatform is the tag of a RegisterImage request that sets the platform, because the action has no parameter for it.
const TagPlatform = "mica:platform"

// TagMAC is the tag of a new network interface that sets its MAC address.
const TagMAC = "mica:mac"

// PlatformDetails returns a platform as PlatformDetails, Capacity Reservations and Spot name it.
func PlatformDetails(platform string) string {
	return cmp.Or(map[string]string{PlatformWindows: "Windows"}[platform], "Linux/UNIX")
}

// MakeWindows marks a new image as Windows. Windows has no virtio drivers until its owner installs them.
func (i *Image) MakeWindows() { i.Platform, i.Hardware = PlatformWindows, HardwareCompatible }

// Password is the administrator's password of a Windows instance, as its guest last printed it on the console.
type Password struct {
	Data string // encrypted to the instance's key pair, in base64
	At   time.Time
}

// Appliance is what the descriptor of an OVA says about its machine. It is zero for any other file.
type Appliance struct {
	Disks      int // including the root
	Windows    bool
	SecureBoot bool
	TPM        bool
	Virtio     bool   // its root disk is on a virtio controller
	Source     string // digest of the archive, such as sha256:...
}

// OVADisk says which disks of an OVA an import reads. With the zero value, a file with several disks is refused.
type OVADisk struct {
	// All is set on the root disk of a task that goes on to import the other disks.
	All bool
	// Index is the position of another disk, from 1. Root is the snapshot of the same archive's root disk.
	Index int
	Root  string
}
