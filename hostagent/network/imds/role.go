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
	// roleCacheTime is how long the credentials of a guest's IAM role are served before they are fetched again. A
	// change of role therefore takes effect within this time. If fetching fails, the cached credentials are served
	// until they expire, hours later.
	roleCacheTime = 5 * time.Minute
	// controlPlaneTimeout is how long the control plane may take to answer.
	controlPlaneTimeout = 10 * time.Second

	// credentialsPath is the metadata directory in which a guest finds its role's name and credentials.
	credentialsPath = "meta-data/iam/security-credentials"
)

// roleCache holds the credentials of a guest's IAM role.
type roleCache struct {
	mu          sync.Mutex
	profile     *agentpb.InstanceProfile // attaches the role to the instance; a different profile empties the cache
	credentials *agentpb.RoleCredentials
	fetchedAt   time.Time
}

// errNoRoles means that Config.Credentials is nil.
var errNoRoles = errors.New("no source of role credentials is configured")

// credentials returns the role credentials of the guest that boot describes. One request fetches them from the control
// plane, and concurrent requests wait for it. The fetch continues if the client disconnects, so that a client with a
// one-second timeout finds the result on its next attempt.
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

// getRole answers with the name of the guest's role if name is empty, and else with the credentials of the role called
// name.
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

// roleDocument returns the credentials in EC2's JSON format. If the role's trust policy does not let EC2 use the role,
// c has no key, and the result is an error code and a message, which clients display.
func roleDocument(c *agentpb.RoleCredentials, now time.Time) []byte {
	// refused and granted are the two forms of the JSON document.
	type refused struct{ Code, Message, LastUpdated string }
	type granted struct{ Code, LastUpdated, Type, AccessKeyId, SecretAccessKey, Token, Expiration string } //nolint:revive // EC2's spelling
	if c.GetAccessKey() == "" {
		return indentedJSON(refused{"AssumeRoleUnauthorizedAccess", "EC2 cannot assume the role " + c.GetRole() +
			": its trust policy does not allow sts:AssumeRole for the service ec2.amazonaws.com.", timestamp(now.Unix())})
	}
	return indentedJSON(granted{"Success", timestamp(c.GetIssuedUnix()), "AWS-HMAC", c.GetAccessKey(), c.GetSecret(), c.GetToken(), timestamp(c.GetEndsUnix())})
}

// profileDocument returns the body of iam/info, which identifies the instance profile that attaches a role to the
// guest.
func profileDocument(p *agentpb.InstanceProfile) []byte {
	return indentedJSON(struct{ Code, LastUpdated, InstanceProfileArn, InstanceProfileId string }{"Success", timestamp(p.GetSinceUnix()), p.GetArn(), p.GetId()}) //nolint:revive // EC2's spelling
}

func indentedJSON(v any) []byte {
	b, _ := json.MarshalIndent(v, "", "  ") // a struct of strings cannot fail
	return b
}

// timestamp formats Unix seconds as an RFC 3339 time in UTC.
func timestamp(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.RFC3339) }
