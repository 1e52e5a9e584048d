package libvirt

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

// secret is the passphrase of an encrypted disk, or the key that gives access to a disk on Ceph storage. libvirt
// identifies it by a UUID, which Mica derives from path.
type secret struct {
	path       string                // the disk's file, or "rbd:" and its name in Ceph
	passphrase hypervisor.Passphrase // the passphrase or the Ceph key
	ceph       bool                  // the secret is a Ceph key
}

// cephSecret returns the secret with a disk's Ceph key. Each disk has its own secret, so that deleting it after one
// guest's start cannot break another guest's start.
func cephSecret(d hypervisor.Disk) secret {
	return secret{path: "rbd:" + d.Path, passphrase: d.Ceph.Key, ceph: true}
}

// usage returns the XML element that tells libvirt which disk the secret is for.
func (s secret) usage() *libvirtxml.SecretUsage {
	if s.ceph {
		return &libvirtxml.SecretUsage{Type: "ceph", Name: s.path}
	}
	return &libvirtxml.SecretUsage{Type: "volume", Volume: s.path}
}

func (s secret) uuid() string { return hypervisor.UUID("secret of " + s.path) }

// secretsOf returns the passphrases and Ceph keys that QEMU needs to open the disks.
func secretsOf(disks []hypervisor.Disk) (out []secret) {
	for _, d := range disks {
		if d.Passphrase != "" {
			out = append(out, secret{path: d.Path, passphrase: d.Passphrase})
		}
		if d.Ceph != nil {
			out = append(out, cephSecret(d))
		}
	}
	return out
}

// luksEncryption returns the XML element that tells libvirt that a disk's file is encrypted in the LUKS format, or nil
// if passphrase is empty. The element has only the secret's UUID, and not the passphrase.
func luksEncryption(path string, passphrase hypervisor.Passphrase) *libvirtxml.DomainDiskEncryption {
	if passphrase == "" {
		return nil
	}
	return &libvirtxml.DomainDiskEncryption{Format: "luks", Secrets: []libvirtxml.DomainDiskSecret{{Type: "passphrase", UUID: secret{path: path}.uuid()}}}
}

// withSecrets gives libvirt the secrets for the duration of a call, such as starting a guest or attaching a disk. The
// attribute Ephemeral makes libvirt keep them only in memory, and Private makes it refuse to reveal them to clients.
// libvirt passes them to QEMU encrypted with a key for that guest.
func (d *Driver) withSecrets(ctx context.Context, all []secret, call func() error) error {
	if len(all) == 0 {
		return call()
	}

	defer func() {
		late, cancel := context.WithTimeout(context.WithoutCancel(ctx), d.opt.CallLimit)
		defer cancel()
		for _, s := range all {
			if err := d.forgetSecret(late, s); err != nil {
				d.opt.Log.Warn("cannot remove a volume's passphrase from libvirt; it stays in memory until libvirt restarts",
					"file", s.path, "err", err)
			}
		}
	}()

	for _, s := range all {
		text, err := (&libvirtxml.Secret{
			Ephemeral: "yes", Private: "yes", UUID: s.uuid(), Description: "a volume of Mica's",
			Usage: s.usage(),
		}).Marshal()
		if err != nil {
			return err
		}

		err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
			made, err := l.SecretDefineXML(text, 0)
			if err == nil {
				err = l.SecretSetValue(made, []byte(s.passphrase), 0)
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("give libvirt the secret of %s: %w", s.path, err)
		}
	}

	return call()
}

// forgetSecret deletes a secret from libvirt, if libvirt has it.
func (d *Driver) forgetSecret(ctx context.Context, s secret) error {
	b, err := hex.DecodeString(strings.ReplaceAll(s.uuid(), "-", ""))
	if err != nil || len(b) != 16 {
		return errors.Join(err, errors.New("no UUID"))
	}

	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		return l.SecretUndefine(golibvirt.Secret{UUID: golibvirt.UUID(b)})
	})
	if hasCode(err, golibvirt.ErrNoSecret) {
		return nil
	}
	return err
}
