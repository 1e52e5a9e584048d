package ec2

import (
	"cmp"
	"encoding/json"
	"math"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An account may ask for maxSpotAtOnce instances in one call, and have maxSpotRequests, counting those that ended lately.
const maxSpotAtOnce, maxSpotRequests = 100, 10_000

// spotProduct is the only product in the price history. Windows instances have the same prices.
const spotProduct = "Linux/UNIX"

func (a *API) registerSpot(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "RequestSpotInstances", Resource: "+spot-instances-request", Mutates: true, Partial: "no launch groups, no hibernation"},
		a.requestSpot)
	wire.Handle(r, wire.Spec{Name: "DescribeSpotInstanceRequests"}, describeSpotRequests)
	wire.Handle(r, wire.Spec{Name: "CancelSpotInstanceRequests", Resource: "spot-instances-request", Mutates: true}, cancelSpotRequests)
	wire.Handle(r, wire.Spec{Name: "DescribeSpotPriceHistory"}, a.describeSpotPrices)
}

// alike converts an API value to another type by copying the members with the same names. Members whose types differ
// stay empty.
func alike[T any](from any) *T {
	text, _ := json.Marshal(from)
	return unpacked[T](text)
}

func unpacked[T any](text []byte) *T {
	out := new(T)
	_ = json.Unmarshal(text, out) // this program wrote it
	return out
}

// storedLaunch is the JSON in SpotRequest.Launch. It keeps the image's platform, because a request can outlive its image.
type storedLaunch struct {
	gen.RunInstancesRequest
	Platform string `json:",omitempty"`
}

// resolveMarket reads a launch's market options.
func (a *API) resolveMarket(c *action.Call, l *launch) (err error) {
	m := l.in.InstanceMarketOptions
	if m == nil {
		return nil
	}
	o := ptr.Val(m.SpotOptions)
	r := &model.SpotRequest{
		Owned: c.Owner(), Persistent: ptr.Val(o.SpotInstanceType) == "persistent", Action: ptr.Or(o.InstanceInterruptionBehavior, "terminate"),
		Until: ptr.Val(o.ValidUntil), Created: c.Now(), Tags: l.tags[resource.SpotRequests.Name],
	}
	r.MaxPrice, _ = strconv.ParseFloat(ptr.Val(o.MaxPrice), 64)
	switch minutes := ptr.Val(o.BlockDurationMinutes); {
	case !c.Knows(schema.Spot), minutes != 0 && !c.Knows(schema.LaunchOptions):
		return store.ErrUpgrading
	case ptr.Or(m.MarketType, "spot") != "spot", r.Action == "hibernate", l.place.Tenancy == resource.TenancyHost, l.place.Target != "":
		return apierr.New("Unsupported",
			"The requested configuration is currently not supported: market types other than Spot, and Spot Instances with "+
				"hibernation, a Dedicated Host or a Capacity Reservation.")
	case minutes < 0 || minutes > 360 || minutes%60 != 0: // it is only stored: EC2 no longer offers Spot blocks
		return apierr.New("InvalidParameterValue", "BlockDurationMinutes must be a multiple of 60, up to 360.")
	case ptr.Val(o.MaxPrice) != "" && !(r.MaxPrice > 0 && r.MaxPrice < 1e6):
		return apierr.New("InvalidParameterValue", "Invalid value '%s' for the maximum price. Expecting a positive number, such as 0.05.",
			apierr.Clip(*o.MaxPrice))
	case r.Action == "stop" && !r.Persistent:
		return apierr.New("InvalidParameterCombination", "The request with type 'one-time' is not supported when instanceInterruptionBehavior is set to 'stop'.")
	}
	if r.ActsFor, err = a.env.Delegate(c, spotPrincipal, "", ""); err != nil {
		return err
	}
	l.spot, l.place.Preference = r, "none"
	r.Launch, err = json.Marshal(storedLaunch{*l.in, l.image.Platform})
	return cmp.Or(err, resource.CheckOneOf("spotInstanceType", o.SpotInstanceType, "one-time", "persistent"), resource.CheckOneOf("instanceInterruptionBehavior", &r.Action, "terminate", "stop"))
}

