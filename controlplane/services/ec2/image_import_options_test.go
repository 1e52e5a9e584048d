package ec2_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/net/upload"
)

// newImporter returns a caller in a cloud whose catalog has demo/1, and whose host has some features.
func newImporter(t *testing.T, features ...string) *servicetest.Caller {
	c := servicetest.NewCaller(t, "ec2", func(cfg *services.Config) {
		cfg.EC2.Catalog = func() (catalog.Catalog, error) {
			return catalog.Catalog{
				{Name: "demo/1", Title: "Demo", User: "demo", URL: "https://example.org/{arch}.img", Checksums: "SUMS"},
				{Name: "large", URL: "https://example.org/large.img", Checksums: "SUMS", Requirements: "cpu=x86-64-v3 disk=10G"},
			}, nil
		}
	})
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Transfers, h.Repository, h.Features = true, "repository", features
		return store.Hosts.Put(tx, &h)
	})
	return c
}

// importWith returns an ImportImage request for a URL, if there is one, with tags as pairs of key and value.
func importWith(url string, pairs ...string) string {
	var tags []map[string]string
	for n := 0; n < len(pairs); n += 2 {
		tags = append(tags, map[string]string{"Key": "mica:" + pairs[n], "Value": pairs[n+1]})
	}
	request := map[string]any{"TagSpecification": []any{map[string]any{"ResourceType": "import-image-task", "Tag": tags}}}
	if url != "" {
		request["DiskContainer"] = []any{map[string]string{"Url": url}}
	}
	text, _ := json.Marshal(request)
	return "ImportImage " + string(text)
}

// completeImport has the host finish a task, and returns where its disk came from and the new image.
func completeImport(c *servicetest.Caller, task string) (model.DiskImport, *model.Image) {
	snapshot := store.Snapshots.Get(c.DB.Stale(), store.ImageTasks.Get(c.DB.Stale(), task).Disks[0].Snapshot)
	c.Update(func(tx *store.Tx) error {
		return lifecycle.ReportSnapshot(tx, "host-1", lifecycle.SnapshotReport{ID: snapshot.ID, State: model.SnapshotCompleted, SizeGiB: 3, Checksum: "sha256:ab"})
	})
	v := c.DB.Stale()
	return snapshot.Import, store.Images.Get(v, store.ImageTasks.Get(v, task).Image)
}

func TestCatalogImageIsImportedOnce(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	operator := c.Root(servicetest.Operator, servicetest.Region)
	addPublicImage(c, "333333333333", "demo-1") // another account's image is not trusted
	task := operator.Do("%s", importWith("", "catalog", "demo", "public", "true")).Get("ImportTaskId")
	operator.Do("%s", importWith("", "catalog", "demo/1")).Want("ImportTaskId", task)
	from, image := completeImport(c, task)
	if from.URL != "https://example.org/x86_64.img" || from.ChecksumList != "https://example.org/SUMS" || !from.Bootable {
		t.Errorf("the host was asked for %+v", from)
	}
	if image.Name != "demo-1" || !image.Public || image.Source != "sha256:ab" || image.Root.Shape.SizeGiB != 8 {
		t.Errorf("the image: %+v", image)
	}
	c.Do("%s", importWith("", "catalog", "demo/1")).Want("ImageId", image.ID).Want("ImportTaskId", "")
	c.WithAgent("mica-console").Do(`DescribeImages {"Owner":["operator"],"Filter":[{"Name":"name","Value":["demo-1"]}]}`).
		Want("Images.0.ImageId", image.ID).Want("Images.0.Tags.0.Value", "demo").Want("Images.1.ImageId", "")
}

func TestImportKeepsItsOptions(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	checksum := strings.Repeat("ab", 32)
	task := c.Do("%s", importWith(diskURL, "image-name", "web", "checksum", "SHA256:"+strings.ToUpper(checksum))).Get("ImportTaskId")
	c.Refused("InvalidAMIName.Duplicate", "%s", importWith(diskURL, "image-name", "web"))
	c.Do(`CreateTags {"ResourceId":[%q],"Tag":[{"Key":"mica:public","Value":"true"}]}`, task)
	addPublicImage(c, servicetest.Account, "web")
	from, image := completeImport(c, task)
	if from.Checksum != "sha256:"+checksum || image.Public || !strings.HasPrefix(image.Name, "web-") {
		t.Errorf("from %+v came %+v", from, image)
	}
}

