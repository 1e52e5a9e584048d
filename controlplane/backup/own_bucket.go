package backup

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// markerName is the file in which package repository keeps a repository's ID.
const markerName = "mica-repository.json"

// refuseOwnBucket returns an error if a repository is in a bucket of this cloud. An endpoint has many names, so it looks for the
// repository's ID in the cloud's bucket of the same name.
func (s *Service) refuseOwnBucket(ctx context.Context, r repository) error {
	u, err := url.Parse(r.place)
	if err != nil || u.Scheme != "s3" || store.Buckets.Get(s.DB.Stale(), u.Host) == nil {
		return nil
	}

	bucket := s.client(store.Buckets.Get(s.DB.Stale(), u.Host))
	bucket.KMS.Allow = func(string, *model.KMSKey, map[string]string) error { return nil } // the marker is only compared
	key := path.Join(strings.Trim(u.Path, "/"), markerName)
	resp, err := bucket.Open(ctx, objects.ForVersion("GetObject", http.MethodGet, key, ""))
	if err != nil {
		return nil // a host has just read the repository, so it is elsewhere
	}
	defer resp.Body.Close()
	marker, err := io.ReadAll(io.LimitReader(resp.Body, 64<<10))
	if err != nil || !bytes.Contains(marker, []byte(r.id)) {
		return err
	}
	return apierr.New("InvalidRequest", "The bucket %s belongs to this cloud, so its backups would be lost together with the cloud. "+
		"Choose a separate disk, a network share, or a bucket of another service.", u.Host)
}
