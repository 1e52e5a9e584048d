package kernellog

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/test/require"
)

func auditMessage(kind uint16, second int, fields string) []byte {
	header := make([]byte, unix.NLMSG_HDRLEN)
	binary.NativeEndian.PutUint16(header[4:], kind)
	return fmt.Appendf(header, "audit(%d.702:114): %s", second, fields)
}

func TestRecordKeepsTheLatestDenials(t *testing.T) {
	// From a Debian 13 host.
	const (
		domain = "ec2ec4a4-5fee-8a45-aeea-e8ffdc7eb9a1"
		denied = `apparmor="DENIED" operation="open" class="file" profile="libvirt-` + domain + `" name="/usr/share/seabios/bios-256k.bin" ` +
			`pid=763 comm="qemu-system-x86" requested_mask="r" denied_mask="r" fsuid=64055 ouid=0`
		loaded = `apparmor="STATUS" operation="profile_load" profile="unconfined" name="libvirt-` + domain + `" pid=1353 comm="apparmor_parser"`
	)
	const last = 5000
	file := filepath.Join(t.TempDir(), "denials.log")

	for second := 1; second <= last; second++ {
		require.NoError(t, save(file, auditMessage(unix.AUDIT_AVC, second, denied)))
	}
	require.NoError(t, save(file, auditMessage(unix.AUDIT_AVC, last+1, loaded)))
	require.NoError(t, save(file, auditMessage(unix.AUDIT_EXECVE, last+2, denied))) // a command can quote a denial

	c := newCollector(time.Unix(0, 0))
	require.NoError(t, readRecorded(file, c.add))
	events := c.result()
	if len(events) < 1000 || len(events) > last/2 {
		t.Fatalf("%d of %d denials are kept", len(events), last)
	}
	if newest := events[len(events)-1]; newest.Time.Unix() != last || newest.Domain != domain {
		t.Errorf("the newest is %+v", newest)
	}
	if files, _ := os.ReadDir(filepath.Dir(file)); len(files) != 2 {
		t.Errorf("the files are %v", files)
	}
}
