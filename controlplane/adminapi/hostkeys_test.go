package adminapi

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/client/operator"
)

func TestKeysOnTheConsole(t *testing.T) {
	// As Debian 12's cloud-init writes it, with a serial port's line ends.
	block := func(key string) string {
		return strings.ReplaceAll(`<14>Dec 18 16:00:00 cloud-init: -----BEGIN SSH HOST KEY FINGERPRINTS-----
<14>Dec 18 16:00:00 cloud-init: 256 SHA256:abc root@ip-172-31-0-5 (ED25519)
<14>Dec 18 16:00:00 cloud-init: -----END SSH HOST KEY FINGERPRINTS-----
-----BEGIN SSH HOST KEY KEYS-----
ecdsa-sha2-nistp256 AAAAE2VjZHNh`+key+`= root@ip-172-31-0-5
ssh-ed25519 AAAAC3NzaC1l`+key+` root@ip-172-31-0-5
-----END SSH HOST KEY KEYS-----
`, "\n", "\r\n")
	}
	want := func(key string) string {
		return "ecdsa-sha2-nistp256 AAAAE2VjZHNh" + key + "=|ssh-ed25519 AAAAC3NzaC1l" + key
	}
	for name, c := range map[string][2]string{
		"none":               {"Debian GNU/Linux 12\r\nlogin: ", ""},
		"one boot":           {"booting\r\n" + block("one") + "login: ", want("one")},
		"the newest":         {block("one") + "login: \r\n" + block("two"), want("two")},
		"still being said":   {block("one") + block("two")[:330], want("one")},
		"half scrolled away": {block("one")[300:], ""},
	} {
		if got := strings.Join(operator.HostKeysOn([]byte(c[0])), "|"); got != c[1] {
			t.Errorf("%s: %q, want %q", name, got, c[1])
		}
	}
}
