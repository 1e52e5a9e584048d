package delivery_test

import (
	"crypto/elliptic"
	"crypto/x509"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

func (c *cloud) setHostFeatures(features ...string) {
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Transfers, h.Repository, h.Features = true, "repository", features
		return store.Hosts.Put(tx, &h)
	})
}

func TestImportReadsWithTheUsersPermissions(t *testing.T) {
	c := newCloud(t)
	const request = `ec2:ImportSnapshot {"DiskContainer":{"UserBucket":{"S3Bucket":%q,"S3Key":"disk"}}%s}`
	const withRole = `,"RoleName":"vmimport"`
	snapshotOf := func(a servicetest.Answer) string {
		return store.ImageTasks.Get(c.DB.Stale(), a.Get("ImportTaskId")).Disks[0].Snapshot
	}
	disk := strings.Repeat("block", agentpb.ObjectChunk/2)
	c.put("mine", "disk", disk, http.Header{"X-Amz-Tagging": {"class=secret"}})
	c.setHostFeatures()
	c.Refused("Unsupported: upgraded", request, "mine", "")
	c.setHostFeatures(model.FeatureBuckets)

	limited := c.User(allButS3)
	limited.Denied(request, "mine", "")
	c.stranger.Denied(request, "mine", "")
	c.Do(`iam:CreateRole {"RoleName":"vmimport","AssumeRolePolicyDocument":%q}`, `{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole",
		"Principal":{"Service":"vmie.amazonaws.com"},"Condition":{"StringEquals":{"sts:Externalid":"vmimport"}}}}`)
	c.Denied(request, "mine", withRole)
	c.Do(`iam:AttachRolePolicy {"RoleName":"vmimport","PolicyArn":"arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess"}`)
	snapshot := snapshotOf(limited.Do(request, "mine", withRole))

	read := func(host string) error {
		stream, err := c.host.ReadObject(t.Context(), &agentpb.ObjectData{HostId: host, Task: snapshot})
		c.must(err)
		first, err := stream.Recv()
		if err != nil {
			return err
		}
		got, err := io.ReadAll(&agentpb.ObjectReader{Recv: stream.Recv, Missing: first.Size})
		if string(got) != disk {
			t.Errorf("read %d bytes that differ from the object", len(got))
		}
		return err
	}
	c.must(read("host-1"))
	c.fails(read("host-2"), "not assigned")
	setPolicy(c.Caller, "mine", "Deny", `"*"`, `{"StringEquals":{"s3:ExistingObjectTag/class":"secret"}}`)
	c.fails(read("host-1"), "not authorized")

	c.stranger.Do(`CreateBucket {"Bucket":"disks"}`)
	snapshot = snapshotOf(c.Do(request, "disks", ""))
	if from := store.Snapshots.Get(c.DB.Stale(), snapshot).Import; from.Place != "/srv/disks" {
		t.Errorf("a bucket replaced the operator's folder: %+v", from)
	}
}

func TestExportWritesOnlyWholeFilesOfItsHost(t *testing.T) {
	c := newCloud(t)
	const request = `ec2:ExportImage {"ImageId":"` + servicetest.Image + `","DiskImageFormat":"RAW","S3ExportLocation":{"S3Bucket":"mine"}}`
	c.setHostFeatures()
	c.stranger.Denied(request)
	setPolicy(c.Caller, "mine", "Allow", `{"AWS":"`+servicetest.Operator+`"}`, "")
	c.stranger.Refused("Unsupported: release with S3", request)
	c.setHostFeatures(model.FeatureBuckets)
	task := c.stranger.Do(request).Get("ExportImageTaskId")
	write := func(host, text string) error {
		stream, err := c.host.WriteObject(t.Context())
		c.must(err)
		_ = stream.Send(&agentpb.ObjectData{HostId: host, Task: task, Size: 4}) // the reply has the error
		_ = stream.Send(&agentpb.ObjectData{Data: []byte(text)})
		_, err = stream.CloseAndRecv()
		return err
	}
	c.must(write("host-1", "disk"))
	c.fails(write("host-1", "no"), "unexpected EOF")
	c.fails(write("host-2", "nope"), "not assigned")
	c.Do(`DeleteBucketPolicy {"Bucket":"mine"}`)
	c.fails(write("host-1", "nope"), "not authorized")
	if got := c.get("mine", task+".raw"); got != "disk" {
		t.Errorf("the object is %q", got)
	}
}

func TestAShortExportIsNotStored(t *testing.T) {
	c := newCloud(t)
	b, text := c.bucket("mine"), strings.Repeat("abc", 1<<20)
	c.must(b.Put(t.Context(), "disk", nil, strings.NewReader(text), int64(len(text))))
	if b.Put(t.Context(), "disk", nil, strings.NewReader(text[1:]), int64(len(text))) == nil {
		t.Error("a short body was accepted")
	}
	if c.get("mine", "disk") != text {
		t.Error("the object differs")
	}
}

func TestTrustStoreFromAnObject(t *testing.T) {
	c := newCloud(t)
	const request = `elasticloadbalancing:CreateTrustStore {"Name":"clients","CaCertificatesBundleS3Bucket":%q,"CaCertificatesBundleS3Key":%q%s}`
	ca, _ := servicetest.Certificate(t, elliptic.P256(), x509.Certificate{IsCA: true, BasicConstraintsValid: true})
	c.Do(`CreateBucket {"Bucket":"ssm"}`)
	c.put("ssm", "ca", string(ca), nil)
	c.put("mine", "ca", string(ca), nil)
	c.Do(`PutBucketVersioning {"Bucket":"mine","VersioningConfiguration":{"Status":"Enabled"}}`)
	c.put("mine", "ca", strings.Repeat(string(ca), 1000), nil)

	c.User(allButS3).Denied(request, "mine", "ca", "")
	c.stranger.Denied(request, "mine", "ca", "")
	c.Refused("CaCertificatesBundleNotFound", request, "mine", "absent", "")
	c.Refused("CaCertificatesBundleNotFound", request, "ssm", "ca", "")
	c.Refused("InvalidCaCertificatesBundle: larger", request, "mine", "ca", "")
	c.Do(request, "mine", "ca", `,"CaCertificatesBundleS3ObjectVersion":"null"`).Want("TrustStores.0.NumberOfCaCertificates", "1")
}
