package imds

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// roleCacheTime is how long a guest's credentials are served from the cache, so a new role in its instance profile
	// takes effect within this time. The credentials are valid for hours, so guests keep working while the control
	// plane is down.
	roleCacheTime = 5 * time.Minute
	// controlPlaneTimeout is how long the control plane may take to answer.
	controlPlaneTimeout = 10 * time.Second

	credentialsPath = "meta-data/iam/security-credentials"
)

// roleCache holds the credentials of the IAM role in a guest's instance profile.
type roleCache struct {
	mu          sync.Mutex
	profile     *agentpb.InstanceProfile
	credentials *agentpb.RoleCredentials
	fetchedAt   time.Time
}

var errNoRoles = errors.New("no source of role credentials is configured")

// credentials returns the caller's role credentials. One request fetches them from the control plane, and concurrent
// requests wait for it. The fetch continues if the client disconnects. Some clients time out after one second, and
// their next attempt then finds the result.
func (v *vpcServer) credentials(c *caller, boot *agentpb.Boot) (*agentpb.RoleCredentials, error) {
	c.role.mu.Lock()
	defer c.role.mu.Unlock()

	now, profile := v.cfg.Now(), boot.GetMetadata().GetProfile()
	if c.role.profile.GetId() != profile.GetId() || c.role.profile.GetSinceUnix() != profile.GetSinceUnix() {
		c.role.profile, c.role.credentials = profile, nil
	}
	if c.role.credentials != nil && now.Sub(c.role.fetchedAt) < roleCacheTime {
		return c.role.credentials, nil
	}

	if v.cfg.Credentials == nil {
		return nil, errNoRoles
	}
	ctx, cancel := context.WithTimeout(context.Background(), controlPlaneTimeout)
	defer cancel()
	got, err := v.cfg.Credentials(ctx, boot.GetInstanceId())
	if err == nil {
		c.role.credentials, c.role.fetchedAt = got, now
		return got, nil
	}

	if c.role.credentials.GetEndsUnix() > v.cfg.CloudNow().Unix() {
		v.cfg.Log.Warn("cannot refresh a guest's role credentials; serving the cached credentials", "instance_id", boot.GetInstanceId(), "err", err)
		return c.role.credentials, nil
	}
	return nil, err
}

// rolePath returns the role name in a path below iam/security-credentials. The name is empty for the directory itself.
func rolePath(path string) (name string, ok bool) {
	_, rest, _ := strings.Cut(path, "/")
	if rest == credentialsPath {
		return "", true
	}
	return strings.CutPrefix(rest, credentialsPath+"/")
}

// getRole answers requests for a role's name and for its credentials.
func (v *vpcServer) getRole(w http.ResponseWriter, r *http.Request, c *caller, t *tree, name string) {
	got, err := v.credentials(c, t.boot)
	switch {
	case err != nil:
		v.cfg.Log.Error("cannot get role credentials for a guest", "instance_id", t.boot.GetInstanceId(), "err", err)
		fail(w, http.StatusServiceUnavailable)
	case got.GetRole() == "" || (name != "" && name != got.GetRole()):
		fail(w, http.StatusNotFound)
	case name == "":
		send(w, r, plainText, []byte(got.GetRole()))
	default:
		send(w, r, plainText, roleDocument(got, v.cfg.Now()))
	}
}

// roleDocument returns the credentials in EC2's JSON format. If the role could not be assumed, it returns an error code
// and a message, which clients display.
func roleDocument(c *agentpb.RoleCredentials, now time.Time) []byte {
	type refused struct{ Code, Message, LastUpdated string }
	type granted struct{ Code, LastUpdated, Type, AccessKeyId, SecretAccessKey, Token, Expiration string } //nolint:revive // EC2's spelling
	if c.GetAccessKey() == "" {
		return indented(refused{"AssumeRoleUnauthorizedAccess", "EC2 cannot assume the role " + c.GetRole() +
			": its trust policy does not allow sts:AssumeRole for the service ec2.amazonaws.com.", timestamp(now.Unix())})
	}
	return indented(granted{"Success", timestamp(c.GetIssuedUnix()), "AWS-HMAC", c.GetAccessKey(), c.GetSecret(), c.GetToken(), timestamp(c.GetEndsUnix())})
}

// profileDocument returns the body of iam/info.
func profileDocument(p *agentpb.InstanceProfile) []byte {
	return indented(struct{ Code, LastUpdated, InstanceProfileArn, InstanceProfileId string }{"Success", timestamp(p.GetSinceUnix()), p.GetArn(), p.GetId()}) //nolint:revive // EC2's spelling
}

func indented(v any) []byte {
	b, _ := json.MarshalIndent(v, "", "  ") // a struct of strings cannot fail
	return b
}

func timestamp(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.RFC3339) }
