package gateway

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/s3/notification"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	versioned      = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
	withMarkers    = "<DeleteMarkerReplication><Status>Enabled</Status></DeleteMarkerReplication>"
	mayReplicate   = `{"Effect":"Allow","Action":["s3:GetObjectVersionForReplication","s3:ReplicateObject","s3:ReplicateDelete"],"Resource":"*"}`
	replicatorRole = "arn:aws:iam::" + servicetest.Account + ":role/replicator"
)

func replication(rules ...string) string {
	return "<ReplicationConfiguration><Role>" + replicatorRole + "</Role>" + strings.Join(rules, "") + "</ReplicationConfiguration>"
}

func replicateTo(bucket, rest string) string {
	return "<Rule><Status>Enabled</Status><Destination><Bucket>arn:aws:s3:::" + bucket + "</Bucket></Destination>" + rest + "</Rule>"
}

// withReplicator creates a role and the bucket "copy". Both buckets get versioning.
func (c client) withReplicator() client {
	c.api.Env.ReportChange = notification.NewRecorder(c.api.DB, slog.New(slog.DiscardHandler)).Report
	c.api.Do(`iam:CreateRole {"RoleName":"replicator","AssumeRolePolicyDocument":%q}`,
		policyOf(`{"Effect":"Allow","Principal":{"Service":"s3.amazonaws.com"},"Action":"sts:AssumeRole"}`))
	c.allowReplicator(mayReplicate)
	c.ok("PUT /copy", "")
	c.ok("PUT /copy?versioning", versioned)
	c.setVersioning("Enabled")
	return c
}

func (c client) allowReplicator(statements ...string) {
	c.api.Do(`iam:PutRolePolicy {"RoleName":"replicator","PolicyName":"p","PolicyDocument":%q}`, policyOf(statements...))
}

// replicate tries each pending replica once, and checks how many remain.
func (c client) replicate(remaining int) {
	c.t.Helper()
	c.runLoop("bucket-replication", 1)
	if n := store.PendingReplicas.Len(c.api.DB.Stale()); n != remaining {
		c.t.Fatalf("%d replicas remain, want %d: %s", n, remaining, c.s3Findings())
	}
}

func (c client) s3Findings() (text string) {
	for _, s := range c.api.Env.Services {
		if s.API.Name == "s3" && s.Findings != nil {
			text += fmt.Sprint(s.Findings(c.t.Context(), c.api.DB.Stale().ReadOnly()))
		}
	}
	return text
}

func (c client) versionsIn(bucket string) string {
	r := c.ok("GET /"+bucket+"?versions", "")
	return fmt.Sprint(r.all("Key"), r.all("VersionId"), r.all("LastModified"), r.all("ETag"), r.all("IsLatest"))
}

func TestReplicasKeepTheirIdentity(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>"+withMarkers)))
	c.ok("PUT /copy?replication", replication(replicateTo("data", "<Prefix></Prefix>")))
	c.fails("InvalidBucketState", "PUT /data?versioning", strings.Replace(versioned, "Enabled", "Suspended", 1))

	first := c.ok("PUT /data/a", "one", "x-amz-tagging: team=a+b", "x-amz-meta-color: red").version()
	c.ok("PUT /data/a", "")
	c.ok("DELETE /data/a", "")
	c.ok(c.upload("/data/parts", "abc"))
	c.ok("PUT /copy/back", "x")
	c.ok("DELETE /data/gone?versionId="+c.ok("PUT /data/gone", "x").version(), "")
	c.replicate(0)
	if got, want := c.versionsIn("copy"), c.versionsIn("data"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	c.has("/copy/parts", "abc")
	got := c.ok("GET /copy/a?versionId="+first, "")
	c.equal(got.body+" "+got.Get("x-amz-meta-color")+" "+c.ok("GET /copy/a?tagging&versionId="+first, "").all("Value"), "one red a b")

	c.ok("DELETE /data/a?tagging&versionId="+first, "")
	c.ok("PUT /data/parts?tagging", "<Tagging><TagSet><Tag><Key>k</Key><Value>new</Value></Tag></TagSet></Tagging>")
	c.replicate(0)
	c.equal(c.ok("GET /copy/a?tagging&versionId="+first, "").all("Value")+c.ok("GET /copy/parts?tagging", "").all("Value"), "new")

	c.ok("DELETE /data/a?versionId="+first, "")
	c.replicate(0)
	c.has("/copy/a?versionId="+first, "one")
}

func TestReplicationFilters(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /data/docs/old", "")
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter><Prefix>docs/</Prefix></Filter>"),
		replicateTo("copy", "<Priority>1</Priority><Filter><And><Prefix>x</Prefix><Tag><Key>keep</Key><Value>yes</Value></Tag></And></Filter>")))
	got := c.ok("GET /data?replication", "")
	c.equal(got.all("Prefix")+" "+got.all("Value"), "docs/ x yes")

	c.ok("PUT /data/docs/a", "")
	c.ok("DELETE /data/docs/a", "")
	c.ok("PUT /data/docs/old?tagging", tagging)
	c.ok("PUT /data/other", "", "x-amz-tagging: keep=yes")
	c.ok("PUT /data/x1", "", "x-amz-tagging: keep=yes")
	c.ok("PUT /data/x2", "", "x-amz-tagging: keep=no")
	c.replicate(0)
	c.equal(c.ok("GET /copy", "").all("Key"), "docs/a x1")

	c.ok("PUT /data/docs/late", "")
	c.ok("DELETE /data?replication", "")
	c.fails("ReplicationConfigurationNotFoundError", "GET /data?replication", "")
	c.replicate(0)
	c.equal(c.ok("GET /copy", "").all("Key"), "docs/a x1")
}

