package secretsmanager

import (
	"maps"
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	sm "github.com/micacloud/mica/controlplane/api/wire/gen/secretsmanager"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// suffixLength is the number of random characters at the end of an ARN. They keep a policy for a deleted secret from
// applying to a new secret with the same name.
const suffixLength = 6

var (
	validName = regexp.MustCompile(`^[\w/+=.@-]+$`)

	// Terraform recognizes these errors by their messages.
	errNotFound = apierr.New("ResourceNotFoundException", "Secrets Manager can't find the specified secret.")
	errDeleted  = apierr.New("InvalidRequestException", "You can't perform this operation on the secret because it was marked for deletion.")
	errNameHeld = apierr.New("InvalidRequestException",
		"You can't create this secret because a secret with this name is already scheduled for deletion.")
)

// nameIn returns the name in a partial ARN of the caller's account and region. It returns other text unchanged.
func nameIn(c *action.Call, id string) string {
	return strings.TrimPrefix(id, c.ARN(service, "secret:"))
}

// find returns a copy of a secret in the call's region. id is a name, an ARN, or an ARN without its random suffix.
// A complete ARN also finds another account's secret, so the request must have been authorized.
func find(c *action.Call, id string) (*model.Secret, error) {
	s := store.Secrets.Get(c, id)
	if s == nil || s.Region != c.Region || (s.Account != c.Account && s.Policy == "") {
		s = store.SecretsByName.First(c, store.Key(c.Account, c.Region, nameIn(c, id)))
	}
	if s == nil {
		return nil, errNotFound
	}
	next := *s
	next.Stages = map[string]string{}
	maps.Copy(next.Stages, s.Stages)
	return &next, nil
}

// findActive is find for the actions that a secret refuses during its recovery window.
func findActive(c *action.Call, id string) (*model.Secret, error) {
	s, err := find(c, id)
	if err == nil && !s.Deleted.IsZero() {
		return nil, errDeleted
	}
	return s, err
}

func save(c *action.Call, s *model.Secret) error {
	s.Changed = c.Now()
	return store.Secrets.Put(c.Tx, s)
}

func (a *api) createSecret(c *action.Call, in *sm.CreateSecretRequest) (*sm.CreateSecretResponse, error) {
	if !validName.MatchString(*in.Name) {
		return nil, invalid("The name %q is not valid. Use only ASCII letters, digits and the characters /_+=.@-", apierr.Clip(*in.Name))
	}
	content, err := valueOf(in.SecretString, in.SecretBinary)
	if err != nil {
		return nil, err
	}
	if s, err := find(c, *in.Name); err == nil {
		return a.repeatCreate(c, s, in.ClientRequestToken, content)
	}
	if limit := a.limits.Of(c, c.Account, c.Region, &quotaSecrets); store.SecretsByName.Count(c, store.Key(c.Account, c.Region, "")) >= limit {
		return nil, apierr.New(quotaSecrets.Error, "You can have at most %d secrets in this region, including those that are scheduled for deletion. "+
			"Delete a secret, or request an increase of the quota %s.", limit, quotaSecrets.Name)
	}
	s := &model.Secret{
		ID: c.ARN(service, "secret:"+*in.Name+"-"+string(randomText(upper+lower+digits, suffixLength))), Owned: c.Owner(),
		Name: *in.Name, Description: ptr.Val(in.Description), Key: ptr.Val(in.KmsKeyId), Stages: map[string]string{}, Created: c.Now(),
	}
	if s.Tags, err = taggable.Rule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	if _, err := a.keyOf(c, s); err != nil {
		return nil, err
	}
	version, err := a.addVersion(c, s, in.ClientRequestToken, content, nil)
	if err != nil {
		return nil, err
	}
	return &sm.CreateSecretResponse{ARN: &s.ID, Name: &s.Name, VersionId: optional(version)}, save(c, s)
}

// repeatCreate answers CreateSecret for a name that exists. It succeeds only for a retry, which has the same token and value.
func (a *api) repeatCreate(c *action.Call, s *model.Secret, token *string, content *value) (*sm.CreateSecretResponse, error) {
	if !s.Deleted.IsZero() {
		return nil, errNameHeld
	}
	v := versionOf(c, s, ptr.Val(token))
	if v == nil || content == nil {
		return nil, apierr.New("ResourceExistsException", "The operation failed because the secret %s already exists.", s.Name)
	}
	return &sm.CreateSecretResponse{ARN: &s.ID, Name: &s.Name, VersionId: token}, a.checkRetry(c, v, content)
}

func (a *api) updateSecret(c *action.Call, in *sm.UpdateSecretRequest) (*sm.UpdateSecretResponse, error) {
	s, err := findActive(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	content, err := valueOf(in.SecretString, in.SecretBinary)
	if err != nil {
		return nil, err
	}
	s.Description = ptr.Or(in.Description, s.Description)
	if in.KmsKeyId != nil {
		s.Key = *in.KmsKeyId
		if err := a.reencrypt(c, s); err != nil {
			return nil, err
		}
	}
	version, err := a.addVersion(c, s, in.ClientRequestToken, content, nil)
	if err != nil {
		return nil, err
	}
	return &sm.UpdateSecretResponse{ARN: &s.ID, Name: &s.Name, VersionId: optional(version)}, save(c, s)
}

func describeSecret(c *action.Call, in *sm.DescribeSecretRequest) (*sm.DescribeSecretResponse, error) {
	s, err := find(c, *in.SecretId)
	if err != nil {
		return nil, err
	}
	e := entryOf(s)
	return &sm.DescribeSecretResponse{
		ARN: e.ARN, Name: e.Name, Description: e.Description, KmsKeyId: e.KmsKeyId, Tags: e.Tags, VersionIdsToStages: e.SecretVersionsToStages,
		CreatedDate: e.CreatedDate, LastChangedDate: e.LastChangedDate, DeletedDate: e.DeletedDate,
	}, nil
}

func entryOf(s *model.Secret) *sm.SecretListEntry {
	e := &sm.SecretListEntry{
		ARN: &s.ID, Name: &s.Name, Description: optional(s.Description), KmsKeyId: optional(s.Key), Tags: tagList(s.Tags),
		CreatedDate: &s.Created, LastChangedDate: &s.Changed, SecretVersionsToStages: map[string][]string{},
	}
	for _, version := range s.Stages {
		e.SecretVersionsToStages[version] = stagesOf(s, version)
	}
	if !s.Deleted.IsZero() {
		e.DeletedDate = &s.Deleted
	}
	return e
}
