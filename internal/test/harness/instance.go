package harness

import (
	"context"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Reservation has the IDs in the response to a launch.
type Reservation struct {
	ID        string
	Instances []string
}

// Launch runs one t3.nano, unless params say otherwise. It sends a client token only if params have one.
func Launch(ctx context.Context, c *client.Client, image string, params ...string) (Reservation, error) {
	defaults := []string{"ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1"}
	response, err := Call(ctx, c, "RunInstances", append(defaults, params...)...)
	if err != nil {
		return Reservation{}, err
	}

	var out gen.Reservation
	err = client.Decode(gen.Service, "RunInstances", nil, []byte(response), &out)
	r := Reservation{ID: ptr.Val(out.ReservationId)}
	for _, i := range out.Instances {
		r.Instances = append(r.Instances, ptr.Val(i.InstanceId))
	}
	return r, err
}

// Instance has the members of an instance that tests compare. Absent members are empty.
type Instance struct {
	ID, State, Reason, Token     string
	VPC, Subnet, Private, Public string
	Cores, Threads               int
	Disks                        []Disk
}

// Disk is an attached volume.
type Disk struct{ Device, Volume string }

// Describe returns the instances with some IDs. Without IDs it returns all instances, from a single response.
func Describe(ctx context.Context, c *client.Client, ids ...string) ([]Instance, error) {
	out, err := client.Do(ctx, c, &gen.DescribeInstancesRequest{InstanceIds: ids})
	return Instances(out), err
}

// Instances returns the instances of all reservations in a response.
func Instances(out *gen.DescribeInstancesResult) (all []Instance) {
	for _, r := range out.Reservations {
		for _, i := range r.Instances {
			cpu := ptr.Val(i.CpuOptions)
			flat := Instance{
				ID: ptr.Val(i.InstanceId), Token: ptr.Val(i.ClientToken),
				State: ptr.Val(ptr.Val(i.State).Name), Reason: ptr.Val(ptr.Val(i.StateReason).Message),
				VPC: ptr.Val(i.VpcId), Subnet: ptr.Val(i.SubnetId),
				Private: ptr.Val(i.PrivateIpAddress), Public: ptr.Val(i.PublicIpAddress),
				Cores: int(ptr.Val(cpu.CoreCount)), Threads: int(ptr.Val(cpu.ThreadsPerCore)),
			}
			for _, d := range i.BlockDeviceMappings {
				flat.Disks = append(flat.Disks, Disk{ptr.Val(d.DeviceName), ptr.Val(ptr.Val(d.Ebs).VolumeId)})
			}
			all = append(all, flat)
		}
	}
	return all
}
