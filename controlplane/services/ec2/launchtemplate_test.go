package ec2_test

import (
	"encoding/base64"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/store"
)

func (c *cloud) template(name string, data ...string) string {
	c.t.Helper()
	params := []string{"LaunchTemplateName", name}
	for i := 0; i < len(data); i += 2 {
		params = append(params, "LaunchTemplateData."+data[i], data[i+1])
	}
	return *ok[gen.CreateLaunchTemplateResult](c, "CreateLaunchTemplate", params...).LaunchTemplate.LaunchTemplateId
}

// versions are the numbers that a request finds, with a star at the default one.
func (c *cloud) versions(params ...string) string {
	c.t.Helper()
	return list(ok[gen.DescribeLaunchTemplateVersionsResult](c, "DescribeLaunchTemplateVersions", params...).LaunchTemplateVersions, func(v *gen.LaunchTemplateVersion) string {
		s := strconv.FormatInt(*v.VersionNumber, 10)
		if *v.DefaultVersion {
			s += "*"
		}
		return s
	})
}

func TestLaunchTemplateVersions(t *testing.T) {
	c := newCloud(t)
	id := c.template("web", "ImageId", c.image, "InstanceType", "t3.micro", "KeyName", "old")
	c.fails("InvalidLaunchTemplateName.AlreadyExistsException", "already in use", "CreateLaunchTemplate", "LaunchTemplateName", "web", "LaunchTemplateData.InstanceType", "t3.nano")
	made := ok[gen.CreateLaunchTemplateVersionResult](c, "CreateLaunchTemplateVersion", "LaunchTemplateName", "web", "SourceVersion", "1",
		"VersionDescription", "another key", "LaunchTemplateData.KeyName", "new").LaunchTemplateVersion
	if d := made.LaunchTemplateData; *made.VersionNumber != 2 || *made.DefaultVersion || *d.ImageId != c.image || *d.InstanceType != "t3.micro" || *d.KeyName != "new" {
		t.Errorf("made %+v", made)
	}
	ok[gen.CreateLaunchTemplateVersionResult](c, "CreateLaunchTemplateVersion", "LaunchTemplateId", id, "LaunchTemplateData.InstanceType", "t3.nano")
	for want, params := range map[string][]string{
		"3 2 1*": {"LaunchTemplateId", id}, "2 1*": {"LaunchTemplateName", "web", "MaxVersion", "2"}, "3": {"LaunchTemplateId", id, "LaunchTemplateVersion.1", "$Latest"},
		"1*":   {"LaunchTemplateVersion.1", "$Default"},
		"3 1*": {"LaunchTemplateVersion.1", "$Default", "LaunchTemplateVersion.2", "$Latest"},
		"2":    {"LaunchTemplateId", id, "Filter.1.Name", "image-id", "Filter.1.Value.1", c.image, "Filter.2.Name", "is-default-version", "Filter.2.Value.1", "false"},
	} {
		if got := c.versions(params...); got != want {
			t.Errorf("%v: %s, want %s", params, got, want)
		}
	}
	first := ok[gen.DescribeLaunchTemplateVersionsResult](c, "DescribeLaunchTemplateVersions", "LaunchTemplateId", id, "MaxResults", "2")
	if got := c.versions("LaunchTemplateId", id, "MaxResults", "2", "NextToken", *first.NextToken); got != "1*" {
		t.Errorf("the second page has %s", got)
	}

	ok[gen.ModifyLaunchTemplateResult](c, "ModifyLaunchTemplate", "LaunchTemplateId", id, "SetDefaultVersion", "$Latest")
	gone := ok[gen.DeleteLaunchTemplateVersionsResult](c, "DeleteLaunchTemplateVersions", "LaunchTemplateId", id, "LaunchTemplateVersion.1", "1", "LaunchTemplateVersion.2", "3", "LaunchTemplateVersion.3", "9")
	if ok, not := gone.SuccessfullyDeletedLaunchTemplateVersions, gone.UnsuccessfullyDeletedLaunchTemplateVersions; len(ok) != 1 || *ok[0].VersionNumber != 1 || len(not) != 2 || *not[1].ResponseError.Code != "launchTemplateVersionDoesNotExist" {
		t.Errorf("deleted %+v", gone)
	}
	ok[gen.ModifyLaunchTemplateResult](c, "ModifyLaunchTemplate", "LaunchTemplateId", id, "SetDefaultVersion", "2")
	ok[gen.DeleteLaunchTemplateVersionsResult](c, "DeleteLaunchTemplateVersions", "LaunchTemplateId", id, "LaunchTemplateVersion.1", "3")
	if got := ok[gen.DescribeLaunchTemplatesResult](c, "DescribeLaunchTemplates", "LaunchTemplateName.1", "web").LaunchTemplates[0]; *got.LatestVersionNumber != 2 || *got.DefaultVersionNumber != 2 {
		t.Errorf("left %+v", got)
	}
	if v := ok[gen.CreateLaunchTemplateVersionResult](c, "CreateLaunchTemplateVersion", "LaunchTemplateId", id, "LaunchTemplateData.InstanceType", "t3.nano").LaunchTemplateVersion; *v.VersionNumber != 4 {
		t.Errorf("a deleted version's number was given again: %d", *v.VersionNumber)
	}
	ok[gen.DeleteLaunchTemplateResult](c, "DeleteLaunchTemplate", "LaunchTemplateName", "web")
	for v := range store.LaunchTemplateVersions.List(c.db.Stale()) {
		t.Errorf("left: %+v", v)
	}
	c.template("web", "InstanceType", "t3.nano")
}