// spareRoom returns how many Spot instances fit in each zone. It omits zones that fit fewer than least, or cost more
// than the maximum price.
func (a *API) spareRoom(c *action.Call, r *model.SpotRequest, instanceType *InstanceType, zones []string, least int) (map[string]int, error) {
	if err := refuseDedicated(instanceType, "Spot Instances"); err != nil {
		return nil, err
	}
	onDemand := instanceType.onDemand(price.Current(c))
	out, lowest := map[string]int{}, math.Inf(1)
	for _, zone := range zones {
		price := a.spotPrice(c, zone, onDemand)
		lowest = min(lowest, price)
		if n := lifecycle.SpotCapacityIn(c, a.deps.Placement, c.Region, zone).Headroom(a.deps.Placement, instanceType.size()); n >= least && pays(r, price) {
			out[zone] = n
		}
	}
	switch {
	case !pays(r, lowest):
		return nil, apierr.New("SpotMaxPriceTooLow", "Your Spot request price of %g is lower than the minimum required Spot request fulfillment price of %f.", r.MaxPrice, lowest)
	case len(out) == 0:
		return nil, apierr.WithStatus(500, "InsufficientInstanceCapacity", "There is no Spot capacity available that matches your request.")
	}
	return out, nil
}

func pays(r *model.SpotRequest, price float64) bool {
	return r == nil || r.MaxPrice == 0 || price <= r.MaxPrice
}

// fulfil links a launching instance to its Spot request, if it has one.
func fulfil(c *action.Call, request *model.SpotRequest, i *model.Instance) error {
	if request == nil {
		return nil
	}
	r := *request
	r.ID, r.Instance, r.Zone = cmp.Or(r.ID, ids.New(ids.SpotRequest)), i.ID, i.Zone
	i.Spot = (model.Spot{Request: r.ID, Action: r.Action})
	if !r.Persistent {
		i.ShutdownAction = "terminate"
	}
	return setSpotStatus(c.Tx, &r, model.SpotActive, "fulfilled", "")
}

// spotAgain checks that a Spot instance may be started again.
func (a *API) spotAgain(c *action.Call, i *model.Instance, instanceType *InstanceType) error {
	if i.Spot.Request == "" {
		return nil
	}
	r := ptr.Val(store.SpotRequests.Get(c, i.Spot.Request))
	byOperator := r.State == model.SpotDisabled && r.Instance == i.ID // users cannot stop a one-time request's instance
	if (!r.Persistent && !byOperator) || r.State == model.SpotCancelled {
		return apierr.New("IncorrectSpotRequestState", "You can't start the Spot Instance '%s' because its request is not persistent, or was cancelled.", i.ID)
	}
	if _, err := a.spareRoom(c, &r, instanceType, []string{i.Zone}, 1); err != nil {
		return err
	}
	return fulfil(c, &r, i)
}

// setSpotStatus writes a request, unless it has that status already.
func setSpotStatus(tx *store.Tx, r *model.SpotRequest, state, code, message string) error {
	if r.State == state && r.Code == code {
		return nil
	}
	r.State, r.Code, r.Updated = state, code, tx.Now()
	r.Message = cmp.Or(message, "The Spot request's status is "+strings.ReplaceAll(code, "-", " ")+".")
	return store.SpotRequests.Put(tx, new(*r))
}

// spotLaunch is the launch of one instance of a request.
func spotLaunch(in *gen.RequestSpotInstancesRequest) *gen.RunInstancesRequest {
	run := alike[gen.RunInstancesRequest](in.LaunchSpecification)
	run.MinCount, run.MaxCount = new(int64(1)), new(int64(1))
	run.InstanceMarketOptions = &gen.InstanceMarketOptionsRequest{SpotOptions: &gen.SpotMarketOptions{
		MaxPrice: in.SpotPrice, SpotInstanceType: in.Type, BlockDurationMinutes: in.BlockDurationMinutes, ValidUntil: in.ValidUntil, InstanceInterruptionBehavior: in.InstanceInterruptionBehavior,
	}}
	return run
}

// resolveLater checks a launch that did not come as a call of RunInstances.
func (a *API) resolveLater(c *action.Call, in *gen.RunInstancesRequest) (*launch, error) {
	if err := checkRunInstances(in); err != nil {
		return nil, err
	}
	return a.resolve(c, in)
}

