package instancesnapshot

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The states of instances that this package acts on.
const (
	running = "running"
	stopped = "stopped"
)

// instance is the part of DescribeInstances' response that this package uses.
type instance struct {
	ID         string   `xml:"instanceId"`
	State      string   `xml:"instanceState>name"`
	ReasonCode string   `xml:"stateReason>code"`
	Reason     string   `xml:"stateReason>message"`
	Type       string   `xml:"instanceType"`
	Image      string   `xml:"imageId"`
	Key        string   `xml:"keyName"`
	Zone       string   `xml:"placement>availabilityZone"`
	VPC        string   `xml:"vpcId"`
	Subnet     string   `xml:"subnetId"`
	PublicIP   string   `xml:"ipAddress"`
	Outpost    string   `xml:"outpostArn"` // set if an interface is on a LAN
	Profile    string   `xml:"iamInstanceProfile>arn"`
	RootDevice string   `xml:"rootDeviceName"`
	Groups     []string `xml:"groupSet>item>groupId"`
	Metadata   struct {
		Tokens   string `xml:"httpTokens"`
		HopLimit string `xml:"httpPutResponseHopLimit"`
		Endpoint string `xml:"httpEndpoint"`
		Tags     string `xml:"instanceMetadataTags"`
	} `xml:"metadataOptions"`
	Tags tagSet `xml:"tagSet>item"`
}

func (i *instance) name() string { return cmp.Or(i.Tags.get("Name"), i.ID) }

func (i *instance) terminated() bool { return i.State == "terminated" || i.State == "shutting-down" }

func (c Client) instances(ctx context.Context, params ...string) ([]*instance, error) {
	var out struct {
		Instances []*instance `xml:"reservationSet>item>instancesSet>item"`
	}
	err := c.EC2(ctx, "DescribeInstances", &out, params...)
	return out.Instances, err
}

// instance returns an instance that is not terminated.
func (c Client) instance(ctx context.Context, id string) (*instance, error) {
	found, err := c.instances(ctx, "InstanceId.1", id)
	switch {
	case err != nil:
		return nil, err
	case len(found) != 1 || found[0].ID != id:
		return nil, fmt.Errorf("the instance %q does not exist", id)
	case found[0].terminated():
		return nil, fmt.Errorf("%s is terminated", found[0].name())
	}
	return found[0], nil
}

// settled waits until an instance is running or stopped.
func (c Client) settled(ctx context.Context, id string) (i *instance, err error) {
	err = wait(ctx, func() (bool, error) {
		i, err = c.instance(ctx, id)
		return err == nil && (i.State == running || i.State == stopped), err
	})
	return i, err
}

// started waits until an instance that was asked to start is running.
func (c Client) started(ctx context.Context, id string) (*instance, error) {
	i, err := c.settled(ctx, id)
	if err == nil && i.State != running {
		err = fmt.Errorf("%s did not start: %s", i.name(), i.Reason)
	}
	return i, err
}

// volume is the part of DescribeVolumes' response that this package uses.
type volume struct {
	ID                  string `xml:"volumeId"`
	State               string `xml:"status"`
	Snapshot            string `xml:"snapshotId"`
	GiB                 int    `xml:"size"`
	Type                string `xml:"volumeType"`
	IOPS                string `xml:"iops"`
	Throughput          string `xml:"throughput"`
	KMSKey              string `xml:"kmsKeyId"`
	Instance            string `xml:"attachmentSet>item>instanceId"`
	Device              string `xml:"attachmentSet>item>device"`
	DeleteOnTermination bool   `xml:"attachmentSet>item>deleteOnTermination"`
	Tags                tagSet `xml:"tagSet>item"`
}

// tagOrigin is on a volume that a rollback created. Its value is the first volume in the line of volumes that it replaces.
const tagOrigin = "mica:origin"

// origin identifies a volume across rollbacks, which change its ID.
func (v *volume) origin() string { return cmp.Or(v.Tags.get(tagOrigin), v.ID) }

// shapeParams returns the parameters that give a new volume v's type and rates, and at least a size.
func (v *volume) shapeParams(prefix, sizeParam string, minGiB int) []string {
	params := []string{prefix + "VolumeType", v.Type, prefix + sizeParam, strconv.Itoa(max(v.GiB, minGiB))}
	switch v.Type { // other types report rates, but refuse them in a request
	case "gp3":
		return append(params, prefix+"Iops", v.IOPS, prefix+"Throughput", v.Throughput)
	case "io1", "io2":
		return append(params, prefix+"Iops", v.IOPS)
	}
	return params
}

func (c Client) volumes(ctx context.Context, params ...string) ([]*volume, error) {
	var out struct {
		Volumes []*volume `xml:"volumeSet>item"`
	}
	err := c.EC2(ctx, "DescribeVolumes", &out, params...)
	return out.Volumes, err
}

func (c Client) attachedVolumes(ctx context.Context, instanceID string) ([]*volume, error) {
	all, err := c.volumes(ctx, filter("attachment.instance-id", instanceID)...)
	return slices.DeleteFunc(all, func(v *volume) bool { return strings.HasPrefix(v.Device, "/dev/sr") }), err // images leave CDs out
}

// available waits until a new or detached volume can be attached.
func (c Client) available(ctx context.Context, id string) error {
	return wait(ctx, func() (bool, error) {
		found, err := c.volumes(ctx, "VolumeId.1", id)
		if err == nil && (len(found) == 0 || found[0].State == "error" || found[0].State == "deleting") {
			err = fmt.Errorf("the volume %s failed or was deleted", id)
		}
		return err == nil && found[0].State == "available", err
	})
}

// find returns the first volume that matches, or nil.
func find(all []*volume, match func(*volume) bool) *volume {
	for _, v := range all {
		if match(v) {
			return v
		}
	}
	return nil
}