func TestLaunchTemplateRefusals(t *testing.T) {
	c := newCloud(t)
	id := c.template("web", "InstanceType", "t3.nano")
	for _, x := range []struct {
		code, action string
		params       []string
	}{
		{"InvalidLaunchTemplateName.MalformedException", "CreateLaunchTemplate", []string{"LaunchTemplateName", "no spaces", "LaunchTemplateData.InstanceType", "t3.nano"}},
		{"InvalidUserData.Malformed", "CreateLaunchTemplate", []string{"LaunchTemplateName", "x.y", "LaunchTemplateData.UserData", "%"}},
		{"InvalidLaunchTemplateId.Malformed", "DeleteLaunchTemplate", []string{"LaunchTemplateId", "web"}},
		{"InvalidLaunchTemplateId.NotFound", "DeleteLaunchTemplate", []string{"LaunchTemplateId", "lt-0123456789abcdef0"}},
		{"InvalidLaunchTemplateName.NotFoundException", "DescribeLaunchTemplates", []string{"LaunchTemplateName.1", "db"}},
		{"InvalidLaunchTemplateId.VersionNotFound", "DescribeLaunchTemplateVersions", []string{"LaunchTemplateId", id, "LaunchTemplateVersion.1", "2"}},
		{"InvalidParameterValue", "DescribeLaunchTemplateVersions", []string{"LaunchTemplateVersion.1", "1"}},
		{"MissingParameter", "DeleteLaunchTemplate", nil},
	} {
		c.fails(x.code, "", x.action, x.params...)
	}
}

