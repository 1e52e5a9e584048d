package vpc

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// CheckConnectionTracking returns an error if a timeout is outside its range in the EC2 API reference. in may be nil.
func CheckConnectionTracking(in *gen.ConnectionTrackingSpecificationRequest) error {
	s := ptr.Val(in)
	for _, t := range []struct {
		name        string
		seconds     *int64
		least, most int64
	}{
		{"tcpEstablishedTimeout", s.TcpEstablishedTimeout, 60, 432000},
		{"udpStreamTimeout", s.UdpStreamTimeout, 60, 180},
		{"udpTimeout", s.UdpTimeout, 30, 60},
	} {
		if t.seconds != nil && (*t.seconds < t.least || *t.seconds > t.most) {
			return apierr.New("InvalidParameterValue", "Value (%d) for parameter %s is invalid. It must be from %d to %d seconds.",
				*t.seconds, t.name, t.least, t.most)
		}
	}
	return nil
}

// setTracking changes the timeouts of an interface that a checked request names. in may be nil.
func setTracking(tx *store.Tx, i *model.Interface, in *gen.ConnectionTrackingSpecificationRequest) error {
	s := ptr.Val(in)
	i.Tracking = model.ConnectionTracking{
		TCPEstablished: cmp.Or(ptr.Val(s.TcpEstablishedTimeout), i.Tracking.TCPEstablished),
		UDPStream:      cmp.Or(ptr.Val(s.UdpStreamTimeout), i.Tracking.UDPStream),
		UDP:            cmp.Or(ptr.Val(s.UdpTimeout), i.Tracking.UDP),
	}
	if i.Tracking != (model.ConnectionTracking{}) && !tx.Knows(schema.ConnectionTracking) {
		return store.ErrUpgrading
	}
	return nil
}

// toTracking returns the timeouts for a response, or nil if none is set.
func toTracking(t model.ConnectionTracking) *gen.ConnectionTrackingConfiguration {
	if t == (model.ConnectionTracking{}) {
		return nil
	}
	return &gen.ConnectionTrackingConfiguration{
		TcpEstablishedTimeout: ptr.NonZero(t.TCPEstablished), UdpStreamTimeout: ptr.NonZero(t.UDPStream), UdpTimeout: ptr.NonZero(t.UDP),
	}
}
