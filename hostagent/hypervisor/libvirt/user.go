package libvirt

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"

	golibvirt "github.com/digitalocean/go-libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"libvirt.org/go/libvirtxml"
)

var _ hypervisor.GroupProvider = (*Driver)(nil)

// qemuUserCache caches the user and group under which libvirt runs QEMU. The query is slow, and the answer can change
// only when libvirtd restarts, so it is valid for one connection.
type qemuUserCache struct {
	mu       sync.Mutex
	client   *golibvirt.Libvirt // the connection on which uid and gid were read
	uid, gid int
}

// Group implements hypervisor.GroupProvider.
func (d *Driver) Group(ctx context.Context) (gid int, err error) {
	_, gid, err = d.cachedQEMUUser(ctx)
	return gid, err
}

// cachedQEMUUser returns the user and group of QEMU. It asks libvirtd once for each connection.
func (d *Driver) cachedQEMUUser(ctx context.Context) (uid, gid int, err error) {
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		d.userCache.mu.Lock()
		defer d.userCache.mu.Unlock()

		if d.userCache.client != l {
			text, err := l.ConnectGetCapabilities()
			if err != nil {
				return err
			}
			if uid, gid, err = parseQEMUUser(text); err != nil {
				return err
			}
			d.userCache.client, d.userCache.uid, d.userCache.gid = l, uid, gid
		}
		uid, gid = d.userCache.uid, d.userCache.gid
		return nil
	})
	return uid, gid, err
}

// qemuUser asks libvirt for the user and group under which it runs QEMU.
func (d *Driver) qemuUser(ctx context.Context, s *session) (uid, gid int, err error) {
	var text string
	err = s.callWithTimeout(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		text, err = l.ConnectGetCapabilities()
		return err
	})
	if err != nil {
		return 0, 0, err
	}
	return parseQEMUUser(text)
}

// parseQEMUUser reads QEMU's user and group from libvirt's capabilities, an XML description of the host. They appear as
// "+uid:+gid" under the security model "dac" (ordinary Unix permissions).
func parseQEMUUser(capabilities string) (uid, gid int, err error) {
	var caps libvirtxml.Caps
	if err := caps.Unmarshal(capabilities); err != nil {
		return 0, 0, err
	}

	for _, m := range caps.Host.SecModel {
		for _, label := range m.Labels {
			if m.Name != "dac" || (label.Type != "kvm" && label.Type != "qemu") {
				continue
			}
			user, group, ok := strings.Cut(strings.TrimPrefix(label.Value, "+"), ":+")
			if uid, err = strconv.Atoi(user); !ok || err != nil {
				return 0, 0, fmt.Errorf("libvirt's QEMU user %q: expected a numeric ID", label.Value)
			}
			gid, err = strconv.Atoi(group)
			return uid, gid, err
		}
	}
	return 0, 0, nil // libvirt does not switch users, so QEMU runs as root
}