// A launch takes unspecified parameters from its template, and records which template it used.
func TestLaunchFromTemplate(t *testing.T) {
	c := newCloud(t)
	hello := base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\necho hello\n"))
	id := c.template("web", "ImageId", c.image, "InstanceType", "t3.micro", "UserData", hello, "DisableApiTermination", "true",
		"BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "7", "BlockDeviceMapping.1.Ebs.VolumeType", "gp3",
		"MetadataOptions.HttpTokens", "required", "Placement.AvailabilityZone", "eu-central-1a",
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "web",
		"TagSpecification.2.ResourceType", "spot-instances-request", "TagSpecification.2.Tag.1.Key", "Name")
	launch := func(params ...string) *gen.Instance {
		t.Helper()
		return ok[gen.Reservation](c, "RunInstances", append(params, "MinCount", "1", "MaxCount", "1")...).Instances[0]
	}
	i := launch("LaunchTemplate.LaunchTemplateName", "web", "InstanceType", "t3.small")
	tags := list(i.Tags, func(t *gen.Tag) string { return *t.Key + "=" + *t.Value })
	if *i.InstanceType != "t3.small" || *i.ImageId != c.image || *i.MetadataOptions.HttpTokens != "required" || *i.Placement.AvailabilityZone != "eu-central-1a" ||
		tags != "Name=web aws:ec2launchtemplate:id="+id+" aws:ec2launchtemplate:version=1" {
		t.Errorf("launched %s with %s: %+v", *i.InstanceType, tags, i)
	}
	if n := len(ok[gen.DescribeVolumesResult](c, "DescribeVolumes", "Filter.1.Name", "size", "Filter.1.Value.1", "7").Volumes); n != 1 {
		t.Errorf("%d volumes of the template's size", n)
	}
	c.fails("OperationNotPermitted", "disableApiTermination", "TerminateInstances", "InstanceId.1", *i.InstanceId)

	// A template created from an instance launches an equivalent instance.
	data := ok[gen.GetLaunchTemplateDataResult](c, "GetLaunchTemplateData", "InstanceId", *i.InstanceId).LaunchTemplateData
	if *data.InstanceType != "t3.small" || *data.UserData != hello || len(data.BlockDeviceMappings) != 2 || len(data.NetworkInterfaces) != 1 || len(data.TagSpecifications[0].Tags) != 1 {
		t.Errorf("its data: %+v", data)
	}

	for code, params := range map[string][]string{
		"InvalidLaunchTemplateName.NotFoundException": {"LaunchTemplate.LaunchTemplateName", "db"},
		"InvalidLaunchTemplateId.VersionNotFound":     {"LaunchTemplate.LaunchTemplateId", id, "LaunchTemplate.Version", "7"},
		"MissingParameter":                            {"LaunchTemplate.LaunchTemplateId", c.template("empty", "KeyName", "k")},
		"Unsupported":                                 {"LaunchTemplate.LaunchTemplateId", c.template("spot", "ImageId", c.image, "InstanceMarketOptions.MarketType", "capacity-block")},
		"InvalidParameterCombination":                 {"LaunchTemplate.LaunchTemplateId", c.template("any", "ImageId", c.image, "InstanceRequirements.VCpuCount.Min", "1", "InstanceRequirements.MemoryMiB.Min", "1")},
	} {
		c.fails(code, "", "RunInstances", append(params, "MinCount", "1", "MaxCount", "1")...)
	}
}

// Every member that a template can have is read by the names of the structures that it goes to.
func TestTemplatesLoseNothing(t *testing.T) {
	elsewhere := []string{"ElasticGpuSpecifications", "InstanceRequirements"} // see withTemplate
	// See unsupportedMember.
	refused := []string{"SecondaryInterfaces", "NetworkPerformanceOptions", "EnaQueueCount", "EbsCardIndex", "VolumeInitializationRate"}
	var lost func(from, to reflect.Type, path string)
	lost = func(from, to reflect.Type, path string) {
		for from.Kind() == reflect.Pointer || from.Kind() == reflect.Slice {
			if from.Kind() != to.Kind() {
				t.Errorf("%s is %s, and %s there", path, from, to)
				return
			}
			from, to = from.Elem(), to.Elem()
		}
		if from.Kind() != to.Kind() {
			t.Errorf("%s is %s, and %s there", path, from, to)
		}
		if from.Kind() != reflect.Struct || from == to {
			return
		}
		for f := range from.Fields() {
			there, found := to.FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, f.Name) })
			if !found && strings.HasPrefix(path, "RunInstances") && slices.Contains(refused, f.Name) {
				continue
			}
			if !found && !(to == reflect.TypeFor[gen.RunInstancesRequest]() && slices.Contains(elsewhere, f.Name)) {
				t.Errorf("%s has no %s", to, f.Name)
			}
			if found {
				lost(f.Type, there.Type, path+"."+f.Name)
			}
		}
	}
	for _, to := range []reflect.Type{reflect.TypeFor[gen.ResponseLaunchTemplateData](), reflect.TypeFor[gen.RunInstancesRequest]()} {
		lost(reflect.TypeFor[gen.RequestLaunchTemplateData](), to, to.Name())
	}
}

func TestLaunchTemplatesWithBoto3(t *testing.T) {
	c, address := serveCloud(t)
	cmd := exec.Command(python(t), filepath.Join("testdata", "launchtemplates.py"), address, c.image)
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "fine" {
		t.Fatalf("%v\n%s", err, out)
	}
}
