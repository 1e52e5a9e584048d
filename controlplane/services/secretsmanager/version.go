package secretsmanager

import (
	"cmp"
	"crypto/subtle"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// AWS's limits for one secret.
const (
	maxVersions   = 100
	maxValueBytes = 64 << 10
)

// value is the content of a version.
type value struct {
	data   []byte
	binary bool
}

// valueOf returns the value in a request, or nil if it has none.
func valueOf(text *string, binary []byte) (*value, error) {
	switch {
	case text != nil && binary != nil:
		return nil, invalid("Specify either SecretString or SecretBinary, but not both.")
	case len(ptr.Val(text))+len(binary) > maxValueBytes:
		return nil, invalid("A secret value can have at most %d bytes.", maxValueBytes)
	case text != nil:
		return &value{data: []byte(*text)}, nil
	case binary != nil:
		return &value{data: binary, binary: true}, nil
	}
	return nil, nil
}

func versionOf(r store.Reader, s *model.Secret, version string) *model.SecretVersion {
	return store.SecretVersions.Get(r, store.Key(s.ID, version))
}

// addVersion stores a value, if there is one, and returns its version ID. The caller then saves the secret.
// A retry changes nothing, so that it cannot move labels back to an older value.
func (a *api) addVersion(c *action.Call, s *model.Secret, token *string, content *value, stages []string) (string, error) {
	if content == nil {
		return "", nil
	}
	v := &model.SecretVersion{Secret: s.ID, Version: ptr.Or(token, ids.UUID()), Binary: content.binary, Created: c.Now()}
	if first := versionOf(c, s, v.Version); first != nil {
		return v.Version, a.checkRetry(c, first, content)
	}
	if len(stages) == 0 || s.Stages[current] == "" || slices.Contains(stages, current) {
		stages = append([]string{current}, stages...) // first, because it also moves AWSPREVIOUS
	}
	for _, stage := range stages {
		if err := moveStage(c, s, stage, v.Version); err != nil {
			return "", err
		}
	}
	if err := a.storeEncrypted(c, s, v, content.data); err != nil {
		return "", err
	}
	return v.Version, dropOldestVersion(c, s)
}

// checkRetry returns an error unless an existing version has the given value.
func (a *api) checkRetry(c *action.Call, v *model.SecretVersion, content *value) error {
	plain, err := a.decrypt(c, v)
	if err == nil && (v.Binary != content.binary || subtle.ConstantTimeCompare(plain, content.data) == 0) {
		return apierr.New("ResourceExistsException", "The version %s already exists with a different value. Use a new ClientRequestToken.", v.Version)
	}
	return err
}

// dropOldestVersion deletes the oldest version without a label if a secret has too many. Such a version always exists,
// because maxStages is less than maxVersions.
func dropOldestVersion(c *action.Call, s *model.Secret) error {
	all := versionsOf(c, s)
	if len(all) <= maxVersions {
		return nil
	}
	oldest := slices.IndexFunc(all, func(v *model.SecretVersion) bool { return stagesOf(s, v.Version) == nil })
	return store.SecretVersions.Delete(c.Tx, store.Key(s.ID, all[oldest].Version))
}

// versionsOf returns a secret's versions, oldest first.
func versionsOf(r store.Reader, s *model.Secret) []*model.SecretVersion {
	return slices.SortedStableFunc(store.SecretVersionsBySecret.All(r, s.ID), func(x, y *model.SecretVersion) int {
		return x.Created.Compare(y.Created)
	})
}

func (a *api) putValue(c *action.Call, in *sm.PutSecretValueRequest) (*sm.PutSecretValueResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	content, err := valueOf(in.SecretString, in.SecretBinary)
	if content == nil {
		return nil, cmp.Or[error](err, apierr.New("InvalidRequestException", "You must provide either SecretString or SecretBinary."))
	}
	version, err := a.addVersion(c, s, in.ClientRequestToken, content, in.VersionStages)
	if err != nil {
		return nil, err
	}
	return &sm.PutSecretValueResponse{ARN: &s.ID, Name: &s.Name, VersionId: &version, VersionStages: stagesOf(s, version)}, save(c, s)
}

func listVersions(c *action.Call, in *sm.ListSecretVersionIdsRequest) (*sm.ListSecretVersionIdsResponse, error) {
	s, err := find(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager(100), in.MaxResults, in.NextToken, kit.Listing[*model.SecretVersion]{
		Name: s.ID, Rows: slices.Values(versionsOf(c, s)),
		Key: func(v *model.SecretVersion) string { return timeKey(v.Created) + v.Version },
		Match: func(v *model.SecretVersion) bool {
			return ptr.Val(in.IncludeDeprecated) || stagesOf(s, v.Version) != nil
		},
	})
	versions := kit.Map(rows, func(v *model.SecretVersion) *sm.SecretVersionsListEntry {
		return &sm.SecretVersionsListEntry{VersionId: &v.Version, VersionStages: stagesOf(s, v.Version), CreatedDate: &v.Created, KmsKeyIds: keyIDs(c, v)}
	})
	return &sm.ListSecretVersionIdsResponse{ARN: &s.ID, Name: &s.Name, Versions: versions, NextToken: next}, err
}
