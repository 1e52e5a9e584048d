package daemon

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/aws/customtype"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/guest/cpuset"
	"github.com/micacloud/mica/internal/net/download"
)

// FuzzShortValues covers the small parsers of settings, tags and names. What they accept must survive being written again.
func FuzzShortValues(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		if a, ok := arn.Parse(text); ok && a.String() != text {
			t.Errorf("%q is written as %q", text, a)
		}
		if s, err := cpuset.Parse(text); err == nil {
			if again, err := cpuset.Parse(s.String()); err != nil || again.String() != s.String() {
				t.Errorf("%q is written as %q (%v)", text, s, err)
			}
		}
		if d, err := runlimit.ParseDuration(text); err == nil && d < 0 {
			t.Errorf("%q is %v", text, d)
		}
		if n, err := units.ParseMiB(text); err == nil && n < 0 {
			t.Errorf("%q is %d MiB", text, n)
		}
		customtype.Parse(text)
		backupkey.ParseStateName(text)
		_, _ = runlimit.ParseTime(text, time.UTC)
		_, _ = objects.ParseLocation(text)
		_, _ = objects.ParseTicket(text)
		_, _ = backupkey.Parse(text)
		_, _ = pki.ParseToken(text)
		_, _ = download.ParseDigest(text)
		_, _ = bgp.ParsePeers([]string{text}, 65000)
	}, "arn:aws:iam::111111111111:role/a/b", "0-3,8", "198.51.100.1=65001", "1d12h", "1.5G", "custom.2c4g", "2026-03-01 18:00", "s3://bucket/a?region=b",
		backupkey.New().Text())
}
