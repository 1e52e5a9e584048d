package ceph

import (
	"encoding/base64"
	"fmt"
	"strconv"
)

// KeyType is the cipher of a cephx key, by Ceph's name for it.
type KeyType string

// The key types. Ceph 19.2.6 and 20.2.4 added AES256K to fix CVE-2025-30156, and their new clusters accept no other type.
const (
	AES     KeyType = "aes"
	AES256K KeyType = "aes256k"
)

// The entities whose names never change, because Ceph's own programs look for them.
const (
	MonitorEntity   = "mon."
	AdminEntity     = "client.admin"
	BootstrapEntity = "client.bootstrap-osd"
)

// Keys are the cephx keys that all members share. The zero value stands for the keys of a cluster that an earlier release of
// Mica has created, which are derived from the layout's secret.
type Keys struct {
	Generation Generation
	Type       KeyType           `json:",omitempty"`
	Secrets    map[string]string `json:",omitempty"` // by entity, as ceph-authtool has printed them
}

// AreStored reports whether Ceph has generated the keys. Agents of earlier releases cannot use such keys.
func (k Keys) AreStored() bool { return len(k.Secrets) > 0 }

// Generation counts the rotations of a cluster's keys.
//
// A running QEMU or ceph-fuse cannot be given another key, and Ceph has one key for each user. Each generation therefore has its
// own users for them, and the previous users stay until their last process has ended.
type Generation int

// VolumeUser is the Ceph user of guests and their volumes, without "client.".
func (g Generation) VolumeUser() string { return g.name("mica") }

// FileUser is the Ceph user that mounts CephFS, without "client.".
func (g Generation) FileUser() string { return g.name("mica-fs") }

// OwnEntities returns the users that belong only to this generation.
func (g Generation) OwnEntities() []string {
	return []string{"client." + g.VolumeUser(), "client." + g.FileUser()}
}

func (g Generation) name(base string) string {
	if g == 0 {
		return base
	}

	return fmt.Sprintf("%s-%d", base, g)
}

// Key returns the key of a shared entity, as keyrings have it.
func (l Layout) Key(entity string) string {
	if l.Keys.AreStored() {
		return l.Keys.Secrets[entity]
	}

	// Earlier releases encoded the keys themselves: the type AES, no creation time, the length, and 16 bytes.
	header := []byte{1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 16, 0}
	return base64.StdEncoding.EncodeToString(append(header, l.derive("cephx " + entity)[:16]...))
}

// The major versions of Ceph that Mica can set up.
const oldestMajor, newestMajor = 16, 20

// CheckVersion fails unless Mica knows how to set up a version of Ceph.
func CheckVersion(version string) error {
	if major, _ := strconv.Atoi(Major(version)); major < oldestMajor || major > newestMajor {
		return fmt.Errorf("it has Ceph %q, but this release of Mica sets up only Ceph %d to %d; install one of those versions, or upgrade Mica",
			version, oldestMajor, newestMajor)
	}

	return nil
}

// MayRefuseAES reports whether a new cluster of a version may refuse the derived keys.
func MayRefuseAES(version string) bool {
	major, _ := strconv.Atoi(Major(version))
	return major >= 19
}
