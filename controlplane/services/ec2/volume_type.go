package ec2

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// volumeType has EC2's limits for a volume type (EC2 API reference, CreateVolume).
type volumeType struct {
	minGiB, maxGiB   int64
	minIOPS, maxIOPS int64 // both 0: they cannot be chosen
	perGiB           int64 // maximum IOPS per GiB
	required         bool  // IOPS must be chosen
	throughput       bool  // can be chosen
	boots            bool  // it can be a root volume
}

var volumeTypes = map[string]volumeType{
	"gp2":      {minGiB: 1, maxGiB: 16384, boots: true},
	"gp3":      {minGiB: 1, maxGiB: 65536, minIOPS: model.GP3IOPS, maxIOPS: 80000, perGiB: 500, throughput: true, boots: true},
	"io1":      {minGiB: 4, maxGiB: 16384, minIOPS: 100, maxIOPS: 64000, perGiB: 50, required: true, boots: true},
	"io2":      {minGiB: 4, maxGiB: 65536, minIOPS: 100, maxIOPS: 256000, perGiB: 1000, required: true, boots: true},
	"st1":      {minGiB: 125, maxGiB: 16384},
	"sc1":      {minGiB: 125, maxGiB: 16384},
	"standard": {minGiB: 1, maxGiB: 1024, boots: true},
}

const (
	maxThroughputMiB  = 2000 // of gp3
	iopsPerThroughput = 4    // gp3 allows at most 1 MiB/s for this many IOPS
)

// shapeRequest is the part of a request that sets a volume's shape. A nil field was omitted.
type shapeRequest struct {
	iops, throughput *int64
}

// checkRates rejects IOPS or throughput settings that a volume type does not support at any size. All EC2 clients know
// these error codes.
func checkRates(kind string, in shapeRequest) error {
	t := volumeTypes[kind]
	switch {
	case in.iops != nil && t.maxIOPS == 0:
		return apierr.New("InvalidParameterCombination", "The parameter iops is not supported for %s volumes.", kind)
	case in.iops == nil && t.required:
		return apierr.New("InvalidParameterCombination", "The parameter iops must be specified for %s volumes.", kind)
	case in.throughput != nil && !t.throughput:
		return apierr.New("InvalidParameterCombination", "The parameter throughput is not supported for %s volumes.", kind)
	}
	return nil
}

// checkShape checks a volume's shape against the bounds of its type.
func checkShape(s model.VolumeShape) error {
	t, size, iops := volumeTypes[s.Type], int64(s.SizeGiB), int64(s.IOPS)
	invalid := func(format string, args ...any) error { return apierr.New("InvalidParameterValue", format, args...) }
	switch {
	case size < t.minGiB:
		return invalid("Volume of %dGiB is too small for volume type %s; minimum is %dGiB.", size, s.Type, t.minGiB)
	case size > t.maxGiB:
		return invalid("Volume of %dGiB is too large for volume type %s; maximum is %dGiB.", size, s.Type, t.maxGiB)
	case t.maxIOPS == 0:
		return nil
	case iops < t.minIOPS:
		return invalid("Volume iops of %d is too low; minimum is %d.", iops, t.minIOPS)
	case iops > t.maxIOPS:
		return invalid("Volume iops of %d is too high; maximum is %d.", iops, t.maxIOPS)
	case iops > max(t.perGiB*size, t.minIOPS):
		return invalid("Iops to volume size ratio of %.1f is too high; maximum is %d.", float64(iops)/float64(size), t.perGiB)
	case !t.throughput:
		return nil
	case s.ThroughputMiB < model.GP3ThroughputMiB:
		return invalid("Throughput of %d MiB/s is too low; minimum is %d.", s.ThroughputMiB, model.GP3ThroughputMiB)
	case s.ThroughputMiB > maxThroughputMiB:
		return invalid("Throughput of %d MiB/s is too high; maximum is %d.", s.ThroughputMiB, maxThroughputMiB)
	case s.ThroughputMiB*iopsPerThroughput > s.IOPS:
		return invalid("Throughput (MiB/s) to iops ratio of %f is too high; maximum is 0.250000.", float64(s.ThroughputMiB)/float64(s.IOPS))
	}
	return nil
}

// shapeOf returns the shape that a new volume is to have, or EC2's error.
func shapeOf(kind string, sizeGiB int64, in shapeRequest) (model.VolumeShape, error) {
	if err := checkRates(kind, in); err != nil {
		return model.VolumeShape{}, err
	}
	s := model.VolumeShape{Type: kind, SizeGiB: int(sizeGiB), IOPS: int(ptr.Val(in.iops)), ThroughputMiB: int(ptr.Val(in.throughput))}
	if volumeTypes[kind].throughput { // gp3 has a baseline for both IOPS and throughput
		s.IOPS, s.ThroughputMiB = int(ptr.Or(in.iops, model.GP3IOPS)), int(ptr.Or(in.throughput, model.GP3ThroughputMiB))
	}
	return s, checkShape(s)
}

// setShape gives a volume's row a shape.
func setShape(v *model.Volume, s model.VolumeShape) {
	v.Type, v.SizeGiB, v.IOPS, v.ThroughputMiB = s.Type, s.SizeGiB, 0, 0
	if volumeTypes[s.Type].maxIOPS > 0 {
		v.IOPS, v.ThroughputMiB = s.IOPS, s.ThroughputMiB
	}
}
