package settings

import (
	"fmt"
	"strings"
	"testing"
)

func TestBucketLocations(t *testing.T) {
	const ceph = "s3://ceph?endpoint=https://a.example.org"
	for _, c := range []struct{ buckets, stores, want string }{
		{"", "", "[/data/buckets] <nil>"},
		{ceph, "/srv/b /srv/b/ /data/buckets", "[" + ceph + " /srv/b /data/buckets] <nil>"},
		{"/srv/b", "", "[/srv/b /data/buckets] <nil>"},
		{ceph, "s3://ceph?endpoint=https://b.example.org", "two stores have the prefix ceph"},
		{"", "relative", "bucket-stores"},
	} {
		cfg := &Config{Common: Common{DataDir: "/data"}, Server: Server{Buckets: c.buckets, BucketStores: strings.Fields(c.stores)}}
		if got := fmt.Sprint(cfg.BucketLocations()); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