func TestReplicasAreEncrypted(t *testing.T) {
	c := newCloud(t).withReplicator()
	const header = "x-amz-server-side-encryption"
	newKey := func() string { return c.api.Do(`kms:CreateKey {}`).Get("KeyMetadata.Arn") }
	from, to, content := newKey(), newKey(), strings.Repeat("secret", 30_000)
	shows := func(key, want string) {
		t.Helper()
		got := c.ok("GET /copy/"+key, "")
		c.equal(got.body, content)
		c.equal(strings.TrimSpace(got.Get(header)+" "+got.Get(header+"-aws-kms-key-id")), want)
	}

	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	customer := c.encryptionModes()[3].create
	c.ok("PUT /data/customer", content, customer...)
	c.ok("PUT /data/s3", content, header+": AES256")
	c.ok("PUT /data/unselected", content, header+": aws:kms")
	c.replicate(0)
	shows("s3", "AES256")
	c.equal(c.ok("GET /copy/customer", "", customer...).body, content)
	c.fails("NoSuchKey", "GET /copy/unselected", "")

	c.ok("PUT /copy?encryption", "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>"+
		"</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
	rule := replicateTo("copy", "<Filter/><SourceSelectionCriteria><SseKmsEncryptedObjects><Status>Enabled</Status></SseKmsEncryptedObjects></SourceSelectionCriteria>")
	withKey := func(key string) string {
		return replication(strings.Replace(rule, "</Destination>", "<EncryptionConfiguration><ReplicaKmsKeyID>"+key+"</ReplicaKmsKeyID></EncryptionConfiguration></Destination>", 1))
	}
	c.fails("InvalidArgument", "PUT /data?replication", withKey("alias/mistyped"))
	c.ok("PUT /data?replication", withKey(to))
	c.ok("PUT /data/plain", content)
	c.ok(c.upload("/data/parts", content))
	c.ok("PUT /data/kms", content, header+": aws:kms", header+"-aws-kms-key-id: "+from)
	c.replicate(1)
	shows("plain", "AES256")
	shows("parts", "AES256")

	encrypt := `{"Effect":"Allow","Action":"kms:Encrypt","Resource":"` + to + `"}`
	c.allowReplicator(mayReplicate, encrypt)
	c.replicate(1)
	c.allowReplicator(mayReplicate, encrypt, `{"Effect":"Allow","Action":"kms:Decrypt","Resource":"`+from+`"}`)
	c.replicate(0)
	shows("kms", "aws:kms "+to)
}

func TestReplicasKeepTheirLocks(t *testing.T) {
	c := newCloud(t).withReplicator()
	const lock = "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled>%s</ObjectLockConfiguration>"
	setting := replication(replicateTo("copy", "<Filter/>"))
	c.ok("PUT /data?object-lock", fmt.Sprintf(lock, ""))
	c.fails("InvalidRequest", "PUT /data?replication", setting)
	c.ok("PUT /copy?object-lock", fmt.Sprintf(lock, "<Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule>"))
	c.ok("PUT /data?replication", setting)

	c.ok("PUT /data/a", "", "x-amz-object-lock-legal-hold: ON", "Content-MD5: 1B2M2Y8AsgTpgAmY7PhCfg==")
	c.replicate(0)
	got := c.ok("HEAD /copy/a", "")
	c.equal(got.Get("x-amz-object-lock-legal-hold")+" "+got.Get("x-amz-object-lock-mode"), "ON GOVERNANCE")

	// A later retention is copied only if it is longer.
	retain := func(mode, year, want string) {
		c.ok("PUT /data/a?retention", "<Retention><Mode>"+mode+"</Mode><RetainUntilDate>"+year+"-01-01T00:00:00Z</RetainUntilDate></Retention>",
			"x-amz-bypass-governance-retention: true")
		c.replicate(0)
		got := c.ok("HEAD /copy/a", "")
		c.equal(got.Get("x-amz-object-lock-mode")+" "+got.Get("x-amz-object-lock-retain-until-date")[:4], want)
	}
	retain("GOVERNANCE", "2200", "GOVERNANCE 2200")
	retain("GOVERNANCE", "2100", "GOVERNANCE 2200")
	retain("COMPLIANCE", "2150", "GOVERNANCE 2200")
	retain("COMPLIANCE", "2300", "COMPLIANCE 2300")
	c.ok("PUT /data/a?legal-hold", "<LegalHold><Status>OFF</Status></LegalHold>")
	c.replicate(0)
	c.equal(c.ok("HEAD /copy/a", "").Get("x-amz-object-lock-legal-hold"), "OFF")
}

func TestPoliciesCanKeepTagsFromReplicas(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	c.allowReplicator(mayReplicate, `{"Effect":"Deny","Action":"s3:ReplicateTags","Resource":"arn:aws:s3:::copy/by-role"}`)
	c.ok("PUT /copy?policy", policyOf(`{"Effect":"Deny","Principal":"*","Action":["s3:ReplicateTags","s3:DeleteObject"],"Resource":"arn:aws:s3:::copy/by-bucket"}`))

	for key, want := range map[string]string{"by-role": "", "by-bucket": "", "other": "v"} {
		c.ok("PUT /data/"+key, "", "x-amz-tagging: k=v")
		c.replicate(0)
		c.equal(c.ok("GET /copy/"+key+"?tagging", "").all("Value"), want)

		c.ok("PUT /data/"+key+"?tagging", "<Tagging><TagSet><Tag><Key>new</Key><Value>v</Value></Tag></TagSet></Tagging>")
		c.replicate(0)
		c.equal(c.ok("GET /copy/"+key+"?tagging", "").all("Value"), want)
	}

	if r := c.do("DELETE /copy/by-bucket", ""); strings.Count(r.body, "copy/by-bucket") != 1 {
		t.Errorf("a refusal should name the object, and the policy of its bucket: %s", r.body)
	}
}

func TestFailedReplicasAreReportedAndRetried(t *testing.T) {
	c := newCloud(t).withReplicator()
	reports := func(want string) {
		t.Helper()
		if got := c.s3Findings(); !strings.Contains(got, want) {
			t.Errorf("the findings are %s, want %s", got, want)
		}
	}
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	c.ok("PUT /data/a", "x")
	c.allowReplicator(`{"Effect":"Allow","Action":"s3:GetObjectVersionForReplication","Resource":"*"}`)
	c.replicate(1)
	reports("s3:ReplicateObject")

	// A stranger's bucket with the same name gets nothing.
	c.allowReplicator(mayReplicate)
	stranger := c.root(servicetest.Operator)
	c.ok("DELETE /copy", "")
	stranger.ok("PUT /copy", "")
	stranger.ok("PUT /copy?versioning", versioned)
	c.replicate(1)
	reports("same account")
	stranger.ok("DELETE /copy", "")
	c.ok("PUT /copy", "")
	c.ok("PUT /copy?versioning", versioned)
	c.replicate(0)
	c.has("/copy/a", "x")
	c.equal(c.s3Findings(), "[]")

	c.api.Update(func(tx *store.Tx) (err error) {
		for i := 0; i < 16 && err == nil; i++ {
			err = store.PendingReplicas.Put(tx, &model.PendingReplica{ID: fmt.Sprint(i), Owned: store.Buckets.Get(tx, "data").Owned, Key: strings.Repeat("k", 1<<20)})
		}
		return err
	})
	c.ok("PUT /data/missed", "x")
	c.replicate(0)
	reports("not replicated")
}

func TestBadReplicationIsRefused(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /unversioned", "")
	good := replicateTo("copy", "<Filter/>")
	for _, bad := range []string{
		replicateTo("missing", ""), replicateTo("data", ""), replicateTo("unversioned", ""), good + good,
		replicateTo("copy", "<Filter><Tag><Key>a</Key><Value>b</Value></Tag></Filter>"+withMarkers),
	} {
		c.fails("InvalidRequest", "PUT /data?replication", replication(bad))
	}
	c.fails("InvalidRequest", "PUT /unversioned?replication", replication(good))
	c.user("amy", `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`).fails("AccessDenied", "PUT /data?replication", replication(good))
	existing := replicateTo("copy", "<ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>")
	if r := c.do("PUT /data?replication", replication(existing)); !strings.Contains(r.body, "ExistingObjectReplication") {
		t.Errorf("got %d %s", r.status, r.body)
	}

	inner := newCloud(t)
	newCloudOn(t, inner.url, inner.signer.AccessKey, inner.signer.Secret).withReplicator().fails("InvalidRequest", "PUT /data?replication", replication(good))
}

func TestChangesWaitForARestoreOfTheDestination(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	version := c.ok("PUT /data/a", "x").version()
	c.replicate(0)

	c.ok("PUT /data/a?tagging", tagging)
	c.ok("DELETE /copy/a?versionId="+version, "")
	c.api.Update(func(tx *store.Tx) error {
		left := map[string]model.BackupBucket{store.Buckets.Get(tx, "copy").StableID(): {Name: "copy", Manifest: "m"}}
		plan := &model.BackupPlan{ID: model.BackupPlanID}
		plan.Restore.BucketsLeft = left
		return store.BackupPlans.Put(tx, plan)
	})
	c.replicate(1)
}
