package vpnconfig

import (
	"slices"
	"strings"
)

// The algorithms that a tunnel allows by default, in the order in which Mica prefers them. They are those of "Tunnel
// options for your AWS Site-to-Site VPN connection". Old devices need the weak ones at the end.
var (
	Encryption     = []string{"AES256-GCM-16", "AES128-GCM-16", "AES256", "AES128"}
	Integrity      = []string{"SHA2-256", "SHA2-384", "SHA2-512", "SHA1"}
	Phase1DHGroups = []int{19, 20, 21, 14, 15, 16, 17, 18, 24, 23, 22, 2}
	Phase2DHGroups = []int{19, 20, 21, 14, 15, 16, 17, 18, 24, 23, 22, 5, 2}
)

// strongSwan's names for EC2's algorithms and Diffie-Hellman groups.
var (
	keywords = map[string]string{
		"AES128": "aes128", "AES256": "aes256", "AES128-GCM-16": "aes128gcm16", "AES256-GCM-16": "aes256gcm16",
		"SHA1": "sha1", "SHA2-256": "sha256", "SHA2-384": "sha384", "SHA2-512": "sha512",
	}
	groupKeywords = map[int]string{
		2: "modp1024", 5: "modp1536", 14: "modp2048", 15: "modp3072", 16: "modp4096", 17: "modp6144", 18: "modp8192",
		19: "ecp256", 20: "ecp384", 21: "ecp521", 22: "modp1024s160", 23: "modp2048s224", 24: "modp2048s256",
	}
)

// Algorithms are the choices for one phase of IKE, with EC2's names. Phase 1 protects the negotiation, and phase 2 the
// packets.
type Algorithms struct {
	Encryption, Integrity []string
	DHGroups              []int
}

// IKEProposals returns the algorithms of phase 1 as strongSwan's proposals. Unknown algorithms are left out.
func (a Algorithms) IKEProposals() []string {
	// GCM needs no integrity algorithm, but IKE still derives its keys with that algorithm's hash function.
	var hashes []string
	for _, name := range translate(keywords, a.Integrity) {
		hashes = append(hashes, "prf"+name)
	}
	return a.proposals(hashes)
}

// ESPProposals is like IKEProposals, for phase 2.
func (a Algorithms) ESPProposals() []string { return a.proposals(nil) }

// proposals returns one proposal for the GCM ciphers and one for the others, because IKE does not allow mixing them.
func (a Algorithms) proposals(withGCM []string) (out []string) {
	var gcm, classic []string
	for _, cipher := range translate(keywords, a.Encryption) {
		if strings.Contains(cipher, "gcm") {
			gcm = append(gcm, cipher)
		} else {
			classic = append(classic, cipher)
		}
	}

	groups := translate(groupKeywords, a.DHGroups)
	if len(gcm) > 0 {
		out = append(out, strings.Join(slices.Concat(gcm, withGCM, groups), "-"))
	}
	if len(classic) > 0 {
		out = append(out, strings.Join(slices.Concat(classic, translate(keywords, a.Integrity), groups), "-"))
	}
	return out
}

func translate[K comparable](names map[K]string, list []K) (out []string) {
	for _, key := range list {
		if name, known := names[key]; known {
			out = append(out, name)
		}
	}
	return out
}
