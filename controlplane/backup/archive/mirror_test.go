package archive

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

// contents describes what clients can read in each version, without the IDs and times.
func (b bucket) contents() (out string) {
	for versions, err := range b.Histories(b.t.Context(), "") {
		require.NoError(b.t, err)
		for _, v := range versions {
			if v.DeleteMarker {
				continue
			}
			t, err := b.Export(b.t.Context(), v.Key, v.ID)
			require.NoError(b.t, err)
			t.Body.Close()
			s, err := settingsOf(b.t.Context(), b.Bucket, v.Key, v.ID)
			require.NoError(b.t, err)
			out += fmt.Sprintln(v.Key, v.IsLatest, v.ETag, t.Header["X-Amz-Meta-Round"], s)
		}
	}
	return out
}

// Each round changes the source at random, and a new leader makes one pass.
func TestMirrorFollowsChanges(t *testing.T) {
	for _, versioning := range []string{"", model.VersioningEnabled} {
		for _, external := range []bool{false, true} {
			t.Run(fmt.Sprint(versioning, " external=", external), func(t *testing.T) {
				from, to, rng := newBucket(t, versioning), newBucket(t, versioning), rand.New(rand.NewPCG(1, 2))
				from.Lock.Enabled, to.Lock.Enabled = versioning != "", versioning != ""
				to.External = external
				if external {
					to.Stores = hooked{to.Stores, func(t *objects.Ticket) { t.Restore = nil }}
				}
				for round := range 12 {
					from.changeAtRandom(rng, round)
					m := &Mirror{From: from.Bucket, To: to.Target}
					var err error
					if round%2 == 0 {
						_, err = m.Pass(t.Context(), true)
					} else {
						_, err = m.PassOver(t.Context(), []string{"key", "key0", "key1", "key2"})
					}
					require.NoError(t, err)
					if differed, err := m.Pass(t.Context(), true); differed != nil || err != nil || from.contents() != to.contents() {
						t.Fatalf("round %d: %q differs (%v):\n%s\n%s", round, differed, err, from.contents(), to.contents())
					}
					exact := func(b bucket) string { // a hold that was lifted counts as none
						return strings.ReplaceAll(b.dump(true), objects.HeaderLegalHold+":[OFF] ", "")
					}
					if !external && exact(from) != exact(to) {
						t.Fatalf("round %d:%s\n%s", round, exact(from), exact(to))
					}
				}
			})
		}
	}
}

func (b bucket) changeAtRandom(rng *rand.Rand, round int) {
	for range 4 {
		key := fmt.Sprint("key", rng.IntN(3))
		var versions []objects.Version
		for versions = range b.Histories(b.t.Context(), key) {
		}
		switch choice, current := rng.IntN(7), len(versions) > 0 && !versions[0].DeleteMarker; {
		case choice == 0:
			r := objects.ForVersion("DeleteObject", http.MethodDelete, key, "")
			r.Force = true
			_, err := b.Call(b.t.Context(), r, nil)
			require.NoError(b.t, err)
		case choice == 1 && len(versions) > 0:
			require.NoError(b.t, b.remove(b.t.Context(), versions[rng.IntN(len(versions))]))
		case choice == 2 && current:
			b.do("PutObjectTagging", "PUT", key, fmt.Sprintf("<Tagging><TagSet><Tag><Key>k</Key><Value>%d</Value></Tag></TagSet></Tagging>", round), nil)
		case choice == 3 && current && b.Lock.Enabled:
			until := objects.FormatTime(time.Now().Add(time.Duration(round+1) * time.Hour))
			b.do("PutObjectRetention", "PUT", key, "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>"+until+"</RetainUntilDate></Retention>", nil)
		case choice == 4 && current && b.Lock.Enabled:
			b.do("PutObjectLegalHold", "PUT", key, "<LegalHold><Status>"+[]string{"ON", "OFF"}[round%2]+"</Status></LegalHold>", nil)
		default: // neither the size nor the ETag shows this change
			b.do("PutObject", "PUT", key, "same", http.Header{"X-Amz-Meta-Round": {fmt.Sprint(round)}})
		}
	}
}