func (a *API) requestSpot(c *action.Call, in *gen.RequestSpotInstancesRequest) (*gen.RequestSpotInstancesResult, error) {
	n := int(ptr.Or(in.InstanceCount, 1))
	switch {
	case ptr.Val(in.LaunchGroup)+ptr.Val(in.AvailabilityZoneGroup) != "":
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: launch groups and Availability Zone groups.")
	case n < 1 || n > maxSpotAtOnce:
		return nil, apierr.New("InvalidParameterValue", "InstanceCount must be from 1 to %d.", maxSpotAtOnce)
	case store.SpotRequestsByAccount.Count(c, c.Account)+n > maxSpotRequests:
		return nil, apierr.New("MaxSpotInstanceCountExceeded",
			"You have reached the limit of %d Spot requests. Requests that were closed or cancelled in the last four hours count toward the limit.",
			maxSpotRequests)
	}
	l, err := a.resolveLater(c, spotLaunch(in))
	if err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, resource.SpotRequests.Name)
	if err := cmp.Or(err, a.resolveSubnetsAndGroups(l, c, l.zones[0]), a.moreOpenRequests(c, l.instanceType, n),
		a.env.Access.CheckControl(c, a.launchAccess(c, "ec2:RunInstances", spotLaunch(in)))); err != nil {
		return nil, err
	}
	out := new(gen.RequestSpotInstancesResult)
	for range n {
		r := *l.spot
		r.ID, r.From, r.Tags = ids.New(ids.SpotRequest), ptr.Val(in.ValidFrom), tags[resource.SpotRequests.Name]
		if err := setSpotStatus(c.Tx, &r, model.SpotOpen, "pending-evaluation", ""); err != nil {
			return nil, err
		}
		out.SpotInstanceRequests = append(out.SpotInstanceRequests, toSpotRequest(&r))
	}
	return out, nil
}

// moreOpenRequests refuses n more Spot requests if the open requests would ask for more vCPUs than the caller's quota.
// The leader tries each open request every second, so requests that can never be fulfilled are not free.
func (a *API) moreOpenRequests(c *action.Call, t *InstanceType, n int) error {
	class := classOf(t.Name)
	limit, wanted := a.cloud.Limit(c, class.quota()), n*t.VCPUs
	if limit >= quota.Unlimited {
		return nil
	}
	for r := range store.SpotRequestsByOpen.All(c, store.Key(c.Account, c.Region)) {
		if wanted > limit {
			break
		}
		other := cmp.Or(a.deps.Types.Get(unpacked[struct{ InstanceType string }](r.Launch).InstanceType), t)
		if classOf(other.Name) == class {
			wanted += other.VCPUs
		}
	}
	if wanted <= limit {
		return nil
	}
	return apierr.New("MaxSpotInstanceCountExceeded", "Your open Spot requests would need more than your limit of %d vCPUs (quota %s). "+
		"Cancel some requests, or request an increase through Service Quotas.", limit, class.quota().Name)
}

func cancelSpotRequests(c *action.Call, in *gen.CancelSpotInstanceRequestsRequest) (*gen.CancelSpotInstanceRequestsResult, error) {
	if len(in.SpotInstanceRequestIds) > maxSpotAtOnce {
		return nil, apierr.New("InvalidParameterValue", "At most %d requests can be cancelled at once.", maxSpotAtOnce)
	}
	rows, _, err := spotListing.Page(c, in.SpotInstanceRequestIds, nil, nil, nil)
	if err != nil || len(in.SpotInstanceRequestIds) == 0 {
		return nil, cmp.Or(err, resource.MissingParameter("SpotInstanceRequestId"))
	}
	out := new(gen.CancelSpotInstanceRequestsResult)
	for _, row := range rows {
		r := *row
		if err := cancelSpot(c.Tx, &r, "canceled-before-fulfillment"); err != nil {
			return nil, err
		}
		out.CancelledSpotInstanceRequests = append(out.CancelledSpotInstanceRequests, &gen.CancelledSpotInstanceRequest{SpotInstanceRequestId: &r.ID, State: &r.State})
	}
	return out, nil
}

// cancelSpot leaves a running instance running. A stopped instance could never start again, so it is terminated, as on
// EC2.
func cancelSpot(tx *store.Tx, r *model.SpotRequest, code string) error {
	switch i := store.Instances.Get(tx, r.Instance); {
	case r.State == model.SpotClosed || r.State == model.SpotCancelled:
		return nil
	case i != nil && i.Effective() == model.WantRunning:
		code = "request-canceled-and-instance-running"
	case i != nil && code == "schedule-expired" && i.Reason.Code == model.CodeAccountStopped:
		// It would have run on if the operator or a budget had not stopped it, so it keeps its volumes.
	case i != nil:
		if err := lifecycle.Terminate(tx, i, false); err != nil {
			return err
		}
	}
	return setSpotStatus(tx, r, model.SpotCancelled, code, "")
}
