package model

import "slices"

// The features that hosts of newer releases can provide. A host lists its features in its Hello message.
const (
	FeatureGuestAgent    = "guest-agent"
	FeatureSavedMemory   = "saved-memory" // hibernation and fast launch
	FeatureInstanceStore = "instance-store"
	FeatureBalancer      = "load-balancer" // the host has HAProxy
	// FeatureBalancerRewrites: the host's load balancer nodes support regular expressions, transforms and the
	// attributes in Settings.
	FeatureBalancerRewrites = "load-balancer-rewrites"
	// FeatureClientAddress: the host's load balancer nodes can preserve client IP addresses, and the host routes its
	// guests' replies back to such nodes.
	FeatureClientAddress = "client-address"
	// FeaturePrivateLink: the host connects the nodes of interface endpoints to load balancer nodes.
	FeaturePrivateLink = "privatelink"
	// FeatureCeph: the host's volumes are in Ceph, and are not copied to or from hosts with other storage.
	FeatureCeph = "ceph"
	// FeatureHardware: guests get their Boot's Hardware.
	FeatureHardware = "guest-hardware"
	// FeaturePeripherals: guests get their Hardware's Peripherals, and the agent recognizes ISO files.
	FeaturePeripherals = "guest-peripherals"
	// FeatureKeptHardware: guests can have SCSI disks, a watchdog, a chosen UUID and no EC2 identity.
	FeatureKeptHardware = "kept-hardware"
	// FeatureDedicatedCores: the host has set cores aside, and guests get their Boot's Pinning.
	FeatureDedicatedCores = "dedicated-cores"
	// FeatureCPUModel: the agent reports its Processor, and guests get the CPUModel of their Boot's Hardware.
	FeatureCPUModel = "cpu-model"
	// FeatureEncryptedTunnels: the agent follows the TunnelEncryption.
	FeatureEncryptedTunnels = "encrypted-tunnels"
	// FeatureMirroring: the agent copies the traffic of its guests' interfaces as their mirror sessions say.
	FeatureMirroring = "traffic-mirroring"
	// FeatureLoad: the agent answers ReadLoad.
	FeatureLoad = "load"
	// FeatureGuestExec: the agent answers GuestExec and OpenGuestStream.
	FeatureGuestExec = "guest-exec"
	// FeatureHostDevices: the host reports its devices, and gives guests those in their Boot.
	FeatureHostDevices = "host-devices"
	// FeatureBackups: the agent answers UseRepository, RepositoryCall and SetAside, and restores volumes.
	FeatureBackups = "backups"
	// FeatureBucketBackups: the agent answers RepositoryCall's operations on blobs.
	FeatureBucketBackups = "bucket-backups"
	// FeaturePeerStorage: the host reads other hosts' repositories and serves its own. A volume moves with its UEFI
	// variables, TPM state and saved memory.
	FeaturePeerStorage = "peer-storage"
	// FeaturePools: the agent answers ChangePool, reports its pools, and moves volumes between them.
	FeaturePools = "pools"
	// FeatureReplication: the agent sends and receives replicas, and keeps the disks of instances that have failed over.
	FeatureReplication = "replication"
	// FeatureResumableReplicas: the agent continues interrupted replicas, limits their bandwidth, and replicates volumes that are
	// still loading.
	FeatureResumableReplicas = "resumable-replicas"
	// FeatureHeldDisks: the agent keeps the disks of volumes that have moved away, and converts them into replicas.
	FeatureHeldDisks = "held-disks"
	// FeatureTPMTransfer: the agent answers ReadTPM, and gives a guest the TPM state in its root Volume.
	FeatureTPMTransfer = "tpm-transfer"
	// FeatureVPCEndpoints: the agent runs the nodes of interface endpoints.
	FeatureVPCEndpoints = "vpc-endpoints"
	// FeatureHostedZones: the resolvers of VPCs answer from Route 53's zones.
	FeatureHostedZones = "hosted-zones"
	// FeatureClientVPN: the host has OpenVPN, and the agent runs the servers of Client VPN endpoints.
	FeatureClientVPN = "client-vpn"
	// FeatureLAN: the agent connects local network interfaces to LANs.
	FeatureLAN = "lan"
	// FeatureIPv6: the host carries IPv6 for interfaces of dual-stack subnets.
	FeatureIPv6 = "ipv6"
	// FeatureVerifiedImports: the agent verifies the checksums of imported disks, and imports uploaded files.
	FeatureVerifiedImports = "verified-imports"
	// FeatureOVADisks: the agent imports every disk of an OVA, and reports its descriptor.
	FeatureOVADisks = "ova-disks"
	// FeatureWindows: Windows guests get Hyper-V enlightenments under KVM, and the agent reports their passwords.
	FeatureWindows = "windows"
	// FeatureARM64: the host boots arm64 guests. An earlier release on an arm64 machine reports the architecture, but
	// cannot boot guests.
	FeatureARM64 = "arm64-guests"
	// FeatureNested: guests can run virtual machines.
	FeatureNested = "nested-virtualization"
	// FeatureStatusChecks: the agent probes its running guests, and reports a StatusCheck.
	FeatureStatusChecks = "status-checks"
	// FeatureRouters: the host carries the traffic of router instances on other hosts, and checks both network ACLs of
	// each packet that it routes.
	FeatureRouters = "routers"
	// FeatureRouterBoxes: the agent runs gateways, and sends its guests' packets to gateways on other hosts.
	FeatureRouterBoxes = "router-boxes"
	// The host has WireGuard, strongSwan or BIRD for the tunnels of VPN connections.
	FeatureVPNWireGuard = "vpn-wireguard"
	FeatureVPNIPsec     = "vpn-ipsec"
	FeatureVPNBGP       = "vpn-bgp"
	// FeatureAmazonFirmware: a guest's SMBIOS can name EC2 as the vendor of its firmware.
	FeatureAmazonFirmware = "amazon-firmware"
)