func TestImportOptionsAreRefused(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	for request, want := range map[string]string{
		importWith("", "catalog", "plan9"):                                     "InvalidParameterValue",
		importWith("", "upload", strings.Repeat("a", 64)):                      "InvalidParameterValue", // the digest of an image
		importWith(diskURL, "checksum", "d41d8cd98f00b204e9800998ecf8427e"):    "InvalidParameterValue",
		importWith(diskURL, "login-user", "-oProxyCommand"):                    "InvalidParameterValue",
		importWith(diskURL, "image-name", "a"):                                 "InvalidAMIName.Malformed",
		importWith(diskURL, "catalog", "demo"):                                 "InvalidParameterCombination",
		importWith("", "catalog", "demo", "checksum", strings.Repeat("a", 64)): "InvalidParameterCombination",
		importWith(diskURL, "public", "true"):                                  "UnauthorizedOperation",
	} {
		c.Refused(want, "%s", request)
	}
	c.User(`{"Effect":"Allow","Action":"ec2:Describe*","Resource":"*"}`).Denied("%s", importWith("", "catalog", "demo"))
	administrator := c.Root(servicetest.Operator, servicetest.Region).User(`{"Effect":"Allow","Action":"*","Resource":"*"}`)
	administrator.Refused("UnauthorizedOperation", "%s", importWith(diskURL, "public", "true"))
	older := newImporter(t) // its host would not verify the file
	older.Refused("Unsupported: must be upgraded", "%s", importWith("", "catalog", "demo"))
	older.Refused("Unsupported: must be upgraded", "%s", withParameter(importWith("", "upload", upload.NewID(servicetest.Account)), "DryRun"))
}

// withParameter sets a boolean parameter of a request.
func withParameter(request, name string) string {
	return strings.Replace(request, "{", `{"`+name+`":true,`, 1)
}

func TestOnlyTheSenderImportsAnUpload(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	request := importWith("", "upload", upload.NewID(servicetest.Account))
	c.Do("%s", request)
	c.Root(servicetest.Operator, servicetest.Region).Refused("InvalidParameterValue: no such upload", "%s", request)
}

func TestEncryptedCatalogImport(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	addPublicImage(c, servicetest.Operator, "demo-1")
	c.Do("%s", withParameter(importWith("", "catalog", "demo"), "Encrypted")).Want("ImageId", "").Want("Encrypted", "true")
	operator := c.Root(servicetest.Operator, servicetest.Region)
	operator.Do("EnableEbsEncryptionByDefault {}")
	operator.Refused("InvalidParameterCombination: encrypted image", "%s", importWith(diskURL, "public", "true"))
}

// By default, each host has its own repository.
func TestLaunchSaysThatFewHostsHaveTheImage(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	_, image := completeImport(c, c.Do("%s", importWith("", "catalog", "demo")).Get("ImportTaskId"))
	c.Update(func(tx *store.Tx) error {
		first := *store.Hosts.Get(tx, "host-1")
		second := first
		first.Up, second.ID, second.Name, second.Repository = false, "host-2", "host-2", "another"
		return errors.Join(store.Hosts.Put(tx, &first), store.Hosts.Put(tx, &second))
	})
	const launch = `RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`
	c.Do(launch, servicetest.Image)
	c.Refused("InsufficientInstanceCapacity: the host with these snapshots is down", launch, image.ID)
}

func TestCatalogImageKeepsItsRequirements(t *testing.T) {
	c := newImporter(t, model.FeatureVerifiedImports)
	_, image := completeImport(c, c.Do("%s", importWith("", "catalog", "large")).Get("ImportTaskId"))
	const want = "cpu=x86-64-v3 disk=10G"
	if image.Requirements != want || image.Root.Shape.SizeGiB != 10 {
		t.Errorf("the image: %+v", image)
	}
	c.Do(`DescribeImages {"ImageId":[%q]}`, image.ID).Want("Images.0.Tags.0.Key", "")
	c.WithAgent("mica-console").Do(`DescribeImages {"ImageId":[%q]}`, image.ID).Want("Images.0.Tags.0.Value", want)
}
