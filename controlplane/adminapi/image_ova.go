package adminapi

import "github.com/micacloud/mica/controlplane/state/model"

// OVA is what the image store found in an OVA besides its root disk.
type OVA struct {
	Windows    bool       `json:"windows,omitempty"`
	SecureBoot bool       `json:"secure_boot,omitempty"`
	TPM        bool       `json:"tpm,omitempty"`
	Virtio     bool       `json:"virtio,omitempty"` // the root disk is on a virtio controller
	Data       []DataDisk `json:"data,omitempty"`
}

// DataDisk is a disk after the root, as a file in the image store.
type DataDisk struct {
	Digest       string `json:"digest"`
	VirtualBytes int64  `json:"virtual_bytes"`
}

// TakeOVA adds the description of an OVA, which is nil for other files. Call it before the detected boot mode is filled in:
// a boot mode that the user chose replaces all of the OVA's firmware settings.
func (i *Image) TakeOVA(o *OVA) {
	i.OVA = o
	if o == nil || i.BootMode != "" {
		return
	}
	i.SecureBoot = i.SecureBoot || o.SecureBoot
	if o.TPM {
		i.TPM = "v2.0"
	}
}

// ImagePlatform returns model.PlatformWindows or "".
func (i *Image) ImagePlatform() string {
	if i.Platform == model.PlatformWindows || (i.Platform == "" && i.OVA != nil && i.OVA.Windows && i.Arch != "arm64") {
		return model.PlatformWindows
	}
	return ""
}
