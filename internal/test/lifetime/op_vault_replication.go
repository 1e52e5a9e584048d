package lifetime

import (
	"cmp"
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
)

const replicationRole = "replicator"

func (o *Owner) setUpReplication() {
	_, err := harness.Call(o.ctx, o.api, "iam:CreateRole", "RoleName", replicationRole, "AssumeRolePolicyDocument",
		`{"Statement":[{"Effect":"Allow","Principal":{"Service":"s3.amazonaws.com"},"Action":"sts:AssumeRole"}]}`)
	if harness.Code(err) != "EntityAlreadyExists" {
		o.must(err)
	}
	role, err := harness.Call(o.ctx, o.api, "iam:GetRole", "RoleName", replicationRole)
	o.must(err)
	o.setBlocked(false)

	o.mustRequest(http.MethodPut, "/"+vaultBucket+"?replication", "<ReplicationConfiguration><Role>"+harness.Member(role, "Arn")+"</Role>"+
		"<Rule><Status>Enabled</Status><Filter/><Destination><Bucket>arn:aws:s3:::"+copyBucket+"</Bucket></Destination></Rule>"+
		"</ReplicationConfiguration>")
}

func (o *Owner) setBlocked(blocked bool) {
	effect := "Allow"
	if blocked {
		effect = "Deny"
	}
	_, err := harness.Call(o.ctx, o.api, "iam:PutRolePolicy", "RoleName", replicationRole, "PolicyName", "copy", "PolicyDocument",
		`{"Statement":[{"Effect":"`+effect+`","Action":["s3:GetObjectVersionForReplication","s3:ReplicateObject"],"Resource":"*"}]}`)
	o.must(err)
	o.vault.blocked = blocked
}

// blockReplication takes the role's permissions away, and writes a version. The following steps then meet a pending replica.
func (o *Owner) blockReplication([]string) func() {
	skipUnless(o.vault != nil && !o.vault.blocked)
	return func() {
		o.setBlocked(true)
		o.putVersion(lock{mode: compliance})
	}
}

func (o *Owner) allowReplication([]string) func() {
	skipUnless(o.vault != nil && o.vault.blocked)
	return func() {
		o.setBlocked(false)

		defer func(usual time.Duration) { o.Patience = usual }(o.Patience)
		o.Patience += time.Hour // a failed copy is retried at least hourly
		o.awaitReplicas()
	}
}

// awaitReplicas waits until the copy has each version, with its ID and its lock.
func (o *Owner) awaitReplicas() {
	for _, v := range o.vault.versions {
		if v.replicated || o.vault.blocked {
			continue
		}
		o.await(func() string {
			header, _, err := o.request(http.MethodGet, v.in(copyBucket), "")
			if err = cmp.Or(err, v.lock.shownIn(header)); err != nil {
				return fmt.Sprintf("%q is not replicated (%v)", v.text, err)
			}
			return ""
		})
		v.replicated, v.changed = true, time.Now()
	}
}
