package issuer

import "testing"

// Addresses that are a machine's own neighbourhood, such as metadata services, are refused before anything is sent.
func TestReachable(t *testing.T) {
	for address, want := range map[string]bool{
		"192.168.1.5:443": true, "127.0.0.1:8443": true, "[2001:db8::1]:443": true,
		"169.254.169.254:443": false, "[::ffff:169.254.169.254]:443": false, "[fe80::1%eth0]:443": false, "0.0.0.0:443": false, "224.0.0.1:443": false,
	} {
		if err := reachable(address); (err == nil) != want {
			t.Errorf("%s: %v", address, err)
		}
	}
}
