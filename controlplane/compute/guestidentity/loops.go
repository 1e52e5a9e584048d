package guestidentity

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"iter"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/identitydoc"
)

// KeyLoop creates the key of each region that has a host with real guests.
func KeyLoop() reconcile.Loop {
	return reconcile.Loop{
		Name:     "identity keys",
		Keys:     regionsWithoutKey,
		Do:       createKey,
		Interval: 10 * time.Second, // the end of an upgrade gives no hint
		Timeout:  time.Minute,
		Hint: func(v store.View, w store.Write, hint func(string)) {
			if _, h, _ := store.Hosts.In(w); h != nil && lacksKey(v, h) {
				hint(h.Region)
			}
		},
	}
}

// servesMetadata reports whether a host has guests that can read their metadata. Simulated guests have no network.
func servesMetadata(h *model.Host) bool { return h != nil && h.Hypervisor == "libvirt" }

func lacksKey(v store.View, h *model.Host) bool {
	return servesMetadata(h) && v.Knows(schema.GuestIdentity) && keyOf(v, h.Region) == nil
}

func regionsWithoutKey(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		seen := map[string]bool{}
		for h := range store.Hosts.List(v) {
			if !servesMetadata(h) || seen[h.Region] {
				continue
			}

			seen[h.Region] = true
			if lacksKey(v, h) && !yield(h.Region) {
				return
			}
		}
	}
}

func createKey(ctx context.Context, db store.DB, region string, now time.Time) (time.Duration, error) {
	if keyOf(db.Stale(), region) != nil {
		return 0, nil
	}

	// Generating the key is slow, and a transaction would hold up all other writes meanwhile.
	key, certificate, err := identitydoc.NewKey(region, now)
	if err != nil {
		return 0, err
	}
	row := &model.IdentityKey{
		ID:          region + "/" + rand.Text(),
		Region:      region,
		Key:         key,
		Certificate: certificate,
		TokenSecret: make([]byte, sha256.Size),
	}
	_, _ = rand.Read(row.TokenSecret) // it never fails

	return 0, db.Update(ctx, store.Meta{Action: "CreateIdentityKey", Actor: "control"}, func(tx *store.Tx) error {
		if keyOf(tx, region) != nil {
			return nil
		}
		row.Created = tx.Now()
		return store.IdentityKeys.Put(tx, row)
	})
}

// SignLoop signs the identity document of each instance that has a real guest.
func SignLoop() reconcile.Loop {
	return reconcile.Loop{
		Name:     "identity documents",
		Keys:     unsignedInstances,
		Do:       sign,
		Hint:     hintToSign,
		Account:  store.Instances.Account,
		Workers:  4,
		Interval: 10 * time.Minute,
	}
}

func hintToSign(v store.View, w store.Write, hint func(string)) {
	if _, b, _ := store.Boots.In(w); b != nil && store.IdentityKeys.Len(v) > 0 && needsSignatures(v, b) {
		hint(b.Instance)
	}
	if _, _, ok := store.IdentityKeys.In(w); ok {
		for id := range unsignedInstances(v) {
			hint(id)
		}
	}
}

func unsignedInstances(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		if store.IdentityKeys.Len(v) == 0 {
			return
		}
		for b := range store.Boots.List(v) {
			if needsSignatures(v, b) && !yield(b.Instance) {
				return
			}
		}
	}
}

func needsSignatures(v store.View, b *model.Boot) bool {
	if b.Phase >= model.PhaseEnded || !servesMetadata(store.Hosts.Get(v, b.Host)) {
		return false
	}
	key, _ := unsigned(v, store.Instances.Get(v, b.Instance))
	return key != nil
}

// unsigned returns an instance's document and the key to sign it with. The key is nil if there is nothing to sign.
func unsigned(r store.Reader, i *model.Instance) (*model.IdentityKey, identitydoc.Document) {
	if i == nil {
		return nil, identitydoc.Document{}
	}
	key := keyOf(r, i.Region)
	if key == nil {
		return nil, identitydoc.Document{}
	}

	document := documentOf(r, i)
	if _, signed := unpack(i.IdentitySignatures, digest(key, document)); signed {
		return nil, identitydoc.Document{}
	}
	return key, document
}

func sign(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
	v := db.Stale()
	key, document := unsigned(v, store.Instances.Get(v, id))
	if key == nil {
		return 0, nil
	}

	signatures, err := identitydoc.Sign(key.Key, document)
	if err != nil {
		return 0, err
	}
	if _, err := identitydoc.PKCS7(key.Certificate, document, signatures); err != nil {
		return 0, err
	}

	// If the instance was started again meanwhile, the digest does not match, and the new boot has given another hint.
	return 0, db.Update(ctx, store.Meta{Action: "SignIdentityDocument", Actor: "control"}, func(tx *store.Tx) error {
		i := store.Instances.Get(tx, id)
		if i == nil {
			return nil
		}

		next := *i
		next.IdentitySignatures = pack(digest(key, document), signatures)
		return store.Instances.Put(tx, &next)
	})
}
