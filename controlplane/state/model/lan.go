package model

import (
	"slices"
	"time"
)

// LAN is one of the owner's own networks, to which guests can be connected directly. The API shows it as an Outpost.
// Only the operator's commands write it.
type LAN struct {
	ID    string // op-...
	Owned        // the operator's account, and the region whose hosts can have the LAN
	Name  string
	// Device leads to the LAN on every host that HostDevices does not list. If it is empty, those hosts lack the LAN.
	Device string
	// HostDevices has the exceptions to Device, by host ID. An empty name means that the host lacks the LAN.
	HostDevices map[string]string
	VLAN        int      // 802.1Q ID on the device; 0 is untagged
	Accounts    []string // the accounts that may use the LAN, sorted
	Created     time.Time
}

// ARN returns the ARN of the LAN's Outpost.
func (l *LAN) ARN() string { return l.ARNOf("outposts", "outpost/"+l.ID) }

// GrantedTo reports whether an account may use the LAN. A nil LAN, which was removed, is granted to nobody.
func (l *LAN) GrantedTo(o Owned) bool {
	return l != nil && l.Region == o.Region && slices.Contains(l.Accounts, o.Account)
}

// DeviceOn returns the device that leads to the LAN on a host, or "" if the host has none.
func (l *LAN) DeviceOn(h *Host) string {
	if h.Region != l.Region {
		return ""
	}
	if device, listed := l.HostDevices[h.ID]; listed {
		return device
	}
	return l.Device
}

// SubnetLAN ties a subnet to a LAN.
type SubnetLAN struct {
	ID  string // the LAN's ID; empty for an ordinary subnet
	ARN string // the ARN of the LAN's Outpost; the subnet still shows it after the LAN is removed
	// Enabled means that an interface of the subnet that is attached at DeviceIndex is a local network interface.
	Enabled     bool
	DeviceIndex int
}

// LANAt returns the ID of the LAN that an interface of the subnet joins when it is attached at a device index, or "" if
// the interface stays in the VPC.
func (s *Subnet) LANAt(deviceIndex int) string {
	if !s.LAN.Enabled || s.LAN.DeviceIndex != deviceIndex {
		return ""
	}
	return s.LAN.ID
}

// HostLANs is what a host last reported about the devices of its LANs. All keys and elements are LAN IDs.
type HostLANs struct {
	Usable   []string          // sorted
	Problems map[string]string // why the other LANs cannot be used
	Warnings map[string]string // risks of usable LANs
}
