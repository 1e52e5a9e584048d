package join

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"

	"github.com/micacloud/mica/internal/crypto/pki"
)

// PathStanding takes an Inquiry, and returns a Standing. It needs no certificate, because a removed member's is refused. That
// refusal proves nothing by itself: a member that has lost its key gets it too.
const PathStanding = "/v1/standing"

// Inquiry asks whether a member was removed.
type Inquiry struct {
	ID string
	// Key, if set, must have been the member's. The first server of every cloud has the same ID.
	Key string `json:",omitempty"`
	// Token and Secret are optional.
	Token, Secret string
}

// Standing is the answer to an Inquiry.
type Standing struct {
	Removed bool
	// Invited says that the token was created after the removal, so the operator wants the machine back.
	Invited bool
}

// Inquire asks servers at the same time, and returns the first answer that says Removed. It fails if no server answers. digest is
// their CA's, and accept may refuse a server.
func Inquire(ctx context.Context, addresses []string, digest string, accept func(pki.Identity) error, in Inquiry) (Standing, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	client := anonymous(digest, func(cs tls.ConnectionState) error {
		who, err := pki.IdentityOf(cs.PeerCertificates[0])
		if err != nil {
			return err
		}
		return accept(who)
	})

	type answer struct {
		Standing
		err error
	}
	answers := make(chan answer, len(addresses))
	for _, address := range addresses {
		go func() {
			var a answer
			if err := Post(ctx, client, address, PathStanding, in, &a.Standing); err != nil {
				a.err = fmt.Errorf("%s: %w", address, err)
			}
			answers <- a
		}()
	}

	var failed []error
	for range addresses {
		a := <-answers
		if a.err != nil {
			failed = append(failed, a.err)
		} else if a.Removed {
			return a.Standing, nil
		}
	}
	if len(failed) < len(addresses) {
		return Standing{}, nil
	}
	return Standing{}, errors.Join(failed...)
}
