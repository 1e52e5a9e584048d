package hostnet

import (
	"fmt"
	"testing"
)

func TestStorageServers(t *testing.T) {
	const mounts = `22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw,errors=remount-ro
40 22 0:41 / /srv rw,relatime shared:9 - nfs4 nas.example:/srv rw,vers=4.2,hard,proto=tcp,sec=sys,clientaddr=10.0.0.1,local_lock=none,addr=10.0.0.5
41 22 0:42 / /srv/ceph rw,relatime shared:10 - ceph 10.0.1.1:6789,10.0.1.2:6789:/mica rw,name=mica,secret=<hidden>
42 22 0:43 / /srv/disk rw,relatime shared:11 - xfs /dev/sdb1 rw
43 22 0:44 / /six rw,relatime shared:12 - nfs4 nas.example:/srv rw,vers=4.2,proto=tcp6,clientaddr=2001:db8::1,local_lock=none,addr=2001:db8::5
44 22 0:45 / /six/ceph rw,relatime shared:13 - ceph [2001:db8:1::1]:6789,[2001:db8:1::2]:6789:/mica rw,name=mica
`
	for folder, want := range map[string]string{
		"/var/lib/mica": "[]", "/srv": "[10.0.0.1 10.0.0.5]", "/srv/mica": "[10.0.0.1 10.0.0.5]", "/srv2": "[]",
		"/srv/ceph/images": "[10.0.1.1 10.0.1.2]", "/srv/disk/images": "[]",
		"/six": "[2001:db8::1 2001:db8::5]", "/six/ceph": "[2001:db8:1::1 2001:db8:1::2]",
	} {
		if got := fmt.Sprint(storageServers(mounts, folder)); got != want {
			t.Errorf("%s is on %s, want %s", folder, got, want)
		}
	}
}
