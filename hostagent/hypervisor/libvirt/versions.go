package libvirt

import (
	"context"
	"fmt"

	golibvirt "github.com/digitalocean/go-libvirt"
)

// Versions returns the installed versions of libvirt and QEMU, such as "libvirt 11.3.0, QEMU 10.0.13".
func (d *Driver) Versions(ctx context.Context) (string, error) {
	var daemon, qemu uint64
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		if daemon, err = l.ConnectGetLibVersion(); err != nil {
			return err
		}
		qemu, err = l.ConnectGetVersion()
		return err
	})
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("libvirt %s, QEMU %s", dottedVersion(daemon), dottedVersion(qemu)), nil
}

// dottedVersion formats a version that libvirt encodes as major*1,000,000 + minor*1,000 + patch.
func dottedVersion(v uint64) string {
	return fmt.Sprintf("%d.%d.%d", v/1_000_000, v/1000%1000, v%1000)
}
