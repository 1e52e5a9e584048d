package hypervisor

import (
	"crypto/sha256"
	"encoding/hex"
)

// UUID returns an instance's system UUID, which is the same for all of its boots. It is in lower case and starts with
// "ec2", which tells cloud-init to look for EC2's metadata service. The rest is a hash of the instance's ID, marked as
// a UUID of version 8 (custom format, RFC 9562).
func UUID(instance string) string {
	sum := sha256.Sum256([]byte("mica system uuid " + instance))
	b := sum[:16]
	b[0], b[1] = 0xec, 0x20|b[1]&0x0f
	b[6] = 0x80 | b[6]&0x0f
	b[8] = 0x80 | b[8]&0x3f
	h := hex.EncodeToString(b)
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

// PlainUUID is like UUID, for a guest that must not look like an EC2 instance. cloud-init also looks for "ec2" with the
// UUID's first four bytes reversed, so PlainUUID replaces both the first and the fourth byte.
func PlainUUID(instance string) string {
	u := UUID(instance)
	return "a0" + u[2:6] + "0a" + u[8:]
}