// RunsGuests reports whether the host can boot guests of its own architecture. See FeatureARM64.
func (h *Host) RunsGuests() bool {
	return h.Arch != "arm64" || h.Hypervisor != "libvirt" || slices.Contains(h.Features, FeatureARM64)
}

// InstanceStore is scratch space on the host's local disk. It survives a reboot, and is empty after each start.
type InstanceStore struct {
	Disks  int `json:"disks"`
	SizeGB int `json:"size_gb"` // the size of each disk, in units of 10^9 bytes as in EC2
}

// TotalGB is the size of all disks together.
func (s InstanceStore) TotalGB() int { return s.Disks * s.SizeGB }

// MiB returns the most space that the instance store can use on a host's disk.
func (s InstanceStore) MiB() int { return s.TotalGB() * 1e9 >> 20 }

// Needs returns the features that a host must have to run the instance.
func (i *Instance) Needs() (features []string) {
	if i.Hibernation {
		features = append(features, FeatureSavedMemory)
	}
	if i.CPUClass == CPUDedicated {
		features = append(features, FeatureDedicatedCores)
	}
	if i.Platform == PlatformWindows {
		features = append(features, FeatureWindows)
	}
	if len(i.Devices) > 0 {
		features = append(features, FeatureHostDevices)
	}
	if i.Store.Disks > 0 {
		features = append(features, FeatureInstanceStore)
	}
	if !i.CPU.IsDefault() || (i.HasSavedGuest() && i.Saved.Hardware != (Hardware{})) {
		features = append(features, FeatureHardware)
	}
	if i.needsPeripherals() {
		features = append(features, FeaturePeripherals)
	}
	if i.needsKeptHardware() {
		features = append(features, FeatureKeptHardware)
	}
	if i.needsAmazonFirmware() {
		features = append(features, FeatureAmazonFirmware)
	}
	if i.CPU.Nested == NestedEnabled {
		features = append(features, FeatureNested)
	}
	return features
}

// Hibernated reports whether the instance is stopped or stopping, and its memory is saved.
func (i *Instance) Hibernated() bool { return i.Memory != "" && i.Effective() == WantStopped }
