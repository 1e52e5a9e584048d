package ec2

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzPublicKey(f *testing.F) {
	const key = "AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB"
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		if pub, err := parsePublicKey([]byte(text)); err == nil {
			_, _, _ = imported(pub)
		}
	}, "ssh-ed25519 "+key+" me", "---- BEGIN SSH2 PUBLIC KEY ----\nComment: a\\\nb\n"+key+"\n---- END SSH2 PUBLIC KEY ----\n",
		"-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAE=\n-----END PUBLIC KEY-----\n")
}
